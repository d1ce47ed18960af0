import type { ProcessBody } from '../../../engine/index.ts'
import type { Job } from '../../../models/systems/calls/job.ts'
import type { Outcome } from '../../../models/systems/calls/service.ts'
import { Line } from '../../../models/shared/queue/line.ts'
import { breaksConnection } from '../../network/hosts.ts'
import { keyOf } from '../../network/message.ts'
import type { Connection, Session } from '../../network/part-server.ts'
import type { CodeProcess } from '../../node/code-process.ts'
import { block } from './blocking.ts'
import { Client } from './client.ts'
import { Blocked } from './command.ts'
import { callOf } from './commands/index.ts'
import { declare } from './declared.ts'
import { Exchange } from './exchange.ts'
import { type Call, execute } from './execute.ts'
import { CommandReader, encode, type Reply } from './resp.ts'
import type { Route } from '../route.ts'
import type { Server } from './server.ts'

/** Where the first key is among the words of a command, if it is not the first. */
const keyPlaces = new Map(Object.entries({ lmpop: 1, blmpop: 2, eval: 2, evalsha: 2, fcall: 2 }))
const nothing = (): void => {}
const sizeOf = (words: readonly string[]): number =>
  words.reduce((sum, { length }) => sum + length + String(length).length + 5, String(words.length).length + 3)

/**
 * The server's end of one connection. Commands go to the part as they come, so that a pipeline takes one round trip. Jobs can overtake each other and
 * bytes in TCP cannot: a command takes effect when it and all before it have been served, and replies keep that order.
 */
export class RedisSession implements Session {
  private readonly connection: Connection
  private readonly host: CodeProcess
  private readonly route: Route
  private readonly client: Client
  private readonly reader = new CommandReader()
  /** Commands that have yet to take effect, and replies that the client has yet to get. */
  private inbox = new Line<Exchange>()
  private outbox = new Line<Exchange>()
  /** Set while the first command of the inbox blocks; ends its wait. */
  private unblock: (() => void) | undefined = undefined
  /** `cut`: the server has crashed, and the client does not know yet. */
  private state: 'open' | 'cut' | 'closed' = 'open'
  /** Whether it counts among the waits of the process. */
  private waits = 0

  constructor(connection: Connection, route: Route, server: Server) {
    this.connection = connection
    this.host = connection.hosts.host
    this.route = route
    this.client = new Client(server, (text) => this.push(text))
    for (const gate of route.gates) gate.onCrash.add(this.crashed)
    if (route.outage !== undefined) this.crashed()
  }

  receive(bytes: Buffer): void {
    if (this.state !== 'open') return
    const commands = this.reader.read(bytes)
    if (commands === undefined) return this.reset()
    for (const words of commands) {
      const exchange = new Exchange(this.host.request)
      const call = callOf(words)
      this.inbox.push(exchange)
      if (call !== undefined) this.send(exchange, call, sizeOf(words))
      else declare(this.connection, words, (declared) => this.send(exchange, declared, sizeOf(words)))
    }
    this.countWaits()
  }

  /** Commands on their way still take effect. One that blocks is given up, and takes nothing from its list. */
  close(): void {
    if (this.state === 'closed') return
    this.state = 'closed'
    for (const { job } of [...this.inbox, ...this.outbox]) if (job !== undefined) job.isOver = true
    this.outbox = new Line()
    if (this.unblock !== undefined) this.dropCommands()
    this.flush()
  }

  private dropCommands(): void {
    this.inbox = new Line()
    this.unblock?.()
    this.unblock = undefined
  }

  private send(exchange: Exchange, call: Call, size: number): void {
    const { hosts, service } = this.connection
    const { name, command, words } = call
    exchange.call = call
    if (command.kind === 'connection')
      return this.host.outside(() => this.host.sim.begin(this.roundTrip(exchange, size), undefined))
    const key = words[keyPlaces.get(name) ?? 0] ?? ''
    const text = this.host.isTraced ? `${name.toUpperCase().replace('|', ' ')} ${key.slice(0, 80)}`.trim() : ''
    const part = { name: service.name, inside: 0, call: (job: Job) => this.visit(exchange, job) }
    const asking = { text, key: keyOf(key), write: command.kind === 'write', size }
    exchange.job = hosts.ask(part, asking, nothing, exchange.request)
  }

  /** Runs outside the code, and so also after its process has ended. */
  private *visit(exchange: Exchange, job: Job): ProcessBody<Outcome> {
    job.served = () => this.settle(exchange, 'served')
    const outcome = yield* this.connection.service.call(job)
    if (outcome === undefined || !breaksConnection(outcome.reason)) {
      this.settle(exchange, outcome === undefined ? 'served' : { error: `ERR ${outcome.reason} at ${outcome.part}` })
      this.arrive(exchange)
    } else {
      this.reset()
      this.settle(exchange, 'lost')
    }
    return outcome
  }

  private *roundTrip(exchange: Exchange, size: number): ProcessBody<void> {
    yield* this.route.carry('there', size)
    this.settle(exchange, 'served')
    yield* this.wayBack(exchange)
  }

  private *wayBack(exchange: Exchange): ProcessBody<void> {
    yield* this.route.carry('back', exchange.reply.length)
    this.arrive(exchange)
  }

  private settle(exchange: Exchange, fate: Exchange['fate']): void {
    exchange.fate ??= fate
    this.advance()
  }

  private advance(): void {
    const { client } = this
    while (this.inbox.head?.fate !== undefined && this.unblock === undefined) {
      const { call, fate } = this.inbox.head
      const reply = fate === 'served' ? execute(client, call!) : fate === 'lost' ? null : client.turnAway(fate.error)
      if (fate === 'lost' || (reply instanceof Blocked && this.state !== 'open')) this.dropCommands()
      else if (reply instanceof Blocked) this.unblock = block(this.host.sim, client, call!, reply, this.unblocked)
      else this.answer(reply)
      client.server.serveWaiters()
    }
    this.flush()
  }

  /** Replies to the first command of the inbox. */
  private answer(reply: Reply): void {
    const exchange = this.inbox.shift()!
    exchange.reply = encode(reply, this.client.isResp3)
    if (this.state === 'open') this.outbox.push(exchange)
  }

  private readonly unblocked = (reply: Reply): void => {
    const { sim } = this.host
    const exchange = this.inbox.head!
    this.unblock = undefined
    this.answer(reply)
    exchange.trips++
    sim.begin(this.wayBack(exchange), undefined)
    // Other blocked clients come before the next commands of this one.
    if (this.inbox.length > 0) sim.schedule(0, () => this.advance())
  }

  private push(text: string): void {
    if (this.state !== 'open') return
    const exchange = new Exchange(undefined)
    exchange.reply = text
    this.outbox.push(exchange)
    this.host.sim.begin(this.wayBack(exchange), undefined)
  }

  private arrive(exchange: Exchange): void {
    exchange.trips--
    this.flush()
  }

  private flush(): void {
    const { client: socket } = this.connection
    while (this.outbox.head?.trips === 0) {
      const { request, reply, call } = this.outbox.shift()!
      this.host.enter(request, () => socket.receive(Buffer.from(reply, 'latin1')))
      if (call?.name !== 'quit') continue
      socket.finish()
      this.close()
    }
    this.countWaits()
    if (this.state !== 'closed' || this.inbox.length > 0) return
    this.client.leave()
    for (const gate of this.route.gates) gate.onCrash.delete(this.crashed)
  }

  private countWaits(): void {
    const isBusy = this.state === 'cut' || this.inbox.length + this.outbox.length + this.client.subscribed > 0
    const waits = Number(isBusy && this.state !== 'closed')
    this.host.waits += waits - this.waits
    this.waits = waits
  }

  private reset(): void {
    if (this.state !== 'closed') this.connection.client.reset()
    this.close()
  }

  /** After a silent crash, the client is told only when the server is back. */
  private readonly crashed = (): void => {
    const { outage } = this.route
    this.dropCommands()
    this.outbox = new Line()
    this.client.leave()
    if (this.state === 'closed' || !outage!.isSilent) return this.reset()
    this.state = 'cut'
    this.countWaits()
    this.host.outside(() => this.host.sim.begin(this.route.restart(), { ended: () => this.reset() }))
  }
}
