import type { RandomStream, Simulation } from '../../../engine/index.ts'
import type { Job } from '../../systems/calls/job.ts'
import { poolOf } from '../../systems/calls/seen.ts'
import { mixed } from '../../shared/hashing/mixed.ts'
import { Line } from '../../shared/queue/line.ts'
import { SortedLine } from '../../shared/queue/sorted-line.ts'
import type { Message } from './delivery.ts'
import type { Settings } from './parameters.ts'

const byTurn = (a: Message, b: Message): number => a.turn - b.turn
const byPriority = (a: Message, b: Message): number => a.job.priority - b.job.priority || a.turn - b.turn

/** The messages that no consumer has, in the order of their delivery. */
export class Backlog {
  /** Those that can be delivered. */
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

  /** A message is over. @returns whether the next of its group can now be delivered */
  follow({ group }: Message): boolean {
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
