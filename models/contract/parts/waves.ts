import type { Findings } from './bottleneck.ts'
import { longestWait } from './overload.ts'

/** Share of its places up to which a part is not full in the mean. */
const notFull = 0.9
/** Mean wait from which on jobs are taken to come in waves, in times that they keep a place: that of M/M/1 is 9 where 90 % are taken. */
const long = 10

/** What a part has seen that is full at times only. */
export interface Waves {
  /** Mean times that a job keeps a place, and waits for one, s. */
  readonly held: number
  readonly wait: number
  /** Places with which hardly anybody waits for long: what a wave brings takes half of the time with twice as many. */
  readonly enough: number
}

/** What a part has seen of jobs that come many at once; undefined where it is full all the time, or nobody waits for long. */
export function waves(part: string, { graph, p, responses }: Findings): Waves | undefined {
  // Jobs that wait for a repair wait for that, and not for places.
  if (((p['faults'] ?? []) as readonly unknown[]).length > 0) return undefined
  const of = (metric: string): number => responses[`${part}.${metric}`] ?? NaN
  const { kind, scaling } = graph.get(part)!
  const present = Number(p[`${part}.${kind.places}`])
  const copies = scaling === undefined ? p[`${part}.copies`] : responses[scaling.mean]
  const taken = present * Number(copies ?? 1) * of('utilisation')
  const [held, wait] = [taken / of('calls'), of('meanWait')]
  // One whose places are taken by jobs that wait for others is full because of these.
  const isItself = of('working') >= notFull * of('utilisation')
  // Those that are refused keep no place, and nobody knows for how long the others do.
  if (of('failed') > 0) return undefined
  // Where one copy is full all the time, the jobs are shared out badly.
  if (!isItself || !(of('busiest') < notFull) || !(wait > long * held)) return undefined
  return { held, wait, enough: Math.ceil((present * wait) / (longestWait * held)) }
}
