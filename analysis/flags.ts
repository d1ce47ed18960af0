/**
 * Reads and writes the flags of an estimate, which `flag-table.ts` defines. Rows are public and stored, so they keep each
 * flag as it is spelt in `summary.csv`. Only this file knows that spelling: other code names a flag by its `FlagName`.
 */
import { type FlagName, flagNames, flagTable } from './flag-table.ts'

/** A name, or a name with a number: `SHORT`, `CENSORED=3`. */
export type Flag = FlagName | `${FlagName}=${number}`

/** The flags of a row. Those of a stored file may have names that the table lacks, which have no effect. */
type Flags = readonly string[]

export const flagWith = (name: FlagName, number: number): Flag => `${name}=${number}`

const isNamed = (flag: string, names: readonly string[]): boolean => names.includes(flag.split('=')[0]!)

/** Whether any of the named flags is present, with or without a number. */
export const hasFlag = (flags: Flags, ...names: FlagName[]): boolean => flags.some((flag) => isNamed(flag, names))
/** Whether a flag is present without a number. That changes the meaning of `OVERLOADED` and `INFINITE`. */
export const hasBareFlag = (flags: Flags, name: FlagName): boolean => flags.includes(name)
export const onlyFlags = (flags: Flags, ...names: FlagName[]): string[] => flags.filter((flag) => isNamed(flag, names))
export const withoutFlags = (flags: Flags, ...names: FlagName[]): string[] =>
  flags.filter((flag) => !isNamed(flag, names))
export const areSameFlags = (a: Flags, b: Flags): boolean => a.join() === b.join()

/** The number of a flag such as `CENSORED=3`. */
export function numberIn(flags: Flags, name: FlagName): number | undefined {
  const flag = flags.find((spelt) => spelt.startsWith(`${name}=`))
  return flag === undefined ? undefined : Number(flag.slice(name.length + 1))
}

/** The names of the flags that no other flag overrides, the most serious first. */
export function flagsInEffect(flags: Flags): FlagName[] {
  const present = flagNames.filter((name) => hasFlag(flags, name))
  const overridden = present.flatMap((name) => flagTable[name].overrides ?? [])
  return present.filter((name) => !overridden.includes(name))
}

/** Whether the interval of an estimate may miss the true value. */
export const mayBeBiased = (flags: Flags): boolean => flagsInEffect(flags).some((name) => flagTable[name].bias)

/** Whether an estimate is biased, by an unknown amount, because its runs ended with unfinished work. */
export const isCutOff = (flags: Flags): boolean =>
  flagsInEffect(flags).some((name) => flagTable[name].bias === 'cut-off')

/** Whether a percentile of all requests falls among the failed requests, or may. */
export const reachesFailures = (flags: Flags): boolean => hasFlag(flags, 'AMONG-FAILURES', 'NEAR-FAILURES')

/** Whether a backlog keeps growing in some runs, as in a retry storm. */
export const hasCollapsed = (flags: Flags): boolean => numberIn(flags, 'OVERLOADED') !== undefined

/** The part of a summary row that its state depends on. */
export interface Flagged {
  readonly flags: Flags
  readonly estimate: number
  readonly unit: string
}

/** Whether the true value lies above the estimate. That is known only for a time: a success rate that is cut off is too high. */
export const isTooLow = ({ flags, unit }: Omit<Flagged, 'estimate'>): boolean => unit === 's' && isCutOff(flags)

/** Whether no run observed a metric, and no flag gives a reason: as a rule, the metric does not apply to the setting. */
export const isUnobserved = ({ estimate, flags }: Flagged): boolean =>
  Number.isNaN(estimate) && withoutFlags(flags, 'MISSING', 'FEW-REPLICATIONS').length === 0

/** What a table says in place of the rows of unobserved metrics. */
export const unobservedText = (rows: readonly { readonly metric: string }[]): string =>
  `No run gave a value for ${[...new Set(rows.map(({ metric }) => metric))].join(', ')}.`

type MayHaveFlags = Partial<Pick<Flagged, 'flags'>>

/** The share of the requests that a latency leaves out; 0 if it does not matter. */
export const unansweredOf = ({ flags = [] }: MayHaveFlags): number => numberIn(flags, 'UNANSWERED') ?? 0
/** The share of the requests in a latency that got a wrong answer; 0 if it does not matter. */
export const wrongOf = ({ flags = [] }: MayHaveFlags): number => numberIn(flags, 'WRONG') ?? 0
/** Whether the share in `UNANSWERED` counts wrong answers too: see `wrong-answers.ts`. */
export const mayBeWrong = ({ flags = [] }: MayHaveFlags): boolean => hasFlag(flags, 'OR-WRONG')
