import { SimulationError, shown } from '../../errors.ts'
import { settled } from '../../process/wait-list.ts'
import { checkWorld, Wait, type Waitable, type Waiter } from '../../process/waitable.ts'
import type { Linked } from '../../resource/disciplines/fifo.ts'
import type { MediumRecord } from './medium-record.ts'

/** A rule of who may send when. */
export interface Access {
  /** Time until others hear what happens, seconds. */
  readonly latency: number
  /** How long frames last at least, seconds: a shorter one is filled up. Default 0. */
  readonly shortest?: number
  /** How long they may last, seconds. Default: any finite time. */
  readonly longest?: number
  /** A station has a frame to send, and had none before or has just done with it. */
  offer(frame: Frame): void
}

/** A station, as its frames see it. */
export interface Sender {
  readonly number: number
  readonly hasLeft: boolean
  /** Nobody waits for a frame any more. */
  takeBack(frame: Frame): void
  /** Its first frame was tried in vain. @returns whether to try again, which it does up to a limit */
  fail(attemptLimit: number): boolean
  /** Its first frame has got through, or is given up. */
  finish(isSent: boolean): void
}

/** A frame on its way through its station and over the medium; for who sends it what to wait for. */
export class Frame extends Wait<boolean> implements Linked {
  previous: Linked | undefined = undefined
  following: Linked | undefined = undefined
  /** Undefined: one of very many who are not simulated. */
  readonly sender: Sender | undefined
  /** How long its transmission takes, seconds. */
  readonly time: number
  /** When its station got it, seconds. */
  readonly since: number
  /** How often it was tried in vain. */
  tries = 0
  /** Whether another one is on the medium at the same time. */
  isHit = false
  waiter: Waiter | undefined = undefined
  private readonly medium: MediumRecord
  private readonly bytes: number
  private readonly onEnd: ((isSent: boolean) => void) | undefined
  /** Whether it got through, once that is known. */
  private outcome: boolean | undefined = undefined

  /** @throws SimulationError when it has no size, or does not fit */
  constructor(medium: MediumRecord, access: Access, bytes: number, sender?: Sender, onEnd?: (isSent: boolean) => void) {
    super()
    this.medium = medium
    this.sender = sender
    this.bytes = bytes
    this.time = frameTime(medium, access, bytes)
    this.since = medium.sim.now
    this.onEnd = onEnd
  }

  /** Whether nobody is there any more to send it. */
  get isGone(): boolean {
    return this.sender !== undefined && this.sender.hasLeft
  }

  override [Symbol.iterator](): Generator<Waitable<unknown>, boolean, unknown> {
    return this.outcome === undefined ? super[Symbol.iterator]() : settled(false, this.outcome)
  }

  attach(waiter: Waiter): void {
    checkWorld(waiter, this.medium.sim.scheduler, this.describe())
    this.waiter = waiter
  }

  detach(): void {
    this.waiter = undefined
    this.sender!.takeBack(this)
  }

  describe(): string {
    return `a frame of station ${this.sender!.number} on "${this.medium.name}"`
  }

  /** It has got through. */
  arrive(): void {
    this.medium.sent.increment()
    this.medium.bytes.increment(this.bytes)
    this.sender?.finish(true)
  }

  /** Tells who sends it. */
  end(isSent: boolean): void {
    this.outcome = isSent
    this.waiter?.wake(isSent)
    this.onEnd?.(isSent)
  }
}

function frameTime({ name, bandwidth }: MediumRecord, access: Access, bytes: number): number {
  const { shortest = 0, longest = Number.MAX_VALUE } = access
  const time = (8 * bytes) / bandwidth
  if (time >= 0 && time <= longest && typeof bytes === 'number') return Math.max(time, shortest)
  const expected = time > longest && time < Infinity ? `no more than fit into ${longest} s` : 'a finite number >= 0'
  throw new SimulationError(`A frame on "${name}", bytes = ${shown(bytes)}: expected ${expected}.`)
}
