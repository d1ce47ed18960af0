import type { ProcessBody, Simulation } from '../../../engine/index.ts'
import { Copies } from '../../framework/systems/calls/copies.ts'
import { type Called, FaultGate } from '../../framework/systems/calls/fault-gate.ts'
import { hop } from '../../framework/systems/calls/hops.ts'
import { poolOf, sharedBy } from '../../framework/systems/calls/seen.ts'
import type { Job } from '../../framework/systems/calls/job.ts'
import { answer, failure, type Outcome, type Service } from '../../framework/systems/calls/service.ts'
import { Path } from '../../framework/systems/calls/steps.ts'
import type { Among } from '../../framework/systems/parts/among.ts'
import { ownOptions, readOptions } from '../../framework/systems/parts/options.ts'
import { type Placement, zoneOf } from '../../framework/systems/parts/zones.ts'
import { Balancer } from '../balancer/part.ts'
import { Bulkhead } from '../bulkhead/part.ts'
import { Remote } from '../remote/part.ts'
import { ownParameters as retrying } from '../retry/parameters.ts'
import { Retry } from '../retry/part.ts'
import { balancing, clientParameters, type ClientSettings } from './parameters.ts'
import { isStatic } from '../../framework/policies/balancing.ts'

/** The copies of a service that callers must not use; a new list after each change. */
export const readinessOf = (sim: Simulation, name: string): { notReady: readonly Service[] } =>
  sharedBy(sim, `${poolOf(name)} readiness`, () => ({ notReady: [] }))

/** The copies that a caller uses: those that are ready, and under local routing those in its own zone if there are any. */
export class ReadyCopies implements Among {
  private readonly sim: Simulation
  private readonly copies: Copies
  private readonly placement: Placement | undefined
  private readonly readiness: ReturnType<typeof readinessOf>
  /** A balancer knows a copy by its path, so that must stay the same. */
  private paths = new Map<Service, Service>()
  private usable: readonly Service[] = []
  /** The lists from which `usable` was made. */
  private all: readonly Service[] = []
  private notReady: readonly Service[] = []

  /** @param placement of the caller */
  constructor(sim: Simulation, copies: Copies, placement?: Placement) {
    this.sim = sim
    this.copies = copies
    this.placement = placement
    this.readiness = readinessOf(sim, copies.name)
  }

  get zone(): string | undefined {
    return this.placement?.zone
  }

  get members(): readonly Service[] {
    if (this.all !== this.copies.members || this.notReady !== this.readiness.notReady) this.update()
    return this.usable
  }

  get holders(): readonly Service[] {
    return this.copies.members
  }

  get standIn(): Service | undefined {
    const { name, members, standIn } = this.copies
    const copy: Called | undefined = members[0]
    if (copy === undefined) return standIn
    // A call that finds no copy ready counts as a failure of the service.
    const call: Service['call'] = (job) => {
      copy.missed?.(failure(name, 'down'), job)
      return answer(failure(name, 'down'))
    }
    return { name, inside: 0, call }
  }

  /** A copy that was removed while the call was on the network has no servers left, so the newest live one takes the call. */
  private deliver(copy: Service, job: Job): ProcessBody<Outcome> {
    const { members, standIn } = this.copies
    const called = members.includes(copy) ? copy : (members.findLast(FaultGate.isUp) ?? standIn)
    return called?.call(job) ?? answer(failure(copy.name, 'down'))
  }

  private update(): void {
    const { sim, placement, paths } = this
    this.all = this.copies.members
    this.notReady = this.readiness.notReady
    const ready = this.all.filter((copy) => !this.notReady.includes(copy))
    const local = placement?.prefersLocal === true ? ready.filter((copy) => zoneOf(copy) === placement.zone) : []
    this.paths = new Map(
      (local.length > 0 ? local : ready).map((copy) => [
        copy,
        paths.get(copy) ?? pathTo(sim, copy, placement, (job) => this.deliver(copy, job)),
      ]),
    )
    this.usable = [...this.paths.values()]
  }
}

/** A copy itself, or a network in front of it if it is in another zone than its caller. */
function pathTo(
  sim: Simulation,
  copy: Service,
  from: Placement | undefined,
  deliver: Service['call'] = (job) => copy.call(job),
): Service {
  if (from === undefined || from.latency.mean === 0 || (zoneOf(copy) ?? from.zone) === from.zone) return copy
  const remote = new Remote(sim, { name: 'between zones', latency: from.latency, calls: new Path(copy, deliver) })
  const network = hop(sim, 'network', remote, poolOf(copy.name))
  return new Path(copy, (job) => network.call(job), remote)
}

/** How one copy calls others: through a retry, a pool, the network and a balancer for each part, as far as the settings need them. */
export class Client {
  readonly pools = new Map<string, Bulkhead>()
  /** Called for each new pool. In a cycle of calls, that is made at its first call. */
  onPool: ((pool: Bulkhead) => void) | undefined = undefined
  private readonly sim: Simulation
  private readonly service: string
  private readonly options: Readonly<Record<string, unknown>>
  private readonly placement: Placement | undefined
  private readonly stateful: (Retry | Balancer)[] = []
  private readonly copy: () => Service

  /**
   * @param options of the copy
   * @param copy gives it, once it has been made
   */
  constructor(
    sim: Simulation,
    options: { readonly name: string; readonly placement: Placement | undefined },
    copy: () => Service,
  ) {
    this.copy = copy
    this.sim = sim
    this.service = poolOf(options.name)
    this.options = options
    this.placement = options.placement
  }

  /**
   * What the copy calls in order to reach a part.
   * @param countsTries whether the metrics of a retry are needed
   */
  to(called: Service | Copies, countsTries: boolean): Service {
    const { sim, options, placement } = this
    const name = `${this.service}.client`
    const given = ownOptions(clientParameters, options, 'client.')
    const p = readOptions(name, clientParameters, given)
    let calls = called instanceof Copies ? this.balancer(called, p) : pathTo(sim, called, placement)
    if (p.latency.mean > 0)
      calls = hop(sim, 'network', new Remote(sim, { name: `${name}.network`, latency: p.latency, calls }), called.name)
    const size = options[`pools.${called.name}`] as number | undefined
    if (size !== undefined) {
      const pool = new Bulkhead(sim, { name: `${this.service}.pools.${called.name}`, size, calls })
      this.pools.set(`pools.${called.name}`, pool)
      this.onPool?.(pool)
      calls = hop(sim, 'pool', pool)
    }
    if (!countsTries && p.attempts === 1 && Math.min(p.timeout, p.deadline) === Infinity) return calls
    const retry = new Retry(sim, { ...ownOptions(retrying, p), name, calls })
    this.stateful.push(retry)
    return hop(sim, 'back-off', retry, this.service)
  }

  /** A crash makes it forget budgets and failures. */
  restart(): void {
    for (const part of this.stateful) part.restart()
  }

  /** Its copy has been removed, and has no jobs left. */
  retire(): void {
    for (const part of this.stateful) if (part instanceof Balancer) part.retire()
  }

  private balancer(copies: Copies, p: ClientSettings): Service {
    // Under a policy that compares no loads, the balancer need not follow its calls.
    const load = isStatic(p.policy) ? 'all-jobs' : 'own-calls'
    const options = { ...ownOptions(balancing, p), name: `${this.service}.client.balancer`, load }
    if (p.replicas < Infinity && this.placement?.prefersLocal === true)
      throw new RangeError(
        `${this.service}.client.replicas is ${p.replicas}, but a zone may have no replica of a key: expected zones.routing: any.`,
      )
    // The client's latency lies in front of the balancer, so the policy would hear from its servers too early.
    const problem = `${this.service}.client.latency delays only calls. Give the system a network, or zones with a latency, instead`
    const origin = { part: this.copy, ...(p.latency.mean > 0 && { problem }) }
    const balancer = new Balancer(this.sim, options, new ReadyCopies(this.sim, copies, this.placement), origin)
    this.stateful.push(balancer)
    return hop(this.sim, 'network', balancer, copies.name)
  }
}
