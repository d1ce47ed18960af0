import type { RunRecord } from '../../../analysis/record.ts'
import type { CodeEvent } from '../../../runtime/node/trace.ts'
import { errorText, eventLine } from './event-text.ts'
import type { ObservedRun } from './observed-run.ts'

/** Metrics that are named where they differ. */
const named = 3

const isSame = (a: CodeEvent, b: CodeEvent | undefined): boolean =>
  a.time === b?.time &&
  a.kind === b.kind &&
  a.text === b.text &&
  a.copy === b.copy &&
  a.request === b.request &&
  a.place === b.place

/**
 * Where two runs first differ, and what that does to their results.
 * @returns lines, of which the first continues a sentence about the two; undefined if they are the same
 */
export function differenceOf(first: ObservedRun, second: ObservedRun): string[] | undefined {
  const [a, b] = [first.events, second.events]
  const results = ofResults(first.record, second.record)
  const unequal = a.findIndex((event, i) => !isSame(event, b[i]))
  if (unequal < 0 && a.length === b.length) {
    if (results === undefined) return undefined
    return [a.length === 0 ? 'differ.' : `differ, but not in the first ${a.length} events of the code.`, results]
  }
  const at = unequal < 0 ? a.length : unequal
  const place = a[at]?.place ?? b[at]?.place ?? placeBefore(a, at) ?? placeBefore(b, at)
  const line = (event: CodeEvent | undefined): string => (event === undefined ? 'nothing more' : eventLine(event))
  return [
    `first differ${place === undefined ? '' : ` ${(a[at]?.place ?? b[at]?.place) === undefined ? 'after' : 'at'} ${place}`}:`,
    ...(at > 0 ? [`  both    ${line(a[at - 1])}`] : []),
    `  first   ${line(a[at])}`,
    `  second  ${line(b[at])}`,
    results ?? 'Their fingerprints and metrics are the same.',
  ]
}

/** Of an event that has no place itself: that of the wait that it ends, or else the last of its request. */
function placeBefore(events: readonly CodeEvent[], at: number): string | undefined {
  const { wait, request, copy } = events[at] ?? {}
  const isRelated = (one: CodeEvent): boolean =>
    wait === undefined ? one.request === request && one.copy === copy : one.wait === wait
  return events.slice(0, at).findLast((one) => one.place !== undefined && isRelated(one))?.place
}

function ofResults(a: RunRecord, b: RunRecord): string | undefined {
  const ending = ({ error }: RunRecord): string => (error === undefined ? 'no error' : `"${errorText(error)}"`)
  if (a.error !== b.error) return `The first ends with ${ending(a)}, the second with ${ending(b)}.`
  const metrics = Object.keys(a.responses).filter((name) => !Object.is(a.responses[name], b.responses[name]))
  if (metrics.length === 0)
    return a.fingerprint === b.fingerprint ? undefined : 'Their fingerprints differ; their metrics are the same.'
  const more = metrics.length > named ? ` and ${metrics.length - named} more` : ''
  return `Their metrics differ: ${metrics.slice(0, named).join(', ')}${more}.`
}
