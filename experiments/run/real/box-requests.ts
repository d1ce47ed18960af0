import type { Simulation } from '../../../engine/index.ts'
import type { Job } from '../../../models/systems/calls/job.ts'
import { poolOf } from '../../../models/systems/calls/seen.ts'
import type { Model } from '../../../models/definition.ts'
import { simulate } from '../../../models/simulate.ts'
import type { RunSpec } from '../../study/design/plan.ts'
import { outsidePromises } from '../executor/execute-run.ts'
import { runOf } from '../executor/run-spec.ts'
import type { Handler } from '../../../runtime/box/handlers.ts'
import { type BoxSetting, runners } from '../../../runtime/box/runner.ts'

/** A box, and what reaches it from clients. */
export interface BoxRequests {
  readonly setting: BoxSetting
  /** Empty where only other code calls it, or nobody. */
  readonly requests: Pick<Job, 'key' | 'size' | 'kind' | 'write'>[]
}

/**
 * Simulates a run in which no code runs, and every box answers at once.
 * @param most requests after which it ends
 * @returns by the name of the box
 */
export async function requestsOfBoxes(model: Model, spec: RunSpec, most: number): Promise<Map<string, BoxRequests>> {
  const boxes = new Map<string, BoxRequests>()
  let count = 0
  const begins = (sim: Simulation): unknown =>
    runners.set(sim, {
      start(host, setting, started) {
        const name = poolOf(host.name)
        if (!boxes.has(name)) boxes.set(name, { setting, requests: [] })
        const note: Handler = ({ key, size, kind, write }, _request, ending) => {
          boxes.get(name)!.requests.push({ key, size, kind, write })
          if (++count >= most) sim.stop()
          ending.answer(undefined)
        }
        started({ [setting.run ?? 'default']: note })
        return { listeners: [], remote: () => note }
      },
    })
  await outsidePromises(model, () => simulate(model, { ...runOf(spec), warmUp: 0 }, { begins }))
  return boxes
}
