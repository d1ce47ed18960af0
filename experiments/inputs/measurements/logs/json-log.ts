import { columnName } from '../../../../models/contract/data/column-name.ts'
import { isBare, parseQuantity } from '../../../../models/contract/values/quantity.ts'
import { caught, ValueProblem } from '../../../../models/contract/values/value-problem.ts'
import { eachLine, objectOf, timeReader } from './lines.ts'
import { isFailure, LogBuilder, type LogFields, logFields, type RequestLog } from './request-log.ts'

type Entry = Readonly<Record<string, unknown>>

/** The keys of an entry; those of an object within it as `request.uri`. */
function keysOf(entry: Entry): string[] {
  return Object.entries(entry).flatMap(([key, value]) =>
    typeof value === 'object' && value !== null ? Object.keys(value).map((inner) => `${key}.${inner}`) : [key],
  )
}

function valueAt(entry: Entry, key: string | undefined): string {
  if (key === undefined) return ''
  const dot = key.indexOf('.')
  return String(entry[key] ?? (entry[key.slice(0, dot)] as Entry | undefined)?.[key.slice(dot + 1)] ?? '')
}

/** The keys of the first line that describes a request. Servers log other events between these. */
export function jsonLogKeys(lines: readonly string[]): string[] | undefined {
  return lines
    .map((written) => keysOf(objectOf(written) ?? {}))
    .find((keys) => {
      const { time, latency, status } = logFields(keys)
      // The result of a load test has a start and a duration too.
      return time >= 0 && (latency >= 0 || status >= 0) && !keys.some((key) => /\bp99\b/.test(key))
    })
}

/** Units that servers document for their own keys: the key, another that shows the server, and the unit. */
const documented = [
  ['duration', 'resp_headers', 's'], // Caddy
  ['duration', 'response_flags', 'ms'], // Envoy
  ['Duration', 'DownstreamStatus', 'ns'], // Traefik
  ['responseTime', 'res.statusCode', 'ms'], // pino-http, Fastify
] as const

/** The unit of the request times; undefined where neither the key nor the way the numbers are written shows it. */
function unitOf(keys: readonly string[], key: string, text: string): string | undefined {
  const named = caught(ValueProblem, () => columnName(key, 's').unit)
  if (typeof named === 'string') return named
  const start = text.slice(0, 65_536)
  const known = documented.find(
    ([name, other]) => name === key && (keys.includes(other) || start.includes(`"${other}"`)),
  )
  if (known !== undefined) return known[2]
  // nginx writes seconds with exactly three decimals.
  const written = start.split(`"${key}"`).slice(1, -1)
  const isNginx = written.length > 0 && written.every((rest) => /^\s*:\s*"?(?:\d+\.\d{3}(?!\d)|-?")/.test(rest))
  return /^(?:request|upstream_response)_time$/.test(key) || isNginx ? 's' : undefined
}

/** An access log with an object of JSON on each line. */
export function readJsonLog(path: string, text: string, keys: readonly string[]): RequestLog {
  const log = new LogBuilder(path)
  const fields = logFields(keys)
  const key = keys[fields.latency]
  const unit = key && unitOf(keys, key, text)
  const perSecond = unit === undefined ? NaN : 1 / parseQuantity(`1 ${unit}`, 's')
  const timeOf = timeReader()
  eachLine(text, (written, line) => {
    const entry = objectOf(written) ?? {}
    const field = (name: keyof LogFields): string => valueAt(entry, keys[fields[name]])
    const [time, latency, status] = [timeOf(field('time')), field('latency'), field('status')]
    if (Number.isNaN(time)) return log.skip(written, line)
    if (latency === '' && status === '') return
    log.requests.push({
      time,
      latency: isBare(latency) ? Number(latency) / perSecond : withOwnUnit(latency),
      users: NaN,
      succeeded: !isFailure(status) && field('success') !== 'false',
      status,
      name: field('name').replace(/^[A-Z]+ |[? ].*/g, ''),
      bytes: Number(field('bytes') || NaN),
      line,
    })
  })
  if (key !== undefined && log.requests.every(({ latency }) => Number.isNaN(latency)))
    log.notes.push(`${path}: "${key}" has no unit and is ignored; rename it to "${key}_ms", "${key}_us" or "${key}_s".`)
  else if (unit !== undefined && !/^request_time$|_[mun]?s$/.test(key!))
    log.notes.push(`${path}: "${key}" is read in ${unit}.`)
  // Apache's %t is in brackets.
  const isStart = /start|arrival/i.test(keys[fields.time]!) || /"\[\d\d\/\w{3}\/\d{4}:/.test(text.slice(0, 65_536))
  return log.finish('JSON access log', isStart ? 'start' : 'end')
}

function withOwnUnit(text: string): number {
  const seconds = text.endsWith('s') ? caught(ValueProblem, () => parseQuantity(text, 's')) : NaN
  return typeof seconds === 'number' ? seconds : NaN
}
