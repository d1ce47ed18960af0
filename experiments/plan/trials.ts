import type { RunRecord } from '../../analysis/record.ts'
import { average } from '../../analysis/statistics/moments.ts'
import { planSettings, specOf } from '../design/plan.ts'
import { pointId } from '../design/run-id.ts'
import { type Executor, recordsOf } from '../executor/executor.ts'
import type { Expression } from '../design/expression.ts'
import { pilotSpecs } from '../precision/pilot-runs.ts'
import type { Study } from '../study/study.ts'
import { judge, type Verdict } from './objective.ts'
import type { Values } from './scenario.ts'
import type { Window } from './plan-answer.ts'

/** How runs for a plan are made. */
export interface TrialOptions {
  readonly executor: Pick<Executor, 'execute'>
  readonly signal?: AbortSignal | undefined
}

/** A time-series run failed or was aborted. */
export class NoSeries extends Error {
  override readonly name = 'NoSeries'
}

/** Runs a system under different settings, each once. */
export class Trials {
  runs = 0
  private readonly study: Study
  private readonly options: TrialOptions
  private readonly known = new Map<string, Promise<readonly RunRecord[]>>()

  constructor(study: Study, options: TrialOptions) {
    this.study = study
    this.options = options
  }

  /** Whether a setting meets an objective, with as many replications as the study has. */
  async judge(objective: Expression, values: Values, window: Window): Promise<Verdict> {
    const { model, description } = this.study
    return judge(model, await this.run(values, window), objective, description.confidence)
  }

  /** @returns the runs in the order of their replications */
  run(values: Values, window: Window): Promise<readonly RunRecord[]> {
    const settings = { ...planSettings(this.study), ...window }
    const point = { id: pointId(values, settings.added), parameters: values }
    const key = `${point.id} ${window.warmUp} ${window.horizon}`
    let records = this.known.get(key)
    if (records === undefined) {
      const specs = Array.from({ length: settings.replications }, (_, i) => specOf(settings, point, i))
      this.known.set(key, (records = this.execute(specs)))
    }
    return records
  }

  /** One run of each setting as a time series: each metric in equal intervals from 0 to `until`. */
  async overTime(
    all: readonly Values[],
    until: number,
    intervals: number,
  ): Promise<NonNullable<RunRecord['series']>[]> {
    const settings = { ...planSettings(this.study), warmUp: 0, horizon: until }
    const points = all.map((values) => ({ id: pointId(values, settings.added), parameters: values }))
    const records = await this.execute(pilotSpecs(settings, points, { replications: 1, intervals }))
    const failed = records.find(({ stop }) => stop === 'error')
    if (failed !== undefined) throw new NoSeries(failed.error)
    return points.map(({ id }) => records.find(({ point }) => point === id)!.series!)
  }

  private async execute(specs: ReturnType<typeof specOf>[]): Promise<readonly RunRecord[]> {
    const { executor, signal } = this.options
    const records = await recordsOf(executor, specs, signal)
    this.runs += records.length
    if (records.length < specs.length) throw signal?.reason ?? new Error('The runs of the plan were stopped.')
    return records
  }
}

/** The mean of each metric over some runs, where any has a value. */
export function meansOf(runs: readonly RunRecord[]): Record<string, number> {
  return Object.fromEntries(
    Object.keys(runs[0]!.responses).map((name) => {
      const values = runs.map(({ responses }) => responses[name] ?? NaN).filter(Number.isFinite)
      return [name, values.length === 0 ? 0 : average(values)]
    }),
  )
}
