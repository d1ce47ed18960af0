import type { ProcessBody, RandomStream, Simulation } from '../../../engine/index.ts'
import { CalledPart, type Options } from '../../framework/systems/parts/called-part.ts'
import { calledBy } from '../../framework/systems/calls/calls.ts'
import { Job } from '../../framework/systems/calls/job.ts'
import { Contribution, poolOf } from '../../framework/systems/calls/seen.ts'
import {
  answer,
  answered,
  failure,
  type Failure,
  type Outcome,
  type Service,
} from '../../framework/systems/calls/service.ts'
import { startBackoff } from '../../algorithms/retry/backoff.ts'
import { mixed } from '../../framework/formulas/mixed.ts'
import { Line } from '../../algorithms/queue/line.ts'
import { SortedLine } from '../../framework/policies/sorted-line.ts'
import { type Consumers, consumersOf } from './consumers.ts'
import { Delivery, type Message } from './delivery.ts'
import { check, parameters, type Settings } from './parameters.ts'
import { type ClassSeen, observe, observeClass, type QueueSeen, recordEnd } from './seen.ts'

/** Options for programs, besides the parameters. */
interface Told {
  /** Called for each job that is completed or dead-lettered. */
  readonly ends?: (job: Job, isDone: boolean) => void
}

/** Message queue: accepts jobs at once, and delivers them to free consumers. */
export class Queue extends CalledPart<typeof parameters> implements Service {
  readonly seen: QueueSeen
  readonly visibility: number
  readonly pause: number
  /** Whether an acknowledgement after the visibility time-out still completes the job. */
  readonly hearsLate: boolean
  private readonly next: Service
  private readonly full: Failure
  private readonly backlog: Backlog
  private readonly consumers: Consumers
  private readonly pauseOf: (message: Message) => number
  private readonly classes: ReadonlyMap<string, ClassSeen> | undefined
  private readonly ends: Told['ends']
  private readonly present: Contribution
  private isRetired = false

  constructor(sim: Simulation, options: Options<typeof parameters> & Told) {
    super(sim, parameters, options, check)
    const { name, classes } = options
    const { p } = this
    this.visibility = p.visibility
    this.pause = p.pause
    this.hearsLate = p.late === 'counts'
    this.ends = options.ends
    this.next = calledBy(sim, options)
    this.full = failure(name, 'refused')
    this.backlog = new Backlog(sim, name, p)
    this.consumers = consumersOf(p, (delivery) => this.start(delivery))
    const backoff = { ...p, backoff: 'exponential', backoffBase: p.pause, jitter: 'none' } as const
    const growing = p.backoffFactor > 1 ? startBackoff(sim, `${poolOf(name)}.backoff`, backoff) : undefined
    this.pauseOf = (message) => growing?.next(message, this.full) ?? p.pause
    this.seen = observe(sim, name)
    this.seen.account.mayStrand = p.deliveries === Infinity
    this.seen.consumers += p.consumers
    this.present = new Contribution(this.seen.present, p.consumers < Infinity ? p.consumers : 0)
    this.seen.members.push(this)
    this.classes = classes && new Map(classes.map((one) => [one, observeClass(sim, `${poolOf(name)}.${one}`)]))
    if (p.starts > 0)
      sim.schedule(0, () => {
        for (let i = 0; i < p.starts; i++) this.accept(Object.assign(new Job(i, sim.now), { key: i }))
      })
  }

  call(job: Job): ProcessBody<Outcome> {
    if (this.inside < this.p.room) this.accept(job)
    else if (this.p.whenFull === 'reject') return answer(this.full)
    else this.replaceOldest(job)
    return answered
  }

  private replaceOldest(job: Job): void {
    const oldest = this.backlog.shift()
    // If consumers hold all the others, the new job is itself at the front.
    if (oldest === undefined) return this.count(job, undefined)
    this.end(oldest, false)
    this.accept(job)
  }

  /** The statistics of one class of requests. */
  seenOf(name: string): ClassSeen | undefined {
    return this.classes?.get(name)
  }

  /** Its consumers count until its last job is done. */
  retire(): void {
    this.isRetired = true
    if (this.inside === 0) this.present.withdraw()
  }

  /** Sets the number of consumers, an integer >= 0; deliveries in progress continue. */
  setConsumers(consumers: number): void {
    for (const delivery of this.consumers.resize(consumers))
      if (delivery.recall()) this.backlog.putBack(delivery.message)
    this.dispatch()
  }

  /** As `setConsumers`, for consumers that are added and removed: `utilisation` is then that of the consumers that exist. */
  scaleConsumers(consumers: number): void {
    this.seen.scaled ??= this.sim.timeWeighted(`${this.name}.consumers`)
    this.seen.scaled.set(consumers)
    this.setConsumers(consumers)
  }

  /** Jobs on which no consumer has begun to work. */
  *untouched(): Generator<Message> {
    for (const message of this.backlog) if (!message.isStarted) yield message
    for (const { message, isLate } of this.consumers.held()) if (!message.isStarted && !isLate) yield message
  }

  /** Bounds on `inside` for the audit. There is no upper one: delayed and backing-off jobs are in no list. */
  override jobsHeld(): [number, number] {
    return [new Set(this.untouched()).size, Infinity]
  }

  private accept(job: Job): void {
    this.inside++
    this.backlog.add({
      job,
      acceptedAt: this.seen.account.begin(),
      group: this.backlog.groupOf(job),
      turn: 0,
      deliveries: 0,
      backoff: 0,
      isStarted: false,
      waits: true,
      isOver: false,
    })
    this.seen.waiting.add(1)
    this.dispatch()
  }

  private dispatch(): void {
    while (this.consumers.hasRoom) {
      const message = this.backlog.shift()
      if (message === undefined) return
      this.consumers.take(new Delivery(this.sim, message, this))
    }
  }

  private start(delivery: Delivery): void {
    const { message } = delivery
    // After the time-out of a prefetched delivery, the message waits for another consumer.
    if (!delivery.isLate) this.setWaits(message, false)
    this.seen.busy.add(1)
    this.seen.deliveries.begun++
    if (!message.isStarted) {
      message.isStarted = true
      const wait = this.sim.now - message.acceptedAt
      this.seen.waits.record(wait)
      this.seenOf(message.job.kind)?.waits.record(wait)
    }
    delivery.begin(this.next)
  }

  private setWaits(message: Message, waits: boolean): void {
    if (message.waits !== waits) this.seen.waiting.add(waits ? 1 : -1)
    message.waits = waits
  }

  /** A consumer is free again. */
  free(delivery: Delivery): void {
    this.seen.busy.add(-1)
    this.consumers.free(delivery)
    this.dispatch()
  }

  /** A consumer has failed, or taken too long. */
  failed(message: Message, isLate: boolean): void {
    if (message.isOver) return
    if (message.deliveries >= this.p.deliveries) return this.end(message, false)
    if (isLate || this.pause === 0) this.requeue(message)
    else this.sim.schedule(this.pauseOf(message), () => this.requeue(message))
  }

  /** @internal */
  outlasted(): void {
    this.seen.deliveries.expired++
  }

  private requeue(message: Message): void {
    if (message.isOver) return
    this.setWaits(message, true)
    this.backlog.putBack(message)
    this.dispatch()
  }

  /** A job is completed or dead-lettered. */
  end(message: Message, isDone: boolean): void {
    if (message.isOver) return
    message.isOver = true
    if (--this.inside === 0 && this.isRetired) this.present.withdraw()
    // It is still counted as waiting if it is dropped, or completed by a late acknowledgement.
    this.setWaits(message, false)
    this.seen.given.record(message.deliveries)
    if (isDone) this.seen.account.succeed(message.acceptedAt)
    else this.seen.account.fail(message.acceptedAt)
    this.count(message.job, isDone ? this.sim.now - message.acceptedAt : undefined)
    if (this.backlog.releaseNext(message)) this.dispatch()
  }

  /** @param time until it was completed, s; undefined if it is dead-lettered */
  private count(job: Job, time: number | undefined): void {
    const ofClass = this.seenOf(job.kind)
    if (time === undefined) this.seen.letters.increment()
    if (ofClass !== undefined) recordEnd(ofClass, time)
    this.ends?.(job, time !== undefined)
  }
}

const byTurn = (a: Message, b: Message): number => a.turn - b.turn
const byPriority = (a: Message, b: Message): number => a.job.priority - b.job.priority || a.turn - b.turn

/** The messages that no consumer has, in the order of their delivery. */
class Backlog {
  /** The messages that can be delivered. */
  private readonly ready: Line<Message> | SortedLine<Message>
  /** By group, the messages that wait for an earlier one; undefined without ordering. */
  private readonly behind: Map<number, Line<Message>> | undefined
  private readonly partitions: number
  /** Draws the partition of a job without a key. */
  private readonly stream: RandomStream | undefined
  private readonly keepsTurn: boolean
  private turns = 0

  constructor(sim: Simulation, name: string, { discipline, order, partitions, requeue }: Settings) {
    this.partitions = partitions
    this.keepsTurn = requeue === 'original-position'
    const isSorted = discipline === 'priority' || this.keepsTurn
    this.ready = isSorted ? new SortedLine(discipline === 'priority' ? byPriority : byTurn) : new Line()
    this.behind = order === 'key' || partitions > 0 ? new Map() : undefined
    this.stream = partitions > 0 ? sim.stream(`${poolOf(name)}.partitions`) : undefined
  }

  /** The group within which a job keeps its order: its partition, or else its key. */
  groupOf({ key }: Job): number {
    if (this.stream === undefined) return key
    // Clients without keys send the key 0.
    if (key === 0) return Math.floor(this.stream.uniform01() * this.partitions)
    return (mixed(key) >>> 0) % this.partitions
  }

  /** Adds a new message. With ordering, it is held back while an earlier one of its group has not ended. */
  add(message: Message): void {
    message.turn = this.turns++
    const behind = this.behind?.get(message.group)
    if (behind !== undefined) behind.push(message)
    else {
      this.behind?.set(message.group, new Line())
      this.ready.push(message)
    }
  }

  /** Takes back a message that is to be delivered again. */
  putBack(message: Message): void {
    if (!this.keepsTurn) message.turn = this.turns++
    this.ready.push(message)
  }

  /** Removes the message that is delivered next. */
  shift(): Message | undefined {
    const { ready } = this
    while (ready.length > 0) {
      const message = ready.shift()!
      if (!message.isOver) return message
    }
    return undefined
  }

  /**
   * Releases the next message of the group of one that has ended.
   * @returns whether there is one
   */
  releaseNext({ group }: Message): boolean {
    const next = this.behind?.get(group)?.shift()
    if (next === undefined) this.behind?.delete(group)
    else this.ready.push(next)
    return next !== undefined
  }

  *[Symbol.iterator](): Generator<Message> {
    yield* this.ready
    for (const line of this.behind?.values() ?? []) yield* line
  }
}
