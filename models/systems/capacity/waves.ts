import type { Findings } from './bottleneck.ts'
import { longestWait } from './overload.ts'
import { sizeSeen } from './size-seen.ts'

/** Utilisation below which a part is not full on average. */
const notFull = 0.9
/** Mean wait, in holding times, above which arrivals count as bursty: that of M/M/1 at 90 % load is 9. */
const long = 10

/** Measurements of a part that saturates only during bursts. */
export interface Waves {
  /** Mean holding time of a slot, and mean wait for one, s. */
  readonly held: number
  readonly wait: number
  /** Slots at which hardly any job waits long: twice as many clear a burst in half the time. */
  readonly enough: number
}

/** The bursts at a part; undefined if it is always full, or no job waits long. */
export function waves(part: string, findings: Findings): Waves | undefined {
  const { graph, p, responses } = findings
  // Jobs that wait for a repair wait for that, and not for places.
  if (((p['faults'] ?? []) as readonly unknown[]).length > 0) return undefined
  const of = (metric: string): number => responses[`${part}.${metric}`] ?? NaN
  const { scaling } = graph.get(part)!
  const { present } = sizeSeen(part, findings)
  const copies = scaling === undefined ? p[`${part}.copies`] : responses[scaling.mean]
  const taken = present * Number(copies ?? 1) * of('utilisation')
  const [held, wait] = [taken / of('calls'), of('meanWait')]
  // One whose places are taken by jobs that wait for others is full because of these.
  const isItself = of('working') >= notFull * of('utilisation')
  // Rejected jobs hold no slot, so the holding time of the others is unknown.
  if (of('failed') > 0) return undefined
  // Where one copy is full all the time, the jobs are shared out badly.
  if (!isItself || !(of('busiest') < notFull) || !(wait > long * held)) return undefined
  return { held, wait, enough: Math.ceil((present * wait) / (longestWait * held)) }
}
