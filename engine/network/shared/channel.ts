import { Order } from '../../time/order.ts'
import { type Access, backoffOf, type Frame, type MediumStation } from './station.ts'
import type { MediumRecord } from './medium-record.ts'
import type { AlohaOptions, CsmaOptions } from './shared-medium-options.ts'

/** Part of a frame time by which two times may differ that are meant to be the same. */
const rounding = 1e-9

/** A transmission, which other stations hear one latency later. */
interface Signal {
  /** The sending station; undefined for background traffic from stations that are not simulated. */
  readonly sender: MediumStation | undefined
  /** When it begins and ends at the sender, seconds. */
  readonly start: number
  readonly end: number
}

/** What is sent at one moment by those who have waited for it. */
interface DeferredFrames {
  /** Seconds. */
  readonly time: number
  readonly frames: Frame[]
}

/** ALOHA and carrier sensing: nobody notices a collision before the end of the frame. */
export class Channel implements Access {
  readonly latency: number
  readonly longest: number
  private readonly medium: MediumRecord
  private readonly backoff: ReturnType<typeof backoffOf>
  private readonly sensesCarrier: boolean
  private readonly sensesWhenReady: boolean
  private readonly isPersistent: boolean
  /** Length of the slots with which all begin, seconds; undefined: they begin at any time. */
  private readonly slot: number | undefined
  /** In what stations count their waits, seconds: the longest frame so far, and a slot at least. */
  private unit: number
  /** Who has begun to send last. */
  private last: Frame | undefined = undefined
  /** When all that is on the medium will have ended, seconds. */
  private endsAt = -Infinity
  /** What somebody still hears, or will, in the order in which it began. */
  private signals: Signal[] = []
  /** What is sent as soon as those who have it hear nothing any more. */
  private deferred: DeferredFrames[] = []

  constructor(medium: MediumRecord, options: AlohaOptions | CsmaOptions) {
    const csma = options.access === 'csma' ? options : undefined
    const slotTime = options.access === 'aloha' ? options.slotTime : undefined
    const { latency = 0, persistence, sensing = 'unslotted' } = csma ?? {}
    this.medium = medium
    this.backoff = backoffOf(medium.sim, options)
    this.sensesCarrier = csma !== undefined
    this.sensesWhenReady = sensing === 'when-ready'
    this.isPersistent = persistence !== 'non-persistent'
    this.latency = latency
    this.unit = slotTime ?? latency
    this.slot = sensing === 'unslotted' ? slotTime : latency
    this.longest = slotTime === undefined ? Number.MAX_VALUE : slotTime * (1 + rounding)
  }

  offer(frame: Frame): void {
    if (frame.isGone) return
    const { sim } = this.medium
    if (this.sensesWhenReady && this.defers(frame)) return
    const start = this.nextStart(sim.now)
    if (start > sim.now) sim.scheduleAt(start, () => this.begin(frame))
    else this.begin(frame)
  }

  /** When somebody may begin to send who is ready at a time, seconds. */
  private nextStart(time: number): number {
    const { slot } = this
    return slot === undefined ? time : Math.ceil(time / slot - rounding) * slot
  }

  private begin(frame: Frame): void {
    if (!this.sensesCarrier || !this.defers(frame)) this.send(frame)
  }

  /**
   * Until when somebody who is about to send hears others without a break, seconds; now when nobody is heard. Who has sent itself waits until the
   * others have heard the end of that, however short it was.
   */
  private busyUntil({ time, sender }: Frame): number {
    const { medium, latency, signals } = this
    const { now } = medium.sim
    const tolerance = rounding * time
    const audible = signals.filter(({ end }) => now < end + latency - tolerance)
    let until = now
    for (const { end, sender: other } of audible)
      if (sender !== undefined && other === sender) until = Math.max(until, end + latency)
    for (const { start, end } of audible)
      if (until >= start + latency - tolerance) until = Math.max(until, end + latency)
    return until
  }

  /** Has a frame wait if its station hears somebody. */
  private defers(frame: Frame): boolean {
    const until = this.busyUntil(frame)
    if (until === this.medium.sim.now) return false
    if (this.isPersistent) this.sendAt(this.nextStart(until), frame)
    // This slot is gone for it.
    else this.tryAgain(frame, this.slot ?? 0)
    return true
  }

  private sendAt(time: number, frame: Frame): void {
    const others = this.deferred.find((group) => group.time === time)
    if (others !== undefined) return void others.frames.push(frame)
    const group = { time, frames: [frame] }
    this.deferred.push(group)
    this.medium.sim.scheduleAt(time, () => {
      this.deferred.splice(this.deferred.indexOf(group), 1)
      for (const each of group.frames) this.send(each)
    })
  }

  private send(frame: Frame): void {
    if (frame.isGone) return
    const { medium, latency, last, endsAt } = this
    const { sim, collided } = medium
    const before = endsAt - rounding * frame.time
    // Of those on the medium only the last may not have met with another one yet.
    frame.isHit = sim.now < before
    if (frame.isHit && last !== frame) last!.isHit = true
    if (this.sensesCarrier) {
      this.signals = this.signals.filter(({ end }) => end + latency > sim.now)
      this.signals.push({ sender: frame.sender, start: sim.now, end: sim.now + frame.time })
    }
    this.last = frame
    this.endsAt = Math.max(endsAt, sim.now + frame.time)
    this.unit = Math.max(this.unit, frame.time)
    // Nobody waits for the end of what is lost already, and of nobody in particular.
    if (frame.isHit && frame.sender === undefined) collided.increment()
    // Ahead of what begins in the next slot.
    else sim.schedule(frame.time, () => this.end(frame), Order.before)
  }

  private end(frame: Frame): void {
    if (frame.isGone) return
    if (!frame.isHit) return frame.arrive()
    this.medium.collided.increment()
    this.tryAgain(frame, 0)
  }

  /** @param missed how long it has to wait in any case, seconds */
  private tryAgain(frame: Frame, missed: number): void {
    const { medium, backoff, unit } = this
    if (frame.sender === undefined || !frame.sender.fail(backoff.attemptLimit)) return
    const pause = backoff.pause(frame.tries, unit, true)
    // A station may leave for having failed.
    if (!frame.isGone) medium.sim.schedule(missed + pause, () => this.offer(frame))
  }
}
