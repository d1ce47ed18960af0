/**
 * What the client of a lasting connection knows of its server. A host that crashes silently tells nobody. The client's
 * TCP repeats what is not acknowledged, after time-outs that double, and the first packet that finds the host restarted
 * draws a reset. That fails all calls on the connection. A client that sends nothing learns nothing.
 *
 * A gRPC channel then connects anew, and its calls wait for that: with the policy `round_robin` at once, and with the
 * default `pick_first` only at its next call. After a failed attempt it backs off, and its calls fail at once until an
 * attempt succeeds. A channel imitates a program on Linux, so its TCP has that kernel's timers. Other timers are exact.
 * @source gRPC, doc/connection-backoff.md, doc/connectivity-semantics-and-api.md and proposal A62. The jitter
 * compounds, as in `backoff-timeout.ts` of grpc-js 1.14
 */
import { type EventHandle, math, type RandomStream, type Simulation } from '../../../../engine/index.ts'
import type { NetworkOfConnections } from './connection.ts'
import { longestTimeout, tcpOptions } from '../constants.ts'
import type { Host } from '../host.ts'
import { usualSynWait } from '../sending.ts'
import { inWholeTicks, longestUptime, onTimerWheel } from '../timer-wheel.ts'

/** The waits between the starts of two attempts to connect, s. */
const reconnection = { first: 1, factor: 1.6, longest: 120, jitter: 0.2 } as const

/**
 * An interactive receiver acknowledges a request with its next reply, or else after this time, s. It is interactive
 * if it has last replied within this time. Any other receiver acknowledges at once.
 * @source TCP_DELACK_MIN of Linux, and its pingpong mode in `tcp_event_data_sent` and `tcp_delack_timer_handler`
 */
const ackDelay = 0.04

/** The tick of a kernel with CONFIG_HZ = 250, s. */
const linuxTick = 0.004

/** A call that fails at once takes this time, so that the clock advances in a closed loop without think time, s. */
const failureTime = 1e-4

/** The server of a connection. */
export interface Peer {
  /** One way, s. */
  readonly latency: number
  /** For how long the client repeats a packet, s. */
  readonly brokenAfter: number
  isUp(): boolean
  /** Whether a packet would be answered now, if only with a reset. */
  answers(): boolean
  /** Carries a reset to the client. */
  reset(onArrival: () => void, onLost: () => void): void
}

/** A server on a network, whose host is silent while it is down. */
export function peerOn({ layout, record }: NetworkOfConnections, client: Host, server: Host): Peer {
  const latency = layout.latency(client.id, server.id)
  return {
    latency: latency < Infinity ? latency : 0,
    brokenAfter: layout.roleOf(client.id).brokenAfter,
    isUp: () => server.isUp,
    answers: () => server.isUp && client.reaches(server),
    reset(onArrival, onLost) {
      record?.name('reset')
      server.reset(client, onArrival, onLost)
    },
  }
}

/** An attempt of a call. */
export interface Stream {
  /** Sends its request. It is not called for one that a restarted server would answer with a reset. */
  send(): void
  /**
   * Ends it as failed.
   * @param wasSent false if there was no connection for it
   */
  fail(wasSent: boolean): void
}

export class ClientConnection {
  /**
   * `half-open`: the server has crashed, and the client does not know. `idle`: the next call will connect.
   * `failing`: it backs off, or tries again.
   */
  state: 'open' | 'half-open' | 'idle' | 'connecting' | 'failing' = 'open'
  private readonly sim: Simulation
  private readonly peer: Peer
  private readonly jitter: RandomStream | undefined
  private readonly isPickFirst: boolean
  /** The tick of the client's kernel, s; 0: exact timers. */
  private readonly tick: number
  /** The clock of that kernel at the start of the run, s. */
  private readonly uptime: number
  /** The attempts that wait for their replies or for the connection, with the times at which they began, s. */
  private readonly streams = new Map<Stream, number>()
  /** When the last request was sent, s; -Infinity once its reply has arrived. */
  private lastSentAt = -Infinity
  /** The smoothed time until a request is acknowledged, s. */
  private roundTrip: number
  /** When the request was sent whose acknowledgement is being timed, s; Infinity if there is none. */
  private timedSince = Infinity
  private isInteractive = false
  private retransmission: EventHandle | undefined = undefined

  /**
   * @param jitter present for a gRPC channel: draws its back-offs and the phase of its timers
   * @param isPickFirst whether that channel has no balancer, and so connects only for a call
   */
  constructor(sim: Simulation, peer: Peer, jitter?: RandomStream, isPickFirst = false) {
    this.sim = sim
    this.peer = peer
    this.jitter = jitter
    this.isPickFirst = isPickFirst
    this.tick = jitter === undefined ? 0 : linuxTick
    this.uptime = longestUptime * (jitter?.uniform01() ?? 0)
    this.roundTrip = 2 * peer.latency
    if (peer.isUp()) return
    if (isPickFirst && peer.answers()) this.state = 'idle'
    else this.crashed()
  }

  /** Whether the client takes it for open. */
  get isReady(): boolean {
    return this.state === 'open' || this.state === 'half-open'
  }

  begin(stream: Stream): void {
    if (this.state === 'failing') return void this.sim.schedule(failureTime, () => stream.fail(false))
    this.streams.set(stream, this.sim.now)
    if (this.state === 'idle') this.reconnect()
    if (this.state === 'connecting') return
    this.sent()
    this.timedSince = Math.min(this.timedSince, this.sim.now)
    if (this.state === 'open' || !this.peer.isUp()) stream.send()
  }

  end(stream: Stream, hasReply: boolean): void {
    const { peer, sim } = this
    const sentAt = this.streams.get(stream)
    this.streams.delete(stream)
    if (sentAt === undefined) return
    // A channel tells the server that it has closed the stream.
    if (!hasReply) return this.jitter === undefined ? undefined : this.sent()
    if (sentAt >= this.timedSince || sim.now >= this.timedSince + 2 * peer.latency) this.sampleRoundTrip()
    if (sentAt < this.lastSentAt) return
    this.lastSentAt = -Infinity
    if (this.retransmission !== undefined) sim.cancel(this.retransmission)
    this.retransmission = undefined
  }

  /** The server has crashed just now. If only its process has, its kernel resets the connection. */
  crashed(): void {
    const { peer, sim } = this
    if (this.state !== 'open') return
    this.state = 'half-open'
    if (peer.answers()) this.retransmit(sim.now - peer.latency)
    else if (sim.now < this.lastSentAt + peer.latency + this.longestAckDelay) this.retransmit(this.lastSentAt)
  }

  private get longestAckDelay(): number {
    return this.isInteractive ? ackDelay : 0
  }

  /** The first reply has arrived that the server sent after it had received the timed request. */
  private sampleRoundTrip(): void {
    const path = 2 * this.peer.latency
    const untilReply = this.sim.now - this.timedSince - path
    this.roundTrip += (path + Math.min(untilReply, this.longestAckDelay) - this.roundTrip) / 8
    this.isInteractive = untilReply < ackDelay
    this.timedSince = Infinity
  }

  private sent(): void {
    this.lastSentAt = this.sim.now
    if (this.state === 'half-open' && this.retransmission === undefined) this.retransmit(this.sim.now)
  }

  /** The first time-out stands for the tail loss probe, after which the time-out does not double. */
  private retransmit(firstSentAt: number): void {
    const { peer, sim } = this
    const firstTimeout = inWholeTicks(this.roundTrip + tcpOptions.minTimeout, this.tick)
    const transmit = (sentAt: number, tries: number): void => {
      const timeout = Math.min(firstTimeout * math.pow(2, Math.max(0, tries - 1)), longestTimeout)
      const again = (): void => transmit(this.expiry(sentAt, timeout), tries + 1)
      const arrive = (): void => (peer.answers() ? peer.reset(() => this.close(), again) : again())
      const givesUpAt = firstSentAt + peer.brokenAfter
      this.retransmission =
        sentAt < givesUpAt
          ? sim.scheduleAt(Math.max(sim.now, sentAt + peer.latency), arrive)
          : sim.scheduleAt(Math.max(sim.now, givesUpAt), () => this.close())
    }
    transmit(firstSentAt, 0)
  }

  /** When a time-out of the kernel ends, s. */
  private expiry(startedAt: number, timeout: number): number {
    return startedAt + onTimerWheel(timeout, this.uptime + startedAt, this.tick)
  }

  private close(): void {
    if (this.state !== 'half-open') return
    const streams = this.takeStreams()
    this.retransmission = undefined
    this.lastSentAt = -Infinity
    this.timedSince = Infinity
    if (this.jitter === undefined) this.state = this.peer.isUp() ? 'open' : 'half-open'
    else if (this.isPickFirst) this.state = 'idle'
    else this.reconnect()
    for (const stream of streams) stream.fail(true)
  }

  private reconnect(): void {
    this.state = 'connecting'
    this.connect(reconnection.first)
  }

  /** @param backoff from the start of this attempt to that of the next, s */
  private connect(backoff: number): void {
    const { peer, sim } = this
    const nextAt = sim.now + backoff
    const fail = (): void => {
      const { factor, longest, jitter } = reconnection
      const next = Math.min(factor * backoff, longest) * (1 + jitter * (2 * this.jitter!.uniform01() - 1))
      this.state = 'failing'
      sim.scheduleAt(Math.max(sim.now, nextAt), () => this.connect(next))
      for (const stream of this.takeStreams()) stream.fail(false)
    }
    const open = (): void => {
      this.state = 'open'
      if (!peer.isUp()) this.crashed()
      for (const stream of this.takeStreams()) this.begin(stream)
    }
    const receiveSyn = (tries: number): void => {
      const wait = usualSynWait(tries)
      if (wait === undefined) fail()
      else if (peer.answers()) sim.schedule(peer.latency, peer.isUp() ? open : fail)
      else sim.scheduleAt(this.expiry(sim.now, wait), () => receiveSyn(tries + 1))
    }
    sim.schedule(peer.latency, () => receiveSyn(0))
  }

  private takeStreams(): Stream[] {
    const streams = [...this.streams.keys()]
    this.streams.clear()
    return streams
  }
}
