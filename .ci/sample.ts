import { sampleOf } from '../experiments/study/design/sample.ts'

/**
 * The items of a check that repeats over all published charts, studies or examples. It gets them all, unless
 * `MEANWHILE_SAMPLE` has a salt: `.ci/run` sets it to the commit, so that each commit checks another sample.
 * @param share of the items that a sample has; it has three at least
 * @param nameOf a name that stays the same from run to run
 */
export function sampled<T>(items: readonly T[], share: number, nameOf: (item: T) => string = String): T[] {
  const salt = process.env['MEANWHILE_SAMPLE']
  if (salt === undefined || salt === '') return [...items]
  return sampleOf(items.map(nameOf), { share }, salt).map((position) => items[position]!)
}
