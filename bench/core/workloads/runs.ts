// Apart from models.ts, so that other groups do not load the five main models, which is slow under Valgrind.
import type { Metrics, Model, Parameters } from '../../../models/framework/model/definition.ts'
import { type RunOptions, simulate } from '../../../models/framework/index.ts'
import type { Workload } from './workload.ts'

/**
 * A round is one replication, from the parameters to the responses. It uses only exports of the package, which older
 * revisions have too.
 * @param operations of the run, on average
 */
export function runsOf<P extends Parameters, M extends Metrics>(
  model: Model<P, M>,
  operations: number,
  unit: string,
  run: RunOptions<P>,
): Workload {
  return {
    name: `models/${model.name}`,
    unit,
    operations,
    prepare: () => () => simulate(model, { seed: '1', warmUp: 0, ...run }).events,
  }
}
