import { hasOwnFiles } from '../../../models/framework/user-code/import-program.ts'
import { textOfValue } from '../../../models/framework/parameters/data/input-texts.ts'
import { usesOwnPolicy } from '../../../models/framework/model/policy/policy.ts'
import type { RunSpec } from '../../../experiments/study/design/plan.ts'
import { describeFailure, executeRun, modelOf, outsidePromises } from '../../../experiments/run/executor/execute-run.ts'
import { frame, type Framed } from '../paths/frame.ts'
import type { RunDefaults, GivenQuestion } from '../paths/read-question.ts'
import { readAmount } from '../levels/amounts.ts'
import { readFormula } from '../levels/formula.ts'
import { framedQuestion, type Framing } from '../levels/question-of.ts'
import { type Vocabulary, vocabularyOf } from '../levels/vocabulary.ts'
import { pilot } from '../splitting/pilot.ts'
import type { Repetition, SplittingPlan, SplittingSettings } from '../splitting/question.ts'
import { repetition } from '../splitting/repetition.ts'

/** The settings of splitting, with levels as the user gives them. */
export type GivenSettings = Omit<SplittingSettings, 'levels'> & {
  readonly levels?: readonly (string | number)[] | undefined
}

/**
 * The steps of a rare-event estimate: what each is given, and what it finds. Both are plain data. `frame` chooses where
 * the simulated paths begin and end, `pilot` plans the splitting, and each `repetition` is one independent estimate.
 */
export interface TaskSteps {
  readonly frame: { given: { readonly question: GivenQuestion; readonly defaults: RunDefaults }; found: Framed }
  readonly pilot: { given: { readonly framing: Framing; readonly settings: GivenSettings }; found: SplittingPlan }
  readonly repetition: {
    given: { readonly framing: Framing; readonly plan: SplittingPlan; readonly index: number }
    found: Repetition
  }
}

/** One step at the design point of a run. */
export type Task = {
  [S in keyof TaskSteps]: { readonly step: S; readonly given: TaskSteps[S]['given'] }
}[keyof TaskSteps] & {
  readonly spec: RunSpec
}

/** What a task has found, or in sentences why it has not. */
export type TaskResult<T = unknown> = { readonly found: T } | { readonly problem: string }

/** Does a task in this thread. Never rejects. */
export async function perform(task: Task): Promise<TaskResult> {
  try {
    const model = await modelOf(task.spec)
    const [mistake] = task.step === 'frame' ? await mistakesAt(task.spec) : []
    if (mistake !== undefined) return { problem: mistake }
    await model.prepare?.()
    return { found: await outsidePromises(model, () => stepOf(vocabularyOf(model, task.spec.parameters), task)) }
  } catch (error) {
    return { problem: describeFailure(error) }
  }
}

/** The mistakes that an ordinary run finds in the user's files. */
async function mistakesAt(spec: RunSpec): Promise<string[]> {
  const isOwn =
    usesOwnPolicy(spec.parameters) || (spec.program !== undefined && hasOwnFiles(textOfValue(spec.program)!))
  if (!isOwn || spec.horizon === Infinity) return []
  const { remarks = [] } = await executeRun(spec)
  return remarks.flatMap(({ kind, text }) => (kind === 'mistake' ? text : []))
}

function stepOf(vocabulary: Vocabulary, { step, given }: Task): unknown {
  if (step === 'frame') return frame(vocabulary, given.question, given.defaults)
  const question = framedQuestion(vocabulary, given.framing)
  if (step === 'repetition') return repetition(question, given.plan, given.index)
  const { levels, ...settings } = given.settings
  return pilot(question, { ...settings, ...(levels && { levels: readLevels(vocabulary, given.framing, levels) }) })
}

/** Reads `--levels`. The algorithms take only rising levels, so those of a falling quantity are negated. */
function readLevels(vocabulary: Vocabulary, framing: Framing, given: readonly (string | number)[]): number[] {
  const level = readFormula('--level', framing.level, 'number', vocabulary)
  const sign = framing.falls ? -1 : 1
  const levels = given.map((one) => sign * readAmount('--levels', one, level, vocabulary))
  const start = framing.excursion === undefined ? -Infinity : sign * framing.excursion.from
  const target = sign * framing.target
  if (levels.every((one, i) => one > (levels[i - 1] ?? start) && one <= target)) return levels
  const from = framing.excursion === undefined ? '' : ` from ${framing.excursion.from}`
  throw new Error(`--levels ${given.join(',')}: expected values in order, on the way${from} to ${framing.target}.`)
}
