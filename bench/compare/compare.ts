/**
 * Compares the speed of the working tree with a git revision. Both are built and get the same benchmarks; sample.ts
 * then runs in pairs of fresh processes, and signed-rank.ts tests the ratios of their times.
 * @module
 */
import { cpSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { scratchFolder } from '../../analysis/scratch-folder.ts'
import { checkOut, copyWorkingTree } from '../../experiments/checks/revision/checkout.ts'
import { runFresh } from '../fresh-process.ts'
import type { Workload } from '../workloads/workload.ts'
import { signedRank, type SignedRank } from './signed-rank.ts'

/** User CPU seconds a process measures for, after its warm-up. */
const SECONDS = '0.5'

/** The comparison of one benchmark: log(time of the head / time of the base) and the verdict. */
export interface Comparison extends SignedRank {
  name: string
  verdict: Verdict
  pairs: number
}

/** Folders of the compiled revision and of the compiled working tree. */
type Trees = Readonly<Record<Side, string>>

/**
 * Compares the working tree with a revision, benchmark by benchmark, and prints a line for each. A difference counts
 * only when a second, fresh set of pairs confirms it.
 * @param root the working tree
 * @param pairs pairs of fresh processes in a set
 */
export function compareWith(
  root: string,
  revision: string,
  workloads: readonly Workload[],
  pairs: number,
): Comparison[] {
  using scratch = scratchFolder('compare')
  using base = checkOut(root, revision, join(scratch.path, 'base'))
  tellTypeError(base.folder, base.typeError)
  tellTypeError(root, copyWorkingTree(root, join(scratch.path, 'head')))
  const trees = { base: join(base.folder, 'dist'), head: join(scratch.path, 'head', 'dist') }
  // Both get the benchmarks of the working tree, compiled once: what differs is the engine alone.
  rmSync(join(trees.base, 'bench'), { recursive: true, force: true })
  cpSync(join(trees.head, 'bench'), join(trees.base, 'bench'), { recursive: true })
  console.log(`Base ${revision} (${base.revision.slice(0, 12)}), head: the working tree. ${pairs} pairs each.\n`)
  return workloads.flatMap(({ name }) => {
    const comparison = compareOne(trees, name, pairs)
    if (comparison !== undefined) console.log(line(comparison))
    return comparison ?? []
  })
}

function tellTypeError(folder: string, typeError: string | undefined): void {
  if (typeError !== undefined) console.log(`Note: ${folder} has type errors, the first of them: ${typeError}`)
}

function compareOne(trees: Trees, name: string, pairs: number): Comparison | undefined {
  const sample = (dist: string): number => runFresh('compare/sample.js', [name, SECONDS], dist)
  try {
    sample(trees.base)
  } catch (error) {
    console.log(`${name.padEnd(32)} skipped, the base cannot run it: ${(error as Error).message}`)
    return undefined
  }
  const measurePairs = (): Pair[] =>
    firstSides(pairs, Math.random).map((first) => {
      if (first === 'base') return { base: sample(trees.base), head: sample(trees.head) }
      const head = sample(trees.head)
      return { base: sample(trees.base), head }
    })
  let found = measurePairs()
  let result = compareTimes(found)
  if (result.verdict !== 'no difference') {
    const again = measurePairs()
    const confirmed = compareTimes(again).verdict === result.verdict
    found = [...found, ...again]
    result = { ...compareTimes(found), verdict: confirmed ? result.verdict : 'no difference' }
  }
  return { name, pairs: found.length, ...result }
}

function line({ name, verdict, estimate, low, high, pairs }: Comparison): string {
  const percent = (log: number): string => `${log < 0 ? '' : '+'}${(100 * Math.expm1(log)).toFixed(1)} %`
  const interval = Number.isFinite(low) ? `[${percent(low)}, ${percent(high)}]` : '[too few pairs for an interval]'
  return `${name.padEnd(32)} ${verdict.padEnd(14)} time ${percent(estimate).padStart(8)}  ${interval}  ${pairs} pairs`
}

/** Which of the two is run first in each pair. */
type Side = 'base' | 'head'

/**
 * Randomised ABBA: of two pairs that follow each other one begins with the base and one with the head, which of them is
 * chance. So neither side is favoured by a machine that warms up, or by what its neighbour in time leaves behind.
 * @param coin uniform on [0, 1)
 */
export function firstSides(pairs: number, coin: () => number): Side[] {
  const sides: Side[] = []
  while (sides.length < pairs) {
    if (coin() < 0.5) sides.push('base', 'head')
    else sides.push('head', 'base')
  }
  return sides.slice(0, pairs)
}

type Verdict = 'faster' | 'slower' | 'no difference'

/**
 * Two processes that run equal code differ by a percent or two on average even over many pairs (memory layout): less than
 * this is no difference.
 */
const NEGLIGIBLE = Math.log(1.02)

/** User CPU time an operation of base and head, seconds, in one pair. */
export interface Pair {
  readonly base: number
  readonly head: number
}

/** Verdict on log(time of the head / time of the base): beyond the negligible with all of its 95 % interval, or none. */
export function compareTimes(pairs: readonly Pair[]): SignedRank & { verdict: Verdict } {
  const result = signedRank(pairs.map(({ base, head }) => Math.log(head / base)))
  const verdict = result.low > NEGLIGIBLE ? 'slower' : result.high < -NEGLIGIBLE ? 'faster' : 'no difference'
  return { ...result, verdict }
}
