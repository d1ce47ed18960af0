/**
 * Readers for logs of single requests: k6, JMeter, and access logs as text or JSON. Each has a file of its own.
 *
 * This file recognises the format by the first lines. The readers use the helpers of `lines.ts`, and return a
 * `RequestLog` (`request-log.ts`). `log-column.ts` presents one field of a log as a column of data.
 * @module
 */
import { isAccessLog, readAccessLog } from './access-log.ts'
import { isJtlXml, jtlLayout, readJtlCsv, readJtlXml } from './jmeter.ts'
import { jsonLogKeys, readJsonLog } from './json-log.ts'
import { isK6Json, k6Header, readK6Csv, readK6Json } from './k6.ts'
import { cellsOf, firstLines, separatorOf } from './lines.ts'
import type { RequestLog } from './request-log.ts'

/** A format that lists single requests. */
export interface LogFormat {
  /** Equal for files that can be joined. */
  readonly kind: string
  /** The names of its own columns, where it is a table with a header. */
  readonly header?: readonly string[]
  read(path: string, text: string): RequestLog
}

/** Recognises a log of single requests by its first lines; undefined for other files. */
export function logFormatOf(start: string): LogFormat | undefined {
  const lines = firstLines(start)
  if (isK6Json(lines)) return { kind: 'k6 JSON', read: readK6Json }
  if (isJtlXml(lines)) return { kind: 'JMeter XML', read: readJtlXml }
  const k6 = k6Header(lines)
  if (k6 !== undefined)
    return { kind: k6, header: cellsOf(k6, separatorOf(k6)), read: (path, text) => readK6Csv(path, text, k6) }
  const jtl = jtlLayout(lines)
  if (jtl !== undefined) {
    const cells = cellsOf(jtl.header ?? lines[0]!, jtl.separator)
    const header = cells.some((cell) => /^\d+$/.test(cell)) ? {} : { header: cells }
    return { kind: jtl.names.join(), ...header, read: (path, text) => readJtlCsv(path, text, jtl) }
  }
  if (isAccessLog(lines)) {
    const header = /[["]/.test(lines[0]!) ? {} : { header: lines[0]!.replace(/^#+ */, '').split(/ +(?!\()/) }
    return { kind: 'access log', ...header, read: readAccessLog }
  }
  const keys = jsonLogKeys(lines)
  return keys && { kind: 'JSON access log', read: (path, text) => readJsonLog(path, text, keys) }
}
