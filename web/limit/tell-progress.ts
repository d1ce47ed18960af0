import { largest, smallest } from '../../analysis/extremes.ts'
import type { Trial } from '../../experiments/limit/find-limit.ts'
import { figure } from '../words/amounts.ts'
import { type Load, loadInWords } from './load.ts'

/** Where a search stands: `Between 60 and 120 requests per second …`. */
export function tellProgress(load: Load, trials: readonly Trial[]): string {
  const latest = (holds: boolean): number[] => [
    ...new Map(
      trials.filter((one) => one.holds === holds).map(({ record, value }) => [record.replication, value]),
    ).values(),
  ]
  const [good, bad] = [latest(true), latest(false)]
  if (good.length + bad.length === 0) return `Trying ${loadInWords(load, load.now)}.`
  if (bad.length === 0) return `It holds at ${loadInWords(load, smallest(good))}.`
  if (good.length === 0) return `It fails at ${loadInWords(load, largest(bad))}.`
  const ends = [...good, ...bad]
  return `Between ${figure(smallest(ends))} and ${loadInWords(load, largest(ends))} so far.`
}

/** Runs in which a replication halves a doubling to the precision of the search. */
const halvings = 7

/** The share of a search that is done, by its slowest replication; small until the limit lies between two runs. */
export function shareDone(trials: readonly Trial[]): number {
  const shares = [...new Set(trials.map(({ record }) => record.replication))].map((replication) => {
    const own = trials.filter(({ record }) => record.replication === replication)
    const turn = own.findIndex(({ holds }) => holds !== own[0]!.holds)
    return turn < 0 ? 0.2 * (1 - 0.5 ** own.length) : 0.2 + (0.8 * (own.length - turn - 1)) / (halvings + 1)
  })
  return shares.length === 0 ? 0 : smallest([1, ...shares])
}
