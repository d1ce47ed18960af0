/**
 * Runs a rare-event question at each design point of a study (`meanwhile rare`). A point takes three kinds of task
 * (`task.ts`): `frame` chooses where paths begin and end (`../paths/`), `pilot` plans the splitting, and each
 * `repetition` gives one independent estimate (`../splitting/`). `../levels/` says what can be a level.
 *
 * `subject.ts` and `request.ts` read the input. Tasks and their results are plain data, so they run in worker threads
 * (`workers.ts`) and are saved for resuming (`journal.ts`). `answer.ts`, `write-answers.ts` and `chart.ts` make the
 * output. An early stop keeps only the repetitions before the first unfinished one, since short ones finish first.
 * @module
 */
import { windowOf } from '../../../analysis/record.ts'
import { shortHash } from '../../../models/framework/values/hash.ts'
import { canonicalJson } from '../../../experiments/study/design/run-id.ts'
import { type DesignPoint, planSettings, pointsOf, specOf } from '../../../experiments/study/design/plan.ts'
import { calibrationDoubts } from '../../../experiments/study/calibrated.ts'
import type { PlannedStudy } from '../../../experiments/study/planned.ts'
import type { Framed } from '../paths/frame.ts'
import type { GivenQuestion } from '../paths/read-question.ts'
import { shownStage } from '../levels/amounts.ts'
import { estimateOf, type RareEstimate } from '../splitting/estimate.ts'
import type { Repetition } from '../splitting/question.ts'
import { answerOf, openAnswer, type RareAnswer } from './answer.ts'
import type { GivenSettings, TaskResult, TaskSteps, Task } from './task.ts'
import type { Performer } from './workers.ts'

/** A question, and how much to spend on it at each design point. */
export interface RareRequest {
  readonly words: GivenQuestion
  readonly settings: GivenSettings
  /** With a precision, the least number. */
  readonly replications: number
  /** The relative half-width of the interval at which to stop; 0: go on until stopped. */
  readonly precision?: number | undefined
}

/** The results of finished tasks. A key covers everything that a result depends on, except the code. */
export interface ResultCache {
  get(key: string): unknown
  set(key: string, found: unknown): void
}

/** Where tasks run, where their results are kept, and the callbacks for progress. */
export interface AskContext {
  readonly performer: Performer
  readonly memory?: ResultCache
  /** Ends the work; the answers are then made of what is finished. */
  readonly signal?: AbortSignal | undefined
  /** Called with the numbers of replications that are finished and that are wanted so far. */
  readonly onProgress?: (done: number, wanted: number) => void
  /** Called when the defaults of a design point have been chosen, with its index. */
  readonly onFramed?: (framed: Framed, point: number) => void
}

/** The most replications at one design point: in total, and in one round. */
export const mostReplications = 100_000
const largestRound = 200

/**
 * Answers a question at each design point of a study. The answers depend neither on the number of workers nor on what was in memory.
 */
export async function ask(study: PlannedStudy, request: RareRequest, around: AskContext): Promise<RareAnswer[]> {
  const { description } = study
  const { performer, signal, onProgress } = around
  const end = (): void => void performer.close()
  signal?.addEventListener('abort', end)
  let done = 0
  let wanted = 0
  const count = (finished: number, added: number): void => onProgress?.((done += finished), (wanted += added))
  try {
    return await Promise.all(
      pointsOf(study).map(async (point, index) => {
        const onFramed = (framed: Framed): void => around.onFramed?.(framed, index)
        const answer = await askAt(study, point, request, { ...around, onFramed }, count)
        return {
          factors: Object.fromEntries(description.factors.map(({ name }) => [name, point.parameters[name]!])),
          ...answer,
          warnings: [...calibrationDoubts(study, point.parameters), ...answer.warnings],
        }
      }),
    )
  } finally {
    signal?.removeEventListener('abort', end)
    await performer.close()
  }
}

async function askAt(
  study: PlannedStudy,
  point: DesignPoint,
  request: RareRequest,
  around: Omit<AskContext, 'onFramed'> & { readonly onFramed: (framed: Framed) => void },
  count: (finished: number, added: number) => void,
): Promise<Omit<RareAnswer, 'factors'>> {
  const { words, settings, replications } = request
  const { confidence } = study.description
  const step = stepsAt(study, point, around)
  const fail = (framed: Framed | undefined, outcome: { readonly problem: string } | undefined) => ({
    ...openAnswer(framed),
    problem: outcome?.problem ?? 'Time ran out before the first replication was finished. Give a larger --budget.',
  })
  count(0, replications)
  const defaults = { seed: settings.seed, confidence, ...windowOf(study.description, point.id, 0) }
  const framed = await step('frame', { question: words, defaults })
  if (framed === undefined || 'problem' in framed) return (count(0, -replications), fail(undefined, framed))
  around.onFramed(framed.found)
  const { framing } = framed.found
  const planned = await step('pilot', { framing, settings })
  if (planned === undefined || 'problem' in planned) return (count(0, -replications), fail(framed.found, planned))
  const plan = planned.found
  const repetitions: Repetition[] = []
  const shown = shownStage(framing.falls, framed.found.subject.unit)
  const estimate = (): RareEstimate => estimateOf(plan, repetitions, confidence, shown)
  for (let more = replications; more > 0; count(0, more)) {
    const outcomes = await Promise.all(
      Array.from({ length: Math.min(more, largestRound) }, (_, i) =>
        step('repetition', { framing, plan, index: repetitions.length + i }).finally(() => count(1, 0)),
      ),
    )
    // Only those before the first gap count: of the others, the short ones would be the first to finish.
    for (const outcome of outcomes) {
      if (outcome !== undefined && 'problem' in outcome) return fail(framed.found, outcome)
      if (outcome === undefined && repetitions.length === 0) return fail(framed.found, undefined)
      if (outcome === undefined) return answerOf(framed.found, estimate())
      repetitions.push(outcome.found)
    }
    count(0, outcomes.length - more)
    more = Math.max(replications - repetitions.length, stillNeeded(estimate(), request))
  }
  return answerOf(framed.found, estimate())
}

/** Replications to add for a precision, by the interval so far. */
function stillNeeded({ probability, interval, repetitions }: RareEstimate, { precision }: RareRequest): number {
  if (precision === undefined || probability === 0) return 0
  const width = interval === undefined ? Infinity : (interval[1] - interval[0]) / (2 * probability)
  if (width <= precision) return 0
  const needed = Math.ceil(repetitions * (width / precision) * (width / precision))
  return Math.min(Math.max(needed - repetitions, 2), repetitions, largestRound, mostReplications - repetitions)
}

/**
 * Does the steps of one design point, unless memory has them.
 * @returns undefined for one that was stopped
 */
function stepsAt(study: PlannedStudy, point: DesignPoint, { performer, memory, signal }: AskContext) {
  const spec = specOf(planSettings(study), point, 0)
  const { model, data } = study.description
  return async <S extends keyof TaskSteps>(
    step: S,
    given: TaskSteps[S]['given'],
  ): Promise<TaskResult<TaskSteps[S]['found']> | undefined> => {
    const key = shortHash(canonicalJson({ model, data, parameters: point.parameters, step, given }), 16)
    const known = memory?.get(key) as TaskSteps[S]['found'] | undefined
    if (known !== undefined) return { found: known }
    try {
      signal?.throwIfAborted()
      const outcome = (await performer.perform({ spec, step, given } as Task)) as TaskResult<TaskSteps[S]['found']>
      if ('found' in outcome) memory?.set(key, outcome.found)
      return outcome
    } catch (error) {
      if (signal?.aborted === true) return undefined
      throw error
    }
  }
}
