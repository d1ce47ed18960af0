import { combined, type Source } from './combined.ts'
import { logFormatOf } from './logs/read-log.ts'
import type { Measurements } from './measured-load.ts'
import { MeasurementError } from './measurement-error.ts'
import { readJsonSummaries } from './summaries/json-summaries.ts'
import { readLocust } from './summaries/locust.ts'
import { readWrk } from './summaries/wrk.ts'
import { readLoadTable } from './tables/load-table.ts'
import { withRepetitions } from './tables/repeated-rows.ts'
import { readRequestTable } from './tables/request-table.ts'
import { resultRows } from './tables/result-rows.ts'
import { columnsOf } from './tables/table-columns.ts'

/**
 * Reads the output of a load tester, an access log or a table of loads. The format is recognised by the content.
 * @param path for messages
 * @throws RangeError that says where, what and what to do
 */
export function readMeasurements(path: string, text: string): Measurements {
  return combined([readSource(path, text)])
}

/** Reads one of several files that belong together: see `combined`. */
export function readSource(path: string, text: string): Source {
  return (
    logFormatOf(text)?.read(path, text) ?? readWrk(path, text) ?? readJsonSummaries(path, text) ?? readTable(path, text)
  )
}

/** Reports for people, by a line of each, and how to get a file that can be read. */
const reports: readonly (readonly [RegExp, string])[] = [
  [/^\s*http_req_duration\.{3}/m, 'the report that k6 prints; run k6 with --out csv=results.csv'],
  [/^Running \S+ test @.*\s+\d+ connections/m, 'the report that autocannon prints; run it with --json'],
  [/^\s*Success rate:.*\s+Total:/m, 'the report that oha prints; run it with --output-format json'],
  [/^Type\s+Name\s+# reqs/m, 'the report that Locust prints; run it with --csv results'],
  [/^\s*<(?:!doctype html|html)/i, 'a web page; use the file of results from which it was made'],
]
const formats =
  'the output of k6, JMeter, Locust, autocannon, oha or wrk, an access log, or a table with a row for each load'

function readTable(path: string, text: string): Source {
  const report = reports.find(([form]) => form.test(text.slice(0, 65_536)))?.[1]
  if (report !== undefined) throw new MeasurementError(path, `this is ${report}`)
  const [header, ...rows] = resultRows(path, text)
  if (header === undefined) throw new MeasurementError(path, 'the file is empty')
  if (header.cells.length < 2)
    throw new MeasurementError(
      `${path}:${header.line}`,
      `${JSON.stringify(header.cells[0]!.slice(0, 80))} is of no known format; expected ${formats}`,
    )
  if (/^[\d.]+$/.test(header.cells[0]!))
    throw new MeasurementError(
      `${path}:${header.line}`,
      'the table has no header; add one such as: rate, throughput, p99 (ms)',
    )
  if (rows.length === 0) throw new MeasurementError(path, 'the table has no rows below its header')
  const locust = readLocust(path, header, rows)
  if (locust !== undefined) return locust
  const columns = columnsOf(header, rows)
  return readRequestTable(path, columns) ?? withRepetitions(readLoadTable(path, columns), columns)
}
