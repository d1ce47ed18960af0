import { fullUtilisation, hotFactor } from '../../../models/framework/systems/capacity/bottleneck.ts'
import { figure, perCent } from '../../../analysis/chart/amounts.ts'
import type { Measured } from './measured.ts'

/** One of two amounts that are compared. */
export interface Bar {
  readonly label: string
  readonly value: number
  readonly text: string
  /** Whether it is more than can be handled. */
  readonly isTooMuch?: boolean
}

/** Why a system works or does not, in words and two bars. */
export interface Reason {
  /** The part that it is about. */
  readonly part?: string
  /** Whether that part lacks capacity, so that less load would help it. */
  readonly isFull?: boolean
  /** Present if the cause is the service time of that part, which no size shortens. */
  readonly isServiceTime?: true
  /** Parts whose permanent overload it already describes. */
  readonly coveredParts?: readonly string[]
  /** Present if it describes the overload of its part during a peak or a fault. */
  readonly coversPeak?: true
  /** Set if the runs miss the objective only because they have no value of one of its metrics. */
  readonly isUnmeasured?: true
  /** For an objective that is met: whether its sentences give the share of calls that its part rejects. */
  readonly statesRejections?: boolean
  readonly headline: string
  /** Undefined sentences do not apply. */
  readonly sentences: readonly (string | undefined)[]
  readonly bars: readonly Bar[]
}

/**
 * Calls that arrive against others.
 * @param at the name of the part, if it is not the one that the headline names
 */
export function callBars(arriving: number, label: string, other: number, at?: string): Bar[] {
  if (!Number.isFinite(arriving + other) || arriving === 0) return []
  const bar = (words: string, value: number): Bar => ({ label: words, value, text: `${figure(value)}/s` })
  const first = bar(at === undefined ? 'Calls that arrive' : `Calls to ${at}`, arriving)
  return [{ ...first, isTooMuch: arriving >= other }, bar(label, other)]
}

/** `12 servers`, of all copies. */
export function slotsInWords(seen: Measured, part: string): string {
  const { kind, flow } = seen.node(part)
  const places = flow.limits === undefined ? (kind.places ?? 'servers') : 'copies'
  const noun = { size: 'slot', copies: 'copy', consumers: 'consumer', partitions: 'partition' }[places] ?? 'server'
  const slots = Math.round(flow.limits === undefined ? seen.slots(part) : seen.copies(part))
  return slots === 1 ? `single ${noun}` : `${figure(slots, 15)} ${noun.replace(/y$/, 'ie')}s`
}

/** `12 servers handle 300`, or `can handle`. */
export function handles(seen: Measured, part: string, calls: number, isSpare = false): string {
  const verb = isSpare ? 'can handle' : slotsInWords(seen, part).startsWith('single') ? 'handles' : 'handle'
  return `${slotsInWords(seen, part)} ${verb} ${figure(calls)}`
}

/** `CPU limit` for `web.cpu`, `connections to Redis` for `web.pools.redis`. */
export function limitName(seen: Measured, parameter: string): string {
  const [, key, to] = parameter.split('.')
  return to === undefined ? key!.replace('cpu', 'CPU limit') : `connections to ${seen.name(to)}`
}

/** Whether one copy of a part is much busier than the average. */
export const isHot = (seen: Measured, part: string): boolean =>
  seen.highestUtilisation(part) > hotFactor * seen.metric(part, 'utilisation')

/** The busiest copy of a part against the average. */
export function copyBars(seen: Measured, part: string): Bar[] {
  const busiest = seen.highestUtilisation(part)
  const mean = seen.metric(part, 'utilisation')
  return [
    { label: 'Busiest copy', value: busiest, text: perCent(busiest), isTooMuch: busiest >= fullUtilisation },
    { label: 'Average copy', value: mean, text: perCent(mean) },
  ]
}
