import { largest, smallest } from '../../analysis/extremes.ts'
import type { Probe } from '../../experiments/questions/cheapest/boundary.ts'
import { figure } from '../words/amounts.ts'
import { type Load, loadInWords } from './load.ts'

/** Where a search stands: `Between 60 and 120 requests per second …`. */
export function tellProgress(load: Load, probes: readonly Probe[]): string {
  const [good = [], bad = []] = [true, false].map((side) =>
    probes.filter(({ holds }) => holds === side).map(({ value }) => value),
  )
  if (probes.length === 0) return `Trying ${loadInWords(load, load.now)}.`
  if (bad.length === 0) return `It seems to hold at ${loadInWords(load, largest(good))}.`
  if (good.length === 0) return `It seems to fail at ${loadInWords(load, smallest(bad))}.`
  const ends = [largest(good), smallest(bad)]
  return `Between ${figure(smallest(ends))} and ${loadInWords(load, largest(ends))} so far.`
}

/** About the share of a search that is done: most try a dozen loads, and some several times as many. */
export const shareDone = ({ length }: readonly Probe[]): number => length / (length + 6)
