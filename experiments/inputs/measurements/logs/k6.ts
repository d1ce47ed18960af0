/**
 * Reads the output of the load tester k6 (`--out csv` or `--out json`) as a log of requests. A VU is a virtual user.
 * @module
 */
import { largest } from '../../../../analysis/extremes.ts'
import { cellsOf, eachLine, numberOf, objectOf, separatorOf, timeReader } from './lines.ts'
import { followsPlan, isFailure, LogBuilder, type LoggedRequest, type RequestLog } from './request-log.ts'

/** A value of a metric, with its tags. */
interface Point {
  readonly metric: string
  readonly time: string | undefined
  readonly value: number
  readonly tag: (name: string) => string | undefined
}

/** Nine of ten lines are of other metrics, and are not taken apart. */
const wanted = /\b(?:http_req_duration|grpc_req_duration|vus|vus_max|dropped_iterations)\b/

/** The header of `--out csv`. */
export function k6Header(lines: readonly string[]): string | undefined {
  return lines.find((written) => /\bmetric_name\b/i.test(written) && /\bmetric_value\b/i.test(written))
}

export function isK6Json(lines: readonly string[]): boolean {
  return lines
    .slice(0, 5)
    .some((written) => /"type": ?"(?:Metric|Point)"/.test(written) && written.includes('"metric"'))
}

export function readK6Csv(path: string, text: string, header: string): RequestLog {
  const separator = separatorOf(header)
  const places = new Map(cellsOf(header.toLowerCase(), separator).map((name, i) => [name, i]))
  return readPoints(path, text, 'k6 CSV', (written) => {
    const cells = cellsOf(written, separator)
    const tag = (name: string): string | undefined => cells[places.get(name) ?? -1]
    return { metric: tag('metric_name') ?? '', time: tag('timestamp'), value: numberOf(tag('metric_value')), tag }
  })
}

export function readK6Json(path: string, text: string): RequestLog {
  return readPoints(path, text, 'k6 JSON', (written) => {
    const { type, metric, data } = objectOf(written) ?? { metric: wanted.exec(written)![0] }
    const { time, value = NaN, tags } = (data ?? {}) as { time?: string; value?: number; tags?: Record<string, string> }
    return { metric: type === 'Metric' ? '' : String(metric), time, value, tag: (name) => tags?.[name] }
  })
}

function readPoints(path: string, text: string, format: string, pointOf: (written: string) => Point): RequestLog {
  const log = new LogBuilder(path)
  const timeOf = timeReader()
  const vus: { time: number; value: number }[] = []
  const scenarios = new Set<string | undefined>()
  let [allocated, dropped] = [0, 0]
  eachLine(text, (written, line) => {
    if (!wanted.test(written)) return
    const { metric, time: logged, value, tag } = pointOf(written)
    if (!wanted.test(metric)) return
    const time = timeOf(logged)
    if (!(time > 0 && value >= 0)) log.skip(written, line)
    else if (metric === 'vus') vus.push({ time, value })
    else if (metric === 'vus_max') allocated = Math.max(allocated, value)
    else if (metric === 'dropped_iterations') dropped += value
    else if (!/^::(?:setup|teardown)/.test(tag('group') ?? '')) {
      const [status = '', expected] = [tag('status'), tag('expected_response')]
      const byStatus = metric.startsWith('grpc') ? status === '0' : !isFailure(status)
      const succeeded = expected ? expected.toLowerCase() === 'true' : byStatus
      const name = tag('name') ?? ''
      scenarios.add(tag('scenario'))
      log.requests.push({ time, latency: value / 1000, users: NaN, succeeded, status, name, bytes: NaN, line })
    }
  })
  // The file does not name the executor. Those with an arrival rate keep spare VUs, or else drop iterations.
  const users = vus.sort((a, b) => a.time - b.time).map(({ value }) => value)
  const usesAll = largest(users) >= (scenarios.size > 1 ? 1 : 0.9 * allocated)
  const isClosed = users.length > 0 && dropped === 0 && usesAll && followsPlan(users)
  if (isClosed)
    setUsers(
      log.requests.sort((a, b) => a.time - b.time),
      vus,
    )
  if (dropped > 0)
    log.notes.push(`${path}: k6 dropped ${dropped} iterations for lack of VUs; rates count the requests that it sent.`)
  return log.finish(format, 'end', isClosed)
}

/** k6 counts its VUs once a second; each request gets the mean of the counts around it. */
function setUsers(requests: readonly LoggedRequest[], vus: readonly { time: number; value: number }[]): void {
  let i = 0
  for (const request of requests) {
    while (i + 1 < vus.length && vus[i + 1]!.time <= request.time) i++
    request.users = Math.round((vus[i]!.value + (vus[i + 1] ?? vus[i]!).value) / 2)
  }
}
