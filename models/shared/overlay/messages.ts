/** The messages of an overlay on a network. A node learns that another has left only from a time-out. */
import { type Action, math, type Simulation } from '../../../engine/index.ts'
import type { Remark } from '../../contract/metrics/remarks.ts'
import { onRunEnd } from '../../contract/metrics/run-end.ts'
import { largest } from '../../contract/values/extremes.ts'
import type { ModelNetwork } from '../../definition.ts'
import { spectatorOf } from '../../contract/model/spectator.ts'
import { withRoomFor } from './growing.ts'
import type { Outcomes } from './outcomes.ts'
import type { MessageParameters } from './parameters.ts'
import type { Traffic } from './traffic.ts'

/** What a message is counted as. */
export type Purpose = 'lookup' | 'maintenance'

/** The nodes of an overlay, as far as messages concern them. */
export interface Recipients {
  isAlive(node: number): boolean
  /** Undefined if the routing tables are static. */
  readonly traffic: Traffic | undefined
}

/** Round trips that a node waits at least, so that a distant node does not seem dead for ever. */
const leastRoundTrips = 3

/** Nodes are their numbers. One that is still joining has no number, and is `-2 - host`. */
export class Messenger {
  readonly sim: Simulation
  readonly outcomes: Outcomes
  readonly p: MessageParameters
  /** To be set before the first message. */
  nodes!: Recipients
  private readonly network: ModelNetwork
  /** Hosts without a node, from `taken` on. They are shuffled, so that the place of a node does not follow its id. */
  private readonly free: number[]
  private taken = 0
  /** Requests that wait longer than `timeout`, less the others. */
  private raised = 0
  private hosts = new Int32Array(0)
  private readonly show: ((from: number, to: number, sentAt: number, arrivesAt: number) => void) | undefined

  constructor(network: ModelNetwork, outcomes: Outcomes, p: MessageParameters) {
    this.sim = network.sim
    this.network = network
    this.outcomes = outcomes
    this.p = p
    this.free = this.sim.stream('hosts of nodes').shuffle(Array.from({ length: network.hosts }, (_, host) => host))
    this.show = spectatorOf(this.sim)?.message
    onRunEnd(this.sim, { remarks: () => this.remarks() })
  }

  /** Puts the first nodes on hosts. @param hostOf gives nodes on one host the same number, below that of the nodes */
  settle(nodes: number, hostOf = (node: number): number => node): void {
    this.hosts = Int32Array.from({ length: nodes }, (_, node) => this.free[hostOf(node)]!)
    this.taken = nodes
  }

  /** A joining node, on the host that has been free for longest. If none is, it shares one. */
  newcomer(): number {
    const { free, network } = this
    if (this.taken > network.hosts) {
      free.splice(0, network.hosts)
      this.taken -= network.hosts
    }
    return (
      -2 -
      (this.taken < free.length ? free[this.taken++]! : this.sim.stream('hosts of nodes').integer(0, network.hosts - 1))
    )
  }

  /** A joining node has got its number. */
  enter(newcomer: number, node: number): void {
    this.hosts = withRoomFor(this.hosts, node + 1)
    this.hosts[node] = this.hostOf(newcomer)
  }

  /** Frees the host of a node that has left. */
  leave(node: number): void {
    this.free.push(this.hostOf(node))
  }

  isAlive(node: number): boolean {
    return node < 0 || this.nodes.isAlive(node)
  }

  /** The one-way latency between two nodes, s. */
  latency(from: number, to: number): number {
    return this.network.latency(this.hostOf(from), this.hostOf(to))
  }

  /**
   * Sends a message that is not acknowledged.
   * @param entries the addresses and keys in it
   * @param received runs when it arrives, if the receiver is alive
   */
  tell(from: number, to: number, entries: number, purpose: Purpose, received: () => void): void {
    this.send(from, to, entries, purpose, () => {
      if (this.isAlive(to)) received()
    })
  }

  /** Like `tell`, but `arrival` runs even if the receiver has left. */
  send(from: number, to: number, entries: number, purpose: Purpose, arrival: Action): void {
    const { nodes, p, sim } = this
    if (purpose === 'maintenance') nodes.traffic?.maintain(1, entries)
    else {
      nodes.traffic?.lookUp(1, entries)
      // An acknowledgement has no entries, and is neither a request nor a reply.
      if (entries > 0) this.outcomes.messages++
      if (entries > 0) this.show?.(from, to, sim.now, sim.now + Math.min(this.latency(from, to), p.timeout))
    }
    this.network.send(this.hostOf(from), this.hostOf(to), p.headerBytes + entries * p.entryBytes, arrival)
  }

  /**
   * Sends a request, up to `attempts` times, and waits for the first reply.
   * @param serve runs at the receiver for each request that arrives, and gives the entries of the reply
   * @param done gets the reply, or undefined after the last time-out. It runs once, also if the sender has left
   */
  ask(
    from: number,
    to: number,
    entries: number,
    purpose: Purpose,
    serve: () => readonly number[],
    done: (reply: readonly number[] | undefined) => void,
  ): void {
    new Exchange(this, from, to, entries, purpose, serve, done).start()
  }

  /** How long a node waits for the reply of another, s. */
  timeoutOf(from: number, to: number): number {
    const { timeout } = this.p
    const least = leastRoundTrips * (this.latency(from, to) + this.latency(to, from))
    const isRaised = least > timeout && least < Infinity
    this.raised += isRaised ? 1 : -1
    return isRaised ? least : timeout
  }

  private remarks(): Remark[] {
    const { loss, faults } = this.network.settings
    const worst = largest([loss, ...faults.map(({ probability = 0 }) => probability)])
    const unanswered = math.pow(worst * (2 - worst), this.p.attempts)
    const texts = {
      timeout:
        this.raised > 0 &&
        `timeout has no effect on most requests, because a node waits at least ${leastRoundTrips} round trips. Give a longer one.`,
      attempts:
        unanswered > 0.2 &&
        worst < 1 &&
        `With this loss, ${Math.round(100 * unanswered)} % of the requests to live nodes time out. Such nodes count as dead, and routing may never recover. Raise attempts.`,
    }
    return Object.entries(texts).flatMap(([subject, text]) => (text ? [{ kind: 'ineffective', subject, text }] : []))
  }

  private hostOf(node: number): number {
    return node < 0 ? -2 - node : this.hosts[node]!
  }
}

/** A request on its way, which turns into its reply. */
interface Message {
  reply: readonly number[] | undefined
  arrive(): void
}

/**
 * A request with its attempts: see `Messenger.ask`. It is the message of its first attempt too, because among many nodes
 * each further object costs a cache miss.
 */
export abstract class Request implements Message {
  reply: readonly number[] | undefined = undefined
  protected readonly messenger: Messenger
  private readonly from: number
  protected readonly to: number
  private readonly entries: number
  private readonly purpose: Purpose
  /** Attempts; below 0 once it is over. */
  private left: number
  private timer = -1

  constructor(messenger: Messenger, from: number, to: number, entries: number, purpose: Purpose) {
    this.messenger = messenger
    this.from = from
    this.to = to
    this.entries = entries
    this.purpose = purpose
    this.left = messenger.p.attempts
  }

  protected abstract serve(): readonly number[]
  protected abstract done(reply: readonly number[] | undefined): void

  start(): void {
    this.attempt(new Timer(this, this.messenger.timeoutOf(this.from, this.to)), this)
  }

  attempt(timer: Timer, message: Message): void {
    const { messenger, from } = this
    if (this.left-- === 0 || !messenger.isAlive(from)) return this.done(undefined)
    this.timer = messenger.sim.timeOut(timer.timeout, timer)
    messenger.send(from, this.to, this.entries, this.purpose, message)
  }

  arrive(): void {
    this.received(this)
  }

  received(message: Message): void {
    const { messenger, from, to } = this
    if (message.reply === undefined) {
      if (!messenger.isAlive(to)) return
      message.reply = this.serve()
      messenger.send(to, from, message.reply.length, this.purpose, message)
    } else if (this.left >= 0 && messenger.isAlive(from)) {
      this.left = -1
      messenger.sim.cancel(this.timer)
      this.done(message.reply)
    }
  }
}

/** Makes the next attempt of a request. */
class Timer {
  readonly timeout: number
  private readonly request: Request

  constructor(request: Request, timeout: number) {
    this.request = request
    this.timeout = timeout
  }

  arrive(): void {
    const message: Message = { reply: undefined, arrive: () => this.request.received(message) }
    this.request.attempt(this, message)
  }
}

/** A request whose two ends are functions. */
class Exchange extends Request {
  protected readonly serve: () => readonly number[]
  protected readonly done: (reply: readonly number[] | undefined) => void

  constructor(
    messenger: Messenger,
    from: number,
    to: number,
    entries: number,
    purpose: Purpose,
    serve: Exchange['serve'],
    done: Exchange['done'],
  ) {
    super(messenger, from, to, entries, purpose)
    this.serve = serve
    this.done = done
  }
}

/** The reply to a ping, and an acknowledgement. */
export const noEntries = (): readonly number[] => []
