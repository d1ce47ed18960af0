import { largest } from '../../../models/framework/values/extremes.ts'
import { hangs } from '../node/code-error.ts'
import { durationText, timeText } from './event-text.ts'
import { type Interest, isOpen, lastVisit, type Requests, type Step, took, type TracedRequest } from './requests.ts'

/** Steps that are shown of the start and of the end of a long request, and kinds of waits at the end of a run. */
const shown = { first: 8, last: 12, waits: 6, characters: 120 }

const titles: Readonly<Record<Interest, string>> = {
  failed: 'The first request that failed',
  slowest: 'The slowest request',
  unanswered: 'The oldest unanswered request',
  last: 'The request for which the code ran last',
}

/**
 * What a request has waited for, and what was still being waited for when the run ended.
 * @param now that end, s
 */
export function storyOf(requests: Requests, interest: Interest, now: number): string {
  const { counts, unanswered, background } = requests
  const found = requests.find(interest, now)
  const summary = `Requests in the code: ${counts.all - counts.failed} succeeded, ${counts.failed} failed, ${unanswered} unanswered at the end.`
  const inBackground = background.map((step) => [timeText(step.begin.time), step.begin.copy, ...cells(step)])
  const told =
    found !== undefined
      ? requestLines(found[0], found[1], now)
      : titled('What the code did last, for no request in flight:', inBackground)
  const open = titled(`Still waited for at ${timeText(now)}:`, waitRows([...requests.waits.values()]))
  return [summary, ...told, ...open].join('\n')
}

function requestLines(request: TracedRequest, interest: Interest, now: number): string[] {
  const { steps, visits } = request
  const { begin } = visits[0]!
  const last = lastVisit(request)
  const after = (time: number): string => `+${durationText(time - begin.time)}`
  const isSpread = steps.some((step) => step.begin.copy !== begin.copy)
  const row = (time: number, copy: string, rest: string[]): string[] => [after(time), isSpread ? copy : '', ...rest]
  // What takes no time is mostly the plumbing of sockets and streams.
  const rows = steps
    .slice(1)
    .filter((step) => step.begin.kind !== 'timer' || step.begin.text !== '0 ms')
    .map((step) => row(step.begin.time, step.begin.copy, cells(step, last.end?.time)))
  const left = rows.length - shown.first - shown.last
  if (left > 1) rows.splice(shown.first, left, ['...', '', `${left} more`])
  const { end } = last
  if (end !== undefined)
    rows.push(row(end.time, end.copy, [end.kind === 'crash' ? 'its copy crashes' : `ends with ${end.text}`]))
  const lines = titled(
    `${titles[interest]}: number ${begin.request} (${begin.text}), at ${begin.copy} from ${timeText(begin.time)}, for ${durationText(took(request, now))}`,
    rows.length > 0 ? rows : [['+0 ms', '', 'no call, timer or log line']],
  )
  const isWaiting = steps.some((step) => step.begin.wait !== undefined && isOpen(step))
  if (interest !== 'unanswered' || isWaiting) return lines
  return [...lines, '  It has no call or timer left: it waits for a promise or an event that other code has to settle.']
}

/**
 * What was begun, how it has ended, and where.
 * @param answered when its request has ended, s
 */
function cells({ begin, end }: Step, answered = Infinity): string[] {
  const { kind, text, place = '' } = begin
  const [line = ''] = text.split('\n', 1)
  const what = `${kind} ${line.length > shown.characters ? `${line.slice(0, shown.characters)}...` : line}`
  if (kind === 'log') return [what, place]
  if (kind === 'timer' && (end?.time ?? Infinity) > answered) return [`${what} -> outlasts the request`, place]
  if (end === undefined) return [`${what} -> still waiting`, place]
  // An answer repeats the name of the part.
  const outcome = end.kind === 'answer' ? end.text.replace(/^\S+: /, '') : end.kind === 'response' ? end.text : end.kind
  const lasted = end.kind === 'fired' ? '' : ` after ${durationText(end.time - begin.time)}`
  return [`${what} -> ${outcome}${lasted}${end.time > answered ? ', too late' : ''}`, place]
}

/** Waits by their part and place, the calls first. */
function waitRows(waits: readonly Step[]): string[][] {
  const groups = new Map<string, { first: Step['begin']; count: number }>()
  for (const { begin } of waits) {
    const key = `${begin.kind === 'call' ? begin.text.split(':', 1)[0] : ''} ${begin.place}`
    if (!groups.has(key)) groups.set(key, { first: begin, count: 0 })
    groups.get(key)!.count++
  }
  const rows = [...groups.values()]
    .toSorted((a, b) => a.first.kind.localeCompare(b.first.kind, 'en') || b.count - a.count)
    .map(({ first: { kind, text, time, place = '' }, count }) => [
      count === 1 ? `1 ${kind}` : `${count} ${kind}s`,
      `${count === 1 ? '' : 'the oldest '}since ${timeText(time)}: ${text.slice(0, shown.characters)}`,
      place,
    ])
  return rows.length <= shown.waits
    ? rows
    : [...rows.slice(0, shown.waits), ['...', `${rows.length - shown.waits} more places`]]
}

/** A title above rows in columns; nothing without rows. */
function titled(title: string, rows: readonly (readonly string[])[]): string[] {
  if (rows.length === 0) return []
  const width = (column: number): number =>
    largest(rows.map((row) => (column < row.length - 1 ? row[column]!.length : 0)))
  const aligned = (cell: string, column: number): string =>
    cell === '' && width(column) === 0 ? '' : `  ${cell.padEnd(width(column))}`
  return [title, ...rows.map((row) => row.map(aligned).join('').trimEnd())]
}

/** Which request explains the error that has ended a run. */
export const interestIn = (error: string): Interest =>
  Object.values(hangs).some((hang) => error.includes(hang)) ? 'unanswered' : 'last'
