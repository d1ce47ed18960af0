import type { CodeEvent } from '../node/trace.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/** A time of the run, to the microsecond: `1.25 s`. */
export const timeText = (time: number): string => `${Number(time.toFixed(6))} s`

/**
 * A duration, to four digits: `12.5 ms`.
 * @param time s
 */
export const durationText = (time: number): string =>
  time < 10 ? `${toDigits(Number((1000 * time).toFixed(3)), 4)} ms` : `${toDigits(time, 4)} s`

/** Whether an event belongs to a request from clients. Background work has no `enteredAt`, or a negative one. */
export const isOfRequest = ({ enteredAt = -1 }: CodeEvent): boolean => enteredAt >= 0

/** An event on one line: `0.25 s  checkout.2  request 7  call #12 payment: GET /charge/7  (checkout.ts:4)`. */
export function eventLine(event: CodeEvent): string {
  const { time, copy, request, kind, text, wait, place } = event
  const whose = isOfRequest(event) ? `request ${request}` : 'background'
  const what = `${kind}${wait === undefined ? '' : ` #${wait}`} ${text.replaceAll('\n', '\\n')}`.trimEnd()
  return `${timeText(time)}  ${copy}  ${whose}  ${what}${place === undefined ? '' : `  (${place})`}`
}

/** The error of a run, without the model and all its parameters. */
export const errorText = (error: string): string =>
  error.replace(/^Model ".*? at t=(\S+) s(?: failed)?: /s, (_, time: string) => `at ${timeText(Number(time))}, `)
