// When an answer is wrong, flagged or ample, and how many of each the bench accepts.
import { numberIn } from '../../../analysis/flags.ts'
import { boundOfRareShare, stateOf } from '../../../analysis/state.ts'
import type { SummaryRow } from '../../../analysis/summary.ts'
import { markdownTable } from '../../../models/framework/catalogue/readme.ts'
import { type Queue, rounded, type Window } from './questions.ts'
import { type QueueTruth, relaxationTime, type Truth } from './truth.ts'

export interface Score {
  readonly isWrong: boolean
  /** Its state is other than measured. */
  readonly isFlagged: boolean
  /** The run is ample and the answer right, so that a flag is a false alarm. */
  readonly isAmple: boolean
  readonly text: string
}

export interface Answer extends Score {
  readonly route: string
}

interface Expectation extends Truth {
  /** The largest difference that does not matter. */
  readonly tolerance: number
  readonly isAmple: boolean
}

type Estimate = Pick<SummaryRow, 'metric' | 'unit' | 'estimate' | 'low' | 'high' | 'flags'>

export const TOLERANCE = { relative: 0.05, shareOfRequests: 0.002 }
/** Lengths are in relaxation times, and 1.5 to 2 times what the docs ask for. */
export const AMPLE = {
  warmUp: 4,
  mean: { length: 60, successes: 500 },
  p99: { length: 200, successes: 1000 },
  lengthOfRarerOutcome: 10,
}
const LIMITS_IN_PERCENT = { silentlyWrong: 0.5, silentlyWrongByRoute: 1, falseAlarms: 0.5, plainlyRight: 60 }

/** For a metric that has a truth. */
export function expectationOf(queue: Queue, truths: QueueTruth, metric: keyof QueueTruth, window: Window): Expectation {
  const truth = truths[metric]!
  const relaxation = relaxationTime(queue)
  const measured = window.horizon - window.warmUp
  const { length, successes } = metric === 'p99' ? AMPLE.p99 : AMPLE.mean
  const isLong = window.warmUp >= AMPLE.warmUp * relaxation && measured >= length * relaxation
  const isAmple = isLong && measured * truths.throughput.value >= successes
  if (metric === 'success') {
    const rarerShare = Math.min(truth.value, 1 - truth.value)
    const hasEvents = rarerShare === 0 || rarerShare * measured >= AMPLE.lengthOfRarerOutcome * relaxation
    const tolerance = Math.max(TOLERANCE.relative * rarerShare, TOLERANCE.shareOfRequests)
    return { ...truth, tolerance, isAmple: isAmple && hasEvents }
  }
  const least = metric === 'throughput' ? TOLERANCE.shareOfRequests * queue.rate : 0
  return { ...truth, tolerance: Math.max(TOLERANCE.relative * truth.value, least), isAmple }
}

/** The longer side of the interval, or the distance to the bound of a rare event; 0 without either. */
export function halfWidthOf(row: Estimate): number {
  const { estimate, low, high, flags } = row
  const bound = numberIn(flags, 'AT-LEAST') ?? numberIn(flags, 'AT-MOST') ?? boundOfRareShare(row)
  if (bound !== undefined) return Math.abs(Number(bound) - estimate)
  return Math.max(high - estimate, estimate - low) || 0
}

export function score(row: Estimate, { value, standardError, tolerance, isAmple }: Expectation): Score {
  const { metric, estimate, flags } = row
  const halfWidth = halfWidthOf(row)
  const noise = 2 * halfWidth + 3 * standardError
  const isRight = value < Infinity && Math.abs(estimate - value) <= Math.max(noise, tolerance)
  return {
    isWrong: !isRight,
    isFlagged: Number.isNaN(estimate) || stateOf(row) !== 'measured',
    isAmple: isAmple && isRight,
    text: `${metric} ${rounded(estimate)} ± ${rounded(halfWidth)} [${flags.join(' ')}], truth ${rounded(value)}`,
  }
}

const isSilentlyWrong = (answer: Score) => answer.isWrong && !answer.isFlagged
const isFalseAlarm = (answer: Score) => answer.isAmple && answer.isFlagged
const isPlainlyRight = (answer: Score) => !answer.isWrong && !answer.isFlagged

/** A line for each wrong answer without a flag, and for each false alarm. */
export function findingsIn(answers: Answer[]): string[] {
  const faulty = answers.filter((answer) => isSilentlyWrong(answer) || isFalseAlarm(answer))
  return faulty.map(({ isWrong, text }) => `${isWrong ? 'WRONG' : 'ALARM'} ${text}`)
}

function byRoute(answers: Answer[]): [string, Answer[]][] {
  const routes = [...new Set(answers.map(({ route }) => route))].sort()
  return routes.map((route) => [route, answers.filter((answer) => answer.route === route)])
}

export function tableOf(answers: Answer[]): string {
  const columns: Record<string, (answer: Score) => boolean> = {
    answers: () => true,
    'right, no flag': isPlainlyRight,
    'right, flagged': ({ isWrong, isFlagged }) => !isWrong && isFlagged,
    'wrong, flagged': ({ isWrong, isFlagged }) => isWrong && isFlagged,
    'wrong, no flag': isSilentlyWrong,
    ample: ({ isAmple }) => isAmple,
    'false alarms': isFalseAlarm,
  }
  const counts = (some: Answer[]) => Object.values(columns).map((test) => String(some.filter(test).length))
  const rows = byRoute(answers).map(([route, some]) => [route, ...counts(some)])
  return markdownTable(['route', ...Object.keys(columns)], [...rows, ['all', ...counts(answers)]])
}

export function missedLimits(answers: Answer[]): string[] {
  const { silentlyWrong, silentlyWrongByRoute, falseAlarms, plainlyRight } = LIMITS_IN_PERCENT
  const percent = (some: Answer[], test: (answer: Score) => boolean) =>
    (100 * some.filter(test).length) / Math.max(1, some.length)
  const missed: string[] = []
  const atMost = (limit: number, name: string, found: number) => {
    if (found > limit) missed.push(`${name}: ${rounded(found)} %, expected at most ${limit} %.`)
  }
  atMost(silentlyWrong, 'Wrong without a flag', percent(answers, isSilentlyWrong))
  for (const [route, some] of byRoute(answers))
    atMost(silentlyWrongByRoute, `Wrong without a flag, by ${route}`, percent(some, isSilentlyWrong))
  const ample = answers.filter(({ isAmple }) => isAmple)
  atMost(falseAlarms, 'False alarms', percent(ample, isFalseAlarm))
  const right = percent(answers, isPlainlyRight)
  if (right < plainlyRight)
    missed.push(`Right without a flag: ${rounded(right)} %, expected at least ${plainlyRight} %.`)
  return missed
}
