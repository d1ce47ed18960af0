import type { Simulation } from '../../../../engine/index.ts'
import { takeFiles } from '../../../../models/framework/parameters/data/input-texts.ts'
import { checkResponses, type Given } from '../../../../models/framework/model/responses.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import { atFinalDetail, simulateInStretches } from '../../../../models/framework/model/simulate.ts'
import type { RunSpec } from '../../../../experiments/study/design/plan.ts'
import { watched } from '../../../../experiments/run/executor/run-watch.ts'
import { exceeds } from '../run-task.ts'
import { Samples, type Statistic } from './samples.ts'

/** Equal intervals into which a run is divided. */
const intervals = 120

/** The statistics of one run over time, from its very start. */
export interface History {
  /** s */
  readonly end: number
  readonly warmUp: number
  readonly intervals: number
  /** Intervals that have been simulated, and the events in them. */
  readonly done: number
  readonly events: number
  /** Whether metrics are of the run so far and not of one interval: those of a run that ends by itself describe all of it. */
  readonly isCumulative: boolean
  readonly statistics: readonly Statistic[]
}

/** A simulation with the model built into it, and what reads the model's metrics. */
interface Built {
  readonly sim: Simulation
  readonly read: () => Given
  readonly samples: Samples
}

/**
 * Does a run, and reads its statistics at the end of each interval. A run that ends by itself is done twice: the first finds its length.
 * @param onProgress is called after each interval, with what makes the history so far
 * @throws when the run fails, or a queue grows beyond what a page can hold
 */
export function historyOf(model: Model, spec: RunSpec, onProgress: (soFar: () => History) => void = () => {}): History {
  const sampled = (end: number, isCumulative: boolean): History =>
    driving(model, spec, (built) => sample(model, spec, built, { end, isCumulative }, onProgress))
  const whole = spec.horizon < Infinity ? sampled(spec.horizon, false) : undefined
  if (whole?.done === intervals) return whole
  const { now: end, executed: events } = driving(model, spec, ({ sim }) => {
    if (spec.warmUp > 0 && sim.run(spec.warmUp) === 'horizon') sim.endWarmUp()
    sim.run()
    return { now: sim.now, executed: sim.executed }
  })
  if (end === 0) return { end, warmUp: 0, intervals, done: intervals, events, isCumulative: true, statistics: [] }
  // A model that brings its state up to date when it is read rounds differently, and may end a little sooner.
  return { ...sampled(end, true), done: intervals }
}

/** Lets `drive` run the simulation of a run; what it throws is reported as a failure of that run. */
function driving<T>(model: Model, spec: RunSpec, drive: (built: Built) => T): T {
  takeFiles(spec.files)
  let built!: Built
  const build: Model['build'] = (sim, p) => {
    // Links find their observer when they are made.
    const samples = new Samples(sim)
    built = { sim, samples, read: model.build(sim, p) }
    return built.read
  }
  const observer = watched(model, spec, { share: 0, notice: '', isStopped: false, exceeds })
  const stretches = simulateInStretches({ ...model, build }, atFinalDetail(model, spec, observer), observer)
  // Up to before the first event.
  stretches.next()
  try {
    return drive(built)
  } catch (error) {
    stretches.throw(error)
    throw error
  } finally {
    stretches.return(undefined as never)
  }
}

/** Stops early where the run ends before `end`. */
function sample(
  model: Model,
  { warmUp, percentiles }: RunSpec,
  { sim, read, samples }: Built,
  { end, isCumulative }: Pick<History, 'end' | 'isCumulative'>,
  onProgress: (soFar: () => History) => void,
): History {
  let done = 0
  let events = -1
  let metrics: Record<string, number | null> = {}
  const soFar = (): History => ({ end, warmUp, intervals, done, events, isCumulative, statistics: samples.statistics })
  while (done < intervals) {
    const isLast = done + 1 === intervals
    const until = isLast ? end : (end * (done + 1)) / intervals
    if (isCumulative && sim.now < warmUp && warmUp <= until) {
      sim.run(warmUp)
      sim.endWarmUp()
    }
    if (until > sim.now && sim.run(until, { inclusive: isLast && isCumulative }) !== 'horizon' && !isLast) break
    // Some models search their whole network for their metrics, which is of no use while nothing happens.
    if (!isCumulative || sim.executed !== events) metrics = metricsOf(model, read, percentiles)
    samples.add(metrics, end / intervals)
    // Resets the statistics, so that the next reading covers one interval only.
    if (!isCumulative) sim.endWarmUp()
    samples.begin()
    events = sim.executed
    done++
    onProgress(soFar)
  }
  return soFar()
}

/** None, for a model whose metrics can be read at the end alone. */
function metricsOf(
  model: Model,
  read: () => Given,
  percentiles: RunSpec['percentiles'],
): Record<string, number | null> {
  try {
    return checkResponses(model, read(), percentiles).responses
  } catch {
    return {}
  }
}
