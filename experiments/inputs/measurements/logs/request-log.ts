import { RandomStream } from '../../../../engine/index.ts'
import { MeasurementError } from '../measured-load.ts'

/** A request in a log. Numbers that the log does not have are NaN. */
export interface LoggedRequest {
  /** Seconds since 1970: as logged while the file is read, and of the arrival in a `RequestLog`. */
  time: number
  /** s */
  latency: number
  /** Concurrent users at that time. */
  users: number
  readonly succeeded: boolean
  readonly status: string
  /** Its path, or its name in the load test. */
  readonly name: string
  readonly bytes: number
  readonly line: number
}

/** A file that lists single requests. */
export interface RequestLog {
  readonly path: string
  readonly format: string
  /** In the order of arrival. */
  readonly requests: readonly LoggedRequest[]
  /** Whether a number of users made the requests, each waiting for its response. */
  readonly isClosed: boolean
  /** Whether the file has whole seconds only, so that the times within each second are random. */
  readonly isCoarse: boolean
  readonly notes: readonly string[]
}

/** Server errors, time-outs, rejections for overload, and nginx's code for a client that gave up. */
export function isFailure(status: string): boolean {
  const code = Number(status)
  return code >= 500 || code === 408 || code === 429 || code === 499 || (code === 0 && status !== '')
}

/** Collects the requests of a file, and the lines that cannot be read. */
export class LogBuilder {
  readonly requests: LoggedRequest[] = []
  readonly notes: string[] = []
  private readonly path: string
  private skipped = 0
  private firstSkipped = { written: '', line: 0 }

  constructor(path: string) {
    this.path = path
  }

  skip(written: string, line: number): void {
    if (this.skipped++ === 0) this.firstSkipped = { written: written.slice(0, 100), line }
  }

  /**
   * @param logged whether the time of a line is the start or the end of its request
   * @throws MeasurementError where most lines could not be read
   */
  finish(format: string, logged: 'start' | 'end', isClosed = false): RequestLog {
    const { path, requests, notes, skipped } = this
    const { written, line } = this.firstSkipped
    if (skipped > requests.length) {
      const problem = `${skipped} lines cannot be read as ${format}, such as ${JSON.stringify(written)}`
      throw new MeasurementError(`${path}:${line}`, `${problem}; use the file as the tool wrote it`)
    }
    if (requests.length === 0) throw new MeasurementError(path, `this ${format} has no requests`)
    if (skipped === 1) notes.push(`${path}:${line} cannot be read as a request and is left out.`)
    if (skipped > 1)
      notes.push(`${path}: ${skipped} lines cannot be read as requests and are left out, first line ${line}.`)
    const isCoarse = requests.every(({ time }) => Number.isInteger(time))
    // Given their number, Poisson arrivals are uniform within a second. At its start they would be one burst.
    const stream = new RandomStream('measurements', 'within a second')
    for (const request of requests) {
      if (isCoarse) request.time += stream.uniform(0, 1)
      if (logged === 'end') request.time -= request.latency || 0
    }
    return { path, format, requests: requests.sort((a, b) => a.time - b.time), isClosed, isCoarse, notes }
  }
}

/** Whether a number of users follows a plan, as in a closed loop. In an open loop it goes up and down with the latency. */
export function followsPlan(users: readonly number[]): boolean {
  let [turns, direction] = [0, 0]
  for (let i = 1; i < users.length; i++) {
    const step = Math.sign(users[i]! - users[i - 1]!)
    if (step * direction < 0) turns++
    direction = step || direction
  }
  return turns <= 1 + users.length / 20
}

/** Names of the fields of a request, in small letters without marks, the best first. */
const names = {
  time: [
    /^msec$/,
    /^(?:request)?(?:start|arrival)(?:time|ed|edat|utc)?(?:[mun]?s)?$/,
    /^(?:timestamp|ts|time)(?:[mun]?s|iso8601|local|utc)?$/,
    /^(?:datetime|date|end(?:time)?)$/,
  ],
  latency: [
    /^(?:http)?(?:requesttime|reqtime|rt)(?:in)?(?:[mun]?s|[mu]?sec|\w*seconds)?$/,
    /^(?:request|response|http)?(?:latency|duration|elapsed|responsetime|timetaken)(?:in)?(?:[mun]?s|[mu]?sec|\w*seconds)?$/,
    /^upstreamresponsetime$/,
  ],
  status: [/^(?:http|res|response|downstream)?(?:status|statuscode|code)$/],
  success: [/^(?:success|succeeded|ok)$/],
  name: [/^(?:req|request)?(?:path|uri|url)$/, /^(?:request|endpoint|route|label|name)$/],
  bytes: [/^(?:body)?bytes(?:sent)?$|^size$/],
}

/** Where a log has the fields of a request: the place among its names, or -1. */
export type LogFields = Readonly<Record<keyof typeof names, number>>

export function logFields(written: readonly string[]): LogFields {
  const bare = written.map((name) =>
    name
      .toLowerCase()
      .replace(/[µμ]/, 'u')
      .replace(/[^a-z\d]/g, ''),
  )
  const placeOf = (forms: readonly RegExp[]): number =>
    forms.map((form) => bare.findIndex((name) => form.test(name))).find((place) => place >= 0) ?? -1
  return Object.fromEntries(Object.entries(names).map(([field, forms]) => [field, placeOf(forms)])) as LogFields
}
