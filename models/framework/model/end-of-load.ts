/**
 * A terminating run whose load ends, as a log does. The run goes on until its backlog has drained, and the metrics
 * are read then, so that statistics of jobs cover the whole load. Rates and time averages keep the values that they
 * had at the horizon: divided by the longer time, they would depend on the slowest request. Only those of a batch,
 * and of a run without a horizon, last until the last request or message has ended.
 */
import { type Simulation, type StopReason, TimeWeighted } from '../../../engine/index.ts'
import type { Cohort } from '../metrics/cohort.ts'
import { declaredName } from '../metrics/levels.ts'
import type { Remark } from '../metrics/remarks.ts'
import { messageQueuesIn, pauseBackgroundWork } from '../metrics/run-end.ts'
import type { Window } from '../run-length/sufficient-window.ts'
import { caught } from '../values/value-problem.ts'
import type { Model } from './declaration.ts'
import type { Given } from './responses.ts'
import { endOfLoad, type Scenario } from './scenario.ts'
import { type RunUntil, untilStalled } from './terminating.ts'

/** How a run goes on after its load. */
interface Ending {
  /** When the load ends, s. */
  readonly at: number
  /** Whether rates and time averages cover the backlog too. */
  readonly measuresBacklog: boolean
  /** Whether another load goes on, so that the servers may never be empty. */
  readonly goesOn: boolean
}

/** Undefined if the load goes on, the run has a window of another length, or nothing tells when its backlog has drained. */
export function endingOf(
  scenario: Scenario,
  { warmUp, horizon }: Window,
  cohorts: readonly Cohort[],
): Ending | undefined {
  const at = endOfLoad(scenario)
  if (at === undefined || at <= warmUp) return undefined
  const { goesOn } = scenario
  // Timers may go on for ever, so a run without a horizon ends with its last request.
  if (horizon === Infinity) return cohorts.length > 0 ? { at, goesOn, measuresBacklog: true } : undefined
  // All requests of a batch arrive at time 0, so it has no length over which to measure a rate.
  const isBatch = scenario.patterns.length > 0 && scenario.patterns.every(({ end }) => end === 0)
  return at === horizon ? { at, goesOn, measuresBacklog: isBatch } : undefined
}

/** What is noted at the end of the time that rates cover. */
interface EndOfWindow {
  readonly given: Given
  readonly remarks: readonly Remark[]
}

/** Runs until the load has ended and its backlog has drained. A run that ends before its load has no `window`. */
export function* runLoad(
  model: Model,
  sim: Simulation,
  cohorts: readonly Cohort[],
  { at, measuresBacklog, goesOn }: Ending,
  { runUntil, read }: { readonly runUntil: RunUntil; readonly read: () => Given },
): Generator<void, { stop: StopReason; window?: EndOfWindow }, void> {
  const advance = cohorts.length > 0 ? (end: number) => untilStalled(sim, runUntil, end) : runUntil
  const stopOfLoad = yield* advance(at)
  if (stopOfLoad !== 'horizon') return { stop: stopOfLoad }
  const remarks = measuresBacklog ? [] : lateRequests(model, cohorts)
  let given = tryToRead(read)
  // Rates end with the last request that ends, however long the run waits for other work.
  const stop = yield* drain(sim, cohorts, goesOn, advance, () => {
    if (measuresBacklog) given = tryToRead(read)
  })
  const stuck = messageQueuesIn(sim).filter((queue) => queue.unfinished() > 0)
  remarks.push(...stuck.map(({ name }): Remark => ({ kind: 'censored', subject: name, text: '' })))
  return { stop, window: { given, remarks } }
}

/** The responses of a model that gives them only at the end of a run are empty. */
function tryToRead(read: () => Given): Given {
  const given = caught(Error, read)
  return given instanceof Error ? {} : given
}

function lateRequests({ run }: Model, cohorts: readonly Cohort[]): Remark[] {
  const isMostlyOpen = cohorts.reduce((sum, { open, latency, failed }) => sum + open - latency.count - failed, 0) > 0
  const text =
    'Most requests end after the last arrival, and rates cover only the time until then. To measure until the last request has ended, set the horizon to Infinity.'
  // A model that ends by itself takes no such horizon.
  return isMostlyOpen && run.horizon < Infinity ? [{ kind: 'misleading', subject: 'throughput', text }] : []
}

/** How often in each horizon a run is asked whether its backlog has drained. A late check would lower the rates of a batch. */
const checksPerHorizon = 4096
/** Timers may go on for ever, so a backlog is left as it is once this many events have passed without a new low in it. */
const idleEvents = 1e5

/**
 * Goes on until the requests and messages have ended and all queues and servers are empty, or the rest of them hang.
 * @param goesOn whether another load goes on: only requests and messages are then waited for
 * @param onProgress called when some requests or messages have ended
 */
function* drain(
  sim: Simulation,
  cohorts: readonly Cohort[],
  goesOn: boolean,
  runUntil: RunUntil,
  onProgress: () => void,
): Generator<void, StopReason, void> {
  const levels = sim.monitors.filter((one) => one instanceof TimeWeighted)
  const ofServers = levels.filter(({ name }) => name.endsWith('.queue') || name.endsWith('.busy'))
  const queues = messageQueuesIn(sim)
  // Besides requests, servers have health checks, and work whose caller has given up.
  const jobs = (): number => ofServers.reduce((sum, { level }) => sum + level, 0)
  const requests = (): number =>
    queues.reduce((sum, queue) => sum + queue.unfinished(), 0) +
    (cohorts.length > 0 ? cohorts.reduce((sum, { open }) => sum + open, 0) : jobs())
  let left = { requests: requests(), jobs: jobs() }
  let least = { ...left, events: sim.executed }
  let stop: StopReason = 'horizon'
  const hasDrained = (): boolean => left.requests === 0 && (goesOn || left.jobs === 0)
  while (stop === 'horizon' && !hasDrained() && sim.executed - least.events < idleEvents) {
    pauseBackgroundWork(sim, left.requests === 0)
    stop = yield* runUntil(sim.now * (1 + 1 / checksPerHorizon))
    const before = left
    left = { requests: requests(), jobs: jobs() }
    // Messages may come and go for ever, so only a new low counts. After 0, those of abandoned work may still follow.
    if (left.requests < (least.requests > 0 ? least.requests : before.requests)) onProgress()
    if (left.requests >= least.requests && left.jobs >= least.jobs) continue
    least = {
      requests: Math.min(least.requests, left.requests),
      jobs: Math.min(least.jobs, left.jobs),
      events: sim.executed,
    }
  }
  return stop
}

/**
 * The rates and time averages among the responses of the window. Few metrics declare that they are one, so it looks
 * which of them change while only the clock advances. The run cannot go on after this.
 */
export function averagesOverTime(
  { metrics }: Model,
  sim: Simulation,
  ofWindow: Given,
  read: () => Given,
): Record<string, number> {
  const before = tryToRead(read)
  sim.idleUntil(sim.now * (1 + 1e-6))
  const after = tryToRead(read)
  const isAverage = (name: string): boolean => {
    const { unit, kind } = metrics[declaredName(name)]!
    const change = Number(after[name]) / Number(before[name]) - 1
    // A time that grows with the clock is a duration. A net rate, such as the growth of a queue, ends at 0.
    if (unit === 's') return change < -rounding
    return Math.abs(change) > rounding || kind === 'utilisation' || (unit.endsWith('/s') && before[name] === 0)
  }
  const numbers = Object.entries(ofWindow).filter((entry): entry is [string, number] => Number.isFinite(entry[1]))
  return Object.fromEntries(numbers.filter(([name]) => isAverage(name)))
}

/** A relative change that may be a rounding error. */
const rounding = 1e-12
