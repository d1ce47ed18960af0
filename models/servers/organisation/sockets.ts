/**
 * Connections over a network, and how they break. A process that crashes resets its connections, and its host resets
 * every request without a connection. If a request, a reply or a reset is lost, both ends close after `brokenAfter`.
 * Over TCP each connection begins with a handshake and a cold window. Over datagrams it needs neither, and if its
 * client repeats SYNs, then what meets a cut is sent again as TCP would send it.
 * Under `like: linux` the backlog also sees the SYNs of the handshake, and each host has a timer wheel of its own.
 * A client without latency counts as on loopback, as it does without a network.
 */
import type { Clock, Processes } from '../../algorithms/hosts/host-process.ts'
import type { ModelNetwork } from '../../framework/model/definition.ts'
import type { Connection } from './connection.ts'
import { segmentRetries } from './half-open.ts'
import { type Organisation, repeatsSyn } from './parameters.ts'
import { synWait } from './server.ts'
import type { Peer } from './session.ts'
import type { SynWait } from '../../framework/network/sending.ts'
import { longestTimeout, tcpOptions } from '../../framework/network/constants.ts'
import { longestUptime } from '../../framework/network/timer-wheel.ts'
import { getOrInsert } from '../../framework/values/maps.ts'
import type { DropReason } from '../../../engine/index.ts'

interface Ends {
  /** What each end does on learning that a connection is broken. It may learn so more than once. */
  atClient(connection: Connection): void
  atServer(connection: Connection): void
  answersSyn(connection: Connection, tries: number): boolean
}

/**
 * A new TCP socket takes a reply of this size at once, which frees its thread, bytes. Linux reserves memory for twice
 * the initial window, and at least 2304 bytes for each full packet.
 * @source `tcp_sndbuf_expand` in net/ipv4/tcp_input.c of Linux
 */
const sendBuffer = 2 * tcpOptions.initialWindow * 2304

const retransmissionWait: SynWait = (tries) =>
  tries > segmentRetries ? undefined : Math.min(tcpOptions.minTimeout * (1 << tries), longestTimeout)

export class Sockets {
  private readonly network: ModelNetwork
  private readonly p: Organisation
  private readonly processes: Processes | undefined
  private readonly ends: Ends
  private readonly serverHost: number
  /** By host: the clock of its kernel when the run began, s. */
  private readonly uptimes = new Map<number, number>()

  constructor(network: ModelNetwork, p: Organisation, processes: Processes | undefined, ends: Ends) {
    this.network = network
    this.p = p
    this.processes = processes
    this.ends = ends
    this.serverHost = network.host('server')
  }

  /**
   * A client opens a connection.
   * @returns that client as the server sees it
   */
  open(connection: Connection): Peer {
    const { network, p, serverHost } = this
    const isRemoteLinux = p.like === 'linux' && network.latency(connection.host, serverHost) > 0
    const uptime = isRemoteLinux ? this.uptimeOf(connection.host) : 0
    const waits = isRemoteLinux || repeatsSyn(p) ? this.synWaits(uptime) : undefined
    connection.socket = network.connect(connection.host, waits)
    if (isRemoteLinux && connection.socket !== undefined)
      connection.socket.answersSyn = (tries) => this.ends.answersSyn(connection, tries)
    this.processes?.(connection.host).hold(connection, () => {
      this.ends.atClient(connection)
      this.reset(connection, connection.host, serverHost, this.ends.atServer)
    })
    return {
      uptime,
      latency: () => this.latencyOf(connection),
      isGone: () => connection.isClosedAtClient,
      isHeard: () => network.hostAt(serverHost).isUp && network.isConnected(connection.host, serverHost),
      // A pool sends no faster than its uplink allows. The admitted connections show the load offered to the uplink.
      onAdmitted: () =>
        p.clients === 0 && network.offerEarly(serverHost, connection.host, connection.request.replySize),
      refuse: (onKnown) => this.refuse(connection, onKnown),
      onLost: () => {
        connection.close = undefined
        this.resetClient(connection)
      },
      timeOut: () => this.failToConnect(connection),
    }
  }

  /** The first request brings its connection into the backlog, so the kernel of the server takes it. */
  sendRequest(connection: Connection, onArrival: () => void): void {
    const { network } = this
    const { record } = network
    const { host, socket } = connection
    const isFirst = onArrival === connection.onFirstRequest
    const waits = isFirst ? this.synWaits(connection.session.peer!.uptime) : retransmissionWait
    const arrived = (): void => {
      record?.keep(connection)
      onArrival()
    }
    const dropped = (reason: DropReason, tries: number): void => {
      const isOpen = !connection.isClosedAtClient && network.hostAt(host).isUp
      if (!isOpen) this.breakLater(connection)
      else if (reason === 'host down') this.resetClient(connection)
      else if (socket?.needsHandshake === true) this.endHandshake(connection)
      else if (!this.isRepeated(reason)) this.breakLater(connection)
      else this.repeat(connection, waits, tries, send, () => this.failToConnect(connection))
    }
    const send = (tries: number): void => {
      record?.name('request')
      const options = { socket, isForKernel: isFirst }
      const { requestSize } = connection.request
      network.sendWith(options, host, this.serverHost, requestSize, arrived, (reason) => dropped(reason, tries))
    }
    record?.begin('request', host)
    record?.keep(connection)
    send(0)
  }

  /** @param onSent runs once, when the server has sent the reply or the network has dropped it, unless it crashes */
  sendReply(connection: Connection, onArrival: () => void, onSent: () => void): void {
    const { network, serverHost } = this
    const { host, socket } = connection
    const { replySize } = connection.request
    let isSent = false
    const sent = (): void => {
      if (!isSent) onSent()
      isSent = true
    }
    const dropped = (reason: DropReason, tries: number): void => {
      if (network.hostAt(serverHost).isUp) sent()
      if (this.isRepeated(reason))
        this.repeat(connection, retransmissionWait, tries, send, () => this.breakLater(connection))
      else this.breakLater(connection)
    }
    const send = (tries: number): void => {
      network.record?.name('reply')
      network.sendWith({ socket }, serverHost, host, replySize, onArrival, (reason) => dropped(reason, tries), sent)
    }
    network.record?.resume(connection)
    send(0)
    if (socket !== undefined && replySize <= sendBuffer) sent()
  }

  resetClient(connection: Connection): void {
    this.reset(connection, this.serverHost, connection.host, this.ends.atClient)
  }

  /** The timers of a host. */
  clockOf(host: number): Clock {
    return this.processes?.(host) ?? this.network.sim
  }

  private uptimeOf(host: number): number {
    return getOrInsert(this.uptimes, host, () => this.network.sim.stream('uptime').uniform(0, longestUptime))
  }

  /** From the client to the server, s; 0 while there is no route. */
  private latencyOf({ host }: Connection): number {
    const latency = this.network.latency(host, this.serverHost)
    return latency < Infinity ? latency : 0
  }

  /** The waits of a client that sends its first SYN now. */
  private synWaits(uptime: number): SynWait {
    const { p } = this
    const { sim } = this.network
    const givesUpAt = sim.now + p.connectTimeout
    return (tries) =>
      tries > p.synRetries || sim.now >= givesUpAt
        ? undefined
        : Math.min(synWait(p, tries, uptime + sim.now), givesUpAt - sim.now)
  }

  /** Whether a datagram that has been dropped is sent again. */
  private isRepeated(reason: DropReason): boolean {
    return repeatsSyn(this.p) && (reason === 'partitioned' || reason === 'no route')
  }

  /**
   * Sends a message again after the wait for its earlier tries, unless the sender gives up then.
   * @param tries the earlier transmissions but one
   */
  private repeat(
    connection: Connection,
    waits: SynWait,
    tries: number,
    send: (tries: number) => void,
    giveUp: () => void,
  ): void {
    this.network.sim.schedule(waits(tries) ?? 0, () => {
      this.network.record?.resume(connection)
      if (connection.isClosedAtClient) this.breakLater(connection)
      else if (waits(tries + 1) === undefined) giveUp()
      else send(tries + 1)
    })
  }

  /** No SYN has been answered. If a full backlog has dropped one, the connection counts as refused. */
  private endHandshake(connection: Connection): void {
    if (!connection.hasDroppedSyn) return this.failToConnect(connection)
    this.clockOf(connection.host).schedule(0, () => connection.isClosedAtClient || connection.session.onRefused())
  }

  /** The client has given up, and knows it at once. */
  private failToConnect(connection: Connection): void {
    this.clockOf(connection.host).schedule(0, () => this.ends.atClient(connection))
    this.breakLater(connection)
  }

  private refuse(connection: Connection, onKnown: () => void): void {
    const { network } = this
    const client = network.hostAt(connection.host)
    const learn = (): void => {
      network.record?.keep(connection)
      if (!connection.isClosedAtClient) onKnown()
    }
    network.record?.resume(connection)
    network.record?.name('refusal')
    network
      .hostAt(this.serverHost)
      .reset(client, learn, () => this.clockOf(client.id).schedule(this.p.brokenAfter, learn))
  }

  private reset(connection: Connection, from: number, to: number, onArrival: (connection: Connection) => void): void {
    const { network } = this
    network.record?.resume(connection)
    network.record?.name('reset')
    network.hostAt(from).reset(
      network.hostAt(to),
      () => onArrival(connection),
      () => this.breakLater(connection),
    )
  }

  private breakLater(connection: Connection): void {
    this.clockOf(connection.host).schedule(this.p.brokenAfter, () => this.ends.atClient(connection))
    this.clockOf(this.serverHost).schedule(this.p.brokenAfter, () => this.ends.atServer(connection))
  }
}
