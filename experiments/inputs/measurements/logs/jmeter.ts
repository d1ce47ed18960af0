/**
 * Reads the result files of JMeter (JTL), in CSV or XML. A sample is what JMeter records of one request.
 * @module
 */
import { cellsOf, eachLine, hasOpenQuote, numberOf, separatorOf, timeReader } from './lines.ts'
import { followsPlan, isFailure, LogBuilder, type RequestLog } from './request-log.ts'

/** The fields of a sample by their names in XML, with those in CSV. */
const inCsv = {
  ts: 'timestamp',
  t: 'elapsed',
  lb: 'label',
  rc: 'responsecode',
  rm: 'responsemessage',
  tn: 'threadname',
  s: 'success',
  by: 'bytes',
  na: 'allthreads',
} as const

type Sample = (field: keyof typeof inCsv) => string | undefined

/** What JMeter saves by default, for files without a header, by the number of columns. */
const first = 'timestamp elapsed label responsecode responsemessage threadname datatype success'
const defaults: Readonly<Record<number, string>> = {
  12: `${first} bytes grpthreads allthreads latency`,
  14: `${first} failuremessage bytes grpthreads allthreads latency idletime`,
  16: `${first} failuremessage bytes sentbytes grpthreads allthreads latency idletime connect`,
  17: `${first} failuremessage bytes sentbytes grpthreads allthreads url latency idletime connect`,
}

/** How a JTL in CSV is laid out. */
export interface JtlLayout {
  /** Undefined for a file without one. */
  readonly header: string | undefined
  readonly separator: string
  readonly names: readonly string[]
}

export function jtlLayout(lines: readonly string[]): JtlLayout | undefined {
  const header = lines.slice(0, 10).find((written) => /\btimeStamp\b/i.test(written) && /\belapsed\b/i.test(written))
  if (header === undefined) return lines.slice(0, 10).map(layoutOfSample).find(Boolean)
  const separator = separatorOf(header)
  const cells = cellsOf(header, separator)
  const names = cells.map((cell) => cell.toLowerCase())
  // Other programs have a `timestamp` and an `elapsed` too, in any unit.
  const isJMeter = cells.includes('timeStamp') || names.includes('responsecode') || names.includes('threadname')
  return isJMeter && names.includes('elapsed') ? { header, separator, names } : undefined
}

function layoutOfSample(written: string): JtlLayout | undefined {
  const separator = separatorOf(written)
  const cells = cellsOf(written, separator)
  const isSample =
    /^(?:true|false)$/i.test(cells[7] ?? '') &&
    wholeOf(cells[1]) >= 0 &&
    /^(?:text|bin|)$/.test(cells[6]!) &&
    timeReader()(cells[0]) > 0
  const names = defaults[cells.findLastIndex((cell) => cell !== '') + 1] ?? first
  return isSample ? { header: undefined, separator, names: names.split(' ') } : undefined
}

/** JMeter writes whole numbers only, so a mark before three digits is one that a spreadsheet has added. */
function wholeOf(text: string | undefined): number {
  return numberOf(text?.replace(/^[1-9]\d{0,2}(?:[,.\s]\d{3})+$/, (grouped) => grouped.replace(/\D/g, '')))
}

export function readJtlCsv(path: string, text: string, { header, separator, names }: JtlLayout): RequestLog {
  const log = new LogBuilder(path)
  const add = sampleAdder(log)
  const places = new Map(Object.entries(inCsv).map(([field, name]) => [field, names.indexOf(name)]))
  let begun = ''
  let parent: { label?: string | undefined; thread?: string | undefined } = {}
  eachLine(text, (part, line) => {
    // A message in quotes may go on over several lines.
    const written = begun === '' ? part : `${begun} ${part}`
    begun = hasOpenQuote(part) === (begun === '') ? written : ''
    if (begun !== '' || written === header) return
    const cells = cellsOf(written, separator)
    if (cells.every((cell) => cell === '')) return
    const sample: Sample = (field) => cells[places.get(field)!]
    // Redirects and embedded resources follow their sample as `label-0`, `label-1`.
    if (
      sample('tn') === parent.thread &&
      /^(.*?)(?:-\d+)+$/.exec(sample('lb')?.replace(parent.label!, '') ?? '')?.[1] === ''
    )
      return
    parent = { label: sample('lb'), thread: sample('tn') }
    if (cells.length <= places.get('s')!) log.skip(written, line)
    else if (!isTransaction(sample)) add(sample, written, line)
  })
  return finished(log, 'JMeter CSV')
}

export function isJtlXml(lines: readonly string[]): boolean {
  return lines.slice(0, 5).some((written) => written.includes('<testResults'))
}

/** Reads the tags one by one: the file of a test that was stopped has no end, and responses are often invalid XML. */
export function readJtlXml(path: string, text: string): RequestLog {
  const log = new LogBuilder(path)
  const add = sampleAdder(log)
  /** For each open sample, whether it is a request, so that those within are parts of it. */
  const open: boolean[] = []
  let [line, lineEnd] = [1, text.indexOf('\n')]
  for (const { 0: tag, 1: closes, index } of text.matchAll(
    /<(\/?)(?:httpSample|sample)\b(?:[^<>"']|"[^"<]*"|'[^'<]*')*>/g,
  )) {
    for (; lineEnd >= 0 && lineEnd < index; line++) lineEnd = text.indexOf('\n', lineEnd + 1)
    if (closes) open.pop()
    else {
      const values = new Map(
        Array.from(tag.matchAll(/(\w+)\s*=\s*(["'])(.*?)\2/gs), ([, name, , value]) => [name, value]),
      )
      const sample: Sample = (field) => values.get(field)
      if (!isTransaction(sample) && !open.includes(true)) add(sample, tag, line)
      if (!tag.endsWith('/>')) open.push(!isTransaction(sample))
    }
  }
  return finished(log, 'JMeter XML')
}

/** A Transaction Controller sums up samples that are listed as well. */
function isTransaction(sample: Sample): boolean {
  return sample('rm')?.startsWith('Number of samples in transaction') === true
}

function sampleAdder(log: LogBuilder): (sample: Sample, written: string, line: number) => void {
  const timeOf = timeReader()
  return (sample, written, line) => {
    const [time, latency] = [timeOf(sample('ts')), wholeOf(sample('t')) / 1000]
    if (!(time > 0 && latency >= 0)) return log.skip(written, line)
    const [status = '', name = '', success] = [sample('rc'), sample('lb'), sample('s')]
    const succeeded = success ? /^(?:true|1|wahr|vrai)$/i.test(success) : !isFailure(status)
    log.requests.push({
      time,
      latency,
      users: wholeOf(sample('na')),
      succeeded,
      status,
      name,
      bytes: wholeOf(sample('by')),
      line,
    })
  }
}

/**
 * Completes the log. The test counts as a closed loop if its number of threads is known and rarely changes direction.
 */
function finished(log: LogBuilder, format: string): RequestLog {
  // Threads are counted when a sample ends, which is the order of the file.
  const bySecond = new Map(log.requests.map(({ time, latency, users }) => [Math.floor(time + latency), users]))
  const users = [...bySecond].sort(([a], [b]) => a - b).map(([, count]) => count)
  return log.finish(format, 'start', users.every((count) => count >= 0) && users.some(Boolean) && followsPlan(users))
}
