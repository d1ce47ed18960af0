// The texts in the live diagram of a system: the load and state of each part, and the rates on each wire (call).

import { counted, duration, figure, rate, wholePerCent } from '../words/amounts.ts'
import type { Box } from './boxes.ts'
import { type Flow, isFull, type Load, type Loads, type PartLoad, utilisationOf } from './loads.ts'

/** Whole jobs. */
const jobs = (mean: number): string => figure(Math.round(mean))

/** `40 % busy`, `Full`, or `12 busy` where there is no limit. */
export function loadInWords(load: Load): string {
  if (load.isDown) return 'Down'
  if (isFull(load)) return 'Full'
  return load.servers > 0 ? `${wholePerCent(utilisationOf(load))} busy` : `${jobs(load.busy)} busy`
}

export const hasQueue = ({ queue }: Load): boolean => queue >= 0.5

export const queueInWords = (load: Load): string => (hasQueue(load) ? `${jobs(load.queue)} waiting` : 'No queue')

/** `52 running, 12 waiting`: the batch of an LLM server, or of all its copies, and its queue. */
export const batchInWords = (load: Load): string =>
  `${jobs(load.batch)} running${hasQueue(load) ? `, ${queueInWords(load)}` : ''}`

/** The time in which a queue would be worked off at the present pace; empty if that is below a second, or unknown. */
export function waitInWords({ kind }: Box, { queue, ended, failed }: Load): string {
  // Calls that are rejected, and those that a message queue accepts, end without leaving the queue.
  const isKnown = kind !== 'queue' && failed < ended / 100
  return isKnown && queue >= Math.max(1, ended) ? duration(queue / ended, 2) : ''
}

/** What a part without servers is doing, if that is worth a word: `open`, `2 starting`. */
export function stateInWords(box: Box, { parts }: Loads): string {
  const load = parts.get(box.name)
  if (load === undefined || box.servers > 0) return ''
  // By kind: the copies that an autoscaler has or is starting, the open breakers, or the servers taken out.
  const level = Math.round(load.level)
  if (box.kind === 'autoscaler') {
    const starting = level - (parts.get(box.watches[0] ?? '')?.copies.length ?? level)
    return starting > 0 ? `${starting} starting` : ''
  }
  if (level === 0)
    return hasQueue(load) ? `${jobs(load.queue)} ${box.kind === 'retry' ? 'backing off' : 'waiting'}` : ''
  if (box.kind !== 'circuit-breaker') return `${level} taken out`
  return box.copies === 1 ? 'open' : `${level} of ${box.copies} open`
}

/** Its setting, after the number of its copies where it has several. */
export function settingLine({ copies, isScaled, words, servers }: Box, load: PartLoad | undefined): string {
  if (copies === 1 && !isScaled) return words
  const many = counted(load?.copies.length ?? copies, 'copies')
  return servers > 0 && /^\d/.test(words) && servers < Infinity
    ? `${many} × ${words.split(', ')[0]}`
    : `${many}, ${words}`
}

/** The numbers on a wire. */
export interface FlowWords {
  readonly calls: string
  readonly isRepeating: boolean
  /** The rate of answers, and what kind they are. */
  readonly answers: readonly [rate: string, kind: string]
  readonly isBad: boolean
}

/** A share of calls from which on their repetition or failure is named. */
export const notable = 0.05

/** Names the successes on the wire of clients, and elsewhere what goes wrong most. */
export function flowInWords(flow: Flow, isFromClients: boolean, digits: number): FlowWords {
  const { calls, repeated, answers, failures, late } = flow
  const isBad = failures + late > notable * (answers + failures + late) || answers < notable * calls
  const [value, kind] =
    isFromClients || !isBad || failures + late === 0
      ? [answers, 'succeed']
      : late > failures
        ? [late, 'too late']
        : [failures, 'fail']
  return {
    calls: rate(calls, digits),
    isRepeating: repeated > notable * calls,
    answers: [rate(value, digits), kind],
    isBad,
  }
}
