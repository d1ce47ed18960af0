/** What a record holds, and what a model sees of it. */
import type { Action, DropReason, Simulation, Waitable } from '../../../../engine/index.ts'
import type { SendOptions } from '../sending.ts'

/** `receiver gone`: the network has delivered it, but the model has no live node there. */
export type Fate = 'under way' | 'delivered' | 'receiver gone' | 'withdrawn' | DropReason

/** A message between two hosts. Times are in seconds. */
export interface RecordedMessage {
  /** From 1, in the order of sending. */
  readonly id: number
  /** The id of the last message that had reached its sender in its chain of causes. */
  readonly cause: number | undefined
  readonly sent: number
  /** When it arrived or was dropped; Infinity while it is under way. */
  ended: number
  readonly from: number
  readonly to: number
  readonly name: string
  readonly bytes: number
  fate: Fate
  operation: RecordedOperation | undefined
}

/** An operation of a protocol, a call, a lookup, or a request of a system's clients. Times are in seconds. */
export interface RecordedOperation {
  /** From 1, in the order of beginning. */
  readonly id: number
  readonly name: string
  host: number
  readonly start: number
  /** Infinity while it is open. */
  end: number
  hasFailed: boolean
  /** The first that were sent on its behalf while it was open, and the number of all. */
  readonly messages: RecordedMessage[]
  sent: number
  /** The time-outs of its calls, including calls off its critical path. */
  readonly timeOuts: Segment[]
  /** The operation of which it is a part. */
  readonly outer: RecordedOperation | undefined
}

/** `host` is any other time at a host: timers, waits, and work that does not use its processor. */
export type SegmentKind =
  | 'distance'
  | 'jitter'
  | 'fault'
  | 'link queue'
  | 'transmission'
  | 'tcp'
  | 'processor queue'
  | 'work'
  | 'time-out'
  | 'host'
  | 'untraced'

/** A piece of a critical path. Times are in seconds. */
export interface Segment {
  readonly kind: SegmentKind
  readonly start: number
  readonly end: number
  /** Where it is spent: at a host, or at a link, which is numbered as in `Layout`. */
  readonly host?: number | undefined
  readonly link?: number | undefined
  /** The message that is under way, if any. */
  readonly message?: RecordedMessage | undefined
  /** Name of the message that has timed out, or of the method behind which it waits at a processor. */
  readonly name?: string | undefined
}

/** What a level notes of a message. Times are in seconds. */
export interface OnLinks {
  /** What jitter and faults have added. */
  jitter: number | undefined
  delay: number
  /** What its connection has added, s. */
  onConnection: number
  /** It, or its first packet, has reached a link and must wait for so long. */
  waitsAt(link: number, time: number): void
}

/** What a network and its model tell the record of their run. */
export interface Recorder {
  /** The timing of the message that is being handed to the links. */
  timing: OnLinks | undefined
  /**
   * Is told of all traffic, also that of a model which sends no messages.
   * @param offered bytes that no level puts on the links
   */
  onTraffic: ((from: number, to: number, offered: number) => void) | undefined
  /** Is given the `ModelNetwork` by its constructor. */
  attach(network: object): void
  /** Notes a message, and passes it on to `dispatch` of the network. */
  send(
    from: number,
    to: number,
    bytes: number,
    onDelivered: Action,
    onDropped?: (reason: DropReason) => void,
    onSent?: () => void,
    options?: SendOptions,
  ): void
  /**
   * A message is about to be handed to the links.
   * @returns what they are to call in place of `onCrossed`
   */
  enterLinks(onCrossed: Action): Action
  /**
   * Names the next message. Without this, it has the name of its callback.
   * @param isBackground whether it belongs to no operation, whatever has caused it
   * @param call see `adopt`
   */
  name(name: string, isBackground?: boolean, call?: object): void
  /** The receiver of the message that is arriving has left. */
  receiverGone(): void
  /** Notes the present step of a job. Behind a queue or a shared timer, it would go on from the step of another. */
  keep(job: object): void
  /** Goes on from the step that was kept for a job; without one, from none. */
  resume(job: object): void
  /**
   * Begins an operation.
   * @param isPart whether it is a part of the present one
   */
  begin(name: string, host: number, isPart?: boolean): RecordedOperation
  /**
   * Ends an operation; by default, the present one.
   * @param hasFailed undefined if the model does not count it
   */
  end(hasFailed: boolean | undefined, operation?: RecordedOperation): void
  /** Gives the present operation the messages of a call that was made in this instant, before it began. */
  adopt(call: object): void
  /** The code that runs has queued work at the processor of a host, for which it may wait later. Times are in seconds. */
  work(wait: Waitable<void>, host: number, length: number, end: number, method: string): void
  /** Names the method of work that is about to be given to `Processors.run`. Without this, it is the cost of a message. */
  nameWork(job: object, method: string): void
  /** `Processors.run` has queued a job, or has queued it anew at another speed. Times are in seconds. */
  queued(job: object, host: number, length: number, end: number): void
  /** The queue of a processor has been discarded. */
  clearQueue(host: number): void
  /**
   * Work at a processor whose speed can change has ended now. Times are in seconds.
   * @param since when it was queued
   * @param length at full speed
   * @param paused for how long the host has been paused since
   */
  worked(job: object, host: number, since: number, length: number, paused: number): void
  /**
   * A call has timed out now.
   * @param since when it was sent, s; by default, when its step was kept
   * @param missing the number of replies that it lacks
   */
  timedOut(call: object, name: string, host: number, since?: number, missing?: number): void
  /** A reply has come for a call that may have timed out. */
  answered(call: object): void
}

/** A user's model may have been linked with another copy of this module. */
const key: unique symbol = Symbol.for('meanwhile.recorder')

type Recorded = Simulation & { [key]?: Recorder }

/** The record of a run, if it has one. A network finds it here, and so need not load its code. */
export const recordOf = (sim: Recorded): Recorder | undefined => sim[key]

export const setRecord = (sim: Recorded, record: Recorder): void => void (sim[key] = record)
