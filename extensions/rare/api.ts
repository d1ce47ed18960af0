import type { Settings } from '../../analysis/command-line.ts'
import { checkOptions, type OptionNames } from '../../engine/index.ts'
import type { RareAnswer } from './run/answer.ts'
import type { RareChoices } from './run/request.ts'
import { withFileWarnings } from '../../experiments/api/file-warnings.ts'
import { checkCount, countLimits } from '../../models/framework/values/limits.ts'

/** Options of `rare`: see docs/systems/rare-events.md. */
export interface RareOptions extends RareChoices {
  /** Parameter values that override those of the study or the model. */
  readonly set?: Settings
  /** Worker threads; default: 1. */
  readonly jobs?: number
  /** Aborts the estimate, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal
}

const names: OptionNames<RareOptions> = {
  level: true,
  to: true,
  from: true,
  within: true,
  before: true,
  warmUp: true,
  method: true,
  levels: true,
  biasing: true,
  effort: true,
  replications: true,
  precision: true,
  maxEvents: true,
  seed: true,
  set: true,
  jobs: true,
  signal: true,
}

/**
 * Estimates the probability of a rare event by multilevel splitting, as `meanwhile rare` does. Nothing is written.
 * @param subject path or bundled name of a study or a model
 * @returns an answer for each design point; one without an estimate has a `problem`
 * @example
 * const [answer] = await rare('queueing/mmc', { set: { servers: '1', arrivalRate: '0.5' }, level: 'queue.length', to: 30 })
 * answer?.probability // { estimate, low, high }
 * @throws when the subject or an option cannot be used, no design point has an estimate, or the signal stopped it
 */
export async function rare(subject: string, options: RareOptions): Promise<RareAnswer[]> {
  checkOptions('rare', options, names)
  const { set = {}, jobs = 1, signal } = options
  checkCount('rare: jobs', jobs, countLimits.jobs)
  const [{ ask }, { requestOf }, { loadSubject }, { workers }] = await Promise.all([
    import('./run/ask.ts'),
    import('./run/request.ts'),
    import('./run/subject.ts'),
    import('./run/workers.ts'),
  ])
  const study = await withFileWarnings(() => loadSubject(subject, set))
  const answers = await ask(study, requestOf(study, options), { performer: workers(jobs), signal })
  signal?.throwIfAborted()
  if (answers.every(({ problem }) => problem !== undefined)) throw new Error(answers[0]!.problem)
  return answers
}
