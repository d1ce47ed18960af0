import { secondsSince1970 } from '../../../models/contract/data/time-scale.ts'
import { distinctLoads } from './loads/repeated-loads.ts'
import { loadsOfLog } from './loads/request-loads.ts'
import type { RequestLog } from './logs/request-log.ts'
import type { Measurements } from './measured-load.ts'
import { MeasurementError } from './measurement-error.ts'
import { locustHistory, locustStatistics } from './summaries/locust.ts'

/** What a file holds: single requests, or loads. */
export type Source = RequestLog | Measurements

const isLog = (source: Source): source is RequestLog => !('loads' in source)
const isAccessLog = ({ format }: RequestLog): boolean => format.endsWith('access log')

/** The measurements of several files. Access logs are joined, as parts of one log; each file of a load tester has its own loads. */
export function combined(sources: readonly Source[]): Measurements {
  const notes: string[] = []
  const logs = withoutCopies(sources.filter(isLog), notes)
  const accessLogs = logs.filter(isAccessLog)
  const hasHistory = sources.some(({ format }) => format === locustHistory)
  if (hasHistory && sources.some(({ format }) => format === locustStatistics))
    notes.push("Locust's history is used, and not its statistics of the whole test.")
  const all = [
    ...(accessLogs.length > 0 ? [loadsOfLog(joined(accessLogs))] : []),
    ...logs.filter((log) => !isAccessLog(log)).map(loadsOfLog),
    ...sources.flatMap((source) => (isLog(source) || (hasHistory && source.format === locustStatistics) ? [] : source)),
  ]
  const { requests } = all[0]!
  return {
    format: [...new Set(all.map(({ format }) => format))].join(', '),
    loads: distinctLoads(all.flatMap(({ loads }) => loads)),
    ...(all.length === 1 && requests !== undefined && { requests }),
    notes: [...new Set([...notes, ...all.flatMap((one) => one.notes)])],
  }
}

/** @throws MeasurementError for logs of the same time, in different formats, which would count requests twice */
function withoutCopies(logs: readonly RequestLog[], notes: string[]): RequestLog[] {
  const kept: RequestLog[] = []
  for (const log of logs) {
    const others = kept.filter((other) => overlap(log, other))
    const copy = others.find((other) => areEqual(log, other))
    const rival = others.find((other) => other.format !== log.format)
    if (copy !== undefined) notes.push(`${log.path} has the same requests as ${copy.path} and is left out.`)
    else if (rival !== undefined)
      throw new MeasurementError(log.path, `covers the same time as ${rival.path}; give one file for each test`)
    else {
      const outcome = isAccessLog(log) ? 'their requests are added up' : 'each is read as a test of its own'
      if (others.length > 0) notes.push(`${others[0]!.path} and ${log.path} cover the same time; ${outcome}.`)
      kept.push(log)
    }
  }
  return kept
}

/** Whether two logs share most of the shorter one's time. Times that count from the start of a test say nothing of that. */
function overlap(a: RequestLog, b: RequestLog): boolean {
  const [from, to] = [0, -1].map((i) => [a.requests.at(i)!.time, b.requests.at(i)!.time]) as [number[], number[]]
  const shared = Math.min(to[0]!, to[1]!) - Math.max(from[0]!, from[1]!)
  return secondsSince1970(to[0]!) > 0 && shared > Math.max(1, Math.min(to[0]! - from[0]!, to[1]! - from[1]!) / 2)
}

function areEqual(a: RequestLog, b: RequestLog): boolean {
  return a.requests.length === b.requests.length && a.requests.every(({ time }, i) => time === b.requests[i]!.time)
}

function joined(logs: readonly RequestLog[]): RequestLog {
  const first = logs[0]!
  if (logs.length === 1) return first
  return {
    ...first,
    path: `${first.path} and ${logs.length - 1} more`,
    requests: logs.flatMap(({ requests }) => requests).sort((a, b) => a.time - b.time),
    notes: logs.flatMap(({ notes }) => notes),
  }
}
