/**
 * The end of a terminating run. All its metrics are read at the horizon. The run then goes on, under the same load,
 * until the requests that began in the window have ended, and their latencies and success rates replace those read.
 * A percentile is matched with an account by its observations, and a mean by its value. Any other time is that of the
 * jobs that ended in the window, and keeps its warnings about open ones.
 *
 * `end-of-load.ts` has what comes first if the load itself ends, as a log does.
 *
 * @source Law, Simulation Modeling and Analysis, 9.3 and 9.4.
 */
import { Quantiles, type Simulation, Stalled, type StopReason, TimeWeighted } from '../../../engine/index.ts'
import { accountWith, hanging } from '../metrics/account.ts'
import type { Cohort } from '../metrics/cohort.ts'
import { declaredName } from '../metrics/levels.ts'
import { censoredFraction, isOfWaits, type Remark } from '../metrics/remarks.ts'
import { sketchText } from '../metrics/sketch.ts'
import { toDigits } from '../values/numbers.ts'
import type { Model } from './declaration.ts'
import { countsFailures, type Given, quantileOfAll, tallyOf } from './responses.ts'

/** The longest further time, in horizons. A queue that is served in order drains within it up to a load of 5. */
const furtherHorizons = 4
/** How often in each horizon the run is asked whether it may end. */
const checksPerHorizon = 256

/** What a run has measured by the horizon. */
interface Measured {
  readonly given: Given
  readonly responses: Readonly<Record<string, number | null>>
  readonly sketches: Readonly<Record<string, string>>
  readonly remarks: readonly Remark[]
  readonly stop: StopReason
}

/** Whether a remark only says that a run is not in a steady state. */
export const isOfSteadyState = ({ kind, overstates }: Remark): boolean =>
  kind === 'unstable' || (kind === 'short' && !overstates)

/** Runs up to a time, and yields at each pause. */
export type RunUntil = (end: number) => Generator<void, StopReason, void>

/** Runs up to a time. A stall is no error, since the accounts report the requests that it leaves open. */
export function* untilStalled(sim: Simulation, runUntil: RunUntil, end: number): Generator<void, StopReason, void> {
  try {
    return yield* runUntil(end)
  } catch (error) {
    if (!(error instanceof Stalled)) throw error
    sim.idleUntil(end)
    return 'empty'
  }
}

/** Follows the requests of the window to their end, and returns the results with their latencies. */
export function* followRequests(
  model: Model,
  sim: Simulation,
  cohorts: readonly Cohort[],
  measured: Measured,
  runUntil: RunUntil,
): Generator<void, Pick<Measured, 'responses' | 'sketches' | 'remarks'>, void> {
  const horizon = sim.now
  const sources = sourcesOf(model, cohorts, measured)
  const followed = [...new Set(sources.values())]
  const failedInWindow = new Map(followed.map((cohort) => [cohort, cohort.failed]))
  const atHorizon = [...measured.remarks, ...(measured.stop === 'horizon' ? stillServed(sim) : [])]
  const isOpen = (): boolean => followed.some(({ open }) => open > 0)
  let { stop } = measured
  for (let i = 1; i <= furtherHorizons * checksPerHorizon && stop === 'horizon' && isOpen(); i++)
    stop = yield* untilStalled(sim, runUntil, horizon * (1 + i / checksPerHorizon))
  // While no later request succeeds, the open ones may only be waiting for the end of an outage.
  const hangs = ({ mayHang, isOvertaken, latency }: Cohort): boolean =>
    mayHang &&
    (sim.pending === 0 || (isOvertaken && latency.count > 0 && sim.now - horizon > hanging.age * latency.max))
  const responses = { ...measured.responses }
  const sketches = { ...measured.sketches }
  for (const [name, cohort] of sources) {
    const { unit, quantile } = model.metrics[declaredName(name)]!
    const { latency, latencies } = cohort
    const failed = cohort.failed + (hangs(cohort) ? cohort.open : 0)
    const counted = countsFailures(model, measured.given, declaredName(name)) ? failed : 0
    const mean = unit === 's' ? latency.mean : latency.count / (latency.count + failed)
    const value = quantile === undefined ? mean : quantileOfAll(latencies, counted, quantile)
    responses[name] = Number.isNaN(value) ? null : value
    if (name in sketches) sketches[name] = sketchText(latencies, counted)
  }
  const exempts = [...sources].flatMap(([name, cohort]) => (cohort.open > 0 && !hangs(cohort) ? [] : name))
  const ofWindow = atHorizon
    .filter((one) => !isOfSteadyState(one))
    .filter(({ kind, subject }) => kind !== 'hanging' || !followed.some(({ account }) => account.name === subject))
    .map((one) => (one.kind === 'censored' ? atEndOfWindow(one, exempts.length > 0) : one))
  const ofCohorts = followed.flatMap((cohort): Remark[] => {
    const { account, open, failed } = cohort
    const subject = account.name
    const own = [...sources].flatMap(([name, one]) => (one === cohort ? name : []))
    const late = failed - failedInWindow.get(cohort)!
    // A share of failures that the model counts itself lacks those after the horizon.
    const biases = own.flatMap((name) => model.metrics[declaredName(name)]!.failure ?? [])
    const lateText = `Some of "${subject}" fail only after the window: ${late} of ${failed}. ${biases[0]} leaves them out.`
    const ofLate: Remark[] =
      biases.length > 0 && late > censoredFraction * failed
        ? [{ kind: 'censored', subject, text: lateText, biases }]
        : []
    if (open <= 0) return ofLate
    const text = `Some of "${subject}" began in the window, and are still open at t=${toDigits(sim.now, 4)} s: ${open}.`
    if (!hangs(cohort))
      return [
        {
          kind: 'censored',
          subject,
          text: `${text} The latencies leave them out, since requests are followed for at most ${furtherHorizons} more horizons. Use a longer horizon.`,
          biases: [...own, ...biases],
        },
      ]
    const isClass = followed.some((other) => other.account.classes.includes(account))
    return isClass ? [] : [{ kind: 'hanging', subject, text: `${text} They hang, and count as failed.` }]
  })
  const remarks = [...ofWindow, ...ofCohorts, ...censoredTallies(measured.given, ofWindow)].map((one) =>
    (one.kind === 'censored' || one.kind === 'short') && exempts.length > 0 ? { ...one, exempts } : one,
  )
  return { responses, sketches, remarks }
}

/** The responses that are latencies or success rates of an account, each with the cohort of that account. */
function sourcesOf(
  { metrics }: Model,
  cohorts: readonly Cohort[],
  { given, responses }: Measured,
): Map<string, Cohort> {
  const levelOf = (name: string): string => name.slice(declaredName(name).length)
  const prefixOf = (name: string): string => name.slice(0, declaredName(name).lastIndexOf('.') + 1)
  const times = Object.keys(responses).filter((name) => metrics[declaredName(name)]!.unit === 's')
  const sources = new Map<string, Cohort>()
  // A mean has the prefix and the level of the percentiles of its account.
  const byGroup = new Map<string, Cohort>()
  for (const name of times) {
    const { quantile, pooledWith = declaredName(name) } = metrics[declaredName(name)]!
    const observations = given[pooledWith + levelOf(name)]
    if (quantile === undefined || !(observations instanceof Quantiles)) continue
    const cohort = accountWith(observations)?.cohort
    if (cohort?.account.latencies.count !== observations.count) continue
    sources.set(name, cohort)
    byGroup.set(prefixOf(name) + levelOf(name), cohort)
  }
  for (const name of times) {
    const { quantile, success, failure, wrong } = metrics[declaredName(name)]!
    const ofGroup = byGroup.get(prefixOf(name) + levelOf(name))
    const cohort = sources.get(name) ?? ofGroup ?? (byGroup.size === 0 && cohorts.length === 1 ? cohorts[0] : undefined)
    if (cohort === undefined) continue
    const { latency } = cohort.account
    const isMean =
      latency.count === 0
        ? responses[name] === null && (success ?? failure) !== undefined
        : Math.abs((responses[name] ?? NaN) - latency.mean) <= 1e-9 * latency.mean
    if (quantile === undefined && isMean) sources.set(name, cohort)
    const share = (success ?? `${prefixOf(name)}success`) + levelOf(name)
    // An account counts a wrong answer as a success.
    const isOfAccount = success !== undefined || (wrong === undefined && responses[share] === cohort.account.success)
    if (sources.has(name) && share in responses && isOfAccount) sources.set(share, cohort)
  }
  return sources
}

/** Warnings about the resources that serve many jobs at the horizon, beside those that they have started. */
function stillServed({ monitors }: Simulation): Remark[] {
  const started = new Map(monitors.filter(isOfWaits).map(({ name, count }) => [name.replace(/\w+$/, 'busy'), count]))
  return monitors
    .filter((one) => one instanceof TimeWeighted)
    .filter(({ name, level }) => level > Math.max(1, censoredFraction * (started.get(name) ?? Infinity)))
    .map(({ name }) => ({ kind: 'censored', subject: name, text: '' }))
}

/** A backlog is missing from every mean over jobs, such as the share that had to wait, and not only from the times. */
function censoredTallies(given: Given, remarks: readonly Remark[]): Remark[] {
  const backlog = remarks.find(({ kind, biases = [] }) => kind === 'censored' && biases.length === 0)
  const biases = Object.keys(given).filter((name) => tallyOf(given, name) !== undefined)
  return backlog === undefined || biases.length === 0 ? [] : [{ ...backlog, biases }]
}

/** A warning about open jobs without its advice, since another run length would answer another question. */
function atEndOfWindow({ enough: _enough, ...remark }: Remark, hasFollowed: boolean): Remark {
  const times = hasFollowed ? 'Latencies of requests include them. Other times' : 'Times'
  const text = `Jobs of "${remark.subject}" are still open at the end of the window. ${times} leave them out, and are too low.`
  return { ...remark, text, atEndOfWindow: true }
}
