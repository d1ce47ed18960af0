/** What the commands say of a study, asked in this process. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { checkClaims } from '../../../analysis/claims/check-claims.ts'
import { compareRuns } from '../../../analysis/compare/compare.ts'
import type { Side } from '../../../analysis/compare/match-points.ts'
import { runSteps } from '../../../extensions/capacity/search/find-cheapest.ts'
import { criterionOf } from '../../../extensions/capacity/search/question.ts'
import { SequentialTest } from '../../../extensions/capacity/search/sequential-test.ts'
import { diagnose } from '../../../extensions/capacity/diagnose/diagnose.ts'
import { type Enough, findEnough } from '../../../extensions/capacity/diagnose/trials.ts'
import { plan, type SizedPlan } from '../../../extensions/capacity/plan/plan.ts'
import { scenarioOf } from '../../../extensions/capacity/plan/scenario.ts'
import { serialExecutor } from '../../../experiments/run/executor/serial.ts'
import type { Findings } from '../../../experiments/run/sweep/findings.ts'
import { memoryStore, type RunStore, runStudy, type StudyOptions } from '../../../experiments/run/sweep/run-study.ts'
import { loadStudy } from '../../../experiments/study/files/load-study.ts'
import { singleRun } from '../../../experiments/study/files/named-model.ts'
import { readClaim } from '../../../experiments/study/metrics/read-claim.ts'
import type { SingleRunStudy } from '../../../experiments/study/run-settings/single-run.ts'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'

export const executor = serialExecutor({})

const stores = new WeakMap<object, RunStore>()

/** Commands that are given the same object share their runs. */
function running(content: object): Pick<StudyOptions, 'executor' | 'store'> {
  if (!stores.has(content)) stores.set(content, memoryStore())
  return { executor, store: stores.get(content)! }
}

export interface Answer {
  /** Undefined if it is undecided. */
  readonly holds: boolean | undefined
  readonly reason: string
}

/** Reads a study from a temporary file. */
export async function fromFile<T>(content: object, read: (file: string) => Promise<T>): Promise<T> {
  using scratch = scratchFolder('verdicts')
  const file = join(scratch.path, 'case.yaml')
  writeFileSync(file, JSON.stringify(content))
  return await read(file)
}

export const settingOf = (content: object): Promise<SingleRunStudy> =>
  fromFile(content, (file) => singleRun(file, { parameters: {} }))

/** @param keys further keys of the study, which change no run */
export async function sweep(content: object, keys = {}): Promise<Findings> {
  const findings = (await runStudy(await fromFile({ ...content, ...keys }, loadStudy), running(content))).findings!
  // A run stalls once the requests of all closed-loop clients hang. That leaves every verdict undecided.
  const failed = findings.runs.find(({ error }) => error !== undefined && !error.includes('Nothing left to happen'))
  if (failed !== undefined) throw new Error(failed.error)
  return findings
}

export function check({ description, runs, summary }: Findings, expect: string): Answer {
  const { verdict, places } = checkClaims(description, runs, [{ claim: expect, expect }], '', readClaim, summary)[0]!
  return { holds: verdict === 'UNDECIDED' ? undefined : verdict === 'PASS', reason: places[0]!.reason }
}

export const holdsIn = ({ verdict, fails }: SequentialTest): Answer['holds'] =>
  fails ? false : verdict === 'meets' ? true : undefined

/** Replications of one setting in a search, and the runs after which the search is stopped. */
export const budget = { atMost: 10, runs: 60 }

/** The result of a search; undefined if it has been stopped. */
export async function withinBudget<T>(
  content: object,
  search: (options: Omit<StudyOptions, 'sampler'>) => Promise<T>,
  controller = new AbortController(),
): Promise<T | undefined> {
  const { signal } = controller
  let runs = 0
  const onRun = (): void => {
    if (++runs > budget.runs) controller.abort()
  }
  try {
    const found = await search({ ...running(content), signal, onRun })
    return signal.aborted ? undefined : found
  } catch (error) {
    if (error !== signal.reason) throw error
    return undefined
  }
}

/** `plan`, which is stopped before the headroom. */
export async function planOf(content: object, until: string): Promise<SizedPlan | undefined> {
  const scenario = await fromFile(content, (file) => scenarioOf(file, {}))
  const controller = new AbortController()
  let sized: SizedPlan | undefined
  const onAnswer = (answer: SizedPlan): void => {
    sized = answer
    controller.abort()
  }
  const question = { until, atMost: budget.atMost, onAnswer }
  return (await withinBudget(content, (options) => plan(scenario, { ...options, ...question }), controller)) ?? sized
}

/** `explain --until`, and its first remedy. */
export async function explain(
  content: object,
  until: string,
): Promise<Answer & { remedy(): Promise<Enough | undefined> }> {
  const study = await settingOf(content)
  const { atMost } = budget
  const criterion = criterionOf(study, { until, within: 'none', atMost })
  const test = new SequentialTest(criterion, study.values)
  for (const steps of [test.sample(study.description.replications), test.decide()])
    await runSteps(criterion, [steps], running(content))
  const diagnosis = diagnose(study.model, test.runs, criterion.objective)
  return {
    holds: holdsIn(test),
    reason: [...test.caveats, ...diagnosis.sentences].join(' '),
    remedy: () =>
      withinBudget(
        content,
        async (options) => (await findEnough({ study, diagnosis, levels: {} }, options).next()).value,
      ),
  }
}

function sideOf(name: string, { description, runs, summary }: Findings): Side {
  return { name, study: description, runs, summary: Map.groupBy(summary, ({ point }) => point) }
}

/** Whether `compare --one-sided --within 10%` exits with 0. */
export function passesGate(before: Findings, after: Findings, metrics?: readonly string[]): boolean {
  const { verdict } = compareRuns(sideOf('a', before), sideOf('b', after), { margins: ['10%'], oneSided: {}, metrics })
  return verdict !== 'WORSE' && verdict !== 'INCONCLUSIVE'
}
