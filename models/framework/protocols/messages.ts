/** Requests and replies between nodes, and the calls that wait for them. */
import {
  type Action,
  type Counter,
  type DropReason,
  type EventHandle,
  type RandomStream,
  type Simulation,
  SimulationError,
  TimedOut,
  Wait,
  type Waitable,
  type Waiter,
} from '../../../engine/index.ts'
import type { RoleSettings } from '../network/keys.ts'
import type { ModelNetwork } from '../network/network.ts'
import { tcpOptions } from '../network/constants.ts'
import { maxTimeout } from '../network/transfers.ts'
import { didYouMean } from '../values/suggest.ts'
import { show } from '../values/value-problem.ts'
import { Address } from './address.ts'
import type { Cause } from './cause.ts'
import { HiddenState, type SentInstance } from './hidden-state.ts'
import { OperationAccount } from './operation.ts'
import { seal } from './seal.ts'
import { Aborted, type Incarnation, Task, Tasks } from './task.ts'
import type { Suspect } from './unawaited.ts'

/** The most messages that can be under way, and the most pending events when a node sets a timer. */
export const limits = { messages: 2_000_000, events: 5_000_000 }
/** The most messages of one instant. It is below the engine's limit of events, whose error could name no node. */
const mostAtOnce = 5_000_000
/** So many calls of each message note their line, in case they are never awaited. That takes microseconds. */
const tracedCalls = 32

/** Thrown where a call is awaited whose receiver has crashed and reset the connection. Catching `TimedOut` catches it too. */
export class ConnectionRefused extends TimedOut {
  /** @internal */
  constructor(from: Address, to: Address) {
    super(from.host, to.host, 0)
    this.message = `${to.toString()} has refused or reset the connection of ${from.toString()}. Catch TimedOut where the call is made.`
  }
}

/** Bytes or seconds, or a function that gives them. */
export type Amount = number | ((...content: never[]) => number)

/** A method of a class of nodes, as a message. */
export interface MessageKind {
  readonly name: string
  readonly sent: Counter
  readonly size: Amount | undefined
  readonly replySize: Amount | undefined
  /** If it has a cost: what runs in place of the method. */
  readonly withCost: ((...args: unknown[]) => unknown) | undefined
  /** The calls that have noted their line. */
  traced: number
}

/** The nodes of a role. */
export interface Role {
  readonly settings: RoleSettings
  readonly Class: new () => object
  readonly kinds: Map<string, MessageKind>
  readonly random: RandomStream
}

/** Where a node lives, with what outlasts a crash. */
export interface NodeSlot {
  readonly address: Address
  readonly role: Role
  durable: object
  /** Undefined while it is down. */
  life: Incarnation | undefined
  /** The number of the last `gather` that has asked it. */
  gathered: number
}

/** What the nodes of a run share to reach each other. */
export class Transport {
  readonly network: ModelNetwork
  readonly sim: Simulation
  readonly tasks: Tasks
  readonly record: ModelNetwork['record']
  /** By their number in the network. */
  readonly hosts: (NodeSlot | undefined)[]
  readonly operations: readonly OperationAccount[]
  readonly timeouts: Counter
  readonly hidden: HiddenState
  underWay = 0
  gathers = 0
  /** The first node that has sent to a copy of its own address, which `!==` does not filter out. */
  sentToOwnCopy: Address | undefined = undefined
  private hostsByName: Map<string, NodeSlot | undefined> | undefined = undefined
  /** The time of the last message, s, and the number of those sent then. */
  private instant = -1
  private atOnce = 0
  private readonly onDropped = (): void => void this.underWay--
  /** Whether a crash may reset calls. */
  readonly mayRefuse: boolean

  constructor(network: ModelNetwork) {
    const { sim } = network
    this.network = network
    this.sim = sim
    this.record = network.record
    this.tasks = new Tasks(sim)
    this.tasks.record = this.record
    this.hidden = new HiddenState(sim)
    this.mayRefuse = network.settings.faults.some(({ silent }) => silent === false)
    this.hosts = Array<undefined>(network.hosts).fill(undefined)
    this.operations = network.operations.map((name) => new OperationAccount(network, name))
    this.timeouts = sim.counter('network.timeouts')
    sim.onWarmUpEnd(() => (this.tasks.background.unclaimed = 0))
  }

  hostAt(address: unknown): NodeSlot {
    const host = address instanceof Address ? this.hosts[address.host] : undefined
    return host !== undefined && host.address === address ? host : this.hostOfCopy(address)
  }

  /** A deep copy of an address has its fields. A copy through JSON is its text. */
  private hostOfCopy(address: unknown): NodeSlot {
    const { role, index, host: number } = (address ?? {}) as Address
    const host = this.hosts[number]
    if (host !== undefined && host.address.role === role && host.address.index === index) return host
    if (typeof address === 'string') {
      if (this.hostsByName?.has(address) !== true)
        this.hostsByName = new Map(this.hosts.map((one) => [String(one?.address), one]))
      const named = this.hostsByName.get(address)
      if (named !== undefined) return named
    }
    const advice = Array.isArray(address)
      ? 'This is a list: send to each of its addresses, or use this.gather'
      : address === undefined
        ? 'Is an index beyond its list, or has a role no hosts?'
        : 'Use one that nodes(...) has returned, or the field "address" of a node'
    const given = typeof address === 'object' && address !== null ? 'The receiver' : show(address)
    return this.tasks.refuse(`${given} is no address. ${advice}${advice.endsWith('?') ? '' : '.'}`)
  }

  /**
   * Sends a request.
   * @param call waits for its reply
   */
  request(from: Incarnation, address: unknown, name: string, args: readonly unknown[], call?: PendingCall): void {
    const to = this.hostAt(address)
    const kind = to.role.kinds.get(name) ?? this.refuseMessage(to, name)
    for (const value of args) if (typeof value !== 'number') seal(value, name, this)
    const instances = this.hidden.takeSealed()
    if (from.isOver) return
    if (address !== to.address && to.address === from.address) this.sentToOwnCopy ??= from.address
    if (call !== undefined && kind.traced < tracedCalls) {
      kind.traced++
      call.origin ??= new SimulationError()
    }
    const message = new Message(this, from, to, kind, args, call, this.tasks.cause)
    message.instances = instances
    this.carry(message, from.address.host, to.address.host, kind.size, args)
  }

  /** @param content what a function for the size is given */
  carry(message: Message, from: number, to: number, size: Amount | undefined, content: readonly unknown[]): void {
    const { kind, call } = message
    const bytes =
      typeof size === 'function' ? size(...(content as never[])) : (size ?? this.hosts[from]!.role.settings.messageSize)
    if (!(bytes >= 0 && bytes < Infinity))
      this.tasks.refuse(`the size of the message "${kind.name}" is ${show(bytes)}; expected a number of bytes >= 0.`)
    if (++this.underWay > limits.messages)
      this.tasks.refuse(
        `more than ${limits.messages} messages are under way, the last "${kind.name}". Do messages multiply without end? Otherwise lower the load, or the number of nodes.`,
      )
    this.atOnce = this.sim.now === this.instant ? this.atOnce + 1 : 1
    this.instant = this.sim.now
    if (this.atOnce > mostAtOnce)
      this.tasks.refuse(
        `more than ${mostAtOnce} messages are sent at one instant, the last "${kind.name}". Do nodes answer each other without end, and without latency?`,
      )
    if (from !== to) {
      kind.sent.increment()
      if (call !== undefined) call.messages++
      message.cause.count(1)
    }
    this.record?.name(
      message.isReply ? `reply to ${kind.name}` : kind.name,
      message.cause.operation === undefined,
      call,
    )
    const onDropped =
      this.mayRefuse && call !== undefined ? message.dropped.bind(message, this.sim.now) : this.onDropped
    this.network.send(from, to, bytes, message, onDropped)
  }

  private refuseMessage({ address, role }: NodeSlot, name: unknown): never {
    if (name === 'log' || name === 'start')
      return this.tasks.refuse(`"${name}" is a method of every node, and cannot be a message. Give yours another name.`)
    const names = [...role.kinds.keys()]
    const known =
      names.length === 0
        ? ' Give its class a method of that name.'
        : ` Its messages are its methods: ${names.join(', ')}.`
    return this.tasks.refuse(
      `${address.toString()} has no message ${show(name)}.${didYouMean(String(name), names)}${known}`,
    )
  }
}

/** One object is a request, then the listener of its method, and then the reply. */
class Message {
  readonly kind: MessageKind
  readonly call: PendingCall | undefined
  /** What it holds that cannot be frozen, and must arrive unchanged. */
  instances: readonly SentInstance[] | undefined = undefined
  private readonly transport: Transport
  private readonly from: Incarnation
  private readonly to: NodeSlot
  /** The arguments; undefined in a reply. */
  private args: readonly unknown[] | undefined
  private reply: unknown = undefined
  private hasReturned = false
  private readonly ownCause: Cause

  constructor(
    transport: Transport,
    from: Incarnation,
    to: NodeSlot,
    kind: MessageKind,
    args: readonly unknown[],
    call: PendingCall | undefined,
    cause: Cause,
  ) {
    this.transport = transport
    this.from = from
    this.to = to
    this.kind = kind
    this.args = args
    this.call = call
    this.ownCause = cause
  }

  /** What traces call its events. */
  get name(): string {
    return this.hasReturned ? `reply to ${this.kind.name}` : this.kind.name
  }

  get sender(): Address {
    return this.from.address
  }

  get isReply(): boolean {
    return this.args === undefined
  }

  get cause(): Cause {
    return this.call?.cause ?? this.ownCause
  }

  arrive(): void {
    const { args, from, to, call } = this
    this.transport.underWay--
    this.hasReturned = args === undefined
    if (this.instances !== undefined) this.checkInstances(this.instances)
    if (args === undefined) return call!.receive(this.reply)
    const { life } = to
    // What a node sends to itself does not outlast its crash.
    if (life === undefined || (from.isOver && from.address === to.address)) return
    const { name } = this.kind
    const method = this.kind.withCost ?? (life.node as Record<string, () => unknown>)[name]!
    new Task(life, name, this.cause, this).run(method, args)
  }

  ended(reply: unknown): void {
    const { transport, kind, to } = this
    if (this.call === undefined || transport.tasks.current!.life.isOver) return
    if (reply !== undefined) seal(reply, kind.name, transport)
    this.instances = transport.hidden.takeSealed()
    this.args = undefined
    this.reply = reply
    transport.carry(
      this,
      to.address.host,
      this.from.address.host,
      kind.replySize,
      kind.replySize === undefined ? none : [reply],
    )
  }

  dropped(sentAt: number, reason: DropReason): void {
    this.transport.underWay--
    if (reason === 'host down') this.reset(sentAt)
  }

  /**
   * The receiver has crashed, so no reply will come. Its host tells the caller, unless the crash is silent.
   * @param since when the message was sent, s
   */
  reset(since = this.transport.sim.now): void {
    const { mayRefuse, network, sim } = this.transport
    if (this.call === undefined || !mayRefuse || !network.hostAt(this.to.address.host).hasRefusedSince(since)) return
    // In an event of its own, since the crash is still ending other messages.
    sim.schedule(0, () => this.sendReset(this.call!, tcpOptions.minTimeout))
  }

  /** @param timeout after which the caller's TCP would draw another reset if this one is lost, s */
  private sendReset(call: PendingCall, timeout: number): void {
    const { network, record, sim } = this.transport
    const { address } = this.to
    if (call.hasEnded || this.from.isOver || timeout > maxTimeout) return
    const reset = { name: 'reset', arrive: () => call.refused(address) } as Action
    const again = (): void => void sim.schedule(timeout, () => this.sendReset(call, 2 * timeout))
    record?.name('reset', this.cause.operation === undefined)
    network.sendReset(address.host, this.from.address.host, reset, again)
  }

  private checkInstances(instances: readonly SentInstance[]): void {
    const { transport, from, to, isReply } = this
    if (isReply ? this.call!.hasEnded : to.life === undefined) return
    const problem = transport.hidden.changeOf(instances)
    if (problem !== undefined)
      transport.tasks.failAt(`Node ${(isReply ? to : from).address.toString()}`, new SimulationError(problem))
  }
}

const none: readonly unknown[] = []

/** V8 looks `super[Symbol.iterator]` up in its runtime at every call. */
const iterateWait = Wait.prototype[Symbol.iterator]

/** A request that has been sent. `yield*` gives its result, or throws `TimedOut`. Several processes may wait for it. */
export interface Call<T> extends Waitable<T> {
  /**
   * Replaces `network.timeout` for this call: `yield* this.call(peer, 'ping').timeout(0.2)`.
   * @param seconds from now, > 0; Infinity: it waits for ever
   */
  timeout(seconds: number): Call<T>
  /** Gives this value in place of throwing, as after a time-out: `yield* this.call(peer, 'ping').orElse(undefined)`. */
  orElse<V>(value: V): Call<T | V>
  /** Gives up a call for which nothing is to wait. Its receiver still gets the request. */
  cancel(): void
}

/** Waits for one reply, or for a quorum of them. Replies that come after its end are ignored. */
export class PendingCall extends Wait<unknown> implements Call<unknown> {
  cause: Cause
  /** Requests and replies that have been sent for it. */
  messages = 0
  hasEnded = false
  origin: SimulationError | undefined = undefined
  suspect: Suspect | undefined = undefined
  /** The waiters that began to wait while another was already waiting. */
  laterWaiters: Set<Waiter> | undefined = undefined
  protected readonly transport: Transport
  protected readonly life: Incarnation
  protected readonly message: string
  private readonly maker: Task | undefined
  /** Undefined for a quorum. */
  private readonly to: Address | undefined
  private missing: number
  /** The reply, the replies of a quorum, or the error. */
  private result: unknown
  private hasFailed = false
  /** Whether its wait has been given up, as by `sim.anyOf`. It can be awaited again. */
  private isLeft = false
  private hasFallback = false
  private fallback: unknown = undefined
  private waiter: Waiter | undefined = undefined
  private timer: EventHandle | undefined = undefined
  private seconds = NaN

  /** @param need the number of replies */
  constructor(transport: Transport, life: Incarnation, message: string, to: Address | undefined, need: number) {
    super()
    this.transport = transport
    this.life = life
    this.maker = transport.tasks.current
    this.cause = transport.tasks.cause
    this.message = message
    this.to = to
    this.missing = need
    this.result = to === undefined ? [] : undefined
    this.hasEnded = need === 0
    this.maker?.mustAwait(this)
  }

  /** What traces call its event. */
  get name(): string {
    return `time-out of ${this.message}`
  }

  timeout(seconds: number): this {
    const { sim, tasks } = this.transport
    if (!(seconds > 0 && typeof seconds === 'number'))
      tasks.refuse(`timeout(${show(seconds)}): expected a number of seconds > 0, or Infinity.`)
    if (this.timer !== undefined) sim.cancel(this.timer)
    this.seconds = seconds
    this.timer = this.hasEnded || seconds === Infinity ? undefined : sim.timeOut(seconds, this)
    return this
  }

  orElse(value: unknown): this {
    this.hasFallback = true
    this.fallback = value
    return this
  }

  cancel(): void {
    if (this.hasWaiters && !this.hasEnded)
      this.transport.tasks.refuse(
        `${this.describe()} cannot be cancelled, since a method waits for it. Give it a time-out.`,
      )
    this.maker?.awaits(this)
    if (!this.hasEnded) this.fail(new Aborted(`${this.describe()} was cancelled.`))
  }

  receive(reply: unknown): void {
    if (this.hasEnded) return this.transport.record?.answered(this)
    if (this.to === undefined) (this.result as unknown[]).push(reply)
    else this.result = reply
    if (--this.missing > 0) return
    const { operation } = this.cause
    if (operation?.node === this.life.address) operation.isAnswered = true
    this.end()
    this.waiter?.wake(this.result)
    if (this.laterWaiters !== undefined) for (const waiter of this.laterWaiters) waiter.wake(this.result)
  }

  /** A receiver has reset the connection. */
  refused(by: Address): void {
    if (!this.hasEnded) this.fail(new ConnectionRefused(this.life.address, by))
  }

  /** The time-out has expired. */
  arrive(): void {
    if (this.life.machine?.isPaused === true) return this.expireAfterPause(this.timer)
    this.timer = undefined
    if (!this.life.isOver && (!this.isLeft || this.hasWaiters)) {
      const { timeouts, record, sim } = this.transport
      timeouts.increment()
      record?.timedOut(this, this.message, this.life.address.host, sim.now - this.seconds, this.missing)
    }
    this.fail(new TimedOut(this.life.address.host, this.to?.host ?? -1, this.seconds))
  }

  /** In `this.operation(name, this.call(...))` the request is sent before the operation begins, so it is counted here. */
  override [Symbol.iterator](): Generator<Waitable<unknown>, unknown, unknown> {
    // The call is the wait of its first waiter, whose operation keeps its messages.
    if (this.begun === true && !this.hasEnded && (!this.isLeft || this.hasWaiters))
      return new LaterWait(this)[Symbol.iterator]()
    const { operation } = this.transport.tasks.cause
    if (operation?.mayAdopt(this.cause) === true) {
      this.cause.count(-this.messages)
      this.cause = operation
      operation.count(this.messages)
      operation.hasAdoptedCall = true
      operation.isAnswered ||= this.missing === 0
      this.transport.record?.adopt(this)
    }
    this.maker?.awaits(this)
    if (this.isLeft || this.hasEnded) {
      this.begun = this.done = this.isLeft = false
      this.value = this
    }
    return iterateWait.call(this)
  }

  override next(value: unknown): this {
    if (this.begun === true || this.hasEnded === false) return super.next(value)
    // It may be the first of several, of which only one is needed.
    this.maker?.excuseUnawaited()
    if (this.hasFailed && !this.hasFallback) throw this.result
    return Wait.over(this, this.hasFailed ? this.fallback : this.result)
  }

  attach(waiter: Waiter): void {
    this.waiter = waiter
  }

  detach(): void {
    this.waiter = undefined
    this.isLeft = true
  }

  describe(): string {
    return `the call "${this.message}" to ${this.to?.toString() ?? 'a quorum'}`
  }

  protected fail(error: TimedOut | Aborted): void {
    this.end()
    this.hasFailed = true
    this.result = error
    // After a failure, a method may well leave its other calls alone.
    if (this.hasWaiters) this.maker?.excuseUnawaited()
    const { hasFallback, fallback } = this
    const resume = (waiter: Waiter): void => (hasFallback ? waiter.wake(fallback) : waiter.fail(error))
    if (this.waiter !== undefined) resume(this.waiter)
    this.laterWaiters?.forEach(resume)
  }

  /** A reply that has arrived earlier in the pause is handled first. */
  private expireAfterPause(timer: EventHandle | undefined): void {
    this.life.machine!.whenRunning(() => this.timer === timer && this.arrive())
  }

  private get hasWaiters(): boolean {
    return this.waiter !== undefined || (this.laterWaiters?.size ?? 0) > 0
  }

  private end(): void {
    this.hasEnded = true
    if (this.timer !== undefined) this.transport.sim.cancel(this.timer)
    this.timer = undefined
  }
}

/** A wait for a call for which another process waits already. */
class LaterWait extends Wait<unknown> {
  private readonly call: PendingCall

  constructor(call: PendingCall) {
    super()
    this.call = call
  }

  attach(waiter: Waiter): void {
    ;(this.call.laterWaiters ??= new Set()).add(waiter)
  }

  detach(waiter: Waiter): void {
    this.call.laterWaiters!.delete(waiter)
  }

  describe(): string {
    return this.call.describe()
  }
}
