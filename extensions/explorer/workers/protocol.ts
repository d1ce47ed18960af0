/**
 * What the explorer's workers do for the page. There are four jobs:
 *
 * - `run-task.ts` does one run, within the limits of a page.
 * - `recording/` records what the parts of a system do over a whole run.
 * - `watcher.ts` and `watch/` advance a run step by step. This file has their orders and frames.
 * - `network/` shows the links, messages and nodes of a run on a network.
 *
 * The same code runs in a web worker and, for systems with code, in a Node thread (`thread.ts`). Messages are plain
 * data. `view-link.ts` and `site.ts` make the addresses of pages, and `own-file.ts` those of the user's code.
 * Drawing is left to `../web/`.
 * @module
 */
import type { LookupPath, SequenceDiagram, StateMatrix } from '../../../models/framework/model/spectator.ts'
import type { Overflow } from './run-task.ts'
import type { History } from './watch/history.ts'

/** A condition on a monitor, such as `servers.queue > 20`. */
export interface Condition {
  readonly monitor: string
  readonly is: '>' | '<' | '='
  readonly value: number
}

/** Where a run is to go: all events up to a time, s, or the first so many events. */
export type Goal = { readonly time: number } | { readonly event: number }

/** What the page asks the worker that does the run. */
export interface Order {
  /** The study that the run belongs to, as text. */
  readonly study: string
  readonly replication: number
  readonly goal: Goal
  /** A condition that stops the run before it reaches the goal. */
  readonly until?: Condition | undefined
  /** Whether the page is playing the run as an animation, and so needs frames quickly. */
  readonly isPlaying: boolean
  /** Start of the visible time span, s. */
  readonly from: number
  /** Name of the process for which the frame is to include `place` and `heldUpBy`. */
  readonly process?: string | undefined
  /** Whether to do the second run of `ModelObserver.compareWith` too. The goal must be a time. */
  readonly compares?: boolean
}

/** Asks the worker for the statistics of a whole run. */
export interface HistoryOrder extends Pick<Order, 'study' | 'replication'> {
  readonly wantsHistory: true
}

/** What the worker answers, now and then until all intervals are done. */
export type HistoryReply = History | { readonly problem: string; readonly overflow?: Overflow }

/** What there is to draw of a run. */
export interface Frame {
  /** The goal is reached, or the run cannot go there. */
  readonly isThere: boolean
  /** When the latest event was, or where the run has ended, s. */
  readonly time: number
  /** When the next one comes, s; Infinity where there is none. */
  readonly next: number
  readonly events: number
  /** The latest event in words. */
  readonly latest: string
  /** Whether the run has stopped because the condition `Order.until` holds. */
  readonly isStopped: boolean
  /** What has come out, once the run is over. */
  readonly result?: Readonly<Record<string, number | null>>
  /** Why the run cannot begin, or has broken off. */
  readonly problem?: string
  readonly monitors: readonly Monitored[]
  readonly messages?: MessagesShown
  readonly nodes?: NodesShown
  readonly lookup?: LookupPath
  readonly sequence?: SequenceDiagram
  readonly matrix?: MatrixShown
  readonly rows: readonly Rows[]
  /** So much happens that nobody could tell who does what: rows and processes are left out. */
  readonly isCrowded: boolean
  readonly processes: readonly ProcessShown[]
  /** What they did, where there are any. */
  readonly processRows?: Rows
}

/** What there is to draw when there is no run. */
export const brokenFrame = (error: unknown): Frame => ({
  isThere: true,
  time: 0,
  next: Infinity,
  events: 0,
  latest: '',
  isStopped: false,
  monitors: [],
  rows: [],
  isCrowded: false,
  processes: [],
  problem: error instanceof Error ? error.message : String(error),
})

/** The records of an array that holds one after the other, each of so many numbers. */
export function* recordsOf(numbers: Float64Array, size: number): Generator<[number, number, number, number, number]> {
  for (let i = 0; i < numbers.length; i += size) yield numbers.subarray(i, i + size) as never
}

/** How many numbers one message takes in `MessagesShown.messages`. */
export const messageSize = 5

/** Messages between nodes. */
export interface MessagesShown {
  /** The senders and receivers, by index; empty if nodes have positions of their own. */
  readonly lanes: readonly string[]
  /** Each as five numbers: when it leaves and arrives, s; who sends and who receives it; 0: arrives, 1: gets lost, 2: finds no room. */
  readonly messages: Float64Array
}

/** How many numbers one node takes in `NodesShown.nodes`. */
export const nodeSize = 4

/** The nodes of an overlay. */
export interface NodesShown {
  readonly shape: 'ring' | 'square'
  /** Each as four numbers: its own, x and y of its place, and the index of its state. */
  readonly nodes: Float64Array
  readonly states: readonly string[]
  /** Only every `step`-th node is included. */
  readonly step: number
  /** Edges of the zone of each, in the same order; empty where there are none. */
  readonly zones: Float64Array
  /** Numbers of two nodes for each link. */
  readonly links: Float64Array
}

/** The states of a matrix, row by row; of a large one, evenly spaced rows and columns. */
export interface MatrixShown extends Pick<StateMatrix, 'names' | 'states'> {
  readonly cells: readonly (readonly number[])[]
  readonly isPartial: boolean
}

/** A group of timelines, with one row for each server, thread or process. */
export interface Rows {
  readonly name: string
  /** There are more than have a row. */
  readonly isPartial?: boolean
  /** See `Workers.span`. */
  readonly span?: number | undefined
  /** What was done, latest last. */
  readonly rows: readonly (readonly Span[])[]
}

export interface Span {
  readonly from: number
  /** Infinity: it lasts. */
  readonly to: number
  readonly what: string
}

/** A process that has not ended. */
export interface ProcessShown {
  readonly name: string
  readonly waitsFor: string
  /** Only for the process named in `Order.process`: its position in a queue, from 1, and the length of that queue. */
  readonly place?: { readonly is: number; readonly of: number }
  /** Likewise: the holders of the resource that it waits for, or the process that it has joined. */
  readonly heldUpBy?: readonly string[]
}

/** A monitor of the engine as it stands. */
export interface Monitored {
  readonly name: string
  /** Its level or count, its latest observation, or its 99th percentile. */
  readonly value: number
}

/** The key of an object that stands for what JSON does not have. */
const tag = '$'

/** A message of the explorer's workers as one line of JSON, with its infinities and its arrays of numbers. */
export function messageText(message: unknown): string {
  return JSON.stringify(message, (_, value: unknown) => {
    if (value instanceof Float64Array) return { [tag]: Array.from(value) }
    return typeof value === 'number' && !Number.isFinite(value) ? { [tag]: String(value) } : value
  })
}

/**
 * What `messageText` has written.
 * @throws {SyntaxError} if the text is not JSON
 */
export function messageOf(text: string): unknown {
  return JSON.parse(text, (_, value: unknown) => {
    const tagged = (value as Readonly<Record<string, unknown>> | null)?.[tag]
    if (tagged === undefined) return value
    return Array.isArray(tagged) ? Float64Array.from(tagged as number[]) : Number(tagged)
  })
}
