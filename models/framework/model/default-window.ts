/** Chooses the warm-up and the horizon, for every command, for programs and for the explorer. */
import type { Model, Resolved } from './declaration.ts'
import { customers } from '../run-length/open-queue.ts'
import type { Parameters, ParameterValues } from '../parameters/parameter.ts'
import { ParameterError, resolvedPoint, resolveParameters } from './resolve.ts'
import { steadyRun, untilDone } from '../run-length/run-length.ts'
import {
  isShort,
  type Need,
  needOf,
  needOfRun,
  rounded,
  sufficientWindow,
  type Window,
} from '../run-length/sufficient-window.ts'
import { type Episode, lastChange } from '../run-length/episodes.ts'
import { largest, smallest } from '../values/extremes.ts'
import type { Laws } from './laws.ts'
import { drainedAt, endOfLoad, lengthOf, type Scenario, scenarioOf } from './scenario.ts'
import { caught } from '../values/value-problem.ts'

/**
 * By default a run has at most this many times the customers of a run at the model's defaults, or this many times its length
 * where the model has no open queue. The limit bounds the cost of a sweep, since the required length grows without
 * bound near saturation.
 */
const mostTimes = 10
/** A system with a low job rate may exceed the limit of `mostTimes`, until this many jobs have started. */
const mostJobs = 100_000

/** What a user has said about the window. */
export interface StatedWindow {
  readonly warmUp?: number
  readonly horizon?: number
  readonly terminating?: boolean
}

/** A window, and whether it is measured as it is: see `terminating.ts`. */
export interface ChosenWindow extends Window {
  readonly terminating?: true
}

/**
 * The window of each design point. What the user has stated stays as it is. The rest covers the scenario, or else a
 * steady state. If one point has a scenario, all are terminating, and share a window unless their loads differ in length.
 * @param points every parameter of the model
 */
export function defaultWindows(
  model: Model,
  points: readonly ParameterValues[],
  stated: StatedWindow = {},
): ChosenWindow[] {
  const own = points.map((values) => windowAt(model, values, stated))
  const ofScenarios = own.filter(({ isScenario }) => isScenario)
  const open = ofScenarios.filter(({ isWhole }) => !isWhole)
  const sharing = open.length > 0 ? open : ofScenarios
  const shared = sharing.length > 0 && {
    warmUp: smallest(sharing.map(({ warmUp }) => warmUp)),
    horizon: largest(sharing.map(({ horizon }) => horizon)),
  }
  const terminating = stated.terminating ?? shared !== false
  return own.map(({ isScenario: _, isWhole, ...window }) => ({
    ...(shared && !isWhole ? shared : window),
    ...(terminating && { terminating }),
  }))
}

interface OwnWindow extends Window {
  /** Set if it covers something that happens once. */
  readonly isScenario?: boolean
  /** Set if the load or the work ends with it, so that no other window would do. */
  readonly isWhole?: boolean
}

function windowAt(model: Model, values: ParameterValues, stated: StatedWindow): OwnWindow {
  const { laws = {}, run } = model
  const warmUp = stated.warmUp ?? (stated.terminating === true ? 0 : undefined)
  // "Until the model ends" says nothing of a model that always ends by itself.
  const horizon = stated.horizon === Infinity && run.horizon === Infinity ? undefined : stated.horizon
  if (warmUp !== undefined && horizon !== undefined) return { warmUp, horizon }
  const fillIn = (from: Window): Window => ({ warmUp: warmUp ?? from.warmUp, horizon: horizon ?? from.horizon })
  const p = resolvedPoint(model, values)
  const scenario = scenarioOf(model, p)
  const isFixedWork = laws.ends?.(p) === true
  if (isFixedWork && endOfLoad(scenario) === undefined) return { ...fillIn(steadyWindow(model, values)), isWhole: true }
  if (horizon === Infinity && endOfLoad(scenario) !== undefined)
    return { warmUp: 0, horizon, isScenario: true, isWhole: true }

  const isStated = (warmUp ?? stated.horizon) !== undefined
  const usual = isStated ? fillIn({ warmUp: run.warmUp ?? 0, horizon: run.horizon }) : steadyWindow(model, values)
  const episodes = [...scenario.loads, ...scenario.faults]
  if (episodes.length === 0) return usual
  // What lasts from the start, or recurs from within the warm-up, belongs to the steady state.
  const once = episodes.filter(({ from, to, recurs }) => to < Infinity || from > (recurs ? usual.warmUp : 0))
  const beginsInWarmUp = warmUp === undefined && once.some(({ from }) => from < usual.warmUp)
  const usualEnd = usual.horizon < Infinity ? usual.horizon : laws.defaultEnd?.(p)
  const endsByItself = usual.horizon < Infinity && !isFixedWork && (laws.endsAt?.(p) ?? Infinity) < Infinity
  if (usualEnd === undefined || endsByItself) return { ...usual, ...(beginsInWarmUp && { warmUp: 0 }), isWhole: true }
  if (horizon !== undefined) return beginsInWarmUp ? { warmUp: 0, horizon, isScenario: true } : usual

  const cycles = inWholeCycles(usualEnd - usual.warmUp, episodes)
  if (once.length === 0) return cycles === undefined ? usual : { ...usual, horizon: usual.warmUp + cycles }
  const fits = !beginsInWarmUp && once.every((one) => lastChange(one) < usualEnd)
  if (fits && isMadeForScenario(model)) return usual

  const measured = cycles ?? usualEnd - usual.warmUp
  // Calm time dilutes an episode that ends, so it must not grow with the time that one design needs to settle.
  const allEnd = cycles === undefined && run.horizon < Infinity && once.every(({ to }) => to < Infinity)
  const length = lengthOf(scenario)
  const shortest = length ?? (allEnd ? run.horizon : Math.max(usualEnd, measured))
  // A load of a given length covers the faults that begin within it: its requests are followed to their end.
  const later = once.filter(({ from }) => from >= (length ?? 0))
  const until = withBacklog(model, p, scenario, Math.max(shortest, endOfRecovery(later, measured)))
  const start = warmUp ?? (beginsInWarmUp || startsSettled(laws, p) ? 0 : usual.warmUp)
  return { warmUp: start, horizon: until, isScenario: true, isWhole: until === length }
}

/**
 * Until when the effects of some episodes are observed, s.
 * @param measured the time to observe a change that lasts, s
 */
function endOfRecovery(episodes: readonly Episode[], measured: number): number {
  const ends = episodes.map(({ from, to }) => (to < Infinity ? to * (1 + margin) : from + measured))
  return rounded(largest([0, ...ends]), 1)
}

/** A horizon that also covers the backlog of a scenario, unless that takes far longer, s. */
function withBacklog(model: Model, p: Resolved<Parameters>, scenario: Scenario, horizon: number): number {
  // After a load that stops, the run itself waits for the backlog.
  if (endOfLoad(scenario) !== undefined) return horizon
  const drained = rounded((drainedAt(model, p, scenario) ?? 0) * (1 + margin), 1)
  return drained <= mostTimes * horizon ? Math.max(horizon, drained) : horizon
}

/** A run goes on by this share after the end of a fault or a backlog, to show the recovery. */
const margin = 0.1
/** With more cycles than this in a window, the part of one does not matter. */
const manyCycles = 50

/** The time to measure so that the longest cycle is covered a whole number of times, s; undefined if any time will do. */
function inWholeCycles(measured: number, episodes: readonly Episode[]): number | undefined {
  const period = largest([0, ...episodes.map((one) => one.period ?? 0)])
  const cycles = measured / period
  return cycles < manyCycles ? Math.ceil(cycles - 1e-9) * period : undefined
}

/** Whether the author of a model has chosen its window for a scenario that its defaults have. */
function isMadeForScenario(model: Model): boolean {
  if (model.run === steadyRun || model.declaredHorizon !== undefined) return false
  const atDefaults = caught(ParameterError, () => scenarioOf(model, resolveParameters(model, {}).resolved))
  if (atDefaults instanceof ParameterError) return false
  return [...atDefaults.loads, ...atDefaults.faults].some(({ from, to }) => from > 0 || to < Infinity)
}

/** Whether a model is known to have nothing to warm up but queues: no cache, and no routing table. */
function startsSettled(laws: Laws<Resolved<Parameters>, string>, p: Resolved<Parameters>): boolean {
  if (laws.script !== undefined) return !laws.script(p).warmsUp
  return (laws.queues ?? laws.steadyRate) !== undefined && laws.defaultEnd === undefined
}

/**
 * The window in which a design point is measured in its steady state: as the model declares, and for longer where its
 * queues, or whatever else is slow in it, take longer to settle.
 * @param values every parameter of the model
 */
export function steadyWindow(model: Model, values: ParameterValues): Window {
  const { laws = {}, run } = model
  const declared: Window = { warmUp: run.warmUp ?? 0, horizon: run.horizon }
  if ((laws.queues ?? laws.slow ?? laws.steadyRate) === undefined) return declared
  const resolved = resolvedPoint(model, values)
  const rate = steadyRateOf(model, resolved)
  const end = laws.endsAt?.(resolved) ?? Infinity
  if (run.horizon === Infinity)
    return rate === undefined || end === Infinity
      ? declared
      : ofFixedWork(needOfRun(laws, resolved), declared, end, rate)
  const ends = laws.ends?.(resolved) === true
  // A fixed amount of work needs no warm-up, and should end within the run.
  const whole = ends && declared.warmUp > 0 ? { warmUp: untilDone.warmUp, horizon: untilDone.horizon } : declared
  if (end < Infinity) return end < whole.horizon / 2 ? whole : { ...whole, horizon: Math.ceil(mostTimes * end) }
  if (whole !== declared) return whole
  // An endless load needs a warm-up.
  if (!ends && run === untilDone) return { warmUp: steadyRun.warmUp, horizon: steadyRun.horizon }
  // A model without a steady rate follows a script. Its job times do not count, since a longer warm-up could hide the
  // fault or the peak that the script is about.
  let need = rate === undefined ? needOf(laws, resolved) : needOfRun(laws, resolved)
  if (need === undefined || !isShort(need, declared)) return declared
  // A model need not accept its own defaults together.
  const atDefaults = caught(ParameterError, () => laws.queues?.(resolveParameters(model, {}).resolved) ?? [])
  const usual = atDefaults instanceof ParameterError ? 0 : customers(atDefaults)
  const now = customers(laws.queues?.(resolved) ?? [])
  const scaled =
    (mostTimes * Math.max(run.horizon, model.declaredHorizon ?? 0)) / (usual > 0 && now > 0 ? now / usual : 1)
  const most = Math.max(scaled, rate ? mostJobs / rate : 0)
  // If even the longest allowed run is far too short for a slow time scale, give that up and cover only the job times
  // that fit.
  if (need.measure > mostTimes * most && need.slow !== undefined) {
    const ofJobs = rate === undefined ? [] : (laws.jobTimes?.(resolved) ?? [])
    need = needOf({ slow: () => ofJobs.filter(({ measure }) => measure <= most) }, resolved)
    if (need === undefined || !isShort(need, declared)) return declared
  }
  const { warmUp, horizon, ...turn } = sufficientWindow(need, Math.max(most, run.horizon))
  // Never less than declared, neither of the warm-up nor of what comes after.
  const start = Math.max(declared.warmUp, warmUp)
  const last = Math.max(declared.horizon - declared.warmUp + start, horizon - warmUp + start)
  return { warmUp: start, horizon: last, ...turn }
}

/** See `Pace.steadyRate`. That of a system allows for its script already. */
export function steadyRateOf({ laws, system }: Model, p: Resolved<Parameters>): number | undefined {
  return system === undefined && laws?.scripted?.(p, 0) === true ? undefined : laws?.steadyRate?.(p)
}

/**
 * The window of a model that ends after a number of requests. If they are too few for its time scales, the warm-up
 * outlasts them, and the model goes on until the horizon: see `Laws.overrides`.
 * @param end about when the requests run out, s
 * @param rate of the requests, 1/s
 */
function ofFixedWork(need: Need | undefined, declared: Window, end: number, rate: number): Window {
  if (need === undefined || !isShort(need, { ...declared, horizon: end })) return declared
  const { warmUp, horizon } = sufficientWindow(need)
  // The end varies from run to run.
  if (end > 2 * horizon) return { warmUp, horizon: Infinity }
  const longer = sufficientWindow({ settle: Math.max(need.settle, end), measure: Math.max(need.measure, end) })
  // This allows a million requests, or ten times the stated number. A run that needs more is only flagged.
  return longer.horizon <= mostTimes * Math.max(end, mostJobs / rate) ? longer : declared
}
