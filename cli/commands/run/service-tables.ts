import { isTooLow, unansweredOf } from '../../../analysis/flags.ts'
import { boundIn } from '../../../analysis/few-events.ts'
import { formatEstimate, formatValue } from '../../../analysis/format.ts'
import type { SummaryRow } from '../../../analysis/summary.ts'
import type { SingleRunStudy } from '../../../experiments/study/run-settings/single-run.ts'
import { isOfPolicy } from '../../../models/framework/model/policy/policy.ts'
import { activities, type TimeOnPath } from '../../../models/framework/systems/parts/critical-path.ts'
import { right, table } from '../../terminal/table.ts'
import { fixedPercent } from '../../../models/framework/values/numbers.ts'
import { boundOfRareShare, stateOf } from '../../../analysis/state.ts'
import { stateText } from '../../../analysis/state-words.ts'

/** A heading, the factor from the unit of the metric to its own, and the metric; of several, the first that a part has. */
type Column = readonly [heading: string, factor: number, ...metrics: string[]]

const ofParts: readonly Column[] = [
  ['Calls/s', 1, 'calls'],
  ['Utilisation %', 100, 'utilisation'],
  ['Throttled %', 100, 'throttled'],
  ['Mean ms', 1000, 'meanLatency', 'meanTime'],
  ['p99 ms', 1000, 'p99Latency'],
  ['Failed %', 100, 'failed'],
]

/** From this utilisation on, a part may only be waiting for another, so its own work decides the order. */
const saturated = 0.95

/** The busiest copy is shown if its utilisation is this much above the mean, as when others are down. */
const uneven = 0.15

const rounded = (value: number): string => formatValue(value, '', 3)

function cellOf({ estimate, low, high, flags, unit }: SummaryRow, factor: number, hasInterval: boolean): string {
  const mark = stateOf({ estimate, flags, unit }) === 'measured' ? '' : '*'
  if (Number.isNaN(estimate)) return `-${mark}`
  const rare = boundOfRareShare({ estimate, flags, unit })
  if (rare !== undefined && mark === '') return `${rare < 0.5 ? '<' : '>'}${rounded(factor * rare)}`
  const edges = unit === '1' ? [0, 100] : []
  const mean = formatValue(factor * estimate, '', 3, edges) + mark
  if (isTooLow({ flags, unit })) return `>${mean}`
  if (!hasInterval) return mean
  const bound = boundIn(flags, (end) => formatValue(factor * end, '', 12))
  if (bound !== undefined) return `${mean} (${bound})`
  const scaled = { estimate: factor * estimate, low: factor * low, high: factor * high }
  return formatEstimate(scaled, '', edges).replace(/\S+/, `$&${mark}`)
}

/**
 * A row for all clients and for each of their endpoints, then one for each other part, the bottleneck first.
 * @returns also the metrics that the study asks for or a policy declares, and that have no interval in these tables
 */
export function serviceTables(
  { model, values, description, listed = [] }: SingleRunStudy,
  summary: readonly SummaryRow[],
): { tables: string[]; notes: string[]; further: string[] } {
  const { parts } = model.system!
  const rows = new Map(summary.flatMap((row) => (row.method === 'theory' ? [] : [[row.metric, row]])))
  const shown: SummaryRow[] = []
  const cells = (name: string, columns: readonly Column[], hasInterval: boolean): string[] =>
    columns.map(([, factor, ...keys]) => {
      const [row] = keys.flatMap((key) => rows.get(`${name}.${key}`) ?? [])
      if (row !== undefined) shown.push(row)
      return row === undefined ? '' : cellOf(row, factor, hasInterval)
    })
  const headings = (columns: readonly Column[]) => columns.map(([heading]) => right(heading))
  const mean = (metric: string): number => rows.get(metric)?.estimate || 0

  const clients = Object.keys(parts).filter((name) => `${name}.unfinished` in model.metrics)
  const isOfClients = (metric: string): boolean => clients.includes(metric.split('.')[0]!)
  const studyMetrics = description.metrics.flatMap(({ name }) => (name in model.metrics ? [] : name))
  const percentiles = studyMetrics.filter(isOfClients).flatMap((name) => /(?<=\.p)[\d.]+(?=Latency$)/.exec(name) ?? [])
  const ofClients: Column[] = [
    ['Successes/s', 1, 'throughput'],
    ['Success %', 100, 'success'],
    ['Mean ms', 1000, 'meanLatency'],
    ...[...percentiles.slice(0, 1), '99']
      .sort((a, b) => +a - +b)
      .map((p): Column => [`p${p} ms`, 1000, `p${p}Latency`]),
  ]
  const senders = Object.keys(model.metrics)
    .filter(isOfClients)
    .flatMap((name) => /.*(?=\.success$)/.exec(name) ?? [])
  const first = senders.map((name) => [name.replace(/^\w+\./, '  '), ...cells(name, ofClients, true)])
  const asked = new Set([
    ...listed,
    ...studyMetrics,
    ...Object.keys(model.metrics).filter((name) => isOfPolicy(model, name) || model.metrics[name]!.withinSlo),
  ])
  for (const { metric } of shown) asked.delete(metric)

  const isUneven = (name: string): boolean => mean(`${name}.busiest`) > mean(`${name}.utilisation`) + uneven
  const usage = (name: string): number => mean(`${name}.${isUneven(name) ? 'busiest' : 'utilisation'}`)
  const load = (name: string): number => (usage(name) < saturated ? usage(name) : 1 + mean(`${name}.working`))
  const second = Object.keys(parts)
    .filter((name) => !clients.includes(name) && parts[name]!['scales'] === undefined)
    .sort((a, b) => load(b) - load(a))
    .map((name) => {
      const scaler = Object.keys(parts).find((other) => parts[other]!['scales'] === name)
      const copies =
        scaler === undefined ? [String(values[`${name}.copies`] ?? 1)] : cells(scaler, [['', 1, 'copies']], false)
      const [calls, utilisation, ...others] = cells(name, ofParts, false)
      const busiest = isUneven(name) ? ` (one copy ${rounded(100 * usage(name))})` : ''
      return [name, ...copies, calls!, utilisation + busiest, ...others]
    })
  return {
    tables: [
      table(['Clients', ...headings(ofClients)], first),
      table(['Busiest first', right('Copies'), ...headings(ofParts)], second),
    ],
    notes: [
      ...[...new Set(shown.map(stateText))].filter(Boolean).map((state) => `* ${state}.`),
      ...(shown.some((row) => unansweredOf(row) > 0) ? ['Times leave out the requests that failed.'] : []),
      `All metrics of a part, with intervals: --metric ${second[0]![0]}. Of all parts: --json or --csv.`,
    ],
    further: [...asked].filter((name) => rows.has(name)),
  }
}

const mostRows = 6

/** The latency breakdown along the critical path. The smallest shares are summed in the last row. */
export function criticalPathTable(parts: readonly TimeOnPath[], requests: number): string {
  const single = parts.length > mostRows ? mostRows - 1 : mostRows
  const groups = [...parts.slice(0, single).map((one) => [one]), parts.slice(single)]
  const rows = groups
    .filter(({ length }) => length > 0)
    .map((group) => {
      const sum = (key: Exclude<keyof TimeOnPath, 'part'>): number => group.reduce((total, one) => total + one[key], 0)
      return [
        group.length === 1 ? group[0]!.part : `${group.length} others`,
        ...activities.map((key) => rounded(Number((1000 * sum(key)).toFixed(3)))),
        fixedPercent(sum('share')),
        fixedPercent(sum('shareOfSlowest')),
      ]
    })
  const columns = ['Work', 'Wait', 'Throttled', 'Failed calls', 'Of the mean', 'Of the slowest 1 %'].map(right)
  return `${table(['Critical path, ms', ...columns], rows)}\nMeasured on ${requests} successful requests of the first run.`
}
