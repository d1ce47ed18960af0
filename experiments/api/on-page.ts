/**
 * The browser build of `meanwhile/experiments`: everything that needs neither files nor threads.
 * @module
 */
import type { Metrics } from '../../models/framework/metrics/metric.ts'
import type { Parameters } from '../../models/framework/parameters/parameter.ts'
import type { MetricName } from '../../models/framework/model/names.ts'
import type { Model } from '../../models/framework/model/definition.ts'
import { failedRun, runSpec } from '../run/executor/run-spec.ts'
import {
  checkSweep,
  inThisThread,
  type Options,
  type ReplicateOptions,
  resolveObject,
  type StudyObject,
  studyOfSetting,
  experiment,
} from './experiment.ts'
import { warn } from './file-warnings.ts'
import type { Results } from './results.ts'
import type { Executor } from '../run/executor/executor.ts'
import { refuseIdle } from '../study/factors/stated-values.ts'
import { messageOf } from '../../analysis/errors.ts'

export { simulate } from '../../models/framework/index.ts'
export { Chart, Results, Table } from './results.ts'

/**
 * Runs a study whose model is an object.
 * @throws when the study cannot be used, or the signal stopped it
 */
export async function sweep<P extends Parameters, M extends Metrics>(
  given: string | StudyObject<P, M>,
  options: Options = {},
): Promise<Results<MetricName<M>>> {
  const model = typeof given === 'string' ? given : (given.model as string | Model)
  if (typeof model === 'string')
    throw new Error(
      `"${model}" is a name, which a browser cannot look up: pass the model object, such as one imported from "meanwhile/models/queueing/mmc".`,
    )
  checkSweep(options, true)
  const noFiles = { modelNames: async () => [], findModel: async () => undefined, readText: () => undefined }
  const study = await resolveObject(given as StudyObject, noFiles)
  refuseIdle(study)
  return await experiment(study, executorOf, { ...options, warn })
}

function executorOf({ model }: { readonly model: Model }): Executor {
  return inThisThread((spec) => {
    try {
      return runSpec(model, spec)
    } catch (error) {
      return failedRun(spec, messageOf(error))
    }
  })
}

/**
 * Replications of one setting of a model.
 * @throws when a setting cannot be used, or the signal stopped it
 */
export async function replicate<P extends Parameters, M extends Metrics>(
  model: Model<P, M>,
  options: ReplicateOptions<P> = {},
): Promise<Results<MetricName<M>>> {
  return await sweep(...studyOfSetting(model, options))
}
