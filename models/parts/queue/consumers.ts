import { Line } from '../../algorithms/queue/line.ts'
import type { Delivery } from './delivery.ts'
import type { Settings } from './parameters.ts'

/** The consumers of a queue: which of them gets a message, and when it starts to work on it. */
export interface Consumers {
  /** Whether one of them takes a further message. */
  readonly hasRoom: boolean
  take(delivery: Delivery): void
  /** The work on a delivery has ended. */
  free(delivery: Delivery): void
  /**
   * Sets their number.
   * @returns the deliveries that are given back before work on them has begun
   */
  resize(count: number): readonly Delivery[]
  /** The deliveries on which work has not begun. */
  held(): readonly Delivery[]
}

type Start = (delivery: Delivery) => void

/** @param start begins the work on a delivery */
export function consumersOf({ consumers, partitions, prefetch }: Settings, start: Start): Consumers {
  let made: Consumers = new Competing(start)
  if (partitions > 0) made = new Partitioned(start, partitions)
  else if (prefetch > 1 && consumers < Infinity) made = new Prefetching(start, prefetch)
  made.resize(consumers)
  return made
}

/** Any free consumer takes the next message. */
class Competing implements Consumers {
  private readonly start: Start
  private count = 0
  private busy = 0

  constructor(start: Start) {
    this.start = start
  }

  get hasRoom(): boolean {
    return this.busy < this.count
  }

  take(delivery: Delivery): void {
    this.busy++
    this.start(delivery)
  }

  free(): void {
    this.busy--
  }

  resize(count: number): readonly Delivery[] {
    this.count = count
    return []
  }

  held(): readonly Delivery[] {
    return []
  }
}

/** One consumer, with the deliveries that are assigned to it. */
class Consumer {
  /** Deliveries on which it has not begun to work. */
  readonly buffer = new Line<Delivery>()
  isBusy = false

  get unacknowledged(): number {
    return this.buffer.length + (this.isBusy ? 1 : 0)
  }
}

/** Each message is assigned to one consumer, and waits for it even if others are free. */
abstract class Assigned {
  /** The consumers beyond `count` have been removed, and only finish their work. */
  protected readonly all: Consumer[] = []
  protected count = 0
  private readonly start: Start
  private readonly working = new Map<Delivery, Consumer>()

  constructor(start: Start) {
    this.start = start
  }

  held(): readonly Delivery[] {
    return this.all.flatMap(({ buffer }) => [...buffer])
  }

  protected assign(delivery: Delivery, consumer: Consumer): void {
    consumer.buffer.push(delivery)
    this.startNext(consumer)
  }

  /** The consumer that is working on a delivery. */
  protected consumerOf(delivery: Delivery): Consumer {
    return this.working.get(delivery)!
  }

  free(delivery: Delivery): void {
    const consumer = this.consumerOf(delivery)
    this.working.delete(delivery)
    consumer.isBusy = false
    this.startNext(consumer)
  }

  /**
   * Sets the number of consumers, and empties the buffers from index `from` on.
   * @returns the deliveries that were in them
   */
  protected reassign(count: number, from: number): Delivery[] {
    this.count = count
    while (this.all.length < count) this.all.push(new Consumer())
    return this.all.slice(from).flatMap(({ buffer }) => Array.from({ length: buffer.length }, () => buffer.shift()!))
  }

  private startNext(consumer: Consumer): void {
    while (!consumer.isBusy && consumer.buffer.length > 0) {
      const delivery = consumer.buffer.shift()!
      if (delivery.isVoid) continue
      consumer.isBusy = true
      this.working.set(delivery, consumer)
      this.start(delivery)
    }
  }
}

/** The number of consumers that stands for "unlimited", since each prefetching consumer is an object. */
const unlimitedConsumers = 65_536

/** Messages go in turn to the consumers that hold fewer than `prefetch`. */
class Prefetching extends Assigned implements Consumers {
  private readonly prefetch: number
  /** The consumers with room for another message; the first is next. */
  private turns = new Line<Consumer>()

  constructor(start: Start, prefetch: number) {
    super(start)
    this.prefetch = prefetch
  }

  get hasRoom(): boolean {
    return this.turns.length > 0
  }

  take(delivery: Delivery): void {
    const consumer = this.turns.shift()!
    if (consumer.unacknowledged + 1 < this.prefetch) this.turns.push(consumer)
    delivery.prefetch()
    this.assign(delivery, consumer)
  }

  override free(delivery: Delivery): void {
    const consumer = this.consumerOf(delivery)
    // A removed consumer holds a single delivery, so it is never full.
    if (consumer.unacknowledged === this.prefetch) this.turns.push(consumer)
    super.free(delivery)
  }

  resize(wanted: number): readonly Delivery[] {
    const count = wanted < Infinity ? wanted : unlimitedConsumers
    if (count === this.count) return []
    const returned = this.reassign(count, count)
    this.turns = new Line()
    for (const one of this.all.slice(0, count)) if (one.unacknowledged < this.prefetch) this.turns.push(one)
    return returned
  }
}

/** The partitions are dealt out to the consumers in turn; each consumer gets the first message of each of its partitions. */
class Partitioned extends Assigned implements Consumers {
  private readonly partitions: number

  constructor(start: Start, partitions: number) {
    super(start)
    this.partitions = partitions
  }

  get hasRoom(): boolean {
    return this.count > 0
  }

  take(delivery: Delivery): void {
    this.assign(delivery, this.all[delivery.message.group % this.count]!)
  }

  resize(count: number): readonly Delivery[] {
    return this.reassign(Math.min(count, this.partitions), 0)
  }
}
