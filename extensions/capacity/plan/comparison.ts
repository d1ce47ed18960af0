import { withoutUnused } from '../../../experiments/study/factors/read-free-factors.ts'
import { drawChart } from '../../../analysis/chart/draw-chart.ts'
import type { ChartSpec } from '../../../analysis/record.ts'
import { type FlowValue, readFlow } from '../../../models/framework/parameters/faults/flow-text.ts'
import type { Objective } from '../search/objective.ts'
import type { Steps } from '../search/sequential-test.ts'
import { intervals, timeSeriesOf, type Series } from './retries.ts'
import type { Sizes } from './plan-answer.ts'
import { type Scenario, underLoad } from './scenario.ts'
import type { Candidate } from './sizing.ts'
import { faultFieldsOf } from '../../../models/framework/model/fields.ts'
import { withFieldsApplied } from '../../../models/framework/model/resolve.ts'
import { withoutUndefined } from '../../../models/framework/values/maps.ts'

/** How long the chart continues after the load, as a fraction of its duration. */
const tailShare = 0.3

/** What the chart and the study need of a plan. */
interface ComparedPlan {
  readonly scenario: Scenario
  readonly objective: Objective
  /** Sizes that are enough, the cheapest first. */
  readonly enough: readonly Candidate[]
  /** Why the runs or a calibration do not support the plan, a sentence each. The chart gets them as its doubts. */
  readonly unsupported: readonly string[]
}

/** Each size that the plan changes, with its current and its recommended value. */
function changesOf({ scenario, enough }: ComparedPlan): [parameter: string, now: number, then: number][] {
  return Object.entries(enough[0]?.sizes ?? {}).map(([name, then]) => [
    name,
    Number(scenario.setting.values[name]),
    then,
  ])
}

function successChart(plan: ComparedPlan): ChartSpec {
  const [first] = changesOf(plan)
  const metrics = plan.scenario.clients.map((name) => `${name}.success`)
  const by = first === undefined ? {} : metrics.length === 1 ? { by: first[0] } : { facet: first[0] }
  const y = metrics.length === 1 ? metrics[0]! : metrics
  return { id: 'success', kind: 'timeseries', x: 'time', y, ...by, yLabel: 'Requests that succeed' }
}

/** The current sizes, and the recommended ones if they differ. */
function settingsOf(plan: ComparedPlan): Sizes[] {
  const changes = changesOf(plan)
  const sides = changes.length === 0 ? [0] : [0, 1]
  return sides.map((i) => Object.fromEntries(changes.map(([name, ...both]) => [name, both[i]!])))
}

const endOf = ({ scenario: { load } }: ComparedPlan): number =>
  load.until + (load.ends ? tailShare * (load.until - load.at) : 0)

/** One time series for each of them, through the load and some time after it. */
export const comparisonSeries = (plan: ComparedPlan): Steps<Series[]> =>
  timeSeriesOf(plan.scenario, settingsOf(plan), endOf(plan))

/**
 * Success over time in those runs.
 * @returns text of SVG
 */
export async function drawComparison(plan: ComparedPlan, runs: readonly Series[]): Promise<string> {
  const { model, description } = plan.scenario.study
  const changes = changesOf(plan)
  const settings = settingsOf(plan)
  const end = endOf(plan)
  const chart = successChart(plan)
  const rows = runs.flatMap((series, run) =>
    [chart.y!].flat().flatMap((name) =>
      series[name]!.map((value, i) => ({
        point: String(run),
        factors: settings[run]!,
        replication: 0,
        series: name,
        unit: '1',
        time: (end * (i + 1)) / intervals,
        value: value ?? NaN,
      })),
    ),
  )
  const factors = changes.map(([name, ...levels], i) => ({
    name,
    unit: model.parameters[name]!.unit,
    levels,
    ...(i > 0 && { follows: changes[0]![0] }),
  }))
  const drawn = { ...description, factors, horizon: end, warmUp: 0, replications: 1, doubts: plan.unsupported }
  return (await drawChart(drawn, chart, [], { series: () => rows })).svg
}

/** A study that compares the current and the recommended sizes under the load. */
export function studyOfPlan(plan: ComparedPlan): Record<string, unknown> {
  const { scenario, objective } = plan
  const { study, load, setting, clients } = scenario
  const { values, given, model } = setting
  const { title, zones, defaults, system, calibrated, imported } = study.content
  const changes = changesOf(plan)
  const written = (name: string): string => model.parameters[name]!.format(values[name]!)
  const applied = (list: string): string =>
    model.parameters[list]?.format(withFieldsApplied(model, values)[list]!) ?? 'none'
  const faults = applied('faults')
  const ofSites = applied('network.faults')
  const ofFaults = ['faults', ...faultFieldsOf(model)]
  const fixedNames = [
    ...study.description.factors.map(({ name }) => name),
    ...Object.keys(underLoad(scenario, load.by)),
  ]
  const without = (map: object | undefined, names: readonly string[]): object =>
    Object.fromEntries(Object.entries(map ?? {}).filter(([name]) => !ofFaults.includes(name) && !names.includes(name)))
  const varied = changes.map(([name]) => name)
  const set = {
    ...given,
    ...Object.fromEntries(
      fixedNames
        .filter((name) => !(name in given) || values[name] !== scenario.usual.values[name])
        .map((name) => [name, withNumbers(written(name))]),
    ),
    ...(ofSites !== 'none' && { 'network.faults': withNumbers(readFlow(ofSites)) }),
  }
  const free = Object.fromEntries((model.free ?? []).map(({ name }) => [name, written(name)]))
  const derive = without(study.content.derive, [...varied, ...Object.keys(set)])
  const { fix } = withoutUnused({ fix: without({ ...study.content.fix, ...free, ...set }, varied), derive }, model.free)
  const time = (seconds: number): string => `${seconds}s`
  const { replications, seed, confidence } = setting.description
  const { warmUp, horizon } = plan.enough[0]?.test.window ?? setting.description
  const { atLeast, pairs, limits, budget } = study.content.run ?? {}
  // The sizes of a scenario share its default window, which stays unwritten so that the runs stay terminating.
  const isWritten = (key: 'warmUp' | 'horizon'): boolean =>
    (key === 'warmUp' || scenario.missedPeaks.length === 0) &&
    (key in setting.stated || !setting.description.terminating)
  const measured = new Set([...objective.expression.names, ...clients.map((name) => `${name}.success`)])
  return {
    title,
    question: `What is enough for ${objective.expression.text}?`,
    ...(zones !== undefined && { zones }),
    ...(defaults !== undefined && { defaults }),
    system,
    ...(faults !== 'none' && { faults: withNumbers(readFlow(faults)) }),
    ...(calibrated && { calibrated }),
    ...(imported && { imported }),
    ...(Object.keys(fix).length > 0 && { fix }),
    ...(Object.keys(derive).length > 0 && { derive }),
    ...(changes.length > 0 && { vary: Object.fromEntries(changes.map(([name, ...levels]) => [name, levels])) }),
    ...(changes.length > 1 && { together: [changes.map(([name]) => name)] }),
    run: {
      ...(isWritten('warmUp') && { warmUp: time(warmUp) }),
      ...(isWritten('horizon') && { horizon: time(horizon) }),
      ...withoutUndefined({ atLeast, pairs, limits, budget }),
      replications,
      seed,
      confidence,
      series: { intervals, replications: 1 },
    },
    measure: [...measured],
    charts: [successChart(plan)],
    accept: {
      'overloaded-part': 'the undersized configuration is included for comparison',
      'long-warm-up': 'the time before the load is not measured',
    },
  }
}

/** Turns numeric strings into numbers: `readFlow` returns only strings. */
function withNumbers(value: FlowValue): unknown {
  if (typeof value === 'string') return value !== '' && Number.isFinite(Number(value)) ? Number(value) : value
  if (Array.isArray(value)) return value.map(withNumbers)
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, withNumbers(one as FlowValue)]))
}
