import { median } from '../../../../analysis/statistics/sample-quantile.ts'
import { secondsSince1970 } from '../../../../models/contract/data/time-scale.ts'
import { eachLine, timeReader } from './lines.ts'
import { isFailure, LogBuilder, type RequestLog } from './request-log.ts'

/** The Common Log Format from its time on: time, further fields, request, status, bytes, further fields. */
const entry =
  /\[(\d\d\/\w{3}\/\d{4}:[^\]]{8,30}|\d{4}-\d\d-\d\d[T ][^\]]{8,30})\]((?:[^"]|"[^" ]*"){0,200}?)"([^"\\]*(?:\\.[^"\\]*)*)" +(?:(\d+\.\d{3}) )?"?(\d{3})"?(?: +"?(\d+|-)"?(?= |$))?(.*)/
/** Texts such as the user agent may hold any number. */
const texts = /"(?:[\d.]+"|[^"\\]*(?:\\.[^"\\]*)*")/g
/**
 * A request time with a label, such as `rt=0.012`. Where a line has one, its other numbers are not read as durations.
 */
const named =
  /(?:^|\s)(?:rt|(?:request|req|response|resp)_?time|duration|latency|D)[=:] ?"?(\d[\d.]*(?: ?[muµn]?s\b)?)/i
const numbers = /(?<=^|[\s"[(]|msec=|\*\*\d+\/)\d+(?:\.\d+)?(?: ?[muµn]?s)?(?=$|[\s"\])*,])/g
const perSecond: Readonly<Record<string, number>> = { s: 1, ms: 1e3, us: 1e6, µs: 1e6, ns: 1e9 }

/** Apache serves few requests faster than this, in microseconds. Smaller numbers are seconds or milliseconds. */
const fewestMicroseconds = 100

export function isAccessLog(lines: readonly string[]): boolean {
  return lines.some((written) => !written.startsWith('{') && Boolean(entry.exec(written)?.[3]))
}

/** The numbers in the further fields of a line. */
interface Fields {
  /** nginx's `$msec`. */
  end: number
  /** nginx's `$request_time`: the largest time with three decimals, as those of the upstream are parts of it. */
  seconds: number
  withUnit: number
  wholes: number[]
}

function fieldsOf(written: string): Fields {
  const bare = written.replace(texts, (text) => (/^"[\d.]+"$/.test(text) ? text : '""'))
  const fields: Fields = { end: NaN, seconds: NaN, withUnit: NaN, wholes: [] }
  const all: string[] = bare.match(numbers) ?? []
  const end = all.find((text) => /^\d{10}\.\d{3}$/.test(text))
  if (end !== undefined) fields.end = secondsSince1970(Number(end))
  for (const text of named.exec(bare)?.slice(1) ?? all) {
    const value = Number.parseFloat(text)
    if (text.endsWith('s')) fields.withUnit = value / perSecond[text.replace(/^[\d. ]+/, '').toLowerCase()]!
    else if (/^\d{1,6}\.\d{3}$/.test(text)) fields.seconds = Math.max(value, fields.seconds || 0)
    else if (!text.includes('.')) fields.wholes.push(value)
  }
  return fields
}

/** Apache's `%D`, alone or behind `%T`. Other pairs are bytes in and out. */
function microsecondsOf(wholes: readonly number[]): number {
  const [first = NaN, second = NaN] = wholes
  return wholes.length === 1 ? first : wholes.length === 2 && first === Math.floor(second / 1e6) ? second : NaN
}

/** An access log of nginx or Apache in the common or combined format, with or without request times. */
export function readAccessLog(path: string, text: string): RequestLog {
  const log = new LogBuilder(path)
  const timeOf = timeReader()
  const microseconds: number[] = []
  let [ofNginx, withUnit] = [0, 0]
  eachLine(text, (written, line) => {
    const [, date, before, request = '', early = '', status = '', bytes, after] = entry.exec(written) ?? []
    const time = timeOf(date)
    if (Number.isNaN(time)) return log.skip(written, line)
    const fields = fieldsOf(`${before} ${early} ${after}`)
    if (fields.seconds >= 0) ofNginx++
    if (fields.withUnit >= 0) withUnit++
    microseconds.push(microsecondsOf(fields.wholes))
    log.requests.push({
      time: fields.end || time,
      latency: fields.withUnit >= 0 ? fields.withUnit : fields.seconds,
      users: NaN,
      succeeded: !isFailure(status),
      status,
      name: /^\S+ ([^ ?]*)/.exec(request)?.[1] ?? request,
      bytes: bytes === '-' ? 0 : Number(bytes),
      line,
    })
  })
  if (withUnit > ofNginx) return log.finish('access log', 'start')
  if (ofNginx > 0) return log.finish('nginx access log', 'end')
  return withMicroseconds(path, log, microseconds)
}

/** Completes a log without request times in a known unit. A whole number that varies may be Apache's `%D`. */
function withMicroseconds(path: string, log: LogBuilder, microseconds: readonly number[]): RequestLog {
  const known = microseconds.filter((value) => value >= 0)
  const stride = Math.ceil(known.length / 1000)
  const sample = known.filter((_, i) => i % stride === 0)
  // A port is the same in many lines.
  const varies = new Set(sample).size > Math.min(2, sample.length - 1)
  if (known.length <= microseconds.length / 2 || !varies) return log.finish('access log', 'start')
  if (median(sample) < fewestMicroseconds) {
    const remedy = `if it is the request time, write its unit behind it, as in ${median(sample)}ms`
    log.notes.push(`${path}: the extra number in each line is too small for Apache's %D and is ignored; ${remedy}.`)
    return log.finish('access log', 'start')
  }
  for (const [i, request] of log.requests.entries()) request.latency = microseconds[i]! / 1e6
  log.notes.push(
    `${path}: the extra whole number in each line is read as Apache's %D, the request time in microseconds.`,
  )
  return log.finish('Apache access log', 'start')
}
