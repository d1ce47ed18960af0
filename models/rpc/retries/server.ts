import { type EventHandle, type Lease, Resource, type Simulation } from '../../../engine/index.ts'
import type { Call } from './call.ts'
import type { DuplicateTable } from './duplicate-table.ts'
import type { Ledger } from './ledger.ts'
import { type Settings, limit } from './parameters.ts'
import { makeSlice } from './slice.ts'

/** What one execution adds to the variable that the procedure increments: the usual example of an operation that must not be repeated. */
export const increment = 1000

/** Where a server is connected. */
interface ServerConnections {
  readonly ledger: Ledger
  /** Undefined: duplicates are not recognised. */
  readonly table: DuplicateTable | undefined
  /** Sends a reply to the client. */
  readonly send: (call: Call) => void
  /** Time of an execution for a call, s. */
  readonly work: (call: Call) => number
}

/** The server: executes requests, a limited number at a time, and answers duplicates from its table where it has one. */
export function makeServer(sim: Simulation, p: Settings, { ledger, table, send, work }: ServerConnections) {
  const servers = new Resource(sim, { name: 'servers', capacity: limit(p.servers) })
  const server = {
    /** Requests rejected because a later call of the same caller has arrived. */
    tooOld: sim.counter('requests too old'),
    /** Requests that have arrived, duplicates included. */
    arrivals: sim.counter('requests arrived'),
    arrivalsInSlice: makeSlice(sim, p),
    /** Sum of all increments. */
    increments: sim.counter('increments'),
    /** Executions in progress. */
    busy: servers.busy,
    /** Requests that wait for a server. */
    queue: servers.queue,
  }
  if (p.outageLength > 0) {
    sim.schedule(p.outageStart, () => servers.setCapacity(p.outageServers))
    sim.schedule(p.outageStart + p.outageLength, () => servers.setCapacity(limit(p.servers)))
  }

  /** A request has arrived. */
  function receiveRequest(call: Call): void {
    server.arrivals.increment()
    server.arrivalsInSlice.increment()
    if (table !== undefined && isKnown(call)) return
    table?.begin(call)
    execute(call)
  }

  /** The acknowledgement of a reply has arrived. */
  function receiveAcknowledgement(call: Call): void {
    table?.acknowledge(call)
    if (call.replyTimer === undefined) return
    sim.cancel(call.replyTimer)
    call.replyTimer = undefined
    ledger.release(call)
  }

  /** Deals with a request for a call that is on record, or that is older than what the server remembers. */
  function isKnown(call: Call): boolean {
    if (call.record === 'none') {
      // A later call of the caller is on record: this one is a duplicate that was overtaken.
      if (!call.superseded || !p.lowWaterMark) return false
      server.tooOld.increment()
      return true
    }
    // The execution in progress will answer the duplicate as well, and so will a server that repeats its reply.
    if (call.record === 'done' && call.replyTimer === undefined) reply(call)
    return true
  }

  /** Executes a call when its turn comes, unless that is too late or it is cancelled before. */
  function execute(call: Call): void {
    call.pending++
    let end: EventHandle | undefined
    const leave = (server: Lease): void => {
      server.release()
      ledger.release(call)
    }
    const place = servers.request((server) => {
      const isTooLate = p.propagateDeadline && sim.now >= call.expiresAt
      end = sim.schedule(isTooLate ? 0 : work(call), () => {
        if (!isTooLate) executed(call)
        leave(server)
      })
    })
    if (p.hedgeAfter === Infinity || !p.hedgeCancel) return
    call.cancels.push(() => {
      if (end === undefined || sim.cancel(end)) leave(place)
    })
  }

  function executed(call: Call): void {
    call.executions++
    if (call.over) call.wasted++
    server.increments.increment(increment)
    table?.complete(call)
    reply(call)
    if (p.semantics === 'exactly-once' && p.acknowledging === 'server') {
      call.pending++
      repeatReply(call)
    }
  }

  function reply(call: Call): void {
    call.replies++
    send(call)
  }

  function repeatReply(call: Call): void {
    call.replyTimer = sim.timeOut(p.timeout, () => {
      reply(call)
      repeatReply(call)
    })
  }

  return { ...server, receiveRequest, receiveAcknowledgement }
}

export type Server = ReturnType<typeof makeServer>
