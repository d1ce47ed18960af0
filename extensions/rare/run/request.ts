import type { PlannedStudy } from '../../../experiments/study/planned.ts'
import { seedText } from '../../../experiments/study/run-settings/run-settings.ts'
import type { GivenQuestion } from '../paths/read-question.ts'
import { MOST_PATHS, splittingDefaults } from '../splitting/question.ts'
import { mostReplications, type RareRequest } from './ask.ts'

/** A question, and the method and effort of its answer: see docs/systems/rare-events.md. */
export interface RareChoices extends GivenQuestion {
  /** Default: `fixed-effort`. */
  readonly method?: 'fixed-effort' | 'adaptive' | undefined
  /** The intermediate levels of fixed effort, in order towards the target; default: a pilot chooses them. */
  readonly levels?: readonly (string | number)[] | undefined
  /** Whether fixed effort may use importance sampling for a step that is rare in itself; default: true. */
  readonly biasing?: boolean | undefined
  /** Paths at each level of one replication. */
  readonly effort?: number | undefined
  /** Independent replications; with a precision, the least number. */
  readonly replications?: number | undefined
  /** Adds replications until the half-width of the interval is at most this fraction of the estimate. */
  readonly precision?: number | undefined
  /** Most events in one path. */
  readonly maxEvents?: number | undefined
  /** Default: that of the study. */
  readonly seed?: string | undefined
}

/**
 * Fills in the defaults.
 * @throws when a choice is out of range, or two contradict each other
 */
export function requestOf({ description }: PlannedStudy, choices: RareChoices): RareRequest {
  const { level, to, from, within, before, warmUp, levels, precision, biasing = true } = choices
  const { method = levels === undefined ? splittingDefaults.method : 'fixed-effort' } = choices
  const { effort = splittingDefaults.effort, maxEvents = splittingDefaults.maxEvents } = choices
  const { replications = splittingDefaults.repetitions } = choices
  const seed = seedText(choices.seed ?? description.seed)
  if (typeof level !== 'string' || to === undefined)
    throw new Error(
      "Give a level and its target, such as --level 'queue.length' --to 30. --list shows the names of levels.",
    )
  if (seed === '') throw new Error('The seed is empty: expected some text.')
  if (method !== 'fixed-effort' && method !== 'adaptive')
    throw new Error(`--method ${String(method)}: expected fixed-effort or adaptive.`)
  if (method === 'adaptive' && levels !== undefined)
    throw new Error('--levels is for --method fixed-effort: the adaptive method splits at every value.')
  requireInteger('--effort', effort, 2, MOST_PATHS)
  requireInteger('--replications', replications, 1, mostReplications)
  if (precision !== undefined && !(precision > 0 && precision < 1))
    throw new Error(`--precision ${precision}: expected a fraction above 0 and below 1.`)
  return {
    words: { level, to, from, within, before, warmUp },
    settings: { method, effort, levels, biasing, seed, maxEvents },
    replications,
    precision,
  }
}

function requireInteger(option: string, value: number, least: number, most: number): void {
  if (!(Number.isInteger(value) && value >= least && value <= most))
    throw new Error(`${option} ${value}: expected an integer from ${least} to ${most}.`)
}
