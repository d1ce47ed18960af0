/** What the page asks about the network of a run, and what it is told. Times are in seconds. */
import type { RecordedMessage } from '../../../../models/framework/network/record/record.ts'
import type { ShownSequence } from '../../../../experiments/run/messages/sequences.ts'
import type { Order } from '../protocol.ts'
import type { Field } from './fields.ts'

/** Asks for the network at a time. The same order is repeated until its frame is there. */
export interface NetworkOrder extends Pick<Order, 'study' | 'replication'> {
  readonly view: View
  /** Whether the frame is to have `map`, which does not change. */
  readonly wantsMap: boolean
}

export interface View {
  readonly time: number
  /** Loads are measured over the last one to two intervals of this length. */
  readonly interval: number
  /** The host whose fields and messages are shown. */
  readonly host?: number | undefined
  /** The id of one of the listed operations. Without one, the diagram has the latest messages. */
  readonly operation?: number | undefined
  /** The id of the chosen message. */
  readonly message?: number | undefined
  /** Asks for the message after or before the time, or for the cause of the chosen one, in place of a snapshot. */
  readonly move?: 'next' | 'previous' | 'cause' | undefined
}

export interface NetworkFrame {
  /** Whether the order is done. */
  readonly isThere: boolean
  readonly map?: NetworkMap | undefined
  readonly snapshot?: Snapshot | undefined
  /** Where a move leads; absent if there is no such message. */
  readonly found?: MessageShown | undefined
  /** Whether that message is outside of the chosen operation. */
  readonly isOutside?: boolean
  readonly survey?: Survey | undefined
  /** Why the network cannot be shown. */
  readonly problem?: string
}

export interface NetworkMap {
  readonly roles: readonly { readonly name: string; readonly count: number }[]
  /** Empty for a plain latency. `x` and `y` are from 0 to 1. */
  readonly sites: readonly { readonly name: string; readonly x: number; readonly y: number }[]
  /** Width over height. */
  readonly aspect: number
  /** The two sites of each link. Its directions are the links 2i and 2i + 1. */
  readonly links: readonly (readonly [from: number, to: number])[]
}

/** The network after all events up to a time. */
export interface Snapshot {
  readonly time: number
  /** The host that is chosen in the view. */
  readonly host: number | undefined
  /** Loads, traffic and drops are of the time from here on. */
  readonly since: number
  /** In a large network, only the hosts that are chosen, in the diagram, busy or down. */
  readonly hosts: readonly HostShown[]
  /** The directions of links that have failed or have the highest loads. */
  readonly links: readonly LinkShown[]
  /** Between sites, or between hosts if there are none. On a topology, only those that are cut off. */
  readonly pairs: readonly PairShown[]
  /** Links and processors, the busiest first. */
  readonly busiest: readonly { readonly name: string; readonly utilisation: number }[]
  readonly counts: Readonly<Record<'messages' | 'hostsDown' | 'linksDown', number>>
  readonly drops: readonly (readonly [reason: string, count: number])[]
  /** The fields of the chosen host; absent if no node lives there. */
  readonly fields?: readonly Field[] | undefined
  readonly diagram: Diagram
}

/** Utilisations are from 0 to 1, and 0 for what has no limit. */
export interface HostShown {
  readonly host: number
  readonly name: string
  readonly site: number
  readonly isUp: boolean
  readonly processor: number
  readonly uplink: number
  readonly downlink: number
}

export interface LinkShown {
  readonly link: number
  readonly isUp: boolean
  readonly messages: number
  readonly utilisation: number
}

export interface PairShown {
  readonly from: number
  readonly to: number
  readonly messages: number
  /** Whether a partition or failed links keep them apart now. */
  readonly isCut: boolean
}

export interface MessageShown extends Omit<RecordedMessage, 'operation'> {
  readonly sender: string
  readonly receiver: string
}

export interface Diagram {
  readonly sequence: ShownSequence
  /** The messages of its arrows, in the order of their ends. */
  readonly messages: readonly MessageShown[]
  /** For an operation: its id, and where its time went, the largest share first. */
  readonly operation?: number
  readonly shares?: readonly { readonly name: string; readonly time: number }[]
}

/** What a whole run has shown so far. */
export interface Survey {
  readonly time: number
  readonly isDone: boolean
  /** Whether the run has ended with an error. */
  readonly hasFailed: boolean
  readonly messages: number
  readonly operations: readonly OperationsShown[]
  /** The calls of each name that have timed out. `allowed` and `needed` are means over those with a late reply. */
  readonly timeOuts: readonly ({ readonly name: string } & Readonly<
    Record<'count' | 'late' | 'allowed' | 'needed', number>
  >)[]
}

/** The operations of one name that have ended after the warm-up. */
export interface OperationsShown {
  readonly name: string
  readonly ended: number
  readonly failed: number
  readonly listed: readonly OperationShown[]
}

export interface OperationShown {
  readonly id: number
  /** Why it is listed. */
  readonly kind: 'open' | 'failed' | 'slow' | 'typical'
  readonly start: number
  /** For one that is open, the end of the run. */
  readonly end: number
}
