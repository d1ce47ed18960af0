/**
 * What a connection does at every level: it opens, delivers in order, gives up after a long stall, and ends with a
 * crash.
 */
import {
  type Action,
  type DropReason,
  type EventHandle,
  type FaultLayer,
  perform,
  type Simulation,
  SimulationError,
} from '../../../../engine/index.ts'
import { tcpOptions } from '../constants.ts'
import type { Jitter } from '../jitter.ts'
import type { NetworkSettings } from '../keys.ts'
import type { Layout } from '../layout.ts'
import type { Links } from '../links.ts'
import type { OnLinks, Recorder } from '../record/recorder.ts'
import type { Level } from '../levels.ts'
import type { Socket, Withdrawal } from '../sending.ts'
import type { OnDropped } from '../transfers.ts'

/** The most messages that one connection can hold. */
const mostMessages = 1_000_000

/** What connections need of their `ModelNetwork`. */
export interface NetworkOfConnections {
  readonly sim: Simulation
  readonly level: Level
  readonly settings: NetworkSettings
  readonly layout: Layout
  readonly jitter: Jitter
  readonly record: Recorder | undefined
  readonly faults: FaultLayer | undefined
  readonly links: Links | undefined
}

/** A message that a connection has yet to deliver. */
export interface Written {
  readonly bytes: number
  readonly onDelivered: Action
  readonly onDropped: OnDropped | undefined
  readonly onSent: (() => void) | undefined
  readonly timing: OnLinks | undefined
  /** The `cutTime` of its connection when it was written, s. */
  readonly cutBefore: number
  /** Whether all its bytes are at the receiver. */
  readonly hasArrived: boolean
  /** Whether its sender has taken back a part of it. The rest is still carried, but none of its callbacks runs. */
  isWithdrawn: boolean
  next: this | undefined
}

/** One direction of the connection between two hosts. */
export abstract class Connection<Message extends Written = Written> {
  readonly from: number
  readonly to: number
  protected readonly network: NetworkOfConnections
  /** The messages that are not delivered, in order. */
  protected first: Message | undefined = undefined
  private last: Message | undefined = undefined
  private length = 0
  /** The number of its messages or segments that are on the links. */
  protected inTransit = 0
  /** Why it has been closed, if it has. */
  closedBy: DropReason | undefined = undefined
  /** Whether its messages wait for the handshake. */
  protected isOpening = false
  /** The incarnations of its two hosts when it was made. A crash of the receiver loses what is in transit too. */
  private readonly senderLife: number
  private readonly receiverLife: number
  /** The length of the cuts that have ended, and the beginning of the present one, s. */
  private pastCuts = 0
  private cutSince: number | undefined = undefined
  private breaking: EventHandle | undefined = undefined
  private readonly onUnused: (connection: Connection) => void

  /** @param onUnused is told when the connection is closed, and each time that it has delivered all its messages */
  constructor(network: NetworkOfConnections, from: number, to: number, onUnused: (connection: Connection) => void) {
    this.network = network
    this.from = from
    this.to = to
    this.onUnused = onUnused
    this.senderLife = this.lifeOf(from)
    this.receiverLife = this.lifeOf(to)
  }

  protected get sim(): Simulation {
    return this.network.sim
  }

  /** As `ModelNetwork.send`. */
  abstract write(
    bytes: number,
    onDelivered: Action,
    onDropped?: OnDropped,
    onSent?: () => void,
    withdrawal?: Withdrawal,
  ): void

  /**
   * Sends the messages that have waited for the handshake.
   * @param window the first congestion window, segments
   */
  protected abstract opened(window: number): void

  /** Ends all transmissions and retransmissions. */
  protected abstract stop(): void

  /** The number of its messages, while it waits for an acknowledgement over a path that is cut. */
  get stalled(): number {
    return this.cutSince === undefined ? 0 : this.length
  }

  get isClosed(): boolean {
    return this.closedBy !== undefined
  }

  /** Whether it can take a further message: it is not closed, and neither host has crashed since it was made. */
  get isAlive(): boolean {
    return !this.isClosed && this.lifeOf(this.from) === this.senderLife && this.lifeOf(this.to) === this.receiverLife
  }

  /** Whether it can be forgotten, because a new connection would behave the same. */
  get isCold(): boolean {
    return false
  }

  /**
   * Makes its messages wait for a handshake. It closes if a SYN finds the host down, or if the sender gives up.
   * @param onOpen runs when the answer arrives
   * @source `tcp_init_transfer` of Linux, for the window of one segment after two or more repeated SYNs
   */
  dial({ synWait, answersSyn }: Pick<Socket, 'synWait' | 'answersSyn'>, onOpen: () => void): void {
    const { sim, from, to } = this
    let timer: EventHandle
    const answered = (tries: number): void => {
      if (!this.isOpening || this.isClosed) return
      this.isOpening = false
      sim.cancel(timer)
      this.acknowledged()
      this.notePath(false)
      onOpen()
      this.opened(tries > 1 ? 1 : tcpOptions.initialWindow)
    }
    const answer = (tries: number): void => {
      if (this.network.faults?.machines.isUp(to) === false) this.close('host down')
      else if (answersSyn?.(tries) !== false) this.sendHeader(to, from, () => answered(tries))
    }
    const sendSyn = (tries: number): void => {
      const wait = synWait(tries)
      if (this.isClosed || wait === undefined) return this.close('lost')
      timer = sim.timeOut(wait, () => sendSyn(tries + 1))
      this.notePath(this.isCut(from, to) || this.isCut(to, from))
      this.sendHeader(from, to, () => answer(tries))
    }
    this.isOpening = true
    this.awaitAcknowledgement()
    sendSyn(0)
  }

  /**
   * What is in transit still arrives, unless an earlier message is missing or the receiver has crashed. The rest is
   * dropped.
   */
  close(reason: DropReason): void {
    if (this.closedBy === undefined) {
      this.closedBy = reason
      this.acknowledged()
      this.onUnused(this)
      this.stop()
    }
    this.dropRest()
  }

  /** The time for which cuts have stalled it so far, s. */
  protected get cutTime(): number {
    return this.pastCuts + this.sim.now - (this.cutSince ?? this.sim.now)
  }

  protected append(message: Message): void {
    if (++this.length > mostMessages) this.refuseMore()
    if (this.last === undefined) this.first = message
    else this.last.next = message
    this.last = message
  }

  /** Whether a partition or failed links keep the packets of one host from the other now. */
  protected isCut(from: number, to: number): boolean {
    const { faults, layout } = this.network
    if (faults === undefined) return false
    if (faults.traffic.any && faults.separates(from, to)) return true
    return layout.topology.links > 0 && layout.route(from, to).latency === Infinity
  }

  /** Draws whether `network.loss` or a fault loses a packet. */
  protected isLostByFault(from: number, to: number): boolean {
    const traffic = this.network.faults?.traffic
    return traffic?.any === true && traffic.drawLoss(from, to)
  }

  /** Draws whether a packet that has come through the links is lost. */
  protected isLost(from: number, to: number): boolean {
    return this.isLostByFault(from, to)
  }

  /** Draws the delay that faults add, s. */
  protected drawDelay(from: number, to: number): number {
    const traffic = this.network.faults?.traffic
    return traffic?.any === true ? traffic.drawDelay(from, to) : 0
  }

  /** Notes whether the sender has found its path cut, for the record of messages. */
  protected notePath(isCut: boolean): void {
    if (!isCut && this.cutSince === undefined) return
    this.pastCuts = this.cutTime
    this.cutSince = isCut ? this.sim.now : undefined
  }

  /** Something is not acknowledged. The connection breaks unless `acknowledged` is called in time. */
  protected awaitAcknowledgement(): void {
    if (this.breaking !== undefined || this.closedBy !== undefined) return
    const { layout } = this.network
    // The end that gives up first decides.
    const patience = Math.min(layout.roleOf(this.from).brokenAfter, layout.roleOf(this.to).brokenAfter)
    if (patience < Infinity) this.breaking = this.sim.timeOut(patience, () => this.close('lost'))
  }

  protected acknowledged(): void {
    if (this.breaking !== undefined) this.sim.cancel(this.breaking)
    this.breaking = undefined
  }

  /** Notes for how long cuts have stalled a recorded message, which is being delivered. */
  protected noteCuts(timing: OnLinks, cutTime: number): void {
    timing.delay += cutTime
  }

  /** Delivers the first message if it has arrived. Each further one gets an event of its own. */
  protected deliver(): void {
    const message = this.first
    if (message?.hasArrived !== true) return this.dropRest()
    this.remove(message)
    if (this.first?.hasArrived === true || this.closedBy !== undefined) this.deliverNext()
    if (message.timing !== undefined) this.noteCuts(message.timing, this.cutTime - message.cutBefore)
    if (this.first === undefined && this.closedBy === undefined) this.onUnused(this)
    if (this.lifeOf(this.to) !== this.receiverLife) this.drop(message, 'host down')
    else if (!message.isWithdrawn) perform(message.onDelivered)
  }

  /** Drops the messages of a closed connection, once none of them can be delivered any more. */
  protected dropRest(): void {
    if (this.closedBy === undefined || this.inTransit > 0 || this.first?.hasArrived === true) return
    for (let message = this.first; message !== undefined; message = this.first) {
      this.remove(message)
      this.drop(message, this.closedBy)
    }
  }

  // A method of its own, since a closure would make every call of `deliver` allocate.
  private deliverNext(): void {
    this.sim.schedule(0, () => this.deliver())
  }

  private remove(message: Message): void {
    this.length--
    this.first = message.next
    // Otherwise one message in the old generation of the heap would keep all later ones alive.
    message.next = undefined
    if (this.first === undefined) this.last = undefined
  }

  private lifeOf(host: number): number {
    return this.network.faults?.machines.life(host) ?? 0
  }

  /** Sends a packet of the handshake. */
  private sendHeader(from: number, to: number, onArrival: () => void): void {
    if (this.isCut(from, to)) return
    const { faults, level, links } = this.network
    links?.countHandshake(from, to)
    const delay = this.drawDelay(from, to)
    const arrive = (): void => {
      if (faults?.separates(from, to) !== true && !this.isLost(from, to)) onArrival()
    }
    level.send(from, to, 0, delay === 0 ? arrive : () => this.sim.schedule(delay, arrive))
  }

  private drop({ onDropped, isWithdrawn }: Message, reason: DropReason): void {
    if (isWithdrawn) return
    this.network.faults?.dropped.increment()
    onDropped?.(reason)
  }

  private refuseMore(): never {
    const [sender, receiver] = [this.from, this.to].map((host) => {
      const { name, first } = this.network.layout.roleOf(host)
      return `${name}[${host - first}]`
    })
    throw new SimulationError(
      `${sender} outruns its connection to ${receiver}: more than ${mostMessages} messages wait on it. Send less, or wait for replies before sending more.`,
    )
  }
}
