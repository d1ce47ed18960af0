/**
 * The half-open connections of Linux. The kernel tests the backlog twice: at the SYN, and at the final ACK of the
 * handshake. If the backlog has filled in between, the kernel drops the ACK and the request. The client is connected by
 * then, so its connect time-out is over. The client repeats its request, the server repeats its SYN-ACK, and each
 * repeat tries the backlog again. Once the kernel has forgotten the connection, the next repeat draws a reset.
 *
 * Over a network, a connection comes here only when its final ACK is dropped, so the SYN queue leaves out the rest.
 * Repeats are not messages: they take the latency of the path, and only a cut or a host that is down loses them.
 * @source `tcp_conn_request` in net/ipv4/tcp_input.c of Linux, and `tcp_check_req` in tcp_minisocks.c
 */
import { math, type Simulation } from '../../../engine/index.ts'
import type { HostProcess } from '../../algorithms/hosts/host-process.ts'
import { longestTimeout, tcpOptions } from '../../framework/network/constants.ts'
import { inWholeTicks, onTimerWheel } from '../../framework/network/timer-wheel.ts'
import type { Organisation } from './parameters.ts'
import type { HalfOpen, Session } from './session.ts'
import type { KernelTimers } from './timers.ts'

/** The first time-out of a SYN-ACK, s: TCP_TIMEOUT_INIT. */
const synAckTimeout = 1
/** How often the server repeats a SYN-ACK: tcp_synack_retries, and the least to which a crowded SYN queue lowers it. */
const synAckRetries = { usual: 5, least: 2 }
/** The longest SYN queue that is never crowded. */
const shortSynQueue = 4
/** A SYN cookie is valid for two periods of this length, including the one in which it is sent, s: TCP_SYNCOOKIE_PERIOD. */
const cookiePeriod = 60
/** The longest life of a SYN cookie, s. */
export const cookieLife = 2 * cookiePeriod
/** How often Linux sends a segment again: tcp_retries2. */
export const segmentRetries = 15

/** What the SYN queue needs of its server. */
export interface Listener {
  readonly timers: KernelTimers
  isFull(session: Session): boolean
  /** Puts a connection into the backlog, which has room. */
  enqueue(session: Session): void
  reset(session: Session): void
}

/** The half-open connections of one listening socket. */
export class SynQueue {
  private readonly sim: Simulation
  private readonly p: Organisation
  private readonly listener: Listener
  private readonly process: HostProcess | undefined
  private length = 0
  /** The connections in the queue whose SYN-ACK has not been repeated. */
  private young = 0

  constructor(sim: Simulation, p: Organisation, listener: Listener, process: HostProcess | undefined) {
    this.sim = sim
    this.p = p
    this.listener = listener
    this.process = process
  }

  /**
   * Answers a SYN on loopback, where packets take no time but keep their order. So the final ACK comes after all SYNs
   * that the timers of this tick repeat, and after the ACKs of the SYN-ACKs that they repeat.
   * @param onAck is told whether the answer was a cookie
   */
  answerInBurst(onAck: (hasCookie: boolean) => void): void {
    const hasCookie = this.isFull
    if (!hasCookie) this.length++
    const ackArrives = (): void => {
      if (!hasCookie) this.length--
      onAck(hasCookie)
    }
    const synAckArrives = (): void => void this.sim.schedule(0, ackArrives)
    this.sim.schedule(0, synAckArrives)
  }

  /** The final ACK of a connection and its first request have found the backlog full. */
  add(session: Session, hasCookie: boolean = this.isFull): void {
    const latency = session.peer?.latency() ?? 0
    const answeredAt = this.sim.now - 2 * latency
    const state = hasCookie ? 'cookie' : 'queued'
    const cookieEnd = Math.floor(answeredAt / cookiePeriod) * cookiePeriod + cookieLife
    const connection: HalfOpen = { session, latency, state, cookieEnd, synAcks: 0 }
    session.halfOpen = connection
    this.process?.hold(connection, () => {
      this.leave(connection, 'forgotten')
      session.peer!.onLost()
    })
    this.startRequestTimer(connection, 0)
    if (state === 'cookie') return
    this.length++
    this.young++
    this.startSynAckTimer(connection, answeredAt)
  }

  private get isFull(): boolean {
    return this.length >= this.p.backlog
  }

  /**
   * The request has just reached the server in vain. The first time-out stands for the tail loss probe, after which
   * the time-out does not double.
   * @param repeats of the request so far
   * @source `tcp_rtt_estimator` and `tcp_schedule_loss_probe` of Linux
   */
  private startRequestTimer(connection: HalfOpen, repeats: number): void {
    const { sim, p } = this
    const roundTrip = 2 * connection.latency
    const first = inWholeTicks(roundTrip + Math.max(2 * roundTrip, tcpOptions.minTimeout), p.timerTick)
    const timeout = Math.min(first * math.pow(2, Math.max(0, repeats - 1)), longestTimeout)
    const sentAt = sim.now - connection.latency + (connection.session.peer?.uptime ?? 0)
    const arrivesAt = sim.now + onTimerWheel(timeout, sentAt, p.timerTick)
    this.listener.timers.add(timeout, arrivesAt, () => this.repeatRequest(connection, repeats + 1))
  }

  private repeatRequest(connection: HalfOpen, repeats: number): void {
    const { session } = connection
    if (session.halfOpen !== connection || session.peer?.isGone()) return this.leave(connection, 'forgotten')
    if (session.peer?.isHeard() === false)
      return repeats > segmentRetries ? session.peer.timeOut() : this.startRequestTimer(connection, repeats)
    if (connection.state === 'cookie' && this.sim.now >= connection.cookieEnd) this.leave(connection, 'forgotten')
    if (connection.state === 'forgotten') return this.listener.reset(session)
    if (connection.state === 'established') return this.deliverRequest(session)
    if (this.listener.isFull(session)) return this.startRequestTimer(connection, repeats)
    session.halfOpen = undefined
    this.establish(connection)
  }

  private deliverRequest(session: Session): void {
    const read = (): void => {
      session.halfOpen = undefined
      session.client.onLateRequest()
    }
    if (this.process === undefined) read()
    else this.process.whenRunning(read)
  }

  /** @param sentAt when the latest SYN-ACK was sent, s */
  private startSynAckTimer(connection: HalfOpen, sentAt: number): void {
    const { sim, p } = this
    const timeout = synAckTimeout * math.pow(2, connection.synAcks)
    const expiry = sentAt + onTimerWheel(timeout, sentAt, p.timerTick)
    this.listener.timers.add(timeout, Math.max(sim.now, expiry), () => this.repeatSynAck(connection))
  }

  /** The client answers with an ACK. That ACK has no request, so a thread that accepts the connection waits for one. */
  private repeatSynAck(connection: HalfOpen): void {
    const { session } = connection
    if (connection.state !== 'queued') return
    if (connection.synAcks >= this.mostSynAcks || session.peer?.isGone()) return this.leave(connection, 'forgotten')
    if (connection.synAcks++ === 0) this.young--
    this.startSynAckTimer(connection, this.sim.now)
    this.sim.schedule(2 * connection.latency, () => {
      const isAnswered = session.peer === undefined || (session.peer.isHeard() && !session.peer.isGone())
      if (isAnswered && connection.state === 'queued' && !this.listener.isFull(session)) this.establish(connection)
    })
  }

  /**
   * A queue that is more than half full forgets old connections sooner, the fewer of its connections are young.
   * @source `reqsk_timer_handler` in net/ipv4/inet_connection_sock.c of Linux
   */
  private get mostSynAcks(): number {
    const { length, p } = this
    let retries = synAckRetries.usual
    if (length <= Math.max(shortSynQueue, (p.backlog - p.extraBacklog) / 2)) return retries
    for (let bound = 2 * this.young; bound <= length && retries > synAckRetries.least; bound *= 2) retries--
    return retries
  }

  private establish(connection: HalfOpen): void {
    this.leave(connection, 'established')
    this.listener.enqueue(connection.session)
  }

  private leave(connection: HalfOpen, state: 'established' | 'forgotten'): void {
    if (connection.state === 'queued') {
      this.length--
      if (connection.synAcks === 0) this.young--
    }
    connection.state = state
    this.process?.letGo(connection)
  }
}
