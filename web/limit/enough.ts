import type { Executor } from '../../experiments/run/executor/executor.ts'
import type { PlainValue } from '../../models/contract/parameters/parameter.ts'
import type { Setting } from '../setting/setting.ts'
import { budget, studyOfSearch } from './breaking-point.ts'
import type { Objective } from './objective.ts'
import type { Diagnosis } from './reason.ts'
import { remediesFor } from './remedies.ts'

/** A change of one parameter with which the setting meets the objective. */
export interface Enough {
  readonly parameter: string
  readonly value: PlainValue
  readonly words: string
  /** False if only the estimates meet it: the runs that a page can afford do not decide. */
  readonly isShown: boolean
}

/** Difference in the success rate of two runs that may be chance. */
const chance = 0.02

/** A setting that misses an objective. */
export interface Shortfall {
  readonly setting: Setting
  readonly objective: Objective
  /** Of runs of which some miss the objective. */
  readonly diagnosis: Diagnosis
}

/**
 * Yields the smallest change of each remedy that meets the objective, by the search of `meanwhile limit` over its steps.
 * @throws when the signal has stopped it
 */
export async function* findEnough(
  { setting, objective, diagnosis }: Shortfall,
  executor: Executor,
  signal?: AbortSignal,
): AsyncGenerator<Enough> {
  const { findFirst } = await import('../../experiments/questions/limit/find-limit.ts')
  const study = studyOfSearch(setting.study)
  // Giving up on slow requests meets a bound on latency too, but is no remedy.
  const successes = new Set(objective.until.names.map((name) => `${name.split('.')[0]}.success`))
  const floors = [...successes].flatMap((name) => {
    const floor = (diagnosis.seen.responses[name] ?? 0) - chance
    return floor > 0 && !objective.until.names.includes(name) ? `${name} >= ${floor}` : []
  })
  const question = { until: [`(${objective.until.text})`, ...floors].join(' and '), atMost: budget.replications }
  for (const { parameter, steps, isOrdered } of remediesFor(setting, diagnosis)) {
    for (const some of isOrdered ? [steps] : steps.map((step) => [step])) {
      const changes = some.map(({ value }) => ({ [parameter]: value }))
      const found = await findFirst(study, changes, question, { executor, signal, events: budget.events })
      if (found === undefined) continue
      yield { parameter, ...some[found.index]!, isShown: found.isShown }
      break
    }
  }
}
