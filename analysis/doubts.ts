/** The flags that put an estimate in doubt, and their words in captions. `state.ts` sums them up for tables. */
import { largest } from '../models/framework/values/extremes.ts'
import { percent } from '../models/framework/values/numbers.ts'

/** The gravest is first. `WIDE` is not among them: the interval shows it. */
const doubts = [
  'MISTAKE',
  'UNSTABLE',
  'OVERLOADED',
  'AMONG-FAILURES',
  'NEAR-FAILURES',
  'MORE-THAN',
  'CENSORED',
  'SHORT',
  'FEWTAIL',
  'FEW-EVENTS',
  'LAW',
  'BASELINE',
  'AT-LEAST',
  'AT-MOST',
] as const

export type Doubt = (typeof doubts)[number]

/** Whether a percentile of all requests falls among the failed ones, or may. */
export const reachesFailures = (flags: readonly string[]): boolean =>
  flags.includes('AMONG-FAILURES') || flags.includes('NEAR-FAILURES')

/** The doubts among the flags of an estimate, without their numbers, the gravest first. */
export function doubtsIn(flags: readonly string[]): Doubt[] {
  const names = new Set(flags.map((flag) => flag.split('=')[0]))
  // For a time that has not ended, both flags say the same.
  if (names.has('MORE-THAN')) names.delete('CENSORED')
  if (reachesFailures(flags)) names.delete('MORE-THAN')
  if (names.has('UNSTABLE')) names.delete('OVERLOADED')
  return doubts.filter((doubt) => names.has(doubt))
}

/** Whether an estimate is biased, by an unknown amount, because its runs ended with unfinished work. */
export const isCutOff = (flags: readonly string[]): boolean =>
  reachesFailures(flags) ||
  doubtsIn(flags).some((doubt) => doubt === 'CENSORED' || doubt === 'OVERLOADED' || doubt === 'MORE-THAN')

/** What doubts are read from in a row of a summary. */
export interface FlaggedRow {
  readonly metric: string
  readonly unit: string
  readonly estimate: number
  readonly flags: readonly string[]
}

type Flagged = Pick<FlaggedRow, 'flags' | 'unit'>

/** Whether the true value lies above the estimate. That is known of a time; a success rate that is cut off is too high. */
export const isTooLow = ({ flags, unit }: Flagged): boolean => unit === 's' && isCutOff(flags)

/** Whether no run observed a metric, and no flag gives a reason: as a rule, it does not apply to the setting. */
export const isUnobserved = ({ estimate, flags }: FlaggedRow): boolean =>
  Number.isNaN(estimate) && flags.every((flag) => /^(MISSING|FEW-REPLICATIONS)/.test(flag))

/** What a table says in place of the rows of such metrics. */
export const unobservedText = (rows: readonly Pick<FlaggedRow, 'metric'>[]): string =>
  `No run gave a value for ${[...new Set(rows.map(({ metric }) => metric))].join(', ')}.`

/** What each flag says of a value in a caption. The verb has its s after one value. */
const predicates: Readonly<Record<Doubt, string>> = {
  MISTAKE: 'come(s) from a model, part or policy that has a mistake',
  UNSTABLE: 'come(s) from a system without a steady state',
  OVERLOADED: 'come(s) from an overloaded system',
  'AMONG-FAILURES': 'fall(s) among the failed requests',
  'NEAR-FAILURES': 'may fall among the failed requests, so only a lower bound is shown',
  'MORE-THAN': 'give(s) only a lower bound, because the time had not ended in some runs',
  CENSORED: 'leave(s) out requests that were still waiting when a run ended',
  SHORT: 'come(s) from runs too short for the system to settle',
  FEWTAIL: 'rest(s) on few observations in the tail',
  'FEW-EVENTS': 'rest(s) on few events',
  LAW: 'come(s) from runs that break an operational law, or an assumption of their model',
  BASELINE: 'rest(s) on a baseline that is itself in doubt',
  'AT-LEAST': 'equal(s) 100 % in every run, but may be lower',
  'AT-MOST': 'equal(s) 0 in every run, but may be higher',
}

const tooLow = 'fall(s) short of the true value, because requests were still waiting when a run ended'

/** The doubts among some estimates as the sentences of a caption: `2 of 12 values rest on few events, and 1 equals 0 …`. */
export function doubtsInWords(rows: readonly Flagged[]): string[] {
  const [failed, wrong] = [unansweredOf, wrongOf].map((of) => rows.map(of).filter((share) => share > 0))
  const counted: (readonly [count: number, predicate: string])[] = [
    ...doubts.map((doubt) => {
      const concerned = rows.filter(({ flags }) => doubtsIn(flags).includes(doubt))
      const isLow = doubt === 'CENSORED' && concerned.every(isTooLow)
      return [concerned.length, isLow ? tooLow : predicates[doubt]] as const
    }),
    [
      failed!.length,
      `${rows.some(mayBeWrong) ? 'come(s) with failed or wrong answers' : 'leave(s) out failed requests'} (${upTo(failed!)})`,
    ],
    [wrong!.length, `include(s) wrong answers (${upTo(wrong!)})`],
  ]
  const clauses = counted
    .filter(([count]) => count > 0)
    .map(([count, predicate], i) => {
      const subject = i === 0 ? `${count} of ${rows.length} values` : count
      return `${subject} ${predicate.replace('(s)', count === 1 ? 's' : '')}`
    })
  return clauses.length === 0 ? [] : [`${clauses.join('; ')}.`]
}

const upTo = (shares: readonly number[]): string => `${shares.length > 1 ? 'up to ' : ''}${percent(largest(shares), 3)}`

/** The value of a flag such as `CENSORED=3`. */
export function numberIn(flags: readonly string[], name: string): number | undefined {
  const flag = flags.find((one) => one.startsWith(`${name}=`))
  return flag === undefined ? undefined : Number(flag.slice(name.length + 1))
}

/** The share of the requests that a latency leaves out; 0 if it does not matter. */
export const unansweredOf = ({ flags = [] }: Partial<Pick<FlaggedRow, 'flags'>>): number =>
  numberIn(flags, 'UNANSWERED') ?? 0

/** The share of the requests in a latency that got a wrong answer; 0 if it does not matter. */
export const wrongOf = ({ flags = [] }: Partial<Pick<FlaggedRow, 'flags'>>): number => numberIn(flags, 'WRONG') ?? 0

/** The flag that says that the share in `UNANSWERED` counts wrong answers too: see `wrong-answers.ts`. */
export const orWrong = 'OR-WRONG'
export const mayBeWrong = ({ flags = [] }: Partial<Pick<FlaggedRow, 'flags'>>): boolean => flags.includes(orWrong)
