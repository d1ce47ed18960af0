import { Order } from '../../time/order.ts'
import { type Access, backoffOf, type Frame, type MediumStation } from './station.ts'
import type { MediumRecord } from './medium-record.ts'
import type { AlohaOptions, CsmaOptions } from './shared-medium-options.ts'

/** Tolerance for equal times, as a fraction of a frame time. */
const rounding = 1e-9

/** A transmission, which other stations hear one latency later. */
interface Signal {
  /** The sending station; undefined for background traffic from stations that are not simulated. */
  readonly sender: MediumStation | undefined
  /** When it begins and ends at the sender, seconds. */
  readonly start: number
  readonly end: number
}

/** Frames that wait for the same moment to be sent. */
interface DeferredFrames {
  /** Seconds. */
  readonly time: number
  readonly frames: Frame[]
}

/** ALOHA and CSMA, without collision detection: a station learns of a collision at the end of its frame. */
export class Channel implements Access {
  readonly latency: number
  readonly longest: number
  private readonly medium: MediumRecord
  private readonly backoff: ReturnType<typeof backoffOf>
  private readonly sensesCarrier: boolean
  private readonly sensesWhenReady: boolean
  private readonly isPersistent: boolean
  /** Slot time, seconds; undefined if unslotted. */
  private readonly slot: number | undefined
  /** Unit of the backoff, seconds: the longest frame so far, and at least a slot. */
  private unit: number
  /** The frame that began last. */
  private last: Frame | undefined = undefined
  /** When all transmissions on the medium will have ended, seconds. */
  private endsAt = -Infinity
  /** Transmissions that a station may still hear, in the order of their starts. */
  private signals: Signal[] = []
  /** Frames of persistent stations, which are sent as soon as the medium is sensed idle. */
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

  /** The earliest start of a frame that is ready at `time`, seconds. */
  private nextStart(time: number): number {
    const { slot } = this
    return slot === undefined ? time : Math.ceil(time / slot - rounding) * slot
  }

  private begin(frame: Frame): void {
    if (!this.sensesCarrier || !this.defers(frame)) this.send(frame)
  }

  /**
   * Until when the station of a frame senses the medium busy, seconds; now if it is idle. After its own transmission,
   * however short, a station waits until the others have heard the end of it.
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

  /**
   * Defers a frame if the medium is sensed busy.
   * @returns whether it did
   */
  private defers(frame: Frame): boolean {
    const until = this.busyUntil(frame)
    if (until === this.medium.sim.now) return false
    if (this.isPersistent) this.sendAt(this.nextStart(until), frame)
    // It has missed this slot.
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
    // Only the last frame on the medium may not have collided yet.
    frame.isHit = sim.now < before
    if (frame.isHit && last !== frame) last!.isHit = true
    if (this.sensesCarrier) {
      this.signals = this.signals.filter(({ end }) => end + latency > sim.now)
      this.signals.push({ sender: frame.sender, start: sim.now, end: sim.now + frame.time })
    }
    this.last = frame
    this.endsAt = Math.max(endsAt, sim.now + frame.time)
    this.unit = Math.max(this.unit, frame.time)
    // A background frame that has collided needs no event at its end.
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

  /** @param missed time to wait before the backoff begins, seconds */
  private tryAgain(frame: Frame, missed: number): void {
    const { medium, backoff, unit } = this
    if (frame.sender === undefined || !frame.sender.fail(backoff.attemptLimit)) return
    const pause = backoff.pause(frame.tries, unit, true)
    // A station may leave for having failed.
    if (!frame.isGone) medium.sim.schedule(missed + pause, () => this.offer(frame))
  }
}
