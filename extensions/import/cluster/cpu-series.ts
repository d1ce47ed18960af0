import { valuesOf } from '../../../models/framework/parameters/data/data-column.ts'
import { caught } from '../../../models/framework/values/value-problem.ts'
import { secondsOfDate } from '../../../experiments/inputs/table/date-times.ts'
import { isTotal } from '../../../experiments/inputs/table/study-table.ts'
import { MeasurementError, quotedExcerpt } from '../../../experiments/inputs/measurements/measured-load.ts'
import {
  columnsOf,
  resultRows,
  type ResultColumn,
} from '../../../experiments/inputs/measurements/tables/result-table.ts'
import type { Identity } from '../../../experiments/inputs/measurements/traces/spans.ts'
import { type Notes, workloadOf } from '../../../experiments/inputs/measurements/traces/workload-names.ts'
import { coresOf, type Json, listOf } from './objects.ts'

type Labels = Readonly<Record<string, string | undefined>>

/** One quantity of one container or pod. */
export interface Series {
  readonly path: string
  /** `usage` and `limit` are in cores, `counter` in CPU seconds, and `share` is a fraction of the limit. */
  readonly kind: 'usage' | 'counter' | 'share' | 'limit' | 'quota' | 'period'
  /** Name of the metric or the column. `rate()` and `sum()` drop it. */
  readonly name: string | undefined
  readonly labels: Labels
  /** Whether cores are assumed. */
  readonly lacksUnit: boolean
  /** The time is NaN in a snapshot. */
  readonly points: readonly (readonly [time: number, value: number])[]
}

export const podOf = (labels: Labels): string | undefined =>
  labels.pod ||
  labels.pod_name ||
  labels.k8s_pod_name ||
  labels.name ||
  labels.service_name ||
  labels.service ||
  labels.job

export const identityOf = (labels: Labels): Identity => ({
  cluster: labels.cluster || labels.k8s_cluster_name,
  namespace: labels.namespace || labels.k8s_namespace_name || labels.kubernetes_namespace || labels.namespace_name,
  pod: podOf(labels),
  container: labels.container ?? labels.container_name ?? labels.k8s_container_name,
})

/**
 * The series of a file; none if it is about something else.
 * @param unit of the usage, where a value has none
 */
export function readSeries(path: string, text: string, unit: string | undefined, notes: Notes): Series[] {
  if (/^\s*[{[]/.test(text)) return prometheusSeries(path, text, unit, notes)
  if (!/cpu|cores|time|date/i.test(text.slice(0, 4096))) return []
  const [header, ...rows] = resultRows(path, text)
  if (header === undefined) return []
  const long = rows.find(({ cells }) => cells.length > header.cells.length)
  if (long)
    throw new MeasurementError(`${path}:${long.line}`, `expected the ${header.cells.length} cells of the header`)
  return tableSeries(
    path,
    columnsOf(
      header,
      rows.filter(({ cells }) => !cells.some(isTotal)),
    ),
    unit,
    notes,
  )
}

/** By the name of a metric or of a column; undefined if that is not about the CPU of a pod. */
function kindOf(name: string): Series['kind'] | undefined {
  if (/mem|throttl|request|cfs|shares|user|system|load|^node(?!_namespace)/i.test(name)) return undefined
  if (/limit/i.test(name)) return /%|percent|pct|util|ratio/i.test(name) ? 'share' : 'limit'
  if (!/cpu|cores|^(?:usage|value)\b/i.test(name)) return undefined
  if (/quota|period/.test(name)) return name.includes('quota') ? 'quota' : 'period'
  return /seconds(?:_total)?$/.test(name) ? 'counter' : 'usage'
}

const isFraction = /util|(?<![a-z])ratio|percent|pct|^process_cpu_usage$/i

/** As `kindOf`, but a metric is usage only if its name says so, or the user gives its unit. */
function kindOfMetric(name: string, hasUnit: boolean): Series['kind'] | undefined {
  const kind = kindOf(name)
  if (kind !== 'usage' && kind !== 'counter') return kind
  if (/count\b|pressure|sched|idle|wait|steal|_gc_|classes|capacity|allocatable|machine|recommend/.test(name))
    return undefined
  if (kind === 'counter') return kind
  // OpenTelemetry and Micrometer report the JVM's share of its processors. The kubelet's "utilization" is in cores.
  if (!hasUnit && /jvm_cpu_(?:recent_)?utilization|^process_cpu_usage$/.test(name)) return 'share'
  if (hasUnit || /^(?:k8s_pod|container)_cpu_utilization/.test(name)) return kind
  return !isFraction.test(name) && /usage|used|rate|(?:cpu|cores)$/i.test(name) ? kind : undefined
}

function unitOf(name: string): string | undefined {
  const units = { '%': /%|perc|pct/i, m: /milli|mcores|mcpu|[_ ([]m\b/i, n: /nano/i, cores: /cores/i }
  return Object.entries(units).find(([, form]) => form.test(name))?.[0]
}

const notUsage = 'These metrics are not known to be CPU usage or limits, and are not used (see --cpu-unit)'

/** @source https://prometheus.io/docs/prometheus/latest/querying/api/#expression-query-result-formats */
function prometheusSeries(path: string, text: string, unit: string | undefined, notes: Notes): Series[] {
  if (!text.includes('"metric"')) return []
  const json: Json = caught(SyntaxError, () => JSON.parse(text))
  const result = listOf(json.data?.result ?? json.result ?? json)
  if (json instanceof SyntaxError || json.timestamps || result.some(({ timestamps }) => timestamps))
    throw new MeasurementError(
      path,
      'expected one whole answer of /api/v1/query or /api/v1/query_range, as {"status":"success","data":...}; the lines of /api/v1/export are not read',
    )
  return result.flatMap(({ metric: labels = {}, values, value }) => {
    const name = labels.__name__
    const isCpu =
      (labels.resource ?? 'cpu') === 'cpu' &&
      !/^(?:idle|i?o?wait)$/.test(labels.mode ?? labels.cpu_mode ?? labels.state)
    // Usage has no label "resource", so it is a request or a limit that has lost its name.
    const kind = isCpu && (name || !labels.resource) ? kindOfMetric(name ?? 'cpu', unit !== undefined) : undefined
    if (kind === undefined) return notes.add(notUsage, [name, labels.resource].filter(Boolean).join(' of ')) ?? []
    if (typeof podOf(labels) !== 'string') return notes.add('Series that name no pod are not used', name ?? path) ?? []
    if (kind === 'share' && !/limit/.test(name)) notes.add('This is read as a fraction of the CPU limit', name)
    const stated = kind === 'usage' ? (unit ?? unitOf(name ?? '')) : /nanosec/.test(name) ? 'n' : 'cores'
    const known = listOf(values ?? [value]).filter((point) => !/NaN|Inf/.test(point[1]))
    const points = known.map((point) => [timeOf(String(point[0]), path), coresOf(point[1], path, stated)] as const)
    return { path, kind, name, labels: withPod(labels), points, lacksUnit: stated === undefined }
  })
}

/** Outside Kubernetes, the instances of a job are its pods. */
function withPod(labels: Labels): Labels {
  if (!labels.instance || labels.pod || labels.pod_name || labels.k8s_pod_name || labels.name) return labels
  return { ...labels, pod: `${podOf(labels)}-${new TextEncoder().encode(labels.instance).join('')}` }
}

function timeOf(text: string, place: string): number {
  const seconds = [1, 1e3, 1e6, 1e9].map((scale) => Number(text) / scale).find((one) => one > 1e8 && one < 1e10)
  const time = seconds ?? secondsOfDate(text)
  if (!Number.isNaN(time)) return time
  throw new MeasurementError(place, `the time is ${quotedExcerpt(text)}; expected a Unix time or 2026-01-05T09:00:00Z`)
}

/** A long table names a pod in each row, and a wide one in each column. */
function tableSeries(path: string, columns: readonly ResultColumn[], unit: string | undefined, notes: Notes): Series[] {
  const named = (form: RegExp): ResultColumn | undefined =>
    columns.find(({ name }) => form.test(name.replace(/^k8s|\(.*\)|[\W_]/g, '')))
  const time = named(/^(?:timestamp|ts|epoch|unixtime)$/i) ?? named(/^(?:date)?time/i) ?? named(/^date$/i)
  const pod = named(/^pod(?:name)?$/i) ?? named(/^(?:name|instance)$/i) ?? named(/^(?:service|container)(?:name)?$/i)
  // `kubectl top pods --containers` has POD and NAME.
  const container = named(/^(?:container)?name$|^container$/i)
  const namespace = named(/^namespace(?:name)?$/i)
  const cluster = named(/^cluster(?:name)?$/i)
  const metric = named(/^metric(?:name)?$/i)
  const read = (
    column: ResultColumn,
    kind: Series['kind'],
    inHeader: string | undefined,
    labelsAt: (row: number) => Labels,
  ): Series[] => {
    const stated = kind === 'usage' ? (unit ?? inHeader) : inHeader
    const filled = new Set(valuesOf(column))
    const cells = column.cells.flatMap((cell, row) => (filled.has(cell) ? { ...cell, row, labels: labelsAt(row) } : []))
    if (kind === 'usage' && unit === undefined && isPercent(column)) {
      const remedy = 'add --cpu-unit % if 100 is one core, or give a table with the column "cpu (% of limit)"'
      throw new MeasurementError(path, `${quotedExcerpt(column.name)} can be in % of a core or of the limit; ${remedy}`)
    }
    if (/(?:^|[ T])\d+:[\d:.]+(?: ?[AP]M)?$/i.test(time?.cells[0]?.text ?? ''))
      notes.add('Times without a zone are read as UTC', path)
    const lacksUnit = kind === 'usage' && stated === undefined && cells.every(({ text }) => /\d$/.test(text))
    return [...Map.groupBy(cells, ({ labels }) => JSON.stringify(labels)).values()].map((group) => {
      const points = group.map(({ text, line, row }) => {
        const place = `${path}:${line}`
        return [time ? timeOf(time.cells[row]!.text, place) : NaN, coresOf(text, place, stated)] as const
      })
      const { labels, line } = group[0]!
      if (!podOf(labels)) throw new MeasurementError(`${path}:${line}`, 'expected the name of a pod')
      const name = pod === undefined ? labels.__name__ : column.name
      return { path, kind, name, labels, lacksUnit, points }
    })
  }
  if (pod === undefined) {
    const pods = columns
      .filter((one) => one !== time && one.cells.some(({ text }) => /^[\d.]/.test(text)))
      .map((column) => ({ column, labels: legendOf(column.name) }))
    if (!time || !pods.some(({ labels }) => workloadOf(podOf(labels)!) !== podOf(labels))) return []
    return pods.flatMap(({ column, labels }) => {
      const kind = kindOfMetric(labels.__name__ ?? 'cpu', unit !== undefined)
      if (kind === undefined) return notes.add(notUsage, labels.__name__!) ?? []
      return read(column, kind, unitOf(column.name.replace(podOf(labels)!, '')), () => labels)
    })
  }
  if (metric) throw new MeasurementError(path, 'it has a column of metrics; expected the CPU alone, as time,pod,cpu')
  const labelsAt = (row: number): Labels => ({
    pod: pod.cells[row]!.text,
    container: container === pod ? undefined : container?.cells[row]!.text,
    namespace: namespace?.cells[row]!.text,
    cluster: cluster?.cells[row]!.text,
  })
  const hasAmount = columns.some((one) => kindOf(one.name) === 'usage' && !isPercent(one))
  const kinds = Map.groupBy(columns, (one) =>
    kindOf(one.name) === 'usage' && hasAmount && isPercent(one) ? 'share' : kindOf(one.name),
  )
  return [...kinds].flatMap(([kind, [column, other]]) => {
    if (kind && other) notes.add(`The column ${quotedExcerpt(column!.name)} is used, and not`, other.name)
    return kind ? read(column!, kind, unitOf(column!.name), labelsAt) : []
  })
}

const isPercent = ({ name, cells }: ResultColumn): boolean =>
  /%|perc(?:ent(?:age)?)?\b|pct\b|util[a-z]*$|(?<![a-z])ratio\b/i.test(name) ||
  cells.some(({ text }) => text.endsWith('%'))

/** The labels in a legend of Grafana: `web-0`, `web-0 (m)` or `metric{pod="web-0"}`. */
function legendOf(name: string): Labels {
  const labels = Object.fromEntries([...name.matchAll(/(\w+)="([^"]*)"/g)].map(([, key, value]) => [key, value]))
  return podOf(labels)
    ? { __name__: /^[\w:]+(?=\{)/.exec(name)?.[0], ...labels }
    : { pod: name.replace(/ *\(.*\)$/, '') || '?' }
}
