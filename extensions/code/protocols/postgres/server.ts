/**
 * A PostgreSQL server that speaks the wire protocol (wire.ts). This file handles a connection, queries.ts its simple and
 * extended queries, and backend.ts runs a statement as a job of the part. sql.ts reads only the outline of a statement,
 * and state.ts keeps the settings and the transaction. If the part has `sql`, pglite/ evaluates the statement when its
 * job has ended. Otherwise results.ts encodes the rows that `respond` declares, and gaps.ts warns of what is missing.
 *
 * Invariant: the messages of one connection are handled one at a time, in order. There is no authentication.
 * @module
 */
import type { Job } from '../../../../models/framework/systems/calls/job.ts'
import { sharedBy } from '../../../../models/framework/systems/calls/seen.ts'
import type { Connection, Protocol, Session } from '../../network/part-server.ts'
import { Route } from '../route.ts'
import { Backend } from './backend.ts'
import { Queries } from './queries.ts'
import { serverVersion } from './results.ts'
import { type ClientMessage, errorResponse, type Fields, int32, message, MessageReader } from './wire.ts'

/** What a first message has in the place of the version of the protocol. */
const requests = { cancel: 80877102, ssl: 80877103 }

const usualPort = 5432

const settings = Buffer.concat(
  Object.entries({
    server_encoding: 'UTF8',
    client_encoding: 'UTF8',
    DateStyle: 'ISO, MDY',
    TimeZone: 'UTC',
    integer_datetimes: 'on',
    standard_conforming_strings: 'on',
    default_transaction_read_only: 'off',
    in_hot_standby: 'off',
  }).map((setting) => message('S', setting)),
)

/** The open connections of a run, by the numbers with which clients can cancel their statements. */
class Backends extends Map<number, Backend> {
  /** Connections opened so far, which is also the number of the latest. */
  opened = 0
}

/** A PostgreSQL server: each statement is a job of the part. */
export const postgres: Protocol = {
  begins(bytes) {
    if (bytes.length < 8 || bytes[0] !== 0) return false
    const version = bytes.readInt32BE(4)
    return version === requests.ssl || version === requests.cancel || (version >> 16 === 3 && bytes.includes('user\0'))
  },
  open: (connection) => new PostgresSession(connection),
  refuses: (service, port) => port === usualPort && new Route(service).outage?.isSilent === false,
}

/** One connection. Its messages are handled in turn. */
class PostgresSession implements Session {
  private readonly connection: Connection
  private readonly route: Route
  private readonly backend: Backend
  private readonly backends: Backends
  private readonly id: number
  private readonly queries: Queries
  private readonly reader = new MessageReader()
  private readonly waiting: (readonly [ClientMessage, request: Job | undefined])[] = []
  private output: Buffer[] = []
  /** Messages that no query has asked for, until the connection is idle. */
  private readonly pushed: Buffer[] = []
  /** The pushed messages that are still in the network, where they must not overtake each other. */
  private readonly onTheWay: Buffer[] = []
  private isBusy = false
  /** After an error in an extended query, messages are ignored until the next Sync. */
  private isSkipping = false

  constructor(connection: Connection) {
    this.connection = connection
    this.route = new Route(connection.service)
    for (const gate of this.route.gates) gate.onCrash.add(this.crashed)
    this.backends = sharedBy(connection.hosts.host.sim, 'code.backends', () => new Backends())
    this.id = ++this.backends.opened
    this.backend = new Backend(connection, this.id, { reset: () => this.reset(), push: (bytes) => this.push(bytes) })
    this.backends.set(this.id, this.backend)
    this.queries = new Queries(this.backend, (bytes) => void this.output.push(bytes))
  }

  receive(bytes: Buffer): void {
    const { request } = this.connection.hosts.host
    for (const one of this.reader.read(bytes)) this.waiting.push([one, request])
    if (!this.isBusy) void this.work()
  }

  close(): void {
    this.waiting.length = 0
    this.backend.close()
    this.backends.delete(this.id)
    for (const gate of this.route.gates) gate.onCrash.delete(this.crashed)
  }

  private reset(): void {
    this.close()
    this.backend.release()
    this.connection.client.reset()
  }

  /** A crash resets the connection even if it is idle, unless the crash is silent (callers are not told). It ends the transaction. */
  private readonly crashed = (): void => {
    if (this.route.outage!.isSilent) this.backend.release()
    else this.reset()
  }

  /** Sends a notification. It takes the time of the network, and waits for the end of the client's transaction. */
  private push(bytes: Buffer): void {
    const { host } = this.connection.hosts
    const arrived = (): void =>
      host.enter(undefined, () => {
        this.pushed.push(this.onTheWay.shift()!)
        if (this.isBusy || this.backend.state.status !== 'I') return
        this.output.push(Buffer.concat(this.pushed.splice(0)))
        this.flush(undefined)
      })
    this.onTheWay.push(bytes)
    host.sim.schedule(0, () => host.sim.begin(this.route.carry('back', bytes.length), { ended: arrived }))
  }

  private async work(): Promise<void> {
    this.isBusy = true
    for (let next; (next = this.waiting.shift()) !== undefined;) {
      const [one, request] = next
      const { type } = one
      // Message types: X is Terminate, S is Sync, H is Flush, and Q is a simple Query.
      if (type === '') this.startUp(one.fields)
      else if (type === 'X') this.connection.client.finish()
      else if (type === 'S') this.ready()
      else if (type !== 'H' && !this.isSkipping) {
        const error = await this.queries.handle(one, request)
        if (error !== undefined) {
          this.output.push(errorResponse(error))
          this.isSkipping = true
          this.backend.fail()
        }
        if (type === 'Q') this.ready()
        else if (error === undefined) continue
      }
      this.flush(request)
    }
    this.isBusy = false
  }

  /** Any user may connect, without a password and in no time. */
  private startUp(fields: Fields): void {
    const version = fields.int32()
    if (version === requests.ssl) return void this.output.push(Buffer.from('S'))
    if (version === requests.cancel) {
      this.backends.get(fields.int32())?.cancel('user request')
      return this.connection.client.finish()
    }
    const given = new Map<string, string>()
    for (let name; (name = fields.text()) !== '';) given.set(name.toLowerCase(), fields.text())
    const ownVersion = message('S', ['server_version', this.backend.start(given) ?? serverVersion])
    // AuthenticationOk, the server's parameters, and BackendKeyData for cancel requests.
    this.output.push(message('R', [int32(0)]), ownVersion, settings, message('K', [int32(this.id), int32(0)]))
    this.ready()
  }

  private ready(): void {
    const { status } = this.backend.state
    this.isSkipping = false
    if (status === 'I') this.queries.closePortals()
    if (status === 'I' && this.pushed.length > 0) this.output.push(Buffer.concat(this.pushed.splice(0)))
    this.backend.idle()
    this.output.push(message('Z', [Buffer.from(status)]))
  }

  private flush(request: Job | undefined): void {
    const { output, connection } = this
    if (output.length === 0) return
    this.output = []
    connection.hosts.host.onBehalfOf(request, () => connection.client.receive(Buffer.concat(output)))
  }
}
