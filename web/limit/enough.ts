import type { RunRecord } from '../../analysis/record.ts'
import { planSettings, specOf } from '../../experiments/design/plan.ts'
import { pointId } from '../../experiments/design/run-id.ts'
import { type Executor, recordsOf } from '../../experiments/executor/executor.ts'
import { holds } from '../../experiments/limit/find-limit.ts'
import type { PlainValue } from '../../models/contract/parameter.ts'
import { resolveParameters } from '../../models/contract/resolve.ts'
import type { Setting } from '../setting/setting.ts'
import { studyOfSearch } from './breaking-point.ts'
import type { Objective } from './objective.ts'
import type { Diagnosis } from './reason.ts'
import { type Remedy, remediesFor } from './remedies.ts'

/** A change of one parameter with which every run of the setting has met the objective. */
export interface Enough {
  readonly parameter: string
  readonly value: PlainValue
  readonly words: string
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
 * Yields the smallest change of each remedy with which all replications meet the objective.
 * @throws when the signal has stopped it
 */
export async function* findEnough(
  shortfall: Shortfall,
  executor: Executor,
  signal?: AbortSignal,
): AsyncGenerator<Enough> {
  const { setting, objective, diagnosis } = shortfall
  const { model, description } = setting.study
  const settings = planSettings(studyOfSearch(setting.study))
  const all = Array.from({ length: description.replications }, (_, replication) => replication)
  // Giving up on slow requests meets a bound on latency too, but is no remedy.
  const successes = objective.until.names.map((name) => `${name.split('.')[0]}.success`)
  const failsMore = ({ responses }: RunRecord): boolean =>
    successes.some((name) => (responses[name] ?? 1) < (diagnosis.seen.responses[name] ?? 0) - chance)
  /** The first of some replications that misses the objective with a value. */
  const missing = async (
    parameter: string,
    value: PlainValue,
    among: readonly number[],
  ): Promise<number | undefined> => {
    let parameters: RunRecord['parameters']
    try {
      parameters = resolveParameters(model, { ...setting.content.fix, [parameter]: value }).values
    } catch {
      // The value contradicts another setting.
      return among[0]
    }
    const point = { id: pointId(parameters, settings.added), parameters }
    const specs = among.map((replication) => specOf(settings, point, replication))
    const runs = await recordsOf(executor, specs, signal)
    signal?.throwIfAborted()
    return runs.find((run) => run.stop === 'error' || !holds(run, objective.until) || failsMore(run))?.replication
  }
  /** Bisects with one replication, and goes on from there with any other for which that is not enough. */
  const least = async ({ parameter, steps, isOrdered }: Remedy): Promise<number | undefined> => {
    let hardest = diagnosis.missed[0]!.replication
    const works = async (i: number): Promise<boolean> =>
      (await missing(parameter, steps[i]!.value, [hardest])) === undefined
    for (let from = 0; from < steps.length;) {
      const found = isOrdered ? await firstThat(works, from, steps.length - 1) : (await works(from)) ? from : undefined
      if (found === undefined && isOrdered) return undefined
      const others = all.filter((one) => one !== hardest)
      const next = found === undefined ? hardest : await missing(parameter, steps[found]!.value, others)
      if (next === undefined) return found
      hardest = next
      from = (found ?? from) + 1
    }
    return undefined
  }
  for (const remedy of remediesFor(setting, diagnosis)) {
    const found = await least(remedy)
    if (found !== undefined) yield { parameter: remedy.parameter, ...remedy.steps[found]! }
  }
}

/** The first index for which something is true, given that it stays so from there on. */
async function firstThat(
  works: (i: number) => Promise<boolean>,
  from: number,
  to: number,
): Promise<number | undefined> {
  if (!(await works(to))) return undefined
  let [low, high] = [from - 1, to]
  while (high - low > 1) {
    const middle = Math.ceil((low + high) / 2)
    if (await works(middle)) high = middle
    else low = middle
  }
  return high
}
