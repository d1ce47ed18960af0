import { drawChart } from '../../analysis/chart/draw-chart.ts'
import type { ChartSpec } from '../../analysis/record.ts'
import { type FlowValue, readFlow } from '../../models/contract/faults/flow-text.ts'
import type { Expression } from '../design/expression.ts'
import type { Tried } from './enough.ts'
import type { Scenario } from './scenario.ts'
import type { Trials } from './trials.ts'

/** Equal intervals in which a run is observed. */
const intervals = 60
/** How much longer than the load a story goes on, as a share of it. */
const after = 0.3

/** What is shown of a plan. */
interface Shown {
  readonly scenario: Scenario
  readonly objective: Expression
  /** Sizes that are enough, the cheapest first. */
  readonly enough: readonly Tried[]
}

/** The sizes whose change a plan shows, each as it is and as it would be enough. */
function changesOf({ scenario, enough }: Shown): [parameter: string, now: number, then: number][] {
  return Object.entries(enough[0]?.sizes ?? {}).map(([name, then]) => [name, Number(scenario.values[name]), then])
}

function successChart(plan: Shown): ChartSpec {
  const [first] = changesOf(plan)
  const metrics = plan.scenario.clients.map((name) => `${name}.success`)
  const by = first === undefined ? {} : metrics.length === 1 ? { by: first[0] } : { facet: first[0] }
  const y = metrics.length === 1 ? metrics[0]! : metrics
  return { id: 'success', kind: 'timeseries', x: 'time', y, ...by, yLabel: 'Requests that succeed' }
}

/**
 * Success over time, through the load and a while after it, with the sizes that there are and with those that are enough.
 * @returns text of SVG
 */
export async function drawStory(plan: Shown, trials: Trials): Promise<string> {
  const { scenario } = plan
  const { study, load, values } = scenario
  const changes = changesOf(plan)
  const { model, description } = study
  const settings =
    changes.length === 0
      ? [{}]
      : [0, 1].map((i) => Object.fromEntries(changes.map(([name, ...both]) => [name, both[i]!])))
  const end = load.until + (load.ends ? after * (load.until - load.at) : 0)
  const runs = await trials.overTime(
    settings.map((sizes) => ({ ...values, ...sizes })),
    end,
    intervals,
  )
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
  const drawn = { ...description, factors, horizon: end, warmUp: 0, replications: 1 }
  return (await drawChart(drawn, chart, [], { series: () => rows })).svg
}

/** A study that shows what a plan has found: the sizes that there are beside those that are enough, under the load. */
export function studyOfPlan(plan: Shown): Record<string, unknown> {
  const { scenario, objective } = plan
  const { study, load, values, clients } = scenario
  const { title, system, fix } = study.content
  const changes = changesOf(plan)
  const faults = study.model.parameters['faults']!.format(values['faults']!)
  const time = (seconds: number): string => `${seconds}s`
  const { replications, seed, confidence } = study.description
  const measured = new Set([...objective.names, ...clients.map((name) => `${name}.success`)])
  return {
    title,
    question: `What is enough for ${objective.text}?`,
    system,
    ...(faults !== 'none' && { faults: withNumbers(readFlow(faults)) }),
    ...(fix && Object.keys(fix).length > 0 && { fix }),
    ...(changes.length > 0 && { vary: Object.fromEntries(changes.map(([name, ...levels]) => [name, levels])) }),
    ...(changes.length > 1 && { together: [changes.map(([name]) => name)] }),
    run: {
      warmUp: time(load.at),
      horizon: time(load.until),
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

/** Numbers as such, where a text on one line has only text. */
function withNumbers(value: FlowValue): unknown {
  if (typeof value === 'string') return value !== '' && Number.isFinite(Number(value)) ? Number(value) : value
  if (Array.isArray(value)) return value.map(withNumbers)
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, withNumbers(one as FlowValue)]))
}
