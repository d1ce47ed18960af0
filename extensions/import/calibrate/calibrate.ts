/**
 * Fits unknown parameters of a study to measured loads, by weighted least squares on logarithms.
 * 1. `subject.ts`, `targets.ts` and `unknowns.ts` state the problem; `simulator.ts` gives its residuals at a point.
 * 2. `search.ts` finds the best region with short runs, and walks the integers; `least-squares.ts` fits the rest.
 * 3. Long runs refine the fit, in turns with the weights (`noise.ts`). `intervals.ts` derives the 95 % intervals.
 * 4. Each load is predicted from a fit to the others, and `verdict.ts` judges whether the model fits.
 *
 * All points share their random numbers, and the search depends only on the records, so a calibration resumes from
 * saved runs. Unknowns must be positive. The structure of the model is never changed to improve the fit. `starter.ts`
 * makes a study where the user has none, and `calibrated-study.ts` writes the result into a study.
 * @module
 */
import type { MeasuredLoad } from '../../../experiments/inputs/measurements/measured-load.ts'
import { uncachedPromptsHint } from '../../../experiments/inputs/measurements/uncached-prompts.ts'
import type { Calibrated } from '../../../experiments/study/schema/calibrated-schema.ts'
import { measuringPercentiles } from '../../../experiments/study/planned.ts'
import type { Study } from '../../../experiments/study/study.ts'
import type { Verdict } from '../../../analysis/judge.ts'
import { roundedQuantity } from '../../../models/framework/values/quantity.ts'
import { idleSettings } from '../../../models/framework/model/idle.ts'
import { resolveParameters } from '../../../models/framework/model/resolve.ts'
import { utilisationsAt } from '../../../experiments/study/calibrated.ts'
import { refuseMissingUnits } from '../../../experiments/study/factors/stated-values.ts'
import { valuesAt } from '../../../experiments/study/setting.ts'
import {
  type Estimate,
  estimatesOf,
  isUnbounded,
  plausibleValues,
  type Undetermined,
  undeterminedOf,
} from './intervals.ts'
import { descend, type Fit, residualsAt, slopesAt, stepOf } from './least-squares.ts'
import { maxNorm, sum, type Vector } from '../../../analysis/statistics/matrix.ts'
import { type LoadNoise, noiseOf, type Posterior, posteriorOf } from './noise.ts'
import { type Problem, type RunOptions, Runs, settingAt, type Simulated, Simulator } from './simulator.ts'
import { minBy, roughFits, walkIntegers } from './search.ts'
import { pick, subjectOf, type SubjectOptions } from './subject.ts'
import { latencyRange, type Load, loadsOf, showsCapacity, thinkOf } from './targets.ts'
import { moved, readUnknowns, valuesOfPoint } from './unknowns.ts'
import { judgeFit } from './verdict.ts'
import type { ParameterValues } from '../../../models/framework/parameters/parameter.ts'
import { percentText } from '../../../models/framework/values/numbers.ts'

export interface CalibrationOptions extends SubjectOptions, RunOptions {
  readonly unknowns: readonly string[]
  /** Simulated requests per load, for each setting near the answer. Default: 200 000, shared among the loads. */
  readonly requests?: number | undefined
}

/** A measured value beside the simulated ones, in base units. */
export interface Comparison {
  readonly load: number
  readonly place: string
  readonly metric: string
  readonly unit: string
  readonly measured: number
  /** With the calibrated values; NaN where the runs failed. */
  readonly simulated: number
  /** With values that were fitted without this load; absent with a single load. */
  readonly predicted?: number
  /** See `Target.isTrivial`. */
  readonly isTrivial: boolean
}

export interface Calibration {
  readonly problem: Problem
  readonly estimates: readonly Estimate[]
  /** The calibrated parameters. */
  readonly values: ParameterValues
  readonly comparisons: readonly Comparison[]
  /** The mean absolute relative error of the predictions, and the worst of them; absent with a single load. */
  readonly leftOut?: { readonly meanError: number; readonly worst: Comparison }
  readonly undetermined: readonly Undetermined[]
  /** What a study with these values records of them. */
  readonly calibrated: Calibrated
  readonly warnings: readonly string[]
  readonly notes: readonly string[]
  readonly runs: number
  /** Runs that were saved already. */
  readonly reused: number
}

/** Default requests for each setting near the answer: a total that the loads share, and the range for one load. */
const defaultRequests = { total: 200_000, least: 12_000, most: 50_000 }
/** The first search simulates so many times fewer requests per load, but at least `leastRequests`. */
const shortRuns = { timesFewer: 20, leastRequests: 1200 }
/** Replications of the long runs: enough to estimate the noise, and few enough that each is long against its warm-up. */
const longRuns = { least: 8, most: 16, requestsEach: 4000 }
/** A step counts as converged if it changes the logarithm of every unknown by less than this. */
const smallStep = 0.05
/** Rounds in which the fit and the weights are refined, at most. */
const maxRounds = 3
/** The walk over the integers near the answer. */
const fineWalk = { firstStep: 0.03, margin: 12 }
/** Another combination of the integers must be this many times as probable as the first fit to replace it. */
const preferenceForFirst = 1.2
/** Relative difference below which two fits have the same value of an unknown. */
const alikeWithin = 0.03
/** Most steps of the search for a fit without one load. */
const leftOutSteps = 4

/** The relative error of a simulated value; infinite where there is none. */
export function errorOf({ measured }: Comparison, value: number): number {
  return value === measured ? 0 : Number.isNaN(value) ? Infinity : value / measured - 1
}

/**
 * Finds the values of some parameters at which a study reproduces measurements, by weighted least squares on logarithms.
 * @throws when the measurements or the unknowns do not suit the study, or all runs fail; the reason of the signal if it is aborted
 */
export async function calibrate(
  study: Study,
  measured: readonly MeasuredLoad[],
  options: CalibrationOptions,
): Promise<Calibration> {
  refuseMissingUnits(study)
  const subject = await subjectOf(study, measured, options)
  const { loads, notes } = loadsOf(measured, subject)
  if (options.unknowns.includes(subject.load))
    throw new Error(`--unknown ${subject.load}: this is the load, which the measurements give.`)
  const unknowns = readUnknowns(options.unknowns, subject.study.model, subject.study.points[0]!)
  const metrics = loads.flatMap(({ targets }) => targets.map(({ metric }) => metric))
  const problem = { subject: { ...subject, study: measuringPercentiles(subject.study, metrics) }, loads, unknowns }
  refuseIdle(problem, Object.keys(options.set ?? {}))
  const runs = new Runs(problem.subject.study, metrics, options)
  try {
    const found = await solve(problem, runs, options)
    return { ...found, notes: [...subject.notes, ...notes], runs: runs.ids.size, reused: runs.reused }
  } finally {
    runs.close()
  }
}

/**
 * @param set the parameters that the command line gives
 * @throws if one of them, the load or an unknown has no effect, or a value of the study has none in its sweep either
 */
function refuseIdle({ subject: { study, given, load }, loads, unknowns }: Problem, set: readonly string[]): void {
  const varied = [load, ...unknowns.map(({ parameter }) => parameter)]
  const stated = [...varied, ...Object.keys(study.content.fix ?? {})]
  const suspects = [...set, ...idleSettings(given.study.model, given.study.points).map(({ name }) => name)]
  const start = unknowns.map((unknown) => [unknown.parameter, study.points[0]![unknown.parameter]!])
  const setting = valuesAt(study, { ...Object.fromEntries(start), [load]: loads[0]!.level })
  const idle = idleSettings(study.model, [setting], (name) => stated.includes(name)).find(
    ({ name, isDefault }) => varied.includes(name) || (!isDefault && suspects.includes(name)),
  )
  if (idle !== undefined) throw new Error(idle.text)
}

async function solve(
  problem: Problem,
  runs: Runs,
  options: CalibrationOptions,
): Promise<Omit<Calibration, 'notes' | 'runs' | 'reused'>> {
  const { subject, loads, unknowns } = problem
  const start = subject.study.points[0]!
  const { notice } = options
  const { total, least, most } = defaultRequests
  const { requests = Math.min(most, Math.max(least, total / loads.length)) } = options

  notice?.('Searching with short runs ...')
  const fewer = Math.max(shortRuns.leastRequests, requests / shortRuns.timesFewer)
  const short = new Simulator(problem, { requests: fewer, replications: 1 }, runs)
  const rough = await roughFits(short)

  notice?.('Refining with long runs ...')
  const replications = Math.min(longRuns.most, Math.max(longRuns.least, Math.floor(requests / longRuns.requestsEach)))
  const simulator = new Simulator(problem, { requests, replications }, runs)
  const { fits, posterior, noise } = await refine(simulator, rough)
  const fit = chooseFit(problem, fits, posterior)
  const { by } = stepOf(fit, posterior.weights)
  // The last, small step is taken on trust: the gain is less than the roughness of the simulation.
  const point = maxNorm(by) < smallStep ? moved(unknowns, fit.point, by) : fit.point
  const simulated = (await simulator.all([point]))[0]!
  const { estimates, correlations } = estimatesOf(unknowns, point, fits, posterior.components)

  notice?.('Predicting each load from the others ...')
  const predicted = await predictLeftOut(simulator, fits, noise)
  const comparisons = loads.flatMap(({ level: load, place, targets }, l) =>
    targets.map(({ metric, unit, value, isTrivial }, t): Comparison => {
      const values = { simulated: simulated[l]!.values[t]!, ...(predicted && { predicted: predicted[l]!.values[t]! }) }
      return { load, place, metric, unit, measured: value, ...values, isTrivial }
    }),
  )
  const leftOut = predicted && leftOutOf(comparisons)

  notice?.('Checking the fit ...')
  const { verdict, warning } = await judgeFit(simulator, point, noise)
  const setting = settingAt(problem, point, loads.at(-1)!.level)
  const hint = uncachedPromptsHint(comparisons.map((one) => ({ ...one, setting: start })))
  return {
    problem,
    estimates,
    values: valuesOfPoint(unknowns, point, start),
    comparisons,
    ...(leftOut && { leftOut }),
    undetermined: undeterminedOf(problem, estimates, correlations),
    calibrated: calibratedKey(problem, setting, verdict, leftOut?.meanError),
    warnings: [warning, hint].filter((text) => text !== undefined),
  }
}

/** The weights depend on the fit, and the fit on the weights, so both are found in turns. */
async function refine(
  simulator: Simulator,
  rough: readonly Fit[],
): Promise<{ fits: Fit[]; posterior: Posterior; noise: LoadNoise[] }> {
  const { problem } = simulator
  let best: Fit = { ...rough[0]!, residuals: await residualsAt(simulator, rough[0]!.point) }
  for (let round = 1; ; round++) {
    const noise = noiseOf(problem.loads, (await simulator.all([best.point]))[0]!)
    const { point } = await descend(simulator, best.point, posteriorOf(noise, [best]).weights, { slopes: best.slopes })
    const from = {
      point,
      residuals: await residualsAt(simulator, point),
      slopes: await slopesAt(simulator, point, true),
    }
    const { weights } = posteriorOf(noise, [from])
    const hints = round === 1 ? rough : []
    const fits = await walkIntegers(simulator, from, weights, { ...fineWalk, hints })
    const posterior = posteriorOf(noise, fits)
    best = likeliest(fits, posterior)
    const isSettled = best === from && maxNorm(stepOf(from, posterior.weights).by) < smallStep
    if (isSettled || round === maxRounds) return { fits, posterior, noise }
  }
}

/** The most probable combination of the integers; the first fit, unless another is clearly better. */
function likeliest(fits: readonly Fit[], { components }: Posterior): Fit {
  const shareOf = (fit: Fit): number => sum(components.map((one) => (one.fit === fit ? one.share : 0)))
  return minBy(fits, (fit) => -shareOf(fit) * (fit === fits[0] ? preferenceForFirst : 1))
}

/**
 * Where an integer has no upper limit, its likeliest value is a matter of noise. The smallest one is taken at which the other unknowns
 * hardly differ from what they are with the largest: for a number of servers, the fewest at which requests hardly wait.
 */
function chooseFit({ unknowns }: Problem, fits: readonly Fit[], posterior: Posterior): Fit {
  const { components, weights } = posterior
  const i = unknowns.findIndex(({ kind }, j) => kind === 'integer' && isUnbounded(plausibleValues(components, j)))
  if (i < 0) return likeliest(fits, posterior)
  const values = plausibleValues(components, i)
  const withValue = (value: number): Fit =>
    likeliest(
      fits.filter(({ point }) => point[i] === value),
      posterior,
    )
  const all = values.toSorted((a, b) => a - b).map(withValue)
  const points = all.map((fit) => moved(unknowns, fit.point, stepOf(fit, weights).by))
  const isAlike = (point: Vector): boolean =>
    point.every((value, j) => j === i || Math.abs(value / points.at(-1)![j]! - 1) < alikeWithin)
  return all[points.findIndex(isAlike)]!
}

function leftOutOf(comparisons: readonly Comparison[]): NonNullable<Calibration['leftOut']> {
  const informative = comparisons.filter(({ isTrivial, measured }) => !isTrivial && measured > 0)
  const off = (one: Comparison): number => Math.abs(errorOf(one, one.predicted!))
  const counted = informative.length > 0 ? informative : comparisons
  return { meanError: sum(counted.map(off)) / counted.length, worst: minBy(counted, (one) => -off(one)) }
}

/** Up to this logarithm of a factor the linear model gives the fit without a load; beyond it the search runs again. */
const linearUpTo = 0.1

/**
 * Cross-validation: fits the unknowns without each load in turn, and simulates that load.
 * @param fits one for each combination of the integers to choose from
 * @returns undefined with a single level of load
 */
async function predictLeftOut(
  simulator: Simulator,
  fits: readonly Fit[],
  noise: readonly LoadNoise[],
): Promise<Simulated[] | undefined> {
  const { loads, unknowns } = simulator.problem
  if (loads[0]!.level === loads.at(-1)!.level) return undefined
  const wanted: { point: Vector; load: number }[] = []
  for (const [load, { level }] of loads.entries()) {
    // The size of the noise is estimated without the load too.
    const others = posteriorOf(noise, fits.slice(0, 1), level).weights
    const fit = minBy(fits, (one) => stepOf(one, others).cost)
    const { by } = stepOf(fit, others)
    const point =
      maxNorm(by) < linearUpTo
        ? moved(unknowns, fit.point, by)
        : (await descend(simulator, fit.point, others, { slopes: fit.slopes, steps: leftOutSteps })).point
    wanted.push({ point, load })
  }
  return await simulator.each(wanted)
}

const fitLabels = { holds: 'fits', fails: 'does not fit', undecided: 'undecided' } as const

/**
 * The key `calibrated` for the given study. If its clients are not of the measured kind, the loads are converted by Little's law.
 * @param setting every parameter of the calibrated model, at the highest load
 * @param error at the loads that were left out
 */
function calibratedKey(
  { subject, loads }: Problem,
  setting: ParameterValues,
  verdict: Verdict,
  error: number | undefined,
): Calibrated {
  const { study, load } = subject.given
  const { model } = study
  const isConverted = load !== subject.load
  const isClosed = subject.isClosed !== isConverted
  const values = valuesAt(study, pick({ [`${subject.prefix}pace`]: 1, ...setting }, Object.keys(model.parameters)))
  const think = thinkOf({ study: { ...study, points: [values] }, prefix: subject.prefix })
  const levelOf = ({ level, rate, latency }: Load): number =>
    !isConverted ? level : isClosed ? Math.ceil(rate * (latency + think)) || 1 : rate
  const levels = loads.map(levelOf).toSorted((a, b) => a - b)
  const range = [levels[0]!, levels.at(-1)!]
  const latency = latencyRange(loads).map((time) => roundedQuantity(time, 's'))
  const atHighest = resolveParameters(model, { ...values, [load]: range[1] }).resolved
  const utilisation = Object.entries(showsCapacity(loads) ? {} : utilisationsAt(model, atHighest))
  return {
    load,
    range: range.map((level) => (isClosed ? level : roundedQuantity(level, '1/s'))),
    ...(isClosed && Object.hasOwn(values, `${subject.prefix}think`) && { think: roundedQuantity(think, 's') }),
    ...(latency.length > 0 && { latency }),
    fit: fitLabels[verdict],
    ...(Number.isFinite(error) && { error: percentText(error!, 2) }),
    showsCapacity: showsCapacity(loads),
    ...(utilisation.length > 0 && {
      utilisation: Object.fromEntries(utilisation.map(([part, share]) => [part, percentText(share, 3)])),
    }),
  }
}
