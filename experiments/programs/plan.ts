import type { Settings } from '../../analysis/command-line.ts'
import { checkOptions, type OptionNames } from '../../engine/index.ts'
import { answerOf } from '../plan/answer.ts'
import type { PlanAnswer, Sizes } from '../plan/plan-answer.ts'
import { readLasting, readLoad } from '../plan/load-option.ts'
import { plan as makePlan } from '../plan/plan.ts'

/** What a plan is asked for: see docs/planning.md. */
export interface PlanQuestion {
  /** The objective, a condition on metrics that is to hold while the load lasts. */
  readonly until: string
  /** `3x`, `+50%` or `2700rps`; default: the load faults of the study, or its usual load. */
  readonly load?: string
  /** How long the load lasts, such as `10min`; default: as in the study, or always. */
  readonly for?: string
  /** What one more of a size costs, such as `{ 'postgres.servers': 5 }`; default: the places that it adds. */
  readonly prices?: Sizes
  /** Values of parameters in place of those in the study. */
  readonly set?: Settings
  readonly seed?: string
  /** Default: 5. */
  readonly replications?: number
  /** Worker threads; default: 1. */
  readonly jobs?: number
  /** Aborted to stop: the plan then fails with the reason of the signal. */
  readonly signal?: AbortSignal
}

const names: OptionNames<PlanQuestion> = {
  until: true,
  load: true,
  for: true,
  prices: true,
  set: true,
  seed: true,
  replications: true,
  jobs: true,
  signal: true,
}

/**
 * Says what of a system breaks first under a load, and what would be enough.
 * @param study path of a study with a system, or name of one that comes along
 * @example
 * const { enough } = await plan('shop.yaml', { load: '3x', for: '10min', until: 'clients.success >= 99.9%' })
 * enough[0]?.sizes // { 'database.servers': 6 }
 * @throws when the study or an option cannot be used, or the signal stopped it
 */
export async function plan(study: string, options: PlanQuestion): Promise<PlanAnswer> {
  checkOptions('plan', options, names)
  const { load, for: lasts, jobs = 1, ...others } = options
  const { threadExecutor } = await import('../executor/threads.ts')
  const executor = threadExecutor({ jobs, keep: true })
  try {
    const found = await makePlan(study, {
      ...others,
      load: load === undefined ? undefined : readLoad(load),
      lasts: lasts === undefined ? undefined : readLasting(lasts),
      executor,
    })
    return answerOf(found)
  } finally {
    await executor.close()
  }
}
