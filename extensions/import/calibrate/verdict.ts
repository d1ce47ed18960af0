/*
 * Whether the calibrated model fits. It is simulated once more at each load, and `judge` decides from the confidence
 * interval whether each simulated value is near the measured one. An undecided load is simulated again with more
 * requests, where that could decide it.
 */
import { withoutFlags } from '../../../analysis/flags.ts'
import { largest, smallest } from '../../../models/framework/values/extremes.ts'
import { judge, type Judgement, type Range, type Verdict } from '../../../analysis/judge.ts'
import { fewestForInterval } from '../../../analysis/statistics/mean-interval.ts'
import { proportionInterval } from '../../../analysis/statistics/proportion.ts'
import { summarise } from '../../../analysis/summary.ts'
import { math } from '../../../engine/index.ts'
import { roundedQuantity } from '../../../models/framework/values/quantity.ts'
import { theoryValues } from '../../../experiments/study/design/theory.ts'
import { loadText } from './intervals.ts'
import type { Vector } from '../../../analysis/statistics/matrix.ts'
import { type LoadNoise, usualRequests } from './noise.ts'
import { type Effort, offsetOf, requestsIn, type RunLength, type Simulator, specsAt, windowAt } from './simulator.ts'
import type { Subject } from './subject.ts'
import type { Load, Target } from './targets.ts'
import { percent } from '../../../models/framework/values/numbers.ts'

/** A simulated value may be off by this share, or by this many standard errors of the measurement if that is more; a count has the same confidence. */
const tolerance = { share: 0.2, errors: 3, confidence: 0.9973 }
/** Failures of less than this share of the requests need not be in the model. */
const fewFailures = 0.001
/** A simulated value that is off by this factor shows no fit, even if the measurement is noisy enough to allow it. */
const tooNoisy = 2
/** Where the system was overloaded, the model must not serve more than this share of the load; a model that keeps up serves all of it, but for noise. */
const fallsBehind = 0.97
/** While a load is undecided, it gets these multiples of the requests of a setting. */
const multiples = [1, 4, 16, 64]

export interface FitVerdict {
  readonly verdict: Verdict
  /** Present unless the model fits: where it does not, or what is undecided, and what to do. */
  readonly warning?: string
}

/** A measured value against the simulation. */
interface Judged extends Judgement {
  readonly load: Load
  readonly target: Target
  readonly estimate: number
  /** What to do if no further runs would decide; the error of a run that failed. */
  readonly remedy: string | undefined
}

/** Whether the model fits at a point of the search. It stops after the first round in which a value fails. */
export async function judgeFit(simulator: Simulator, point: Vector, noise: readonly LoadNoise[]): Promise<FitVerdict> {
  const { subject, loads } = simulator.problem
  const lengths = loads.map((load) => lengthsOfCheck(subject, load, simulator.effort))
  const judged: Judged[][] = []
  const canDecide = ({ wants }: Judged): boolean =>
    wants === 'more runs' || (wants === 'longer runs' && !subject.hasFaults)
  for (let round = 0; round <= multiples.length && !judged.flat().some(({ verdict }) => verdict === 'fails'); round++)
    for (const [l, { [round]: length }] of lengths.entries())
      if (length !== undefined && (judged[l]?.some(canDecide) ?? true))
        judged[l] = await judgeLoad(simulator, point, l, length, noise[l]!)
  return verdictOf(subject, judged.flat())
}

/** First the study's own runs, if it has a run length; then ever longer ones, or with faults ever more. */
function lengthsOfCheck(subject: Subject, load: Load, { requests, replications }: Effort): RunLength[] {
  const { window, hasFaults, study } = subject
  const growing = multiples.map((multiple) => ({
    ...windowAt(subject, load, (multiple * requests) / replications),
    replications: hasFaults ? multiple * replications : replications,
  }))
  if (window === undefined) return growing
  const settings = { ...window, replications: Math.max(fewestForInterval, study.description.replications) }
  const isUseful = (length: RunLength): boolean =>
    requestsIn(load, length) > requestsIn(load, settings) && requestsIn(load, length) < 2 * multiples.at(-1)! * requests
  return [settings, ...growing.filter(isUseful)]
}

async function judgeLoad(
  { problem, runs }: Simulator,
  point: Vector,
  l: number,
  length: RunLength,
  { load, measurement }: LoadNoise,
): Promise<Judged[]> {
  const { model, description } = problem.subject.study
  const specs = specsAt(problem, point, l, length)
  const records = await runs.recordsOf(specs)
  const metrics = description.metrics.filter(({ name }) => load.targets.some(({ metric }) => metric === name))
  const theory = theoryValues(model, [{ id: specs[0]!.point, parameters: specs[0]!.parameters }])
  const summary = summarise({ ...description, metrics, replications: length.replications }, records, theory)
  const error = records.find(({ stop }) => stop === 'error')?.error
  return load.targets.map((target, t): Judged => {
    const [row, formula] = summary.filter(({ metric }) => metric === target.metric)
    const near = rangeNear(load, target, measurement[t]!)
    const holds = (_: unknown, ranges: Readonly<Record<string, Range>>): boolean | undefined => {
      const { low, high } = ranges[target.metric]!
      return low > near.high || high < near.low ? false : (low >= near.low && high <= near.high) || undefined
    }
    const { quantile, best, kind } = metrics.find(({ name }) => name === target.metric) ?? {}
    // Where the measurement allows no failures at all, runs without any agree with it.
    const flags = near.high < 1 ? row!.flags : withoutFlags(row!.flags, 'AT-LEAST')
    const judgement = judge({ holds }, [{ ...row!, flags, quantile, best, kind, closedForm: formula?.estimate }])
    const judged = { ...judgement, load, target, estimate: row!.estimate, remedy: error }
    const isAllowed = near.low <= judged.estimate && judged.estimate <= near.high
    if (!isAllowed || logError(judged) < math.ln(tooNoisy)) return judged
    return {
      load,
      target,
      estimate: judged.estimate,
      verdict: 'undecided',
      reason: 'the measurement is too noisy',
      remedy: 'Measure for longer.',
    }
  })
}

/**
 * The simulated values that agree with a measured one. Success is judged by its failures.
 * @param noise the standard error of the logarithm of the measured value
 */
function rangeNear(load: Load, target: Target, noise: number): Range {
  const { value } = target
  const offset = offsetOf(target)
  const around = (factor: number): number[] => [1 / factor, factor].map((by) => (value + offset) * by - offset)
  const ofCount = (): number[] => {
    const requests = load.requests ?? usualRequests
    const { low, high } = proportionInterval(Math.round(value * requests), requests, tolerance.confidence)
    return [low, high]
  }
  const ends = target.isSuccess
    ? [...[tolerance.share * (1 - value), fewFailures].flatMap((by) => [value - by, value + by]), ...ofCount()]
    : around(1 + tolerance.share)
  const all = [...ends, ...around(math.exp(tolerance.errors * noise))]
  return {
    low: smallest(all),
    high: Math.min(largest(all), isBehind(load, target) ? fallsBehind * load.level : Infinity),
  }
}

const isBehind = ({ isOverloaded }: Load, { metric }: Target): boolean =>
  isOverloaded && /(^|\.)throughput$/.test(metric)
const logError = ({ estimate, target }: Judged): number =>
  Math.abs(math.ln((estimate + offsetOf(target)) / (target.value + offsetOf(target)))) || 0

function verdictOf(subject: Subject, all: readonly Judged[]): FitVerdict {
  const worstFirst = (verdict: Verdict): Judged[] =>
    all.filter((one) => one.verdict === verdict).toSorted((a, b) => logError(b) - logError(a))
  const values = ({ load, target, estimate }: Judged): string => {
    const digits = target.isSuccess ? 4 : undefined
    const shown = (value: number): string =>
      Number.isNaN(value) ? 'unknown' : roundedQuantity(value, target.unit, digits)
    return `At ${loadText(subject, load.level)}, ${target.metric} is ${shown(estimate)} in the simulation and ${shown(target.value)} in the measurement`
  }
  const missed = worstFirst('fails')
  const open = worstFirst('undecided')
  if (missed.length > 0) {
    const [worst] = missed as [Judged]
    const isAbove = worst.estimate > worst.target.value
    const how =
      isBehind(worst.load, worst.target) && isAbove
        ? ', and the overload'
        : ` by more than ${percent(tolerance.share, 6)}`
    const lacks =
      worst.target.isSuccess && isAbove
        ? 'Add what makes requests fail, such as a fault of the kind fail, or leave success out of the measurements.'
        : 'Add an unknown, such as the shape of a distribution (NAME.cv), or a part that the model lacks.'
    const warning = `The model does not fit: it misses ${missed.length} of ${all.length} measured values${how}. ${values(worst)}. Do not rely on the values or their intervals. ${lacks}`
    return { verdict: 'fails', warning }
  }
  if (open.length === 0) return { verdict: 'holds' }
  const { reason, wants, remedy: other } = open[0]!
  const longer = subject.hasFaults ? 'Longer or more runs under "run"' : 'More --requests'
  const remedy = wants === undefined ? other : `${longer} may decide it.`
  const warning = `It is undecided whether the model is within ${percent(tolerance.share, 6)} of ${open.length} of ${all.length} measured values. ${values(open[0]!)}: ${reason}. ${remedy ?? ''}`
  return { verdict: 'undecided', warning: warning.trim() }
}
