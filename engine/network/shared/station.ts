import { SimulationError } from '../../errors.ts'
import type { Waitable } from '../../process/waitable.ts'
import { Fifo } from '../../resource/disciplines/fifo.ts'
import { Frame, type Access, type Sender } from './frame.ts'
import type { MediumRecord } from './medium-record.ts'

/** Those on a medium, by number. */
export type Stations = Map<number, MediumStation>

/** One of those who share a medium, made by `medium.join()`. It sends one frame after the other, in the order in which it gets them. */
export class MediumStation implements Sender {
  /** Which of the stations of its medium it is, from 0: its host id, where the medium carries messages. */
  readonly number: number
  /** Whether it has left the medium. */
  hasLeft = false
  /** Kernel side: those that are not over; the first is being sent, or tried again and again. */
  readonly frames = new Fifo<Frame>()
  private readonly medium: MediumRecord
  private readonly access: Access
  private readonly stations: Stations

  constructor(medium: MediumRecord, access: Access, stations: Stations, number: number) {
    this.medium = medium
    this.access = access
    this.stations = stations
    this.number = number
    stations.set(number, this)
  }

  /**
   * Sends a frame. `yield* station.send(1500)` waits until that is over, and tells whether it got through; without `yield*` it is sent all the same.
   * A process that gives up waiting takes its frame back, unless it is the next to be sent.
   * @param bytes all that is transmitted, headers included, finite, >= 0
   * @param onEnd told the same, for callers without a process
   */
  send(bytes: number, onEnd?: (isSent: boolean) => void): Waitable<boolean> {
    const { medium, access, frames } = this
    if (this.hasLeft) throw new SimulationError(`Station ${this.number} can not send: it has left "${medium.name}".`)
    const frame = new Frame(medium, access, bytes, this, onEnd)
    frames.join(frame)
    if (frames.length === 1) {
      medium.contenders++
      access.offer(frame)
    }
    return frame
  }

  /** Takes it off the medium, for good: who waits for its frames hears that they did not get through. */
  leave(): void {
    if (this.hasLeft) return
    const { medium, frames } = this
    this.hasLeft = true
    this.stations.delete(this.number)
    if (frames.length === 0) return
    medium.contenders--
    if (frames.first()!.tries > 0) medium.backlog.add(-1)
    for (const frame of frames) {
      // A process goes on in an event of its own.
      if (frame.waiter === undefined) frame.end(false)
      else medium.sim.schedule(0, () => frame.end(false))
    }
  }

  /** Kernel side, as are those below: see `Sender`. */
  takeBack(frame: Frame): void {
    if (!this.hasLeft && frame !== this.frames.first()) this.frames.leave(frame)
  }

  fail(attemptLimit: number): boolean {
    const { medium } = this
    const frame = this.frames.first()!
    if (frame.tries++ === 0) medium.backlog.add(1)
    if (frame.tries < attemptLimit) return true
    medium.givenUp.increment()
    this.finish(false)
    return false
  }

  finish(isSent: boolean): void {
    const { medium, access, frames } = this
    const frame = frames.first()!
    frames.leave(frame)
    if (isSent) medium.wait.record(Math.max(0, medium.sim.now - frame.since - frame.time))
    if (frame.tries > 0) medium.backlog.add(-1)
    const next = frames.first()
    if (next === undefined) medium.contenders--
    else access.offer(next)
    frame.end(isSent)
  }
}
