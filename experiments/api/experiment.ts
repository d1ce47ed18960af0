import { checkOptions, type OptionNames } from '../../engine/index.ts'
import type { RunRecord } from '../../analysis/record.ts'
import type { Metrics } from '../../models/framework/metrics/metric.ts'
import type {
  AddedMetric,
  FieldName,
  KeyName,
  MetricName,
  NetworkParameter,
  PolicyName,
  WorkloadName,
} from '../../models/framework/model/names.ts'
import type { Parameters, PlainValue } from '../../models/framework/parameters/parameter.ts'
import type { ValueFor, WithAdded } from '../../models/framework/model/parameter-types.ts'
import type { Model } from '../../models/framework/model/definition.ts'
import type { RunSpec } from '../study/design/plan.ts'
import type { Executor } from '../run/executor/executor.ts'
import type { FreeFactorName, StudyKey, StudyOf } from '../study/files/module.ts'
import type { StudyInput } from '../study/schema/schema.ts'
import type { Study, StudyLibrary } from '../study/study.ts'
import { eachAtOneDetail } from '../run/precision/one-detail.ts'
import { runStudy } from '../run/sweep/run-study.ts'
import { finishedRuns } from '../run/rows/repeat.ts'
import { type MeasuredReader, Results, type ResultsContext } from './results.ts'
import { plainStudyOf, type ResolvedStudy } from '../study/resolved.ts'
import { sourceOfObject, withNamedPolicies } from '../study/study-object.ts'
import type { Findings } from '../run/sweep/findings.ts'
import { identicalLevels } from '../run/sweep/identical-levels.ts'
import { ofVariant } from '../study/variants/overlay.ts'
import { joinedFindings } from '../run/sweep/joined-findings.ts'
import { checkCount, countLimits } from '../../models/framework/values/limits.ts'
import { resolveStudy } from '../study/resolve.ts'
import { withoutUndefined } from '../../models/framework/values/maps.ts'

/** Options for running an experiment. */
export interface Options {
  /** Number of worker threads (default: 1). Must be 1 for a model object, since workers load models from files. */
  readonly jobs?: number
  /** Aborts the experiment, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal
  /** Called after each run, in order of completion. */
  readonly onRun?: (run: RunRecord, done: number, total: number) => void
}

/** A study as `defineStudy` takes it, but the title is optional and the model may be any model object. */
export type StudyObject<
  P extends Parameters = Parameters,
  M extends Metrics = Metrics,
  Name extends string = string,
  Key = StudyKey,
> = Omit<StudyOf<P, M, Name, Key>, 'title'> & { readonly title?: string }

/** A metric that the model does not declare. A study with `metrics` or `variants` can have any. */
type FurtherMetric<P, Key> = AddedMetric<P> | (Key extends 'metrics' | 'variants' ? string : never)

/** A factor that results can have, or the key of one of their metrics. */
type FactorName<P, M, Key> =
  | (keyof P & string)
  | NetworkParameter
  | FieldName
  | WorkloadName<P>
  | PolicyName<P>
  | KeyName<M>
  | FreeFactorName<Key>

/** The results of a study that has the keys `Key`. */
export type ResultsOf<P, M, Key = never> = Results<MetricName<M> | FurtherMetric<P, Key>, FactorName<P, M, Key>>

/** Options of `replicate`; the model supplies the defaults. */
export interface ReplicateOptions<P extends Parameters = Parameters> extends Options {
  readonly parameters?: WithAdded<{ readonly [K in keyof P]?: ValueFor<P[K], PlainValue> }, P, PlainValue>
  readonly replications?: number
  readonly seed?: string
  /** Seconds, or text such as `2min`. */
  readonly warmUp?: number | string
  readonly horizon?: number | string
  /** Metrics to keep, further percentiles such as `p95Wait` among them; default: all that the model declares. */
  readonly measure?: readonly string[]
}

const options: OptionNames<Options> = { jobs: true, signal: true, onRun: true }
const replicateOptions: OptionNames<ReplicateOptions> = {
  ...options,
  parameters: true,
  replications: true,
  seed: true,
  warmUp: true,
  horizon: true,
  measure: true,
}

/** Turns the options of `replicate` into a study with one design point, and the options for running it. */
export function studyOfSetting<P extends Parameters, M extends Metrics>(
  model: string | Model<P, M>,
  given: ReplicateOptions<P>,
): [study: StudyObject<P, M>, options: Options] {
  checkOptions<ReplicateOptions>('replicate', given, replicateOptions)
  const { parameters = {}, replications, seed, warmUp, horizon, measure, ...options } = given
  const run = withoutUndefined({ replications, seed, warmUp, horizon }) as NonNullable<StudyInput['run']>
  return [
    { model, title: 'Replications', fix: parameters, run, ...(measure && { measure }) } as StudyObject<P, M>,
    options,
  ]
}

/**
 * Runs each variant of a study with an executor of its own, and keeps the joined results in memory.
 * @param measuredOf reads the measurements of a plain study
 * @throws when the signal stopped it
 */
export async function experiment<Metric extends string>(
  study: ResolvedStudy,
  executorOf: (variant: Study) => Executor | Promise<Executor>,
  options: Options &
    Pick<ResultsContext, 'converters'> & { readonly keepsLength?: boolean; readonly warn?: (text: string) => void },
  measuredOf?: (plain: Study) => Promise<MeasuredReader>,
): Promise<Results<Metric>> {
  const plain = plainStudyOf(study)
  const measured = plain === undefined ? refuseMeasured : await measuredOf?.(plain)
  const planned = study.variants.map((variant) => variant.study)
  const found: Findings[] = []
  await eachAtOneDetail(planned, async (i, leastDetail) => {
    const executor = await executorOf(planned[i]!)
    const running = runStudy(planned[i]!, { ...options, executor, leastDetail })
    const { findings } = await running.finally(() => executor.close?.())
    if (findings === undefined) throw stopped(options.signal)
    found[i] = findings
    return { missing: 0, detail: findings.description.detail }
  })
  for (const [i, { description, runs }] of found.entries())
    for (const text of identicalLevels(description.factors, runs)) options.warn?.(ofVariant(planned[i]!, text))
  const finished = planned.flatMap(({ model }, i) => finishedRuns(model, found[i]!.runs, study.description, i))
  return new Results(joinedFindings(study, found), measured, planned, { finished, converters: options.converters })
}

const refuseMeasured: MeasuredReader = async (_, given) => {
  if (given === undefined) return { points: [], notes: [] }
  throw new Error('"measured" belongs to one system, and the study has variants; give the chart "published" points.')
}

type WithModels = Pick<StudyObject, 'variants'> & { readonly model?: unknown }

/** The models that a study or its variants give as objects. */
export function modelsIn({ model, variants = {} }: WithModels): Model[] {
  return [model, ...Object.values(variants).map((keys) => keys?.model)].filter(
    (one) => typeof one === 'object',
  ) as Model[]
}

/** Resolves a study that a program has made. */
export async function resolveObject(study: WithModels, library: StudyLibrary): Promise<ResolvedStudy> {
  // Two model objects may have one name, so each is looked up by its position.
  const models: unknown[] = modelsIn(study)
  const named = (keys: { readonly model?: unknown }): object =>
    models.includes(keys.model) ? { ...keys, model: String(models.indexOf(keys.model)) } : keys
  const variants = Object.entries(study.variants ?? {}).map(([name, keys]) => [name, named(keys ?? {})])
  const findModel: StudyLibrary['findModel'] = async (given) =>
    Number(given) in models ? { model: models[Number(given)] as Model } : library.findModel(given)
  const [content, passed] = withNamedPolicies({
    ...named(study),
    ...(study.variants && { variants: Object.fromEntries(variants) }),
  })
  return resolveStudy({ name: 'study', source: sourceOfObject(content), library: { ...library, findModel, passed } })
}

/** What to throw when an experiment was stopped: the reason of its signal, if there is one. */
export function stopped(signal: AbortSignal | undefined): unknown {
  return signal?.reason ?? new Error('The experiment was stopped.')
}

/**
 * Checks the options of `sweep`.
 * @param isObject whether the model is given as an object, which worker threads cannot load
 * @throws {SimulationError} for an option that `sweep` does not have
 * @throws {RangeError} for an invalid number of threads
 */
export function checkSweep(given: Options, isObject: boolean): void {
  checkOptions('sweep', given, options)
  const { jobs = 1 } = given
  checkCount('jobs', jobs, countLimits.jobs)
  if (isObject && jobs > 1)
    throw new RangeError(`jobs = ${jobs}: a model object runs in this thread; give the name or the path of the model.`)
}

/** Milliseconds of work between pauses: short enough to keep a page responsive, long compared with the pause. */
const longestWork = 50

/** Executes runs sequentially in this thread, yielding to the event loop in between. */
export function inThisThread(run: (spec: RunSpec) => RunRecord | Promise<RunRecord>): Executor {
  return {
    async *execute(specs, signal) {
      let pausedAt = -Infinity
      for (const spec of specs) {
        if (performance.now() - pausedAt > longestWork) {
          await new Promise<void>((resolve) => void setTimeout(resolve))
          pausedAt = performance.now()
        }
        if (signal?.aborted === true) return
        yield await run(spec)
      }
    },
  }
}
