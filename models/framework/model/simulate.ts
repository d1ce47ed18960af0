import { Simulation, Stalled, type StopReason, type Trace } from '../../../engine/index.ts'
import type { Model } from './definition.ts'
import { defaultOf } from '../parameters/defaults.ts'
import type { PlainValue } from '../parameters/parameter.ts'
import { auditResources, isAuditOn } from './audit.ts'
import type { Detail } from '../metrics/remark.ts'
import { mayBeRepeated, refining, resolveRun } from './detail.ts'
import { hasCode } from './description.ts'
import { brokenLaws, shortRun, isScripted } from './laws.ts'
import { remarksOn, type Remark } from '../metrics/remarks.ts'
import { describeParameters, resolveAgain } from './resolve.ts'
import { checkResponses, type Given } from './responses.ts'
import { checkRun, type Run, type RunOfStudy, seedOptions } from './run.ts'
import { type Drowning, GrowingQueues } from '../metrics/growing-queues.ts'
import { auditParts, closeAccounts, closeRun, remarksOfParts } from '../metrics/run-end.ts'
import { emptySketch } from '../metrics/sketch.ts'
import { looksIn } from './trials.ts'
import { batches, type Course, Courses } from '../metrics/courses.ts'
import { usesOwnPolicy } from './policy/policy.ts'
import { PolicyError } from './policy/start.ts'
import { toDigits } from '../values/numbers.ts'
import { caught } from '../values/value-problem.ts'
import { seenBacklog } from './seen-backlog.ts'
import { holdsFor } from './copied.ts'
import { keepCohorts } from '../metrics/cohort.ts'
import { endOfLoad, scenarioOf } from './scenario.ts'
import { averagesOverTime, endingOf, runLoad } from './end-of-load.ts'
import { followRequests, isOfSteadyState, type RunUntil } from './terminating.ts'

export type { Run, RunOfStudy } from './run.ts'

/** Observes a run without changing it. */
export interface RunObserver {
  /** Called for every event. */
  readonly trace?: Trace
  /** Receives the simulation before the model is built into it. */
  readonly begins?: (sim: Simulation) => void
  /**
   * Is called every few thousand events. It may throw `EndedEarly`.
   * @param drowning the longest of the queues that go on growing
   */
  readonly look?: (sim: Simulation, drowning: Drowning | undefined) => void
  /** Whether the observer has stopped the run in order to resume it later: see `simulateInStretches`. */
  readonly isPaused?: () => boolean
}

/** The results of one run. */
export interface RunResult {
  /** By metric, in the order of the model, and by level as `slowdown[10]`; null where the run has no value. */
  readonly responses: Record<string, number | null>
  /** Number of events executed, warm-up included. */
  readonly events: number
  /** Why it ended; `empty` and `stopped`: by itself, before the horizon. */
  readonly stop: StopReason
  /** Hash of the event trajectory. */
  readonly fingerprint: string
  /** Warnings about the responses; absent if there are none. */
  readonly remarks?: readonly Remark[]
  /** By parameter: the level of detail that `auto` has chosen, and why. Absent where the cheapest was enough. */
  readonly detail?: Detail
  /** Independent observations in the run, by its time scales. Present where a share is 0 or 1. */
  readonly looks?: number
  /** The independent trials of each such share that has another number of them; absent if none has. */
  readonly looksBy?: Readonly<Record<string, number>>
  /** Observations of each metric that has a `quantile`, as `sketchText` writes them; absent when none has. A series has `|` between its intervals. */
  readonly sketches?: Readonly<Record<string, string>>
  /** Only in a study: how each metric changed over the measured time. Absent where the model follows a script. */
  readonly courses?: Readonly<Record<string, Course>>
  /** Present beside `courses` if the model is known to follow none. */
  readonly isSteady?: true
  /** Present only in a run that was asked for a series, which has null for every response: each metric in each interval. */
  readonly series?: Readonly<Record<string, readonly (number | null)[]>>
}

/** The partial results of a run that was ended early. */
export interface SoFar {
  /** Simulated time at which it was ended, s. */
  readonly time: number
  /** By metric, from the end of the warm-up until then; absent where nothing had been measured. */
  readonly responses?: Readonly<Record<string, number | null>>
}

/** Thrown by an observer to end a run early; `simulate` adds the partial results. */
export class EndedEarly extends Error {
  override readonly name = 'EndedEarly'
  soFar: SoFar | undefined = undefined
  /** The longest of the queues that kept growing, if the run has exceeded a limit. */
  queue: string | undefined = undefined
}

/** A run that broke off; the message says which run, when and why, and `cause` is the original error. */
export class RunFailed extends Error {
  constructor(place: string, cause: unknown) {
    super(`${place} failed: ${reasonOf(cause)}`, { cause })
    this.name = 'RunFailed'
  }
}

function reasonOf(cause: unknown): string {
  if (cause instanceof RangeError && /call stack/i.test(cause.message))
    return 'its functions call each other too deeply. Does one call itself without end, or do calls go through thousands of parts?'
  // The kernel wraps a policy's error with the name of the calling process, which would not help the policy's author.
  if (cause instanceof Error && cause.cause instanceof PolicyError) return cause.cause.message
  return cause instanceof Error ? cause.message : String(cause)
}

/**
 * Executes one run of a model: a pure function of model and run.
 * @throws {ParameterError} when the parameters do not suit the model.
 * @throws {RangeError} when warm-up, horizon, seed or replication are unsound.
 * @throws {Stalled} when nothing is left to happen while processes still wait.
 * @throws {RunFailed} when the model throws or its responses are not those it declares.
 * @throws {EndedEarly} when the observer ends it
 */
export function simulate(model: Model, run: Run, observer: RunObserver = {}): RunResult {
  return toEnd(refining(model, run, (attempt) => simulateInStretches(model, attempt, observer)))
}

/**
 * The run at the level of detail at which it ends, for an observer that must see only one attempt. Finding that level
 * may take a whole run. If that fails, the observer sees the failure in its own run.
 */
export function atFinalDetail<Asked extends RunOfStudy>(model: Model, run: Asked, observer: RunObserver = {}): Asked {
  if (!mayBeRepeated(model, run)) return run
  let last: RunOfStudy = run
  caught(Error, () => toEnd(refining(model, run, (next) => simulateInStretches(model, (last = next), observer))))
  return { ...run, ...last }
}

/** The warm-up that a run really has, s. A model ignores it where nothing warms up. */
export function warmUpOf(model: Model, run: Run): number {
  return model.laws?.overrides?.(resolveAgain(model, run.parameters).resolved, run)?.warmUp ?? run.warmUp
}

/** The result of a run that is not paused. */
export function toEnd<T>(stretches: Generator<void, T, void>): T {
  for (;;) {
    const { done, value } = stretches.next()
    if (done) return value
  }
}

/**
 * One attempt of `simulate`, as a generator: it yields before the first event, and whenever the observer pauses the run.
 * The result is the same to the last bit, wherever the pauses fall.
 */
export function* simulateInStretches(
  model: Model,
  run: RunOfStudy,
  { trace, begins, look, isPaused }: RunObserver,
): Generator<void, RunResult, void> {
  const { horizon, eventList = 'ladder', fingerprint = true } = run
  const { values, resolved: stated, detail } = resolveRun(model, run)
  checkRun(model, run)
  const { laws = {} } = model
  const { parameters: overridden, warmUp = run.warmUp } = laws.overrides?.(stated, run) ?? {}
  const resolved = overridden === undefined ? stated : { ...stated, ...overridden }
  const sim = new Simulation({ ...seedOptions(run), eventList, fingerprint, ...(trace && { trace }) })
  const queues = new GrowingQueues(sim)
  sim.lookOn(() => {
    queues.look()
    look?.(sim, queues.longest)
  })
  const cohorts = run.terminating && keepCohorts(sim, warmUp, horizon)
  begins?.(sim)
  let readMetrics: (() => Given) | undefined
  const runUntil = (end: number) => runWithPauses(sim, end, isPaused)
  try {
    readMetrics = model.build(sim, resolved)
    yield
    if (warmUp > 0) {
      const warmUpStop = yield* runUntil(warmUp)
      if (warmUpStop !== 'horizon') {
        // A part may know why the run has ended, and throw a more specific error.
        remarksOfParts(sim)
        throw new Error(deadlockIn(sim) ?? endedInWarmUp(warmUp))
      }
      sim.endWarmUp()
    }
    const { intervals } = run
    if (intervals !== undefined) {
      // The last interval of a log would lack values if the run ended with its last request.
      if (cohorts && horizon === endOfLoad(scenarioOf(model, resolved))) sim.scheduleAt(horizon, () => {})
      const observed = yield* observeSeries(model, sim, readMetrics, { ...run, intervals }, runUntil)
      audit(sim)
      // A series has no responses, so the only warnings are about the parts and the load.
      const all = [...remarksOfParts(sim), ...brokenLaws(laws, resolved, {}, horizon - warmUp)]
      const remarks = all.filter((one) => !run.terminating || !isOfSteadyState(one))
      return { ...observed, ...(remarks.length > 0 && { remarks }), ...(detail && { detail }) }
    }
    const end = Math.min(horizon, laws.endsAt?.(resolved) ?? Infinity)
    const scripted = run.terminating ?? isScripted(laws, resolved, warmUp)
    const recordsCourses = run.notesCourses === true && scripted !== true && end > warmUp && end < Infinity
    const recorder = recordsCourses ? new Courses(sim, model.metrics, model.system !== undefined) : undefined
    const ending = cohorts && endingOf(scenarioOf(model, resolved), { warmUp, horizon }, cohorts)
    const { stop, window } = ending
      ? yield* runLoad(model, sim, cohorts, ending, { runUntil, read: readMetrics })
      : { stop: yield* recorder ? inBatches(recorder, { warmUp, end, horizon }, runUntil) : runUntil(horizon) }
    audit(sim)
    const accounts = closeAccounts(sim, scripted)
    const given = readMetrics()
    const read = checkResponses(model, given)
    const courses = recorder?.isComplete && (stop === 'horizon' || end < horizon) ? recorder.of(given) : undefined
    sim.addResponses(read.responses)
    const shown = { p: resolved, responses: read.responses, measured: sim.now - warmUp }
    const measured = { warmUp, horizon: sim.now, endedByItself: stop !== 'horizon' }
    const ofWaits: Parameters<typeof remarksOn>[1] =
      model.ofWaits && ((censored) => model.ofWaits!({ ...shown, censored }))
    const ofEnd = remarksOn(sim, ofWaits, accounts, measured).map((remark) => queues.date(remark))
    // Little's law needs the times of all customers, also of those that starve.
    const checked = ofEnd.some(({ kind }) => kind === 'censored') ? { ...laws, little: [] } : laws
    const found = [
      ...(warmUp < run.warmUp ? [ignoredWarmUp] : []),
      ...ofEnd,
      ...(window?.remarks ?? []),
      ...remarksOfParts(sim, scripted === true || measured.endedByItself).filter((one) => holdsFor(model, one)),
      // The operational laws hold only if what arrives also leaves.
      ...(run.terminating
        ? []
        : brokenLaws(checked, resolved, read.responses, sim.now - warmUp, courses, () => seenBacklog(sim, accounts))),
      ...shortRun(laws, resolved, measured, model.system?.parts),
    ]
    const trajectory = { events: sim.executed, stop, fingerprint: sim.fingerprint }
    const looks = looksIn(model, { ...shown, sim, values, given, accounts, warmUp, horizon })
    const atHorizon = { ...read, given, remarks: found, stop }
    const { responses, sketches, remarks } = cohorts
      ? yield* followRequests(model, sim, cohorts, atHorizon, runUntil)
      : atHorizon
    return {
      responses: window ? { ...responses, ...averagesOverTime(model, sim, window.given, readMetrics) } : responses,
      ...trajectory,
      ...(remarks.length > 0 && { remarks }),
      ...(detail && { detail }),
      ...looks,
      ...(Object.keys(sketches).length > 0 && { sketches }),
      ...(courses && { courses, ...(scripted === false && { isSteady: true }) }),
    }
  } catch (error) {
    if (error instanceof EndedEarly) {
      const isMeasured = sim.now > warmUp && run.intervals === undefined
      error.soFar = { time: sim.now, ...(isMeasured && readMetrics && partialResponses(model, readMetrics, run)) }
      throw error
    }
    const place = placeOfRun(model, values, run, sim.now)
    if (!(error instanceof Stalled)) throw new RunFailed(place, error)
    error.message = `${place}: ${error.message}`
    throw error
  } finally {
    closeRun(sim)
  }
}

/**
 * Runs up to `end`, and yields at each pause. As a closure, a generator would get a hidden class for each run, which
 * would keep the whole run in memory until a full garbage collection.
 */
function* runWithPauses(
  sim: Simulation,
  end: number,
  isPaused: RunObserver['isPaused'],
): Generator<void, StopReason, void> {
  for (;;) {
    const stop = sim.run(end)
    if (stop !== 'stopped' || !(sim.isPaused || isPaused?.() === true)) return stop
    yield
  }
}

const ignoredWarmUp: Remark = {
  kind: 'ineffective',
  subject: 'warmUp',
  text: 'The warm-up has no effect: at these parameters nothing warms up, so all requests are counted.',
}

/** Runs in batches of equal length up to the expected `end`. The last batch lasts until the run really ends. */
function* inBatches(
  courses: Courses,
  { warmUp, end, horizon }: Record<'warmUp' | 'end' | 'horizon', number>,
  runUntil: RunUntil,
): Generator<void, StopReason, void> {
  for (let i = 1; ; i++) {
    const batchEnd = i === batches ? horizon : warmUp + ((end - warmUp) * i) / batches
    const stop = yield* runUntil(batchEnd)
    courses.note()
    if (i === batches || stop === 'stopped') return stop
  }
}

function audit(sim: Simulation): void {
  if (!isAuditOn()) return
  auditResources(sim)
  auditParts(sim)
}

/** Significant digits of the time in a brief error message. */
const briefTimeDigits = 7

/**
 * Says which run has failed, and when. If the run has the user's code or policy, the location in that code matters
 * most, so parameters at their default values are left out.
 */
function placeOfRun(
  model: Model,
  values: Readonly<Record<string, PlainValue>>,
  { seed, replication }: Run,
  now: number,
): string {
  const isBrief = hasCode(model.system) || usesOwnPolicy(values)
  const isShown = ([name, value]: [string, unknown]): boolean =>
    !isBrief || value !== defaultOf(model.parameters, name, values)
  const shown = Object.fromEntries(Object.entries(values).filter(isShown))
  const described = describeParameters(model, shown).replace(/.$/s, '$&; ')
  const time = isBrief ? toDigits(now, briefTimeDigits) : now
  return `Model "${model.name}" (${described}seed "${seed}", replication ${replication}) at t=${time} s`
}

/** The metrics of an unfinished run. Empty for a model whose metrics can be read only at the end. */
function partialResponses(
  model: Model,
  readMetrics: () => Given,
  { percentiles }: RunOfStudy,
): Pick<SoFar, 'responses'> {
  try {
    return { responses: checkResponses(model, readMetrics(), percentiles).responses }
  } catch {
    return {}
  }
}

/** Reads the metrics at the end of each interval and resets them, as the end of a warm-up does. */
function* observeSeries(
  model: Model,
  sim: Simulation,
  readMetrics: () => Given,
  { warmUp, horizon, intervals, percentiles = [] }: RunOfStudy & { readonly intervals: number },
  runUntil: RunUntil,
): Generator<void, RunResult, void> {
  const names = [...Object.keys(model.metrics), ...percentiles.map(({ name }) => name)]
  const series = Object.fromEntries(names.map((name): [string, (number | null)[]] => [name, []]))
  const observed: Record<string, string[]> = {}
  let stop: StopReason = 'horizon'
  for (let i = 1; i <= intervals; i++) {
    const end = i === intervals ? horizon : warmUp + ((horizon - warmUp) * i) / intervals
    if (stop === 'horizon') stop = yield* runUntil(end)
    // A model that has ended by itself stays as it is: levels keep their values, and rates are 0.
    if (stop !== 'horizon') sim.idleUntil(end)
    const read = checkResponses(model, readMetrics(), percentiles)
    // A level of a key may first appear in any interval.
    for (const name of Object.keys(read.responses)) series[name] ??= Array.from({ length: i - 1 }, () => null)
    for (const [name, values] of Object.entries(series)) values.push(read.responses[name] ?? null)
    for (const [name, sketch] of Object.entries(read.sketches))
      (observed[name] ??= Array.from({ length: intervals }, () => emptySketch))[i - 1] = sketch
    sim.endWarmUp()
  }
  const responses = Object.fromEntries(names.map((name) => [name, null]))
  const sketches = Object.entries(observed).map(([name, texts]) => [name, texts.join('|')])
  const trajectory = { events: sim.executed, stop, fingerprint: sim.fingerprint }
  return { responses, ...trajectory, series, ...(sketches.length > 0 && { sketches: Object.fromEntries(sketches) }) }
}

/** Names the requests or operations that are open although nothing is left to happen. */
function deadlockIn(sim: Simulation): string | undefined {
  if (sim.pending > 0) return undefined
  const { source, hung } = closeAccounts(sim).find((account) => account.hung > 0) ?? {}
  if (source === undefined) return undefined
  return `nothing is left to happen within the warm-up, and ${hung} of "${source}" are still open. They wait for each other, or for a message that was lost. A time-out would end them.`
}

function endedInWarmUp(warmUp: number): string {
  return `the model ended by itself within the warm-up of ${warmUp} s, so nothing was measured. Shorten the warm-up; a model that ends needs none. If it should go on, start its work in build, with arrivals(...) or sim.spawn(process()).`
}
