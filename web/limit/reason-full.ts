import { capitalPart, count, figure, share, thePart } from './amounts.ts'
import { faultOf, lessCapacity, moreCalls, waitedFor } from './causes.ts'
import type { Measured } from './measured.ts'
import { callBars, handles, type Reason, slotsInWords } from './reason-types.ts'

/** A copy is hot if it is this many times as busy as the average. */
const hot = 1.3

/** Why a system with full parts misses its objective. @param full callers first */
export function whyFull(seen: Measured, full: readonly string[]): Reason {
  // Calls pile up at the first full part, and the last one that it waits for keeps it full.
  const front = full.find((one) => seen.hasBacklog(one) || seen.rejected(one) > 0.01) ?? full[0]!
  const isQueue = (one: string): boolean => seen.kindOf(one) === 'queue'
  const waitsFor = (one: string): boolean =>
    one === front ||
    !seen.behind(front).some((between) => between !== front && isQueue(between) && seen.behind(between).includes(one))
  const last = full.findLast((one) => seen.behind(front).includes(one) && waitsFor(one))!
  const part = seen.kindOf(last) === 'bulkhead' && waitedFor(seen, front) !== undefined ? front : last
  if (seen.busiest(part) > hot * seen.of(part, 'utilisation')) return hotCopy(seen, part)
  const arriving = seen.arriving(front)
  const bars = callBars(arriving, 'Calls it handles', seen.capacity(front), part === front ? undefined : front)
  const reason = { part, isFull: true, headline: `${capitalPart(part)} is the bottleneck.`, bars }
  if (part !== front) {
    const busy = `It is ${share(seen.of(part, 'utilisation'))} busy, and the ${slotsInWords(seen, front)} of ${thePart(front)} wait for it.`
    const left = `${capitalPart(front)} handles ${figure(seen.capacity(front))} of ${figure(arriving)} calls per second${outcome(seen, front)}.`
    return { ...reason, sentences: [faultOf(seen, part), busy, moreCalls(seen, part), left] }
  }
  const slow = waitedFor(seen, part)
  const waiting = share(1 - seen.of(part, 'working') / seen.of(part, 'utilisation'))
  const more = moreCalls(seen, part)
  const capacity = `Its ${handles(seen, part)}`
  const isAbove = arriving > seen.capacity(part)
  const against = more?.includes(` ${figure(arriving)} `)
    ? capacity
    : `${figure(arriving)} calls per second arrive. ${capacity}`
  return {
    ...reason,
    ...(slow !== undefined && { headline: `${capitalPart(part)} is full of calls that wait for ${thePart(slow)}.` }),
    sentences: [
      faultOf(seen, slow ?? part),
      slow && `${waiting} of its busy time is spent waiting.`,
      more,
      lessCapacity(seen, part),
      `${against}${isAbove ? outcome(seen, part) : `, so it is ${share(seen.of(part, 'utilisation'))} busy and calls queue`}.`,
    ],
  }
}

/** What becomes of the calls that are too many, as the end of a sentence. */
function outcome(seen: Measured, part: string): string {
  const rejected = seen.rejected(part)
  if (rejected > 0.01) return `, so ${share(rejected)} are rejected`
  return seen.hasBacklog(part) && seen.arriving(part) > seen.capacity(part) ? ', so the queue keeps growing' : ''
}

function hotCopy(seen: Measured, part: string): Reason {
  const [busiest, mean] = [seen.busiest(part), seen.of(part, 'utilisation')]
  const router = seen.before(part).find((one) => seen.p[`${one}.policy`] === 'hash')
  const rejected = seen.rejected(part)
  return {
    part,
    isFull: true,
    headline: `The busiest copy of ${thePart(part)} is the bottleneck.`,
    sentences: [
      faultOf(seen, part),
      router && `${capitalPart(router)} sends all calls for a key to the same copy.`,
      `That copy is ${share(busiest)} busy, and the average of the ${count(seen.copies(part), 'copies')} is ${share(mean)}.`,
      rejected > 0.01 ? `${share(rejected)} of all calls are rejected.` : undefined,
    ],
    bars: [
      { label: 'Busiest copy', value: busiest, text: share(busiest), isTooMuch: true },
      { label: 'Average copy', value: mean, text: share(mean) },
    ],
  }
}
