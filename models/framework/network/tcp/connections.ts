/**
 * `transport: tcp`. The messages of a connection arrive once and in order, or the connection breaks. A lost packet
 * costs time, a cut stalls the connection, and a crash of either host ends it.
 * - `connection.ts` has what holds at every level: the handshake, the order, and the end.
 * - `by-packets.ts` runs the engine's TCP at the level `packets`.
 * - `by-messages.ts` serves the other levels. It sends flights of segments (`flight.ts`) as its `window.ts` allows.
 *   `sender.ts` has the state that only bursts, long messages and losses need.
 * - `multiplexer.ts` interleaves the messages of HTTP/2, and `client-connection.ts` is a client's view of a crash.
 * - `calm.ts` finds out when a network without faults and jitter needs connections at all.
 *
 * Each pair of hosts has a lasting connection, which is open from the start. After a crash or a break, the next message
 * opens another with a handshake. A `Socket` is a further connection, of one client.
 * Each direction is a stream of its own, which is made for its first message. A receiver reads all that arrives, so
 * there is no flow control.
 * @module
 */
import type { Action } from '../../../../engine/index.ts'
import { getOrInsert } from '../../values/maps.ts'
import { Packets } from '../packets.ts'
import { type SendOptions, type Socket, usualSynWait } from '../sending.ts'
import type { OnDropped } from '../transfers.ts'
import { MessageConnection, type MessageContext } from './by-messages.ts'
import { PacketConnection } from './by-packets.ts'
import type { Connection, NetworkOfConnections } from './connection.ts'
import { frameBytes, Multiplexer } from './multiplexer.ts'

/** Up to this number of lasting connections, cold ones are kept, so that they need not be made again. */
const keptCold = 10_000

const usualOpening = { synWait: usualSynWait }

/** The two directions of a socket. */
interface Streams {
  forth: Connection | undefined
  back: Connection | undefined
}

export class Connections {
  private readonly network: NetworkOfConnections
  private readonly context: MessageContext
  /** By `keyOf`: the lasting connections that take messages. */
  private readonly lasting = new Map<number, Connection>()
  /** By `pairOf`: the `livesOf` two hosts at their last handshake, or -1 if their connection has broken since. */
  private readonly handshakes = new Map<number, number>()
  /** The streams of sockets that have messages to deliver, if faults can strike them. */
  private readonly busy = new Set<Connection>()
  private readonly multiplexers = new WeakMap<Connection, Multiplexer>()
  private readonly release = (connection: Connection): void => void this.busy.delete(connection)
  private readonly forget = (connection: Connection): void => {
    const { from, to, isClosed } = connection
    if (isClosed) this.handshakes.set(this.pairOf(from, to), -1)
    if (isClosed || (this.lasting.size > keptCold && connection.isCold)) this.lasting.delete(this.keyOf(from, to))
  }

  constructor(network: NetworkOfConnections) {
    const { sim, level, settings } = network
    this.network = network
    const losses = settings.packetLoss > 0 && level.name !== 'packets' ? sim.stream('network.packetLoss') : undefined
    this.context = { network, losses, messages: 0, waits: 0 }
  }

  /** As `ModelNetwork.sendWith`, between two different hosts that are up. */
  send(
    from: number,
    to: number,
    bytes: number,
    onDelivered: Action,
    onDropped?: OnDropped,
    onSent?: () => void,
    options?: SendOptions,
  ): void {
    const socket = options?.socket
    const connection =
      socket === undefined
        ? (this.lasting.get(this.keyOf(from, to)) ?? this.openLasting(from, to))
        : this.streamOf(socket, from, to)
    this.network.faults?.sent.increment()
    const writer = bytes > frameBytes && options?.isStream === true ? this.multiplexerOf(connection) : connection
    writer.write(bytes, onDelivered, onDropped, onSent, options?.withdrawal)
  }

  /** Counts the segments that a host has just sent without a connection against the window of its new one. */
  assumeInFlight(from: number, to: number, segments: number): void {
    const connection = this.openLasting(from, to)
    if (connection instanceof MessageConnection) connection.assumeInFlight(segments)
  }

  /** A host has crashed. */
  closeAll(host: number): void {
    const ended: Connection[] = []
    for (const all of [this.lasting.values(), this.busy])
      for (const one of all) if (one.from === host || one.to === host) ended.push(one)
    for (const connection of ended) connection.close('host down')
  }

  /** The number of messages that cuts are holding up. */
  get stalled(): number {
    return [...this.lasting.values(), ...this.busy].reduce((sum, { stalled }) => sum + stalled, 0)
  }

  /** How often a window that loss has reduced has held messages back, per message. Only below `packets`. */
  get waitsPerMessage(): number {
    return this.context.waits / this.context.messages
  }

  private multiplexerOf(connection: Connection): Multiplexer {
    return getOrInsert(this.multiplexers, connection, () => new Multiplexer(this.network, connection))
  }

  private openLasting(from: number, to: number): Connection {
    const connection = this.make(from, to, this.forget, this.lasting.get(this.keyOf(to, from)))
    const pair = this.pairOf(from, to)
    const lives = this.livesOf(from, to)
    this.lasting.set(this.keyOf(from, to), connection)
    if ((this.handshakes.get(pair) ?? 0) !== lives)
      connection.dial(usualOpening, () => this.handshakes.set(pair, lives))
    return connection
  }

  /** The client of a socket that has been closed opens it anew. */
  private streamOf(socket: Socket, from: number, to: number): Connection {
    const streams = (socket.streams ??= { forth: undefined, back: undefined }) as Streams
    const way = from === socket.client ? 'forth' : 'back'
    let stream = streams[way]
    if (stream?.isAlive !== true) {
      const dials = way === 'forth' && (socket.needsHandshake || stream !== undefined)
      const opening = stream === undefined ? socket : usualOpening
      stream = streams[way] = this.make(from, to, this.release, streams[way === 'forth' ? 'back' : 'forth'])
      if (dials) {
        streams.back = undefined
        stream.dial(opening, () => (socket.needsHandshake = false))
      }
    }
    if (this.network.faults !== undefined) this.busy.add(stream)
    return stream
  }

  private make(from: number, to: number, onUnused: (connection: Connection) => void, reverse?: Connection): Connection {
    const { network } = this
    return network.level instanceof Packets
      ? new PacketConnection(network, network.level, from, to, onUnused, reverse as PacketConnection | undefined)
      : new MessageConnection(this.context, from, to, onUnused)
  }

  /** The number of crashes that two hosts have had. */
  private livesOf(a: number, b: number): number {
    const machines = this.network.faults?.machines
    return machines === undefined ? 0 : machines.life(a) + machines.life(b)
  }

  private keyOf(from: number, to: number): number {
    return from * this.network.settings.hosts + to
  }

  /** The same for both directions. */
  private pairOf(a: number, b: number): number {
    return this.keyOf(Math.min(a, b), Math.max(a, b))
  }
}
