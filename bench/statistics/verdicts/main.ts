/**
 * Asks `check`, `limit`, `plan` and `best` random questions whose answers are known by formula (cases.ts), and counts
 * the wrong and the undecided verdicts. Then counts the flags of plain queues (flags.ts), and tests the properties of
 * verdicts (properties.ts) on random systems.
 * @module
 */
import { findCheapest } from '../../../extensions/capacity/search/find-cheapest.ts'
import { readQuestion } from '../../../extensions/capacity/search/read-question.ts'
import { findLimit } from '../../../extensions/capacity/limit/find-limit.ts'
import { plan } from '../../../extensions/capacity/plan/plan.ts'
import { scenarioOf } from '../../../extensions/capacity/plan/scenario.ts'
import { countOf, matching, runProgram } from '../../program.ts'
import { type Case, caseOf, kinds, requests, root } from './cases.ts'
import { check, executor, fromFile, settingOf, sweep } from './commands.ts'
import { properties, tryProperties } from './properties.ts'
import { randomStudy } from './random-study.ts'
import { flagRates } from './flags.ts'

const usage = `Asks check, limit, plan and best questions with known answers, and counts the wrong and the undecided ones.
Then counts the flags of plain queues, and tests the properties of verdicts on random systems.
  npm run bench -- verdicts [--filter COMMAND|flags|properties|PROPERTY] [--cases 200] [--systems 500] [--seed verdicts] [--each]
--each prints every case; otherwise only those that count against a bar. The exit code is 1 if a bar is missed.`

/** A property must apply to a share of the systems, and may be violated by chance on a share of those. */
const bars = { wrong: 0.05, decided: 0.9, applied: 0.25, violated: 0.01 }
/** Replications of one setting: the budget of a search, and what `check` is given. */
const atMost = 100
/** A case is within the budget if so many deciding requests are expected in it: a Poisson count then has an error of 3 %. */
const enoughEvents = 1000
/** A case is clear if the truth is this factor or more from the threshold. */
const clear = 1.2

/** What a command has said of one case. */
interface Outcome {
  readonly isDecided: boolean
  /** Whether it has given an answer that the truth contradicts, however slightly. */
  readonly isWrong: boolean
  readonly isWarned: boolean
  readonly isClear: boolean
  readonly text: string
  /** Requests in one run, if known; otherwise the `requests` of cases.ts is assumed. */
  readonly requests?: number
}

function trueSize({ ratio }: Case): number {
  let size = 1
  while (ratio(1, size) > 1) size++
  return size
}

const isFar = (ratio: number): boolean => ratio >= clear || ratio <= 1 / clear

function sized(one: Case, found: number | undefined, isDecided: boolean, doubts: readonly string[]): Outcome {
  const truth = trueSize(one)
  const isClear = isFar(one.ratio(1, truth)) && (truth === 1 || isFar(one.ratio(1, truth - 1)))
  const text = `${found ?? 'none'} for ${truth}. ${doubts.join(' ')}`
  return { isDecided, isWrong: isDecided && found !== truth, isWarned: doubts.length > 0, isClear, text }
}

const commands: Record<string, (one: Case, index: number) => Promise<Outcome>> = {
  async check(one, index) {
    // Half of the claims are false.
    const size = Math.max(1, trueSize(one) - (Math.floor(index / kinds.length) % 2))
    // A high percentile is measured only if the study names it.
    const claims = [{ claim: 'It holds.', expect: one.until }]
    const findings = await sweep(one.study(1, size, { replications: atMost }), { claims })
    const { holds, reason } = check(findings, one.until)
    const ratio = one.ratio(1, size)
    const { runs } = findings
    const isDecided = holds !== undefined
    const text = `${holds ?? 'undecided'} at ${ratio.toPrecision(3)} times the threshold. ${reason}`
    const isWrong = isDecided && holds !== ratio <= 1
    return {
      isDecided,
      isWrong,
      isWarned: reason !== '',
      isClear: isFar(ratio),
      text,
      requests: one.rate * (runs[0]!.horizon - runs[0]!.warmUp),
    }
  },
  async limit(one, index) {
    const isOfLoad = one.kind !== 'retries' && Math.floor(index / kinds.length) % 2 === 0
    const size = isOfLoad ? trueSize(one) : 2
    const study = await settingOf(one.study(1, size))
    const vary = isOfLoad ? 'clients.rate' : one.size
    const question = { vary, until: one.until, smallest: !isOfLoad, precision: 0.005, atMost }
    const { verdict, mean, halfWidth, doubts } = await findLimit(study, question, { executor })
    const isDecided = verdict !== 'undecided'
    if (!isOfLoad) return sized(one, mean, isDecided, doubts)
    const truth = root((load) => -one.ratio(load, size), -1, [1, 100])
    const isWrong = isDecided && !(Math.abs(mean - truth * one.rate) <= halfWidth)
    // A limit counts as found within 10 %, so the metric has to tell loads apart that are half as far from it.
    const isClear = isFar(one.ratio(1.05 * truth, size)) && isFar(one.ratio(0.95 * truth, size))
    const text = `${mean / one.rate} ± ${halfWidth / one.rate} for ${truth}. ${doubts.join(' ')}`
    return { isDecided, isWrong, isWarned: doubts.length > 0, isClear, text }
  },
  async plan(one) {
    const scenario = await fromFile(one.study(0.5, 2), (file) => scenarioOf(file, { load: { by: 2 } }))
    const { verdict, enough, doubts } = await plan(scenario, { until: one.until, atMost, executor })
    const found = enough[0] && (enough[0].sizes[one.size] ?? 2)
    return sized(one, found, verdict !== 'undecided', doubts)
  },
  async best(one) {
    const question = await fromFile(one.study(1, 2), (file) =>
      readQuestion(file, { minimise: one.size, until: one.until, atMost }),
    )
    const { answer, leftOpen, stoppedAt } = (await findCheapest(question, { executor })).searches[0]!
    const doubts = [...leftOpen.slice(0, 1).map(({ reason = '' }) => reason), ...(answer?.caveats ?? [])]
    return sized(one, answer?.cost, leftOpen.length === 0 && stoppedAt === undefined, doubts)
  },
}

interface Options {
  readonly seed: string
  readonly each: boolean
}

async function askCommands(names: readonly string[], count: number, options: Options): Promise<void> {
  const rows = [
    '| command | cases | decided | wrong | wrong without a warning | clear and within the budget | decided of these |',
    '|---|---|---|---|---|---|---|',
  ]
  for (const name of names) {
    // Attempts are no size of a plan.
    const chosenKinds = kinds.filter((kind) => name !== 'plan' || kind !== 'retries')
    const all: (Outcome & { isDue: boolean })[] = []
    for (let i = 0; i < count; i++) {
      const one = caseOf(`${options.seed}/${name}/${i}`, chosenKinds[i % chosenKinds.length]!)
      const outcome = await commands[name]!(one, i)
      const isDue =
        outcome.isClear && !one.isShort && one.deciding * (outcome.requests ?? requests) * atMost >= enoughEvents
      all.push({ ...outcome, isDue })
      const fault = outcome.isWrong ? 'WRONG' : isDue && !outcome.isDecided ? 'UNDECIDED' : ''
      if (options.each || fault !== '')
        console.error(`${name} ${i}, ${one.kind}, ${one.until}: ${fault} ${outcome.text}`)
    }
    const where = (test: (one: (typeof all)[number]) => boolean): number => all.filter(test).length
    const silent = where(({ isWrong, isWarned }) => isWrong && !isWarned)
    const due = where(({ isDue }) => isDue)
    const met = where(({ isDue, isDecided }) => isDue && isDecided)
    const cells = [name, count, where(({ isDecided }) => isDecided), where(({ isWrong }) => isWrong), silent, due, met]
    rows.push(`| ${cells.join(' | ')} |`)
    if (due === 0 || silent > bars.wrong * where(({ isDecided }) => isDecided) || met < bars.decided * due)
      process.exitCode = 1
  }
  console.log(`${rows.join('\n')}\n`)
}

async function testProperties(chosen: typeof properties, count: number, { seed, each }: Options): Promise<void> {
  const rows = chosen.map(({ name }) => ({ name, applied: 0, violated: 0 }))
  for (let i = 0; i < count; i++) {
    const all = await tryProperties(`${seed}/${i}`, chosen).catch((error: Error) => {
      // One system must not cost the counts of all others.
      console.error(`system ${i}: ${error.stack}`)
      process.exitCode = 1
      return chosen.map(() => [])
    })
    for (const [k, row] of rows.entries()) {
      const trials = all[k]!
      if (trials.length > 0) row.applied++
      for (const { isViolated, text } of trials)
        if (each || isViolated) console.error(`${row.name} ${i}: ${isViolated ? 'VIOLATED ' : ''}${text}`)
      if (!trials.some(({ isViolated }) => isViolated)) continue
      row.violated++
      console.error(JSON.stringify(randomStudy(`${seed}/${i}`).content))
    }
  }
  console.log('| property | systems | applied | violated | allowed |\n|---|---|---|---|---|')
  for (const { name, applied, violated } of rows) {
    const allowed = Math.floor(bars.violated * applied)
    console.log(`| ${[name, count, applied, violated, allowed].join(' | ')} |`)
    if (violated > allowed || applied < bars.applied * count) process.exitCode = 1
  }
}

await runProgram(
  usage,
  { filter: '', cases: '200', systems: '500', seed: 'verdicts', each: false },
  async (options) => {
    const cases = countOf('cases', options.cases)
    const systems = countOf('systems', options.systems)
    const all = [...Object.keys(commands), 'flags', ...properties.map(({ name }) => `properties/${name}`)].map(
      (name) => ({
        name,
      }),
    )
    const names = matching(all, options.filter).map(({ name }) => name)
    const asked = names.filter((name) => name in commands)
    const tested = properties.filter(({ name }) => names.includes(`properties/${name}`))
    if (asked.length > 0) await askCommands(asked, cases, options)
    if (names.includes('flags')) {
      const { table, isMet } = await flagRates(cases, options.seed)
      console.log(`${table}\n`)
      if (!isMet) process.exitCode = 1
    }
    if (tested.length > 0) await testProperties(tested, systems, options)
  },
)
