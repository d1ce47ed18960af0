/**
 * A terminating run whose load ends, as a log does. The run goes on until its backlog has drained, and the metrics
 * are read then, so that statistics of jobs cover the whole load. Rates and time averages keep the values that they
 * had at the horizon: divided by the longer time, they would depend on the slowest request. Only those of a batch
 * that is the only load, and of a run without a horizon, last until the last request or message has ended.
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
  // All requests of a batch arrive at time 0, so it has no length over which to measure a rate. Beside another load,
  // the time until the last request has ended would depend on that load.
  const isBatch = scenario.patterns.length > 0 && scenario.patterns.every(({ end }) => end === 0)
  return at === horizon ? { at, goesOn, measuresBacklog: isBatch && !goesOn } : undefined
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
  const ofLate = measuresBacklog ? [] : lateRequests(model, cohorts, goesOn)
  let given = tryToRead(read)
  // Rates end with the last request that ends, however long the run waits for other work.
  const stop = yield* drain(sim, backlogOf(sim, cohorts, goesOn), advance, () => {
    if (measuresBacklog) given = tryToRead(read)
  })
  const stuck = goesOn ? [] : messageQueuesIn(sim).filter((queue) => queue.unfinished() > 0)
  const ofStuck = stuck.map(({ name }): Remark => ({ kind: 'censored', subject: name, text: '' }))
  return { stop, window: { given, remarks: [...ofLate, ...ofStuck] } }
}

/** The responses of a model that gives them only at the end of a run are empty. */
function tryToRead(read: () => Given): Given {
  const given = caught(Error, read)
  return given instanceof Error ? {} : given
}

function lateRequests({ run }: Model, cohorts: readonly Cohort[], goesOn: boolean): Remark[] {
  const excess = cohorts.map(({ open, latency, failed }) => open - latency.count - failed)
  // The requests of another load must not outweigh those of the log.
  const isMostlyOpen = goesOn ? excess.some((one) => one > 0) : excess.reduce((sum, one) => sum + one, 0) > 0
  const advice = goesOn ? '' : ' To measure until the last request has ended, set the horizon to Infinity.'
  const text = `Most requests end after the last arrival, and rates cover only the time until then.${advice}`
  // A model that ends by itself takes no such horizon.
  return isMostlyOpen && run.horizon < Infinity ? [{ kind: 'misleading', subject: 'throughput', text }] : []
}

/** How often in each horizon a run is asked whether its backlog has drained. A late check would lower the rates of a batch. */
const checksPerHorizon = 4096
/** Timers may go on for ever, so a backlog is left as it is once this many events have passed without a new low in it. */
const idleEvents = 1e5

/** What is left to do. A request may leave many messages behind, and either of them many jobs. */
interface Backlog {
  readonly requests: number
  readonly messages: number
  /** At servers, with health checks and the work of callers who have given up. */
  readonly jobs: number
}

const hasLessLoad = (a: Backlog, b: Backlog): boolean => (a.requests - b.requests || a.messages - b.messages) < 0
const isLower = (a: Backlog, b: Backlog): boolean => hasLessLoad(a, b) || (!hasLessLoad(b, a) && a.jobs < b.jobs)
const hasLoad = ({ requests, messages }: Backlog): boolean => requests + messages > 0

/** Makes a function that counts the backlog. Where no account counts the requests, the jobs stand for them. */
function backlogOf(sim: Simulation, cohorts: readonly Cohort[], goesOn: boolean): () => Backlog {
  const levels = sim.monitors.filter((one) => one instanceof TimeWeighted)
  const totalOf = (ending: string): (() => number) => {
    const chosen = levels.filter(({ name }) => name.endsWith(ending))
    return () => chosen.reduce((sum, { level }) => sum + level, 0)
  }
  const waiting = totalOf('.queue')
  const busy = totalOf('.busy')
  const queues = messageQueuesIn(sim)
  return () => {
    const jobs = waiting() + busy()
    const requests = cohorts.length > 0 ? cohorts.reduce((sum, { open }) => sum + open, 0) : jobs
    // Another load may always have something in service, so the jobs that wait stand for the messages.
    if (goesOn) return { requests, messages: waiting(), jobs: 0 }
    return { requests, messages: queues.reduce((sum, queue) => sum + queue.unfinished(), 0), jobs }
  }
}

/**
 * Goes on until the backlog is empty, or the rest of it hangs.
 * @param onProgress called when some requests or messages have ended
 */
function* drain(
  sim: Simulation,
  backlog: () => Backlog,
  runUntil: RunUntil,
  onProgress: () => void,
): Generator<void, StopReason, void> {
  let left = backlog()
  let least = { backlog: left, events: sim.executed }
  let stop: StopReason = 'horizon'
  while (stop === 'horizon' && (hasLoad(left) || left.jobs > 0) && sim.executed - least.events < idleEvents) {
    pauseBackgroundWork(sim, !hasLoad(left))
    // Messages may come and go for ever, so only a new low counts. After 0, those of abandoned work may still follow.
    const toBeat = hasLoad(least.backlog) ? least.backlog : left
    stop = yield* runUntil(sim.now * (1 + 1 / checksPerHorizon))
    left = backlog()
    if (hasLessLoad(left, toBeat)) onProgress()
    if (isLower(left, least.backlog)) least = { backlog: left, events: sim.executed }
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
