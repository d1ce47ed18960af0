import type { RunRecord } from '../../../analysis/record.ts'
import { average } from '../../../analysis/statistics/moments.ts'
import { isCodeKind } from '../../../models/framework/model/description.ts'
import { activeFaults } from '../../../models/framework/systems/parts/faults-of-system.ts'
import { poolOf } from '../../../models/framework/systems/calls/seen.ts'
import {
  callersFirst,
  type FlowGraph,
  type FlowNode,
  flowsOf,
} from '../../../models/framework/systems/capacity/flow.ts'
import { loadOverTime } from '../../../models/framework/systems/capacity/load-over-time.ts'
import type { Overload, Values } from '../../../models/framework/model/load.ts'
import { allCopiesOf, slotsOfCopy } from '../../../models/framework/systems/parts/system-parts.ts'
import { type Demand, traffic } from '../../../models/framework/systems/capacity/traffic.ts'
import { resolvedPoint } from '../../../models/framework/model/resolve.ts'
import type { Model } from '../../../models/framework/model/definition.ts'

/** A measured rate within this fraction of the configured one is reported as the configured one. */
const noise = 0.04

/** How sentences name a part: within one, and at its start. */
export interface PartNames {
  readonly name: (part: string) => string
  readonly subject: (part: string) => string
}

/**
 * The mean metrics of some runs of one setting, by part, together with the call graph of the system. The diagnosis
 * reads the arrival rate, capacity and utilisation of each part from it.
 */
export class Measured implements PartNames {
  readonly name: PartNames['name']
  readonly subject: PartNames['subject']
  readonly model: Model
  readonly runs: readonly RunRecord[]
  /** The resolved parameters, by full name such as `web.servers`. */
  readonly p: Values
  readonly graph: FlowGraph
  /** The mean of each metric over the runs, by full name such as `web.utilisation`. */
  readonly responses: Readonly<Record<string, number>>
  /** The overloads that follow from the parameters alone, without a run. */
  readonly overloads: readonly Overload[]
  private readonly demands: ReadonlyMap<string, Demand>

  /**
   * @param runs at least one
   * @param names default: as the study has them
   */
  constructor(model: Model, runs: readonly RunRecord[], names?: PartNames) {
    this.name = names?.name ?? String
    this.subject = names?.subject ?? String
    this.model = model
    this.runs = runs
    this.p = resolvedPoint(model, runs[0]!.parameters)
    this.graph = flowsOf(model, this.p)
    this.responses = meansOf(runs)
    this.overloads = model.overloads!(this.p, runs[0]!.horizon)
    this.demands = new Map(traffic(this.graph, this.p)().map((demand) => [demand.part, demand]))
  }

  /** A metric of a part; 0 where it has none. */
  metric(part: string, metric: string): number {
    return this.responses[`${part}.${metric}`] ?? 0
  }

  node(part: string): FlowNode {
    return this.graph.get(part)!
  }

  /** The kind of a part, such as `station` or `queue`. */
  kindOf(part: string): string {
    return this.node(part).given.part
  }

  /**
   * A part and all that it calls, directly or not, callers first.
   * @param isFollowed whether to go on to a part
   */
  downstream(part: string, isFollowed: (part: string) => boolean = () => true): string[] {
    const found = new Set([part])
    // The set grows while it is gone through.
    for (const one of found) for (const { to } of this.node(one).calls) if (isFollowed(to)) found.add(to)
    return [...new Set([...callersFirst(this.graph), ...found])].filter((one) => found.has(one))
  }

  /** A part and those that it waits for: a queue answers at once. */
  awaited(part: string): string[] {
    return this.downstream(part, (one) => this.node(one).flow.patience !== 0)
  }

  /** The parts that call a part, directly or not. */
  upstream(part: string): string[] {
    return [...this.graph.keys()].filter((one) => one !== part && this.downstream(one).includes(part))
  }

  /** Its copies, on average where another part adds them. */
  copies(part: string): number {
    const { scaling } = this.node(part)
    return scaling === undefined ? allCopiesOf(this.node(part), this.p) : (this.responses[scaling.mean] ?? 1)
  }

  /** The servers or slots of all its copies; NaN or Infinity where they are not limited. */
  slots(part: string): number {
    const { flow } = this.node(part)
    if (this.limitOf(part) !== undefined) return this.copies(part) * this.demands.get(part)!.places
    if (flow.growsFrom !== undefined) return Math.round(this.metric(part, 'poolSize'))
    return this.copies(part) * (flow.places ?? slotsOfCopy(this.node(part), this.p))
  }

  /** The parameter of the CPU, threads or pool that limits each copy of a service, by the traffic equations. */
  limitOf(part: string): string | undefined {
    const [tightest] = this.demands.get(part)?.limits ?? []
    return tightest && `${part}.${tightest.parameter}`
  }

  /** The utilisation of its busiest copy. */
  highestUtilisation(part: string): number {
    return Math.max(this.metric(part, 'utilisation'), this.node(part).scaling ? 0 : this.metric(part, 'busiest'))
  }

  /** The busiest of the given parts that have limited slots. */
  busiestOf(parts: readonly string[]): string | undefined {
    const limited = parts.filter((one) => this.slots(one) < Infinity && this.highestUtilisation(one) > 0)
    return limited.toSorted((a, b) => this.highestUtilisation(b) - this.highestUtilisation(a))[0]
  }

  /** Whether many still wait for it at the end of most runs. */
  hasBacklog(part: string): boolean {
    const has = ({ remarks = [] }: RunRecord): boolean =>
      remarks.some(({ kind, subject }) => kind === 'censored' && subject === part)
    return 2 * this.runs.filter(has).length > this.runs.length
  }

  /** The share of its calls that it rejects. A station counts them among its failures, so that they are known only if nothing else fails. */
  rejectedShare(part: string): number {
    if (!['station', 'service'].includes(this.kindOf(part))) return this.metric(part, 'refused')
    const isKnown = this.node(part).flow.isLimited === true && this.failsAlone(part) && !this.isStruck(part)
    return isKnown ? this.metric(part, 'failed') : 0
  }

  /** Whether its failures are its own: none of the calls that it needs fails. */
  private failsAlone(part: string): boolean {
    const fails = (one: string): boolean =>
      ['failed', 'refused', 'gaveUp'].some((metric) => this.metric(one, metric) > 0)
    if (this.node(part).calls.every(({ optional }) => optional)) return true
    return this.metric(part, 'client.timedOut') === 0 && !this.downstream(part).slice(1).some(fails)
  }

  /** Whether a fault may fail calls to it. */
  private isStruck(part: string): boolean {
    return activeFaults(this.p).faults.some(({ kind, parts }) => kind !== 'slow' && parts.map(poolOf).includes(part))
  }

  /** Whether it rejects calls instead of queueing them, and its callers do without these. */
  shedsOptionalCalls(part: string): boolean {
    const calls = this.callersOf(part).flatMap((caller) => caller.calls.filter(({ to }) => to === part))
    return (
      this.rejectedShare(part) > 0 && this.metric(part, 'meanWait') === 0 && calls.every(({ optional }) => optional)
    )
  }

  /** Calls per second that it finishes after they had a slot. */
  throughput(part: string): number {
    if (this.kindOf(part) === 'queue') return this.metric(part, 'done') + this.metric(part, 'dead')
    // A bulkhead counts calls when they arrive, even if they go on waiting.
    const [next, ...others] = this.node(part).calls
    const unserved =
      this.isStruck(part) && this.failsAlone(part) ? this.metric(part, 'failed') : this.rejectedShare(part)
    // Where failures have several causes, those that had no slot are unknown.
    const most = this.isStruck(part) ? this.nominalCapacity(part) : Infinity
    const passed = Math.min(most, this.metric(part, 'calls') * (1 - unserved))
    const isOnlyCaller = next !== undefined && others.length === 0 && this.callersOf(next.to).length === 1
    if (this.kindOf(part) !== 'bulkhead' || !isOnlyCaller) return passed
    return Math.min(passed, this.metric(next.to, 'calls') / ((next.times ?? 1) * (next.share ?? 1)) || passed)
  }

  /** Calls per second that it would finish if it were always busy, at the time that each took. */
  capacity(part: string): number {
    return this.snapped(this.throughput(part) / this.metric(part, 'utilisation'), this.nominalCapacity(part))
  }

  /** Its capacity by the setting alone, without faults and queueing behind it, 1/s; Infinity if unknown. */
  nominalCapacity(part: string): number {
    const { copies = 1, places = 1, capacity = Infinity } = this.demands.get(part) ?? {}
    return (capacity * this.slots(part)) / (copies * places) || Infinity
  }

  /** Calls per second that arrive. A part whose queue grows counts too few, so its callers' rates are used. */
  arrivalRate(part: string): number {
    const sent = this.callersOf(part).reduce((all, caller) => {
      const each = caller.to.reduce((sum, { to, calls }) => (to === part ? sum + calls : sum), 0)
      return all + each * this.callingRate(caller.name)
    }, 0)
    const partCalls = this.metric(part, 'calls')
    const isBehind = this.hasBacklog(part) || this.highestUtilisation(part) > 0.9 || this.kindOf(part) === 'queue'
    return this.snapped(isBehind ? Math.max(partCalls, sent) : partCalls, this.demands.get(part)?.wanted, sent)
  }

  /** Whether calls to a part go uncounted: they still wait at the end, and only the code or service that made them knows how many they are. */
  hasUncountedCalls(part: string): boolean {
    return (
      this.hasBacklog(part) &&
      this.callersOf(part).some(({ given }) => isCodeKind(given.part) || given.part === 'service')
    )
  }

  callersOf(part: string): FlowNode[] {
    return [...this.graph.values()].filter(({ calls }) => calls.some(({ to }) => to === part))
  }

  /** Jobs per second for which a part makes its calls; never an overestimate. */
  callingRate(part: string): number {
    const of = (metric: string): number => this.metric(part, metric)
    const { begins } = this.node(part).flow
    if (begins !== undefined) return begins * this.relativeRate(part)
    if (`${part}.unfinished` in this.model.metrics) return of('throughput')
    const kind = this.kindOf(part)
    // Parts in a cycle have no demand, and would ask each other for ever.
    if (kind === 'retry') return (this.demands.has(part) ? this.arrivalRate(part) : of('calls')) * of('tries')
    if (kind === 'cache') return of('fetches') + of('writesOn')
    if (this.isStruck(part) && of('failed') > 0) return of('calls') * (1 - of('failed'))
    return kind === 'batcher' ? of('batches') : this.throughput(part) + of('retries')
  }

  /** The rate of some clients while the runs measure, relative to their mean rate. */
  private relativeRate(part: string): number {
    const { warmUp, horizon } = this.runs[0]!
    const load = loadOverTime(this.graph, this.p, horizon)
    if (load.repeats) return 1
    const within = ({ from, until }: { from: number; until: number }): number =>
      Math.max(0, until - Math.max(from, warmUp)) * load.paceOf(part, from, false)
    return load.stretches.reduce((sum, stretch) => sum + within(stretch), 0) / (horizon - warmUp)
  }

  /** The first of the exact values that is within `noise` of a measured one, or else the measured one. */
  private snapped(value: number, ...exact: readonly (number | undefined)[]): number {
    return exact.find((one = NaN) => Math.abs(value - one) < noise * value) ?? value
  }
}

/** The mean of each metric that some of the runs have observed. */
function meansOf(runs: readonly RunRecord[]): Record<string, number> {
  const each = runs.map((run) => run.soFar?.responses ?? run.responses)
  const means = Object.keys(each[0] ?? {}).flatMap((name) => {
    const seen = each.map((responses) => responses[name] ?? NaN).filter(Number.isFinite)
    return seen.length === 0 ? [] : [[name, average(seen)] as const]
  })
  return Object.fromEntries(means)
}
