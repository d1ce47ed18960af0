/**
 * Compares the speed of the working tree with a git revision. trees.ts provides the compiled code of both, pair.ts
 * measures a fresh process of each (sample.ts), and decide.ts adds such pairs until there is a verdict. The pair is the
 * unit of the statistics, because compiled code and memory layout differ between processes. count.ts needs no
 * statistics: it counts instructions and allocated bytes, and gate.ts checks these counts against those of an accepted
 * commit.
 * @module
 */
import { setImmediate, setTimeout } from 'node:timers/promises'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { ProgressLine } from '../../../cli/terminal/progress.ts'
import { exitCodes } from '../../../cli/terminal/terminal.ts'
import { resolveRevision } from '../../../experiments/checks/revision/checkout.ts'
import {
  changeOfBytes,
  type CountedDecision,
  type CountedPair,
  countPair,
  decideByCounts,
  hasValgrind,
} from './count.ts'
import { decide, type Decision, unmeasured, type Verdict } from './decide.ts'
import { cpuTime, instructions, type Pair, sharedCore, SideError, type Subject } from './pair.ts'
import { copyTrees, keptBase, withBaseVersion } from './trees.ts'
import { fixedPercent } from '../../../models/framework/values/numbers.ts'

export interface Settings {
  /** The largest change that counts as equal, as a fraction > 0. */
  readonly margin: number
  /** Seconds of wall time for each subject. */
  readonly budget: number
  /** The most pairs for each subject; default: as many as the budget allows. */
  readonly rounds?: number | undefined
  readonly countsInstructions: boolean
}

export interface Comparison extends CountedDecision {
  readonly name: string
  /** Wall time that the comparison took, s. */
  readonly seconds: number
  /** Why it is inconclusive. */
  readonly reason?: string
}

/**
 * Prints a line for each subject, and the progress to standard error.
 * @param root the working tree, which must have been built
 * @throws Error when the working tree cannot run a subject
 */
export async function compareWith(
  root: string,
  revision: string,
  subjects: readonly Subject[],
  { margin, budget, rounds = Infinity, countsInstructions }: Settings,
): Promise<Comparison[]> {
  const core = sharedCore()
  const usesValgrind = countsInstructions && hasValgrind()
  const meter = countsInstructions && !usesValgrind ? instructions() : cpuTime(core)
  const commit = resolveRevision(root, revision)
  using scratch = scratchFolder('compare')
  const interrupted = new AbortController()
  for (const name of ['SIGINT', 'SIGTERM']) {
    process.once(name, () => {
      console.error('Interrupted. Removing the copies ...')
      interrupted.abort()
      scratch[Symbol.dispose]()
      process.exit(exitCodes.interrupted)
    })
  }
  let base: string
  try {
    base = keptBase(root, commit)
  } catch (error) {
    // Ctrl-C ends the compiler too, and reaches the handler above only through the event loop.
    await setTimeout(10)
    // On a busy machine that timer is due before the loop has polled for signals. An immediate comes after the poll.
    await setImmediate()
    throw error
  }
  const trees = await copyTrees(root, base, scratch.path)

  const line = new ProgressLine()

  async function compareOne(subject: Subject, index: number): Promise<Comparison> {
    const { name } = subject
    const title = `[${index + 1}/${subjects.length}] ${name}`
    line.draw(title, index / subjects.length, '')
    const start = performance.now()
    const timed = (decision: Decision): Comparison => ({
      name,
      ...decision,
      seconds: (performance.now() - start) / 1000,
    })
    const budgetEnd = AbortSignal.timeout(1000 * budget)
    const signal = AbortSignal.any([budgetEnd, interrupted.signal])
    const withinBudget = <T>(measured: Promise<T>): Promise<T | undefined> =>
      measured.catch((error: unknown) => {
        if (!budgetEnd.aborted) throw error
        return undefined
      })
    const nextPair = (): Promise<Pair | undefined> => withinBudget(meter(trees, subject, signal))
    try {
      if (usesValgrind) {
        const count = async (seed: number): Promise<CountedPair | undefined> => {
          if (seed > rounds) return undefined
          if (seed > 1) console.error(`${name} seems slower. Counting it again ...`)
          return await withinBudget(countPair(trees, subject, seed, signal))
        }
        const found = await decideByCounts(count, margin)
        const reason = `raise --budget${subject.kind === 'study' ? ' or shorten the study' : ''}`
        return { ...timed(found), ...(found.verdict === 'inconclusive' && { reason }) }
      }
      let pairs = 0
      const withinRounds = async (): Promise<Pair | undefined> => (pairs++ < rounds ? await nextPair() : undefined)
      const found = await decide(withinRounds, { margin, workloads: subjects.length }, (state, isLook) => {
        const words = figures(timed(state)).replaceAll(/ +/g, ' ').trim()
        line.draw(title, index / subjects.length, words)
        // A log gets a line for each look.
        if (!process.stderr.isTTY && isLook && state.verdict === 'inconclusive') console.error(`${title}: ${words}`)
      })
      const reason = `raise ${pairs > rounds ? '--rounds' : '--budget'} or ${subject.kind === 'study' ? 'shorten the study' : '--within'}`
      return { ...timed(found), ...(found.verdict === 'inconclusive' && { reason }) }
    } catch (error) {
      if (!(error instanceof SideError)) throw error
      const fail = ({ message }: Error): never => {
        throw new Error(`The working tree cannot run ${name}: ${message}`, { cause: error })
      }
      if (error.side === 'head') fail(error)
      // The base may only have been the first to fail.
      await withinBudget(meter({ ...trees, base: trees.head }, { ...subject, onBase: name }, signal)).catch(fail)
      return { ...timed(unmeasured), reason: `the base cannot run it: ${error.message}` }
    } finally {
      line.hide()
    }
  }

  const baseName = commit.startsWith(revision) ? commit.slice(0, 12) : `${revision} (${commit.slice(0, 12)})`
  const cost = usesValgrind ? 'Instructions and allocated bytes' : countsInstructions ? 'Instructions' : 'CPU time'
  console.log(`${cost} of the working tree against ${baseName}, margin ${fixedPercent(margin)}.\n`)
  if (core === undefined && !countsInstructions) console.error('Without taskset, a verdict takes more pairs.\n')
  const comparisons: Comparison[] = []
  for (const [i, subject] of subjects.entries()) {
    const one = await compareOne(withBaseVersion(subject, root, commit, scratch.path), i)
    console.log(`${one.name.padEnd(35)} ${one.verdict.padEnd(23)} ${figures(one)}  ${one.reason ?? ''}`.trimEnd())
    comparisons.push(one)
  }
  const counts = VERDICTS.map((verdict) => `${comparisons.filter((one) => one.verdict === verdict).length} ${verdict}`)
  console.log(`\n${counts.join(', ')}.`)
  return comparisons
}

const VERDICTS: readonly Verdict[] = ['slower', 'faster', 'equal within the margin', 'inconclusive']

/** The exit code of `meanwhile compare`, where only a change for the worse fails. */
export function exitCodeOf(verdicts: readonly Verdict[]): number {
  if (verdicts.includes('slower')) return exitCodes.disagrees
  return verdicts.includes('inconclusive') ? exitCodes.inconclusive : exitCodes.ok
}

const signed = (fraction: number): string => `${fraction < 0 ? '' : '+'}${fixedPercent(fraction)}`

function figures(comparison: Comparison): string {
  const { pairs, seconds } = comparison
  return `${changes(comparison).padEnd(28)} ${String(pairs).padStart(3)} pairs ${seconds.toFixed(0).padStart(4)} s`
}

function changes({ change, low, high, counts }: Comparison): string {
  if (Number.isNaN(change)) return ''
  const first = signed(change).padStart(8)
  if (counts === undefined)
    return `${first}  ${Number.isFinite(high) ? `[${signed(low)}, ${signed(high)}]` : '[unbounded]'}`
  const bytes = changeOfBytes(counts)
  return `${first} instructions, ${(bytes === undefined ? 'few' : signed(bytes)).padStart(8)} bytes`
}
