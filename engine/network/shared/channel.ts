import { Order } from '../../time/order.ts'
import { backoffOf } from './backoff.ts'
import type { MediumRecord } from './medium-record.ts'
import type { AlohaOptions, CsmaOptions } from './shared-medium-options.ts'
import type { Access, Frame, MediumStation } from './station.ts'

/** Part of a frame time by which two times may differ that are meant to be the same. */
const rounding = 1e-9

/** A transmission, which is heard as long as it takes, and a latency later. */
interface Signal {
  /** Undefined: one of very many who are not simulated. */
  readonly sender: MediumStation | undefined
  /** When it begins and ends at the sender, seconds. */
  readonly start: number
  readonly end: number
}

/** ALOHA and carrier sensing: nobody notices a collision before the end of the frame. */
export function channel(medium: MediumRecord, options: AlohaOptions | CsmaOptions): Access {
  const { sim, collided } = medium
  const csma = options.access === 'csma' ? options : undefined
  const slotTime = options.access === 'aloha' ? options.slotTime : undefined
  const { latency = 0, persistence, sensing = 'unslotted' } = csma ?? {}
  const backoff = backoffOf(sim, options)
  /** Length of the slots with which all begin, seconds; undefined: they begin at any time. */
  const slot = sensing === 'unslotted' ? slotTime : latency
  /** In what stations count their waits, seconds: the longest frame so far, and a slot at least. */
  let unit = slotTime ?? latency
  /** Who has begun to send last. */
  let last: Frame | undefined
  /** When all that is on the medium will have ended, seconds. */
  let endsAt = -Infinity
  /** What somebody still hears, or will, in the order in which it began. */
  let signals: Signal[] = []
  /** What is sent as soon as those who have it hear nothing any more, by that time in seconds. */
  const turns = new Map<number, Frame[]>()

  function offer(frame: Frame): void {
    if (frame.isGone || (sensing === 'when-ready' && holdsBack(frame))) return
    const start = nextStart(sim.now)
    if (start > sim.now) sim.scheduleAt(start, () => begin(frame))
    else begin(frame)
  }

  /** When somebody may begin to send who is ready at a time, seconds. */
  function nextStart(time: number): number {
    return slot === undefined ? time : Math.ceil(time / slot - rounding) * slot
  }

  function begin(frame: Frame): void {
    if (csma === undefined || !holdsBack(frame)) send(frame)
  }

  /**
   * Until when somebody who is about to send hears others without a break, seconds; now when nobody is heard. Who has sent itself waits until the
   * others have heard the end of that, however short it was.
   */
  function heardUntil({ time, sender }: Frame): number {
    const { now } = sim
    const tiny = rounding * time
    const lasting = signals.filter(({ end }) => now < end + latency - tiny)
    let until = now
    for (const { end, sender: other } of lasting)
      if (sender !== undefined && other === sender) until = Math.max(until, end + latency)
    for (const { start, end } of lasting) if (until >= start + latency - tiny) until = Math.max(until, end + latency)
    return until
  }

  /** Has a frame wait if its station hears somebody. */
  function holdsBack(frame: Frame): boolean {
    const until = heardUntil(frame)
    if (until === sim.now) return false
    if (persistence !== 'non-persistent') sendAt(nextStart(until), frame)
    // This slot is gone for it.
    else tryAgain(frame, slot ?? 0)
    return true
  }

  function sendAt(time: number, frame: Frame): void {
    const others = turns.get(time)
    if (others !== undefined) return void others.push(frame)
    const frames = [frame]
    turns.set(time, frames)
    sim.scheduleAt(time, () => {
      turns.delete(time)
      for (const each of frames) send(each)
    })
  }

  function send(frame: Frame): void {
    if (frame.isGone) return
    // Of those on the medium only the last may not have met with another one yet.
    frame.isHit = sim.now < endsAt - rounding * frame.time
    if (frame.isHit && last !== frame) last!.isHit = true
    if (csma !== undefined) {
      signals = signals.filter(({ end }) => end + latency > sim.now)
      signals.push({ sender: frame.sender, start: sim.now, end: sim.now + frame.time })
    }
    last = frame
    endsAt = Math.max(endsAt, sim.now + frame.time)
    unit = Math.max(unit, frame.time)
    // Nobody waits for the end of what is lost already, and of nobody in particular.
    if (frame.isHit && frame.sender === undefined) collided.increment()
    // Ahead of what begins in the next slot.
    else sim.schedule(frame.time, () => finish(frame), Order.before)
  }

  function finish(frame: Frame): void {
    if (frame.isGone) return
    if (!frame.isHit) return frame.arrive()
    collided.increment()
    tryAgain(frame, 0)
  }

  /** @param missed how long it has to wait in any case, seconds */
  function tryAgain(frame: Frame, missed: number): void {
    if (frame.sender === undefined || !frame.sender.fail(backoff.attemptLimit)) return
    const pause = backoff.pause(frame.tries, unit, true)
    // A station may leave for having failed.
    if (!frame.isGone) sim.schedule(missed + pause, () => offer(frame))
  }

  return { latency, longest: slotTime === undefined ? Number.MAX_VALUE : slotTime * (1 + rounding), offer }
}
