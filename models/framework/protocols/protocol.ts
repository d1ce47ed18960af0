/** The nodes of a run: who they are, when they start and crash, what they report, and what must hold among them. */
import { type Action, type Counter, type Machines, mostLevels, Order, SimulationError } from '../../../engine/index.ts'
import type { Remark } from '../metrics/remarks.ts'
import { onRunEnd } from '../metrics/run-end.ts'
import { ModelNetwork } from '../network/network.ts'
import { largest } from '../network/sites.ts'
import { getOrInsert } from '../values/maps.ts'
import { roundedQuantity } from '../values/quantity.ts'
import { didYouMean } from '../values/suggest.ts'
import { show } from '../values/value-problem.ts'
import { Address } from './address.ts'
import { type Amount, type MessageKind, type NodeSlot, type Role, Transport } from './messages.ts'
import { type Arguments, makeNode, type MessageName, Node, type Reply, reservedNames } from './node.ts'
import { finished, Incarnation, Task } from './task.ts'

/** Options of `nodes`. */
export interface NodesOptions<N> {
  /** The sizes of some of its messages in place of `network.messageSize`: bytes, or a function of the arguments. */
  readonly sizes?: { readonly [K in MessageName<N>]?: number | ((...args: Arguments<N, K>) => number) }
  /** The same for its replies: bytes, or a function of the reply. */
  readonly replySizes?: { readonly [K in MessageName<N>]?: number | ((reply: Reply<N, K>) => number) }
  /**
   * The processor time that some of its methods take when their message arrives, before their first line: seconds >= 0,
   * or a function of the arguments. It adds to `network.messageCost`.
   */
  readonly costs?: { readonly [K in MessageName<N>]?: number | ((...args: Arguments<N, K>) => number) }
}

/**
 * Gives each host of a role a node of a class. Call it in `build`. All nodes are made at time 0, and then started.
 * @returns their addresses, in the order of their hosts
 */
export function nodes<N extends Pick<Node, 'address'>, R extends string>(
  network: ModelNetwork<R>,
  role: NoInfer<R>,
  Class: new () => N,
  options: NoInfer<NodesOptions<N>> = {},
): Address<N>[] {
  return protocolOf(network, 'nodes(network, role, Class)').add(role, Class, options as Amounts) as Address<N>[]
}

/**
 * States what must always hold. It is tested after each step of any node and after each crash, and a breach fails the run.
 * @example
 * invariant(network, 'one leader', () => liveNodes(network, servers).filter((node) => node.leads).length <= 1)
 */
export function invariant(network: ModelNetwork, text: string, holds: () => boolean): void
/**
 * States what must hold of each of some nodes. A node is tested after its own steps only, so the cost does not grow with their number.
 * What a crash or a step of another node breaks is not seen until then.
 * @example
 * invariant(network, 'only what is stored is committed', servers, (node) => node.committed <= node.entries.length)
 */
export function invariant<N>(
  network: ModelNetwork,
  text: string,
  addresses: readonly Address<N>[],
  holds: (node: N) => boolean,
): void
export function invariant(network: ModelNetwork, text: string, ...rest: unknown[]): void {
  const { transport } = protocolOf(network, 'invariant(network, text, holds)')
  const addresses = Array.isArray(rest[0]) ? (rest.shift() as unknown[]) : undefined
  const holds = rest[0] as (node?: object) => boolean
  if (typeof holds !== 'function')
    throw new SimulationError(`invariant(network, text, holds): expected a function last, which gives true or false.`)
  const of = addresses && new Set(addresses.map((address) => transport.hostAt(address).address))
  transport.tasks.invariants.push({ text, holds, of })
}

/** The nodes that are up at some addresses. It is meant for invariants and metrics: a real node cannot see the state of another. */
export function liveNodes<N>(network: ModelNetwork, addresses: readonly Address<N>[]): N[] {
  const { transport } = protocolOf(network, 'liveNodes(network, addresses)')
  const live: N[] = []
  for (const address of addresses) {
    const node = transport.hostAt(address).life?.node
    if (node !== undefined) live.push(node as N)
  }
  return live
}

const protocols = new WeakMap<object, Protocol>()

function protocolOf(network: unknown, call: string): Protocol {
  if (!(network instanceof ModelNetwork))
    throw new SimulationError(
      `${call} takes the network first. It is the third argument of build, if the model declares network: { roles: { ... } }.`,
    )
  if (!protocols.has(network)) protocols.set(network, new Protocol(network))
  return protocols.get(network)!
}

type Amounts = Partial<Record<keyof NodesOptions<unknown>, Readonly<Record<string, Amount>>>>

const optionNames = ['sizes', 'replySizes', 'costs']

/** A node may replace these. `log` is among them, since many protocols have a use for that name. */
const replaceable = new Set(['constructor', 'start', 'log'])

class Protocol {
  readonly transport: Transport
  private readonly network: ModelNetwork
  /** With the options that each was given, until its first node shows which methods it has. */
  private readonly roles = new Map<Role, Amounts | undefined>()
  /** By the name of a message. */
  private readonly sent = new Map<string, Counter>()
  private machines: Machines | undefined = undefined

  constructor(network: ModelNetwork) {
    const { sim, hosts } = network
    if (network.use.optional) throw new SimulationError('Nodes always need their network. Remove "optional" from it.')
    if (hosts > largest.hosts) throw new SimulationError(`There are ${hosts} hosts; the limit is ${largest.hosts}.`)
    this.network = network
    this.transport = new Transport(network)
    network.useProcessors()
    network.readNodes = () => this.responses()
    network.nodeAt = (host) => this.transport.hosts[host]?.life?.node
    const struck = (): void => {
      for (const { outages } of this.transport.operations) outages.begin()
    }
    network.watchFaults({ begin() {}, end() {}, struck })
    network.withMachines((machines) => {
      this.machines = machines
      // The watcher is not told of churn, nor of the model's own crashes.
      machines.onCrash(struck)
      machines.onCrash((host) => this.crash(this.transport.hosts[host]))
      // A node may restart another, whose code must not run within its own.
      machines.onRestart((host) => sim.schedule(0, () => this.restart(host), Order.before))
    })
    sim.schedule(0, { name: 'start', arrive: () => this.startAll() } as Action, Order.before)
    onRunEnd(sim, { remarks: () => this.remarks() })
  }

  add(name: string, Class: new () => object, options: Amounts): Address[] {
    const { network, transport } = this
    const names = network.settings.roles.map((one) => one.name)
    const settings = network.layout.role(name)
    const refuse = (problem: string): never => {
      throw new SimulationError(`nodes(network, ${show(name)}, ...): ${problem}`)
    }
    if (settings === undefined)
      return refuse(`the model has no such role.${didYouMean(String(name), names)} Its roles are ${names.join(', ')}.`)
    if (!(Class?.prototype instanceof Node))
      refuse('expected a class that extends Node, without "new". The role sets the number of nodes.')
    if (transport.tasks.areAllMade || [...this.roles.keys()].some((one) => one.settings === settings))
      refuse('call it once for each role, in build. For two kinds of nodes, declare two roles.')
    const option = Object.keys(options).find((key) => !optionNames.includes(key))
    if (option !== undefined) refuse(`there is no option "${option}". It has: ${optionNames.join(', ')}.`)
    if (typeof (options.costs ?? {}) !== 'object') refuse('expected costs by method, such as costs: { append: 5e-6 }.')
    const role: Role = { settings, Class, kinds: new Map(), random: network.sim.stream(`${name}.random`) }
    this.roles.set(role, options)
    for (let at: object = Class.prototype; at !== Node.prototype; at = Object.getPrototypeOf(at))
      this.addKinds(role, at)
    return network.layout.hostsOf(name).map((id, index) => {
      const address = new Address(name, index, id)
      transport.hosts[id] = { address, role, durable: {}, life: undefined, gathered: 0 }
      return address
    })
  }

  /** Makes the methods of a prototype, or the functions in the fields of a node, messages of its role. */
  private addKinds(role: Role, owner: object): void {
    const { sizes, replySizes, costs } = this.roles.get(role)!
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
      if (reservedNames.includes(name))
        throw new SimulationError(
          `${role.Class.name} has its own "${name}", which hides the member of Node with that name. Give it another name.`,
        )
      if (typeof value !== 'function' || replaceable.has(name)) continue
      const sent = getOrInsert(this.sent, name, () => this.network.sim.counter(`network.messages[${name}]`))
      const [size, replySize, cost] = [sizes, replySizes, costs].map((all) =>
        all && Object.hasOwn(all, name) ? all[name] : undefined,
      )
      const withCost = cost === undefined ? undefined : this.withCost(name, cost)
      role.kinds.set(name, { name, sent, size, replySize, withCost, traced: 0 })
    }
  }

  /** A method that works for its cost first. */
  private withCost(name: string, cost: Amount): MessageKind['withCost'] {
    const { tasks } = this.transport
    return function* (this: Node & Record<string, (...args: unknown[]) => unknown>, ...args) {
      const seconds = typeof cost === 'function' ? cost(...(args as never[])) : cost
      if (!(Number.isFinite(seconds) && seconds >= 0))
        tasks.refuse(
          `the cost of "${name}" is ${show(seconds)}; expected a finite number of seconds >= 0, such as 5e-6. For a distribution, use this.work in the method.`,
        )
      if (seconds > 0) yield* this.work(seconds)
      return yield* finished(this[name]!(...args))
    }
  }

  private startAll(): void {
    const { network, transport } = this
    const roles = [...this.roles.keys()]
    const bare = network.settings.roles.find((one) => one.count > 0 && !roles.some(({ settings }) => settings === one))
    if (bare !== undefined)
      throw new SimulationError(
        `The role "${bare.name}" has no nodes. Call nodes(network, '${bare.name}', YourNode) in build, or remove the role.`,
      )
    const up = (transport.hosts as NodeSlot[]).filter(({ address }) => this.machines?.isUp(address.host) !== false)
    for (const host of up) this.make(host)
    transport.tasks.areAllMade = true
    for (const host of up) this.start(host)
  }

  private make(host: NodeSlot): void {
    const { tasks } = this.transport
    const life = (host.life = new Incarnation(
      tasks,
      host.address,
      this.network.hasSpeeds ? this.network.hostAt(host.address.host) : undefined,
    ))
    const construct = (): void => {
      const node = makeNode(this.transport, host, life)
      if (node.address !== host.address || node.durable !== host.durable)
        tasks.refuse(
          'a field replaces "address" or "durable" of Node. Remove it, and give durable fields their first values in start, as in this.durable.term ??= 0.',
        )
      life.node = node
      if (this.roles.get(host.role) !== undefined) this.completeKinds(host.role, node)
    }
    new Task(life, 'its constructor').run(construct, [])
  }

  private completeKinds(role: Role, node: object): void {
    this.addKinds(role, node)
    const { sizes, replySizes, costs } = this.roles.get(role)!
    const unknown = Object.keys({ ...sizes, ...replySizes, ...costs }).find((name) => !role.kinds.has(name))
    if (unknown !== undefined)
      this.transport.tasks.refuse(
        `a ${costs?.[unknown] === undefined ? 'size' : 'cost'} is given for "${unknown}", which is no method of ${role.Class.name}.${didYouMean(unknown, [...role.kinds.keys()])}`,
      )
    this.roles.set(role, undefined)
  }

  private start({ life }: NodeSlot): void {
    if (life === undefined) return
    const start = (): void => void (life.isOver || new Task(life, 'start').run((life.node as Node).start, []))
    if (life.machine === undefined) start()
    else life.machine.whenRunning(start)
  }

  private crash(host: NodeSlot | undefined): void {
    const life = host?.life
    if (life === undefined) return
    const { sim, tasks, hidden } = this.transport
    host!.durable = (life.node as Node | undefined)?.durable ?? host!.durable
    host!.life = undefined
    life.isOver = true
    // `finally` blocks run, so that leases are released. Neither they nor the rest of a running method may change the disk.
    const disk = life.waiting === undefined && tasks.current === undefined ? undefined : hidden.snapshot(host!.durable)
    const place = `The crash of ${life.address.toString()}`
    const end = (): void => {
      life.cancelAll()
      const field = disk?.restore()
      if (field === undefined) return
      const problem = `after the crash, a finally block or the rest of a method has changed ${field} in this.durable, which cannot be undone. Declare that field without #, or change it outside finally.`
      tasks.failAt(place, new SimulationError(problem))
    }
    // A process cannot be cancelled while it runs.
    if (tasks.current === undefined && sim.currentProcess === undefined) end()
    else sim.schedule(0, end, Order.before)
    if (tasks.current === undefined) tasks.check({ place })
  }

  private restart(number: number): void {
    const host = this.transport.hosts[number]
    if (host === undefined || host.life !== undefined || !this.machines!.isUp(number)) return
    this.make(host)
    this.start(host)
  }

  private responses(): object {
    const { operations, timeouts, tasks } = this.transport
    const all = [...this.sent.values()].reduce((sum, { count }) => sum + count, 0)
    // Messages of the warm-up may have changed their cause since.
    const background = Math.min(all, Math.max(0, tasks.background.unclaimed))
    return {
      ...Object.fromEntries(operations.flatMap((one) => one.responses())),
      'network.messages': this.sent.size > mostLevels ? undefined : this.sent,
      'network.backgroundMessages': operations.length === 0 ? undefined : background / all,
      'network.timeouts': timeouts,
      'network.uncaughtTimeouts': tasks.uncaughtTimeouts,
    }
  }

  private remarks(): Remark[] {
    const { operations, tasks, hidden, sentToOwnCopy } = this.transport
    const remarks = [...tasks.suspects.remarks(), ...operations.flatMap((one) => one.remarks()), ...hidden.remarks()]
    if (sentToOwnCopy !== undefined) {
      const text = `${sentToOwnCopy.toString()} sends to a copy of its own address. If it should leave itself out, compare the field "host": ===, includes, Set and Map take a copy for another address.`
      remarks.push({ kind: 'risk', subject: `${sentToOwnCopy.role}: copied address`, text })
    }
    for (const { name } of operations.filter((one) => one.hidesTimeouts)) {
      const text = `Operations "${name}" count as successful although they got no reply in time or no quorum, as with orElse. If they should fail, remove orElse and catch the error around the operation, or put its whole body in sim.within.`
      remarks.push({ kind: 'misleading', subject: `${name}: time-outs`, text })
    }
    if (tasks.endedEarly === undefined) return remarks
    const { node, name, time, isAborted } = tasks.endedEarly
    const [reason, remedy] = isAborted
      ? ['Aborted', 'catch Aborted there']
      : ['A time-out', 'catch TimedOut there, or use orElse']
    const text = `${reason} has ended ${name} of ${node.toString()} at t=${roundedQuantity(time, 's')}, so the rest of it never ran. If it should go on, ${remedy}.`
    return [...remarks, { kind: 'risk', subject: `${node.role}: ${name}`, text }]
  }
}
