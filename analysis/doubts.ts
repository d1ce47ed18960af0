/** The flags that put an estimate in doubt, in the same words for tables, charts and captions. */
import { smallest, largest } from './extremes.ts'
import { groupBy } from './group-by.ts'
import { shareFlag } from './metric-kind.ts'
import type { StudyDescription } from './record.ts'
import { metricsAt } from './variants.ts'
import type { SummaryRow } from './summary.ts'
import { percent } from './methods/words.ts'

/** What each flag says of a value. `WIDE` is not among them: the interval shows it. */
const meanings = {
  MISTAKE: 'from a model, part or policy that has a mistake',
  UNSTABLE: 'no estimate, because the system has no steady state',
  OVERLOADED: 'growing without bound, because more work arrives than can be done',
  'MORE-THAN': 'because a run ended before the system had recovered',
  CENSORED: 'biased low by waits still in progress when a run ended',
  SHORT: 'from runs that are too short for the system to settle',
  FEWTAIL: 'from too few observations in the tail',
  'FEW-EVENTS': 'from too few events for a reliable interval',
  LAW: 'from runs that break an operational law',
  BASELINE: 'divided by a baseline that is itself in doubt',
  'AT-LEAST': 'at 100 % because no run saw a counterexample, which gives only a bound',
  'AT-MOST': 'at 0 because no run saw an event, which gives only a bound',
} as const

export type Doubt = keyof typeof meanings

const doubts = Object.keys(meanings) as Doubt[]

/** The doubts among the flags of an estimate, without their numbers, the gravest first. */
export function doubtsIn(flags: readonly string[]): Doubt[] {
  const names = new Set(flags.map((flag) => flag.split('=')[0]))
  // Of a recovery time both say the same.
  if (names.has('MORE-THAN')) names.delete('CENSORED')
  if (names.has('UNSTABLE')) names.delete('OVERLOADED')
  return doubts.filter((doubt) => names.has(doubt))
}

/** Whether an estimate is biased, by an unknown amount, because its runs ended with unfinished work. */
export const isCutOff = (flags: readonly string[]): boolean =>
  doubtsIn(flags).some((doubt) => doubt === 'CENSORED' || doubt === 'OVERLOADED' || doubt === 'MORE-THAN')

type Flagged = Pick<SummaryRow, 'flags' | 'unit'>

/** Whether the true value lies above the estimate. That is known of a time; a success rate that is cut off is too high. */
export const isTooLow = ({ flags, unit }: Flagged): boolean => unit === 's' && isCutOff(flags)

/** Whether no run observed a metric, and no flag gives a reason: as a rule, it does not apply to the setting. */
export const isUnobserved = ({ estimate, flags }: SummaryRow): boolean =>
  Number.isNaN(estimate) && flags.every((flag) => /^(MISSING|FEW-REPLICATIONS)/.test(flag))

/** What a table says in place of the rows of such metrics. */
export const unobservedText = (rows: readonly Pick<SummaryRow, 'metric'>[]): string =>
  `Left out where no run has a value: ${[...new Set(rows.map(({ metric }) => metric))].join(', ')}.`

/** One sentence for each doubt among some estimates: how many it concerns, and what it means. */
export function doubtSentences(rows: readonly Flagged[], except: readonly Doubt[] = []): string[] {
  const sentences = doubts.flatMap((doubt) => {
    const concerned = rows.filter(({ flags }) => doubtsIn(flags).includes(doubt))
    if (concerned.length === 0 || except.includes(doubt)) return []
    const bound = doubt === 'MORE-THAN' ? `more than ${leastRecovery(rows)} s, ` : ''
    const meaning =
      doubt === 'CENSORED' && !concerned.every(isTooLow)
        ? 'without the requests still in progress when a run ended'
        : meanings[doubt]
    return `${doubt}, ${concerned.length} of ${rows.length} values: ${bound}${meaning}.`
  })
  const ofShares = (flag: string, shareOf: (row: Flagged) => number, meaning: string): string[] => {
    const shares = rows.map(shareOf).filter((share) => share > 0)
    return shares.length === 0
      ? []
      : [`${flag}, ${shares.length} of ${rows.length} values: ${meaning}, ${upTo(shares)} of all.`]
  }
  return [
    ...sentences,
    ...ofShares('UNANSWERED', unansweredOf, 'without the requests that failed'),
    ...ofShares('WRONG', wrongOf, 'with the requests that got a wrong answer'),
  ]
}

const upTo = (shares: readonly number[]): string => `${shares.length > 1 ? 'up to ' : ''}${percent(largest(shares), 3)}`

const leastRecovery = (rows: readonly Pick<SummaryRow, 'flags'>[]): number =>
  smallest(rows.flatMap(({ flags }) => flags.flatMap((flag) => /^MORE-THAN=(.*)/.exec(flag)?.[1] ?? []).map(Number)))

/** The value of a flag such as `CENSORED=3`. */
export function numberIn(flags: readonly string[], name: string): number | undefined {
  const flag = flags.find((one) => one.startsWith(`${name}=`))
  return flag === undefined ? undefined : Number(flag.slice(name.length + 1))
}

/** The share of the requests that a latency leaves out; 0 if it does not matter. */
export const unansweredOf = ({ flags = [] }: Partial<Pick<SummaryRow, 'flags'>>): number =>
  numberIn(flags, 'UNANSWERED') ?? 0

/** The share of the requests in a latency that got a wrong answer; 0 if it does not matter. */
export const wrongOf = ({ flags = [] }: Partial<Pick<SummaryRow, 'flags'>>): number => numberIn(flags, 'WRONG') ?? 0

/**
 * The rows as they are shown. Where a model counts wrong answers among its failures, `summary.csv` has both under
 * `UNANSWERED`. Here the wrong answers get their own flag, `WRONG`, if the rows have their share.
 */
export function withWrongAnswers<Row extends SummaryRow>(study: StudyDescription, rows: readonly Row[]): Row[] {
  const atPoint = groupBy(rows, ({ point }) => point)
  return rows.map((row) => {
    const failed = wrongOf(row) > 0 ? 0 : unansweredOf(row)
    const metric = failed === 0 ? undefined : metricsAt(study, row.factors).find(({ name }) => name === row.metric)
    if (metric?.failure === undefined || metric.wrong === undefined) return row
    const shareOf = (name: string): number | undefined =>
      atPoint.get(row.point)!.find((one) => one.metric === name && one.method !== 'theory')?.estimate
    const wrong = shareOf(metric.wrong) ?? 0
    const flags = shareFlag('WRONG', wrong, metric)
    if (flags.length === 0) return row
    const unanswered = shareFlag('UNANSWERED', (shareOf(metric.failure) ?? failed) - wrong, metric)
    return { ...row, flags: [...row.flags.filter((flag) => !flag.startsWith('UNANSWERED=')), ...unanswered, ...flags] }
  })
}
