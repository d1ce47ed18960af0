/**
 * What the core gives to `meanwhile/experiments`, whose entry is `extensions/api.ts`. Browsers get `on-page.ts`.
 * @module
 */
import { checkOptions } from '../../engine/index.ts'
import type { Metrics } from '../../models/framework/metrics/metric.ts'
import type { Parameters } from '../../models/framework/parameters/parameter.ts'
import type { OfBundled } from '../../models/framework/model/names.ts'
import type { Model } from '../../models/framework/model/definition.ts'
import { recordOf } from '../run/executor/execute-run.ts'
import type { Executor } from '../run/executor/executor.ts'
import { loadWholeStudy } from '../study/files/load-study.ts'
import { onDisk } from '../study/files/library.ts'
import type { StudyKey, WithKeys } from '../study/files/module.ts'
import { namedModel } from '../study/files/named-model.ts'
import type { Study } from '../study/study.ts'
import { withNamedPolicies } from '../study/study-object.ts'
import { validate as validateNames, type ClaimResult } from '../checks/validate/validate.ts'
import {
  checkSweep,
  inThisThread,
  modelsIn,
  type Options,
  type ReplicateOptions,
  resolveObject,
  type ResultsOf,
  stopped,
  type StudyObject,
  studyOfSetting,
  experiment,
} from './experiment.ts'
import { warn, withFileWarnings } from './file-warnings.ts'
import type { Converters, MeasuredReader } from './results.ts'
import { checkCount, countLimits } from '../../models/framework/values/limits.ts'
import { refuseIdle, refuseMissingValues } from '../study/factors/stated-values.ts'

export type { RunRecord, StudyDescription } from '../../analysis/record.ts'
export type { SummaryRow } from '../../analysis/summary.ts'
export { simulate, type RunOptions, type ResponsesOf } from '../../models/framework/index.ts'
export type { ClaimResult } from '../checks/validate/validate.ts'
export type { ModuleFunction, StudyInput } from '../study/schema/schema.ts'
export type { Options, ReplicateOptions, StudyObject } from './experiment.ts'
export type { MeasuredInput } from '../study/schema/measured-schema.ts'
export type { RecordedValue } from '../../engine/index.ts'
export type { RequestRow } from '../../models/framework/metrics/request-log.ts'
export { Chart, type ChartOptions, Results, type RowOfRun, Table } from './results.ts'

const converters: Converters = {
  pdf: async ({ svg, title, caption }) =>
    (await import('../../analysis/chart/files/pdf.ts')).renderPdf(svg, title, caption),
  png: async ({ svg }) => (await import('../../analysis/chart/files/png.ts')).renderPng(svg),
}

/**
 * Loads a model by name (bundled, or in the project's `models/`) or by file path.
 * @throws when there is no such model
 */
export async function loadModel(nameOrPath: string): Promise<Model> {
  return await namedModel(nameOrPath)
}

/**
 * Runs a study: the path of its file, the name of a bundled one, or an object. Nothing is written.
 * @example
 * const results = await sweep({ model, vary: { servers: [1, 2, 4] } })
 * results.estimate('meanWait', { servers: 4 }) // { estimate, low, high, ... }
 * @throws when the study cannot be used, or the signal stopped it
 */
export async function sweep<
  P extends Parameters,
  M extends Metrics,
  Name extends string = string,
  Key extends StudyKey = StudyKey,
>(
  given: string | (StudyObject<P, M, Name, Key> & WithKeys<Key>),
  options: Options = {},
): Promise<ResultsOf<OfBundled<Name, 'parameters', P>, OfBundled<Name, 'metrics', M>, Key>> {
  const { jobs = 1 } = options
  checkSweep(options, typeof given === 'object' && modelsIn(given).length > 0)
  if (jobs > 1 && typeof given === 'object' && withNamedPolicies(given)[1].size > 0)
    throw new RangeError(
      `jobs = ${jobs}: a policy that is passed as a function runs in this thread; give the path of its file.`,
    )
  const study = await withFileWarnings(() =>
    typeof given === 'string' ? loadWholeStudy(given) : resolveObject(given as StudyObject, onDisk('.')),
  )
  refuseMissingValues(...study.variants.map((variant) => variant.study))
  refuseIdle(study)
  const executorOf = async ({ model }: Study): Promise<Executor> =>
    jobs === 1 ? inThisThread((spec) => recordOf(async () => model, spec)) : threads(jobs)
  const measuredOf = (plain: Study): Promise<MeasuredReader> => withFileWarnings(() => measuredReader(plain))
  return await experiment(study, executorOf, { ...options, converters, warn }, measuredOf)
}

/**
 * Runs independent replications of a model with one set of parameter values.
 * @example
 * const results = await replicate(model, { parameters: { servers: 3 }, replications: 20 })
 * results.estimate('meanWait').high
 * @throws when a setting cannot be used, or the signal stopped it
 */
export async function replicate<P extends Parameters, M extends Metrics, Name extends string = string>(
  model: Name | Model<P, M>,
  options: ReplicateOptions<OfBundled<Name, 'parameters', P>> = {},
): Promise<ResultsOf<OfBundled<Name, 'parameters', P>, OfBundled<Name, 'metrics', M>>> {
  return await sweep(...studyOfSetting(model, options))
}

/**
 * Validates models against their claims.
 * @param models names or paths
 * @returns a verdict for each expected value
 */
export async function validate(
  models: string | readonly string[],
  options: Omit<Options, 'onRun'> & { readonly seed?: string } = {},
): Promise<ClaimResult[]> {
  checkOptions('validate', options, { jobs: true, signal: true, seed: true })
  const { jobs = 1, signal, seed } = options
  checkCount('validate: jobs', jobs, countLimits.jobs)
  const executor = await threads(jobs)
  try {
    const results = await validateNames([models].flat(), { executor, signal, seed })
    if (results === undefined) throw stopped(signal)
    return results
  } finally {
    await executor.close?.()
  }
}

/** Reads the study's own measurements at once, so that a mistake in them shows before any run. */
async function measuredReader(study: Study): Promise<MeasuredReader> {
  const overlay =
    study.content.measured === undefined
      ? { points: [], notes: [] }
      : (await import('../study/measured/load-overlay.ts')).overlayOfStudy(study, { isForAnyChart: true })
  return async (chart, given) => {
    if (given === undefined) return overlay
    const { overlayOf } = await import('../study/measured/overlay-of-results.ts')
    const description = { ...study.description, charts: [chart] }
    return overlayOf({ ...study, description, windows: study.rules.series?.intervals }, given)
  }
}

async function threads(jobs: number): Promise<Executor> {
  const { threadExecutor } = await import('../run/executor/threads.ts')
  return threadExecutor({ jobs })
}
