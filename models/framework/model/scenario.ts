/**
 * The scenario of a setting: what its logs, load patterns and faults do by the clock, and for how long a run has to
 * last to cover that. All of it comes from the parameters. `default-window.ts` makes a window of it.
 */
import type { Duration, Schedule } from '../../../engine/index.ts'
import { isInert, type SiteFault } from '../network/site-fault.ts'
import { type ArrivalPattern, isPattern } from '../parameters/arrivals/arrival-kinds.ts'
import { type ChangingPopulation, isChanging } from '../parameters/arrivals/population.ts'
import { rowsOfTrace } from '../parameters/data/traced.ts'
import { loadsIn } from '../parameters/widened.ts'
import type { Episode } from '../run-length/episodes.ts'
import { meanTime } from '../values/durations.ts'
import { largest } from '../values/extremes.ts'
import { toDigits } from '../values/numbers.ts'
import type { Model } from './declaration.ts'
import { offeredLoad } from './laws.ts'
import type { Values } from './load.ts'

/** What happens by the clock in one setting. */
export interface Scenario {
  readonly loads: readonly Episode[]
  readonly faults: readonly Episode[]
  readonly patterns: readonly ArrivalPattern[]
  /** Whether some source of requests never stops. */
  readonly goesOn: boolean
}

export function scenarioOf(model: Model, p: Values): Scenario {
  const { laws = {} } = model
  const script = laws.script?.(p)
  const { loads = loadsIn(p).map(([, load]) => load), faults: ofParts, sources = loads.length } = script ?? {}
  const listed: readonly unknown[] = Array.isArray(p['faults']) ? p['faults'] : []
  const intensity = Array.isArray(p['faults']) ? Number(p['intensity'] ?? 1) : 1
  const ofHosts = [p['network.faults'] ?? [], ofParts === undefined ? listed : []].flat().filter(isFault)
  const outage = laws.outage?.(p)
  const faults = [
    ...(ofParts ?? []),
    ...ofHosts.flatMap((fault) => episodesOf(fault, intensity)),
    ...(outage === undefined ? [] : [{ ...outage, speed: 0 }]),
  ]
  const ofLoads = loads.flatMap((load) => episodesOfLoad(load, faults))
  const stops = ofLoads.flatMap((one) => (one.stops ? one.to : []))
  // To wait for a fault that comes after the last arrival would only lower the rates. Finite sources stop at an unknown time.
  const end = stops.length >= Math.max(1, sources) ? largest(stops) : Infinity
  return {
    loads: ofLoads.length > 0 ? ofLoads : cyclesOfTraces(model, p),
    faults: faults.filter(({ from }) => from < end),
    patterns: loads.filter(isPattern),
    goesOn: stops.length + (script?.finiteSources ?? 0) < sources,
  }
}

/** Under a steady load, a trace of work or of classes is a cycle: each request takes a value, and it starts over after the last. */
function cyclesOfTraces({ laws = {}, run }: Model, p: Values): Episode[] {
  if (run.horizon === Infinity) return []
  return Object.entries(p).flatMap(([name, value]) => {
    const rows = rowsOfTrace(value)
    if (rows === 0) return []
    const rate =
      laws.script?.(p).rateAt(name.split('.')[0]!) || (laws.steadyRate?.(p) ?? laws.queues?.(p)[0]?.rate ?? 0)
    return rate > 0 ? { from: 0, to: Infinity, recurs: true, period: toDigits(rows / rate, 3) } : []
  })
}

/** The fields that faults of parts and of networks share. */
interface Fault extends Pick<SiteFault, 'at' | 'for' | 'every' | 'pick' | 'by'> {
  readonly kind: string
}

const isFault = (value: unknown): value is Fault => typeof value === 'object' && value !== null && 'kind' in value

/** A random duration is covered up to this many standard deviations above its mean. */
const deviations = 4

function longest(time: Duration): number {
  if (typeof time === 'number') return time
  return time.mean + deviations * (time.variance < Infinity ? Math.sqrt(time.variance) : time.mean)
}

/** When a fault acts; nothing if it never does. */
export function episodesOf(fault: Fault, intensity: number): Episode[] {
  if (intensity === 0 || isInert(fault)) return []
  const { kind, at: from = 0, for: lasts = Infinity, every, by = 1 } = fault
  if (kind === 'churn') return [{ from, to: from + longest(lasts), recurs: lasts === Infinity }]
  if (every !== undefined) {
    const period = typeof every === 'number' ? every / intensity + meanTime(lasts) : Infinity
    return [{ from, to: Infinity, recurs: true, ...(period < Infinity && { period }) }]
  }
  const to = from + longest(lasts) * intensity
  if (kind === 'load') return [{ from, to, load: meanTime(by) }]
  // At worst, all work waits for the end of the fault.
  return [{ from, to, ...(to < Infinity && { speed: kind === 'slow' ? 1 / meanTime(by) : 0 }) }]
}

function episodesOfLoad(load: ArrivalPattern | ChangingPopulation, faults: readonly Episode[]): Episode[] {
  if (isPattern(load) && load.end < Infinity)
    return [{ from: 0, to: lengthOfLog(load, faults), isWhole: true, stops: true }]
  if (isPattern(load) && load.isDrawn === true) return []
  const { changes: all, period }: Schedule = isChanging(load) ? load.clients : load.rates
  const changes = all.filter(([, level], i) => level !== all[i - 1]?.[1])
  if (changes.length < 2) return []
  const [[, first], [from]] = changes as [(typeof all)[0], (typeof all)[0]]
  const [to, last] = changes.at(-1)!
  if (period === Infinity && last === 0) return [{ from: 0, to, isWhole: true, stops: true }]
  if (load.saidUntil !== undefined) return [{ from: 0, to: load.saidUntil, isWhole: true }]
  if (period < Infinity) return [{ from: 0, to: Infinity, recurs: true, period }]
  return [{ from, to }, ...(last === first ? [] : [{ from: to, to: Infinity }])]
}

/** The time of a log, s: up to one mean interarrival time after its last arrival, so that a window includes that one. */
function lengthOfLog({ end, rate }: ArrivalPattern, faults: readonly Episode[]): number {
  if (end === 0) return 1
  let last = end
  // A load fault changes the speed of the replay.
  for (const { from, to, load = 1 } of faults.toSorted((a, b) => a.from - b.from))
    if (from < last && load !== 1) last -= (load - 1) * Math.min(to - from, (last - from) / load)
  const length = last + end / Math.max(1, rate * end - 1)
  return [4, 6, 9].map((digits) => toDigits(length, digits)).find((time) => time > last) ?? length
}

/** The time for which the loads of a scenario are given, s; undefined if they all go on. */
export function lengthOf({ loads }: Scenario): number | undefined {
  const lengths = loads.flatMap(({ to, isWhole }) => (isWhole ? to : []))
  return lengths.length === 0 ? undefined : largest(lengths)
}

/** When the last load that is given for a time stops, s; undefined if there is none, or it goes on after that time. */
export function endOfLoad(scenario: Scenario): number | undefined {
  const length = lengthOf(scenario)
  return scenario.loads.some(({ to, stops }) => to === length && stops) ? length : undefined
}

/** Where the load of a model is unknown, as it is for closed-loop clients, a backlog is taken to drain as fast as it grew. */
const assumedLoad = 0.5

/**
 * When the backlog that a scenario leaves at its bottleneck has drained, s; undefined if there is none, or it stays.
 * @source the fluid approximation: Newell, Applications of Queueing Theory (1982), ch. 2
 */
export function drainedAt(model: Model, p: Values, { faults, patterns }: Scenario): number | undefined {
  const changing = patterns.filter(({ rates }) => rates.changes.length > 1 && rates.period === Infinity)
  const pace = (time: number): number =>
    changing.length === 0 ? 1 : largest(changing.map(({ rates, rate }) => rates.at(time) / rate))
  const meanLoad =
    meanLoadOf(model, p) || assumedLoad / largest([1, ...changing.map((one) => one.peak().rate / one.rate)])
  const changes = [
    ...changing.flatMap(({ rates }) => rates.changes.map(([time]) => time)),
    ...faults.flatMap(({ from, to }) => [from, to]),
  ]
  const times = [...new Set([0, ...changes, Infinity])].toSorted((a, b) => a - b)
  let backlog = 0
  let drained: number | undefined
  for (const [i, time] of times.slice(0, -1).entries()) {
    const active = faults.filter(({ from, to }) => from <= time && time < to)
    const load = active.reduce((product, fault) => product * (fault.load ?? 1), meanLoad * pace(time))
    const spare = active.reduce((product, fault) => product * (fault.speed ?? 1), 1) - load
    if (backlog > 0 && spare > 0) drained = time + backlog / spare
    if (spare !== 0) backlog = Math.max(0, backlog - spare * (times[i + 1]! - time))
  }
  return backlog === 0 ? drained : undefined
}

/** The offered load at the mean arrival rates; 0 if it is unknown. */
function meanLoadOf({ laws = {} }: Model, p: Values): number {
  if (laws.script !== undefined) return laws.script(p).load()
  // Without its pattern, a rate that may vary is a plain number.
  const constant = Object.entries(p).filter(([name, value]) => !(isPattern(value) && name.endsWith('.varying')))
  return (
    offeredLoad(laws, { ...Object.fromEntries(constant), ...('network.faults' in p && { 'network.faults': [] }) }) ?? 0
  )
}
