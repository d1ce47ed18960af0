/** The default window of a steady state, from the time scales that a model declares. `plan.ts` starts from it. */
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
  sufficientWindow,
  type Window,
} from '../run-length/sufficient-window.ts'
import { caught } from '../values/value-problem.ts'

/**
 * By default a run has at most this many times the customers of a run at the model's defaults, or this many times its length
 * where the model has no open queue. The limit bounds the cost of a sweep, since the required length grows without
 * bound near saturation.
 */
export const mostTimes = 10
/** A system with a low job rate may exceed the limit of `mostTimes`, until this many jobs have started. */
const mostJobs = 100_000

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

/** See `Pace.steadyRate`. The rate of a system allows for its script already. */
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
