import type { Settings } from '../../analysis/command-line.ts'
import { checkOptions, type OptionNames } from '../../engine/index.ts'
import { limitsOf } from '../../experiments/run/executor/executor.ts'
import { answerOf, plan as makePlan } from './plan/plan.ts'
import type { PlanAnswer, Sizes } from './plan/plan-answer.ts'
import { readLasting, readLoad } from './plan/load.ts'
import { scenarioOf } from './plan/scenario.ts'
import { withFileWarnings } from '../../experiments/api/file-warnings.ts'
import { checkCount, countLimits } from '../../models/framework/values/limits.ts'

/** Options of `plan`: see docs/systems/planning.md. */
export interface PlanQuestion {
  /** The objective: a condition on metrics that must hold during the load. */
  readonly until: string
  /** `3x`, `+50%` or `2700rps`; default: the load faults of the study, or its usual load. */
  readonly load?: string
  /** Duration of the load, such as `10min`; default: as in the study, or permanent. */
  readonly for?: string
  /** Cost of one more unit of each size, such as `{ 'postgres.servers': 5 }`; default: the capacity it adds. */
  readonly prices?: Sizes
  /** Parameter values that override those in the study. */
  readonly set?: Settings
  readonly seed?: string
  /** Fewest replications of the answer, which gets at least 10; default: those of the study. */
  readonly replications?: number
  /** Tolerance around each threshold, such as `2%` or `5ms`; default: 5 %. */
  readonly within?: string
  /** Replications after which sizes are left undecided; default: 1000. */
  readonly atMost?: number
  /** Worker threads; default: 1. */
  readonly jobs?: number
  /** Aborts planning, which then rejects with the signal's reason. */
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
  within: true,
  atMost: true,
  jobs: true,
  signal: true,
}

/**
 * Capacity planning: finds which part saturates first under a load, and the sizes that meet an objective.
 * @param study path of a study with a system, or name of a bundled one
 * @example
 * const { enough } = await plan('shop.yaml', { load: '3x', for: '10min', until: 'clients.success >= 99.9%' })
 * enough[0]?.sizes // { 'database.servers': 6 }
 * @throws when the study or an option cannot be used, or the signal stopped it
 */
export async function plan(study: string, options: PlanQuestion): Promise<PlanAnswer> {
  checkOptions('plan', options, names)
  const { load, for: lasts, jobs = 1, ...others } = options
  checkCount('plan: jobs', jobs, countLimits.jobs)
  for (const name of ['replications', 'atMost'] as const) checkCount(`plan: ${name}`, options[name], countLimits.runs)
  const scenario = await withFileWarnings(() =>
    scenarioOf(study, {
      ...others,
      load: load === undefined ? undefined : readLoad(load),
      lasts: lasts === undefined ? undefined : readLasting(lasts),
    }),
  )
  const { threadExecutor } = await import('../../experiments/run/executor/threads.ts')
  const executor = threadExecutor({ jobs, ...limitsOf({}, scenario.setting.rules.limits), keep: true })
  try {
    return answerOf(await makePlan(scenario, { ...others, executor }))
  } finally {
    await executor.close()
  }
}
