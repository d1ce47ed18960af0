import { timeBetween } from '../../../../models/contract/arrivals/arrival-times.ts'
import { type Column, tellOfFile } from '../../../../models/contract/data/input-texts.ts'
import { logFields, type LoggedRequest, type RequestLog } from './request-log.ts'

const headings = {
  time: 'time (s)',
  latency: 'latency (s)',
  bytes: 'bytes (B)',
  status: 'status',
  name: 'path',
  success: 'success',
} as const

/** A column that every log of requests has. */
export type LogField = keyof typeof headings

export const logColumnNames = 'time, latency, bytes, status, path, success'

/** The field that a name such as `latency` or `request_time` stands for; undefined for other names. */
export function logFieldOf(name: string): LogField | undefined {
  if (/^(?:requests|arrivals)$/i.test(name)) return 'time'
  return Object.entries(logFields([name])).find(([, place]) => place === 0)?.[0] as LogField | undefined
}

function textOf(request: LoggedRequest, field: LogField, start: number): string {
  if (field === 'time') return String(timeBetween(start, request.time))
  const value = field === 'success' ? request.succeeded : request[field]
  return Number.isNaN(value) ? '' : String(value)
}

/**
 * A field of the requests as a column, in the order of arrival. Times are those of arrival, from the first one on.
 * @param condition which requests count: a field and its value
 * @throws RangeError where no request has the field, or meets the condition
 */
export function logColumn(log: RequestLog, field: LogField, condition?: readonly [LogField, string]): Column {
  const { path, format, requests: all } = log
  const start = all[0]!.time
  const requests = condition ? all.filter((request) => textOf(request, condition[0], start) === condition[1]) : all
  if (condition !== undefined && requests.length === 0) {
    const kinds = [...new Set(all.map((request) => textOf(request, condition[0], start)))]
    const some = `${kinds.slice(0, 8).join(', ')}${kinds.length > 8 ? ', ...' : ''}`
    throw new RangeError(`${path} has no request with ${headings[condition[0]]} = ${condition[1]}; it has ${some}`)
  }
  const cells = requests.map((request) => ({ text: textOf(request, field, start), line: request.line }))
  if (cells.every(({ text }) => text === '')) {
    const remedy = 'log $request_time (nginx) or %D (Apache), or use its column "time" for the arrivals'
    const problem = field === 'latency' ? `request times: ${remedy}` : headings[field]
    throw new RangeError([...log.notes, `${path} (${format}) has no ${problem}`].join(' '))
  }
  log.notes.forEach(tellOfFile)
  const failed = requests.filter(({ succeeded }) => !succeeded).length
  if (field === 'latency' && failed > 0 && condition === undefined)
    tellOfFile(`${path}: ${failed} of ${all.length} requests failed; "latency where success = true" leaves them out.`)
  return { cells, name: headings[field], header: Object.values(headings), line: 1, areArrivals: field === 'time' }
}
