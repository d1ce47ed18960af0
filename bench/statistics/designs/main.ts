/**
 * Counts the runs that the search for the cheapest design needs, against a full search, on the studies in cases.ts.
 * Where a formula gives the right answer, it checks that too.
 * @module
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { findCheapest, runSteps } from '../../../extensions/capacity/search/find-cheapest.ts'
import { OpenDesigns } from '../../../extensions/capacity/search/open-designs.ts'
import { type CheapestQuestion, readQuestion } from '../../../extensions/capacity/search/read-question.ts'
import type { Design, Space } from '../../../extensions/capacity/search/space.ts'
import { serialExecutor } from '../../../experiments/run/executor/serial.ts'
import { memoryStore, type StudyOptions } from '../../../experiments/run/sweep/run-study.ts'
import { countOf, matching, runProgram } from '../../program.ts'
import { Evidence, type Trial } from '../../../extensions/capacity/search/evidence.ts'
import type { Steps } from '../../../extensions/capacity/search/sequential-test.ts'
import { cases, type DesignCase } from './cases.ts'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'

/** Every design of a space. */
const designsOf = ({ counts }: Space): Design[] =>
  counts.reduce<Design[]>(
    (all, count) => all.flatMap((design) => Array.from({ length: count }, (_, i) => [...design, i])),
    [[]],
  )

/**
 * Decides every design by the test that the search uses, at the same probability of error, and stops each as soon as it is decided.
 * Overloaded designs cost as few runs as in the search, and only the answer gets the runs that confirm it.
 */
async function fullSearch(
  question: CheapestQuestion,
  space: Space,
  options: StudyOptions,
): Promise<{ answer: Trial | undefined; runs: number }> {
  const evidence = new Evidence(question, space)
  const trials = designsOf(space).map((design) => evidence.at(design))
  let answer: Trial | undefined
  function* decide(trial: Trial): Steps {
    while (trial.verdict === 'open') yield* trial.advance()
  }
  function* confirm(): Steps {
    const excess = (trial: Trial): number => evidence.excessIn(trial, 0, 3)
    const meeting = trials.filter(({ verdict }) => verdict === 'meets')
    for (const trial of meeting.sort((a, b) => a.cost - b.cost || excess(a) - excess(b))) {
      yield* trial.decide()
      if (!trial.isConfirmed) continue
      answer = trial
      return
    }
  }
  await runSteps(question, trials.map(decide), options)
  await runSteps(question, [confirm()], options)
  return { answer, runs: trials.reduce((sum, { runs }) => sum + runs.length, 0) }
}

const usage = `Compares the search for the cheapest design with a full search, and with closed forms.
  npm run bench -- designs [--filter TEXT] [--seeds 3] [--no-full] [--each]
--no-full leaves out the full search and the one in order of cost; --each prints every seed.
The exit code is 1 if a closed form contradicts an answer.`

const tolerance = 0.05

/** One case with one seed. What was not measured is undefined. */
interface Outcome {
  readonly designs: number
  /** Runs made by the search; `full` by `fullSearch`, and `inOrder` by `--exhaustive`, which goes in order of cost. */
  readonly runs: number
  readonly full: number | undefined
  readonly inOrder: number | undefined
  /** Whether the search and the full search chose the same design. */
  readonly isSame: boolean | undefined
  /** Whether the answer is right by the closed form, within the tolerance, and whether it has the true lowest cost. */
  readonly isRight: boolean | undefined
  readonly isExact: boolean | undefined
  readonly answer: string
}

/** The lowest cost at which a closed form, which falls with every level, is at most a limit. */
function trueCost(space: Space, ratio: (design: Design) => number, limit: number): number {
  const failures: { design: Design }[] = []
  const open = new OpenDesigns(space, failures, () => false)
  for (;;) {
    let [design] = open.cheapest(1) as [Design]
    if (ratio(design) <= limit) return space.costOf(design)
    for (const [i, top] of space.top.entries())
      while (design[i]! < top && ratio(design.with(i, design[i]! + 1)) > limit) design = design.with(i, design[i]! + 1)
    failures.push({ design })
  }
}

async function measure(file: string, one: DesignCase, seed: number, withFull: boolean): Promise<Outcome> {
  const words = { minimise: one.minimise, until: one.until, run: { seed: String(seed) } }
  // The three searches of a seed share their runs, to save time; each counts all that it asks for.
  const options = { executor: serialExecutor({}), store: memoryStore() }
  const question = await readQuestion(file, words)
  const { searches, total } = await findCheapest(question, options)
  const { space, answer } = searches[0]!
  const isFull = withFull && one.isTooLarge !== true
  const full = isFull ? await fullSearch(question, space, options) : undefined
  const inOrder = isFull
    ? await findCheapest(await readQuestion(file, { ...words, exhaustive: true }), options)
    : undefined
  const ratio = (design: Design): number => one.truth!(space.levelsOf(design) as Record<string, number>)
  const isKnown = one.truth !== undefined && answer !== undefined
  return {
    designs: space.size,
    runs: total,
    full: full?.runs,
    inOrder: inOrder?.total,
    isSame: full && full.answer?.design.join() === answer?.design.join(),
    isRight:
      one.truth &&
      isKnown &&
      ratio(answer.design) <= 1 + tolerance &&
      answer.cost <= trueCost(space, ratio, 1 - tolerance),
    isExact: one.truth && isKnown && answer.cost === trueCost(space, ratio, 1),
    answer: [answer, full?.answer]
      .map((trial) => (trial ? Object.values(space.levelsOf(trial.design)).join(',') : '-'))
      .join(' / '),
  }
}

function row(name: string, outcomes: readonly Outcome[]): string {
  const mean = (key: 'runs' | 'full' | 'inOrder'): number =>
    outcomes.reduce((sum, one) => sum + (one[key] ?? NaN), 0) / outcomes.length
  const count = (key: 'isSame' | 'isRight' | 'isExact'): string =>
    outcomes[0]![key] === undefined ? '' : `${outcomes.filter((one) => one[key]).length} of ${outcomes.length}`
  const worst = outcomes.reduce((most, { runs, full = NaN }) => Math.max(most, runs / full), 0)
  const ratios = [mean('runs') / mean('full'), worst, mean('runs') / mean('inOrder')].map((ratio) => ratio.toFixed(3))
  const cells = [
    name,
    outcomes[0]!.designs,
    mean('runs').toFixed(0),
    mean('full').toFixed(0),
    ...ratios,
    count('isSame'),
    count('isRight'),
    count('isExact'),
  ]
  return `| ${cells.join(' | ').replaceAll('NaN', '')} |`
}

await runProgram(usage, { filter: '', seeds: '3', 'no-full': false, each: false }, async (options) => {
  using scratch = scratchFolder('designs')
  const file = join(scratch.path, 'case.yaml')
  console.log(
    '| case | designs | runs | full search | ratio | worst seed | ratio to cost order | same design | right by formula | true cost |',
  )
  console.log(`|${'---|'.repeat(10)}`)
  for (const one of matching(cases, options.filter)) {
    writeFileSync(file, one.study)
    const outcomes: Outcome[] = []
    for (let seed = 1; seed <= countOf('seeds', options.seeds); seed++) {
      outcomes.push(await measure(file, one, seed, !options['no-full']))
      if (options.each) console.log(row(`seed ${seed}: ${outcomes.at(-1)!.answer}`, outcomes.slice(-1)))
    }
    console.log(row(one.name, outcomes))
    if (outcomes.some(({ isRight }) => isRight === false)) process.exitCode = 1
  }
})
