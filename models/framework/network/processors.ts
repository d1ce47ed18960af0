/**
 * The processor of each host: one FIFO queue for the messages that it sends and receives, and for the work of its node.
 * Its cores take work from that queue in order, and each piece runs on one of them.
 * Work is not withdrawn when its caller gives up. A crash discards the queue, and a change of speed schedules it anew.
 */
import { type Action, type EventHandle, later, type Machines, perform, type Simulation } from '../../../engine/index.ts'
import { watchQueues } from '../metrics/growing-queues.ts'
import type { Metrics } from '../metrics/metric.ts'
import type { Remark } from '../metrics/remarks.ts'
import { onRunEnd } from '../metrics/run-end.ts'
import { getOrInsert } from '../values/maps.ts'
import { roundedPercent } from '../values/numbers.ts'
import { roundedQuantity } from '../values/quantity.ts'
import type { Host, NetworkOfHost } from './host.ts'
import type { RoleSettings } from './keys.ts'
import { effects, saturated } from './links.ts'
import { OfferedLoads, type OverloadedLink } from './overload.ts'
import type { OnDropped } from './transfers.ts'
import type { SendOptions } from './sending.ts'

/** What the processors of a role report. */
export const processorMetrics = (role: string): Metrics => ({
  [`${role}.utilisation`]: {
    unit: '1',
    kind: 'utilisation',
    best: 'none',
    doc: `Mean utilisation of the processors of the role ${role}.`,
  },
  [`${role}.busiest`]: {
    unit: '1',
    kind: 'utilisation',
    best: 'none',
    doc: `Utilisation of the busiest processor of the role ${role}.`,
  },
})

/** What processors need of their `ModelNetwork`. */
interface NetworkOfProcessors extends NetworkOfHost {
  readonly hasSpeeds: boolean
  hostAt(id: number): Host
  /** Carries a message from the processor of its sender to that of its receiver. */
  transmit(
    from: number,
    to: number,
    bytes: number,
    onDelivered: Action,
    onDropped?: OnDropped,
    onSent?: () => void,
    options?: SendOptions,
  ): void
}

/** Work at a processor whose speed can change. */
interface Work {
  /** The time that it still needed at full speed when it was last scheduled, s. */
  left: number
  /** Its event and the time of that, s; no event during a pause. */
  event: EventHandle | undefined
  doneAt: number
  readonly onEnd: Action
}

/** The cores of a processor that has several. Times are in seconds. */
class Cores {
  private readonly sim: Simulation
  /** When each will be idle. It is busy until then without a gap. */
  private readonly idleAt: Float64Array
  /** The work that is queued, or has been done in the measured time. */
  private work = 0
  /** The beginning of that time. */
  private since: number

  constructor(sim: Simulation, count: number, since: number) {
    this.sim = sim
    this.idleAt = new Float64Array(count)
    this.since = since
  }

  get utilisation(): number {
    const capacity = this.idleAt.length * (this.sim.now - this.since)
    return Math.max(0, Math.min(1, (this.work - this.backlog) / capacity))
  }

  /** @returns when the work will be done */
  occupy(time: number): number {
    const { idleAt, sim } = this
    let first = 0
    for (let core = 1; core < idleAt.length && idleAt[first]! > sim.now; core++)
      if (idleAt[core]! < idleAt[first]!) first = core
    this.work += time
    return (idleAt[first] = later(Math.max(sim.now, idleAt[first]!), time))
  }

  clear(): void {
    this.work -= this.backlog
    this.idleAt.fill(0)
  }

  endWarmUp(): void {
    this.work = this.backlog
    this.since = this.sim.now
  }

  private get backlog(): number {
    return this.idleAt.reduce((sum, at) => sum + Math.max(0, at - this.sim.now), 0)
  }
}

export class Processors {
  readonly sim: Simulation
  readonly network: NetworkOfProcessors
  /** Present if hosts can crash. */
  machines: Machines | undefined = undefined
  /** By host. */
  readonly roleOf: readonly RoleSettings[]
  private readonly roles: readonly RoleSettings[]
  /** To find an overload, several cores count as one that is so many times as fast. */
  private readonly loads: OfferedLoads
  /** By host, if it has several and has had work. */
  private readonly cores = new Map<number, Cores>()
  /** The beginning of the measured time, s. */
  private since: number
  /** The time that all work so far spends at the processors, s. By Little's law it is the integral of their backlog. */
  private sojourns = 0
  /** By host, if speeds can change. */
  private readonly queues = new Map<number, Set<Work>>()

  constructor(network: NetworkOfProcessors) {
    const { sim } = network
    const { roles, hosts } = network.settings
    this.sim = sim
    this.network = network
    this.roles = roles
    this.roleOf = roles.flatMap((role) => Array<RoleSettings>(role.count).fill(role))
    this.loads = new OfferedLoads(sim, hosts)
    this.since = sim.now
    sim.onWarmUpEnd(() => {
      this.since = sim.now
      for (const cores of this.cores.values()) cores.endWarmUp()
    })
    onRunEnd(sim, { backlog: { name: 'network', integral: () => this.sojourns } })
    watchQueues(sim, hosts, () => this.overloaded().map((one) => ({ ...one, where: this.nameOf(one.link) })))
  }

  crashWith(machines: Machines): void {
    this.machines = machines
    machines.onCrash((host) => {
      this.clear(host)
      for (const { event, onEnd } of this.queues.get(host) ?? []) if (event === undefined) this.sim.schedule(0, onEnd)
      this.queues.delete(host)
    })
  }

  /** Whether any processor has had work. */
  get isUsed(): boolean {
    return this.sojourns > 0
  }

  /**
   * Queues some work, in seconds.
   * @param onEnd runs in an event of its own, also if a crash has discarded the work
   */
  run(host: number, time: number, onEnd: Action): void {
    if (!this.network.hasSpeeds) {
      const doneAt = this.occupy(host, time)
      this.network.record?.queued(onEnd, host, time, doneAt)
      return void this.sim.scheduleAt(doneAt, onEnd)
    }
    const work: Work = { left: time, event: undefined, doneAt: this.sim.now, onEnd }
    getOrInsert(this.queues, host, () => new Set()).add(work)
    this.network.record?.keep(work)
    this.schedule(this.network.hostAt(host), work)
  }

  /** The speed of a host has changed. */
  reschedule(host: Host, before: number): void {
    const { sim } = this
    this.clear(host.id)
    for (const work of this.queues.get(host.id) ?? []) {
      if (work.event !== undefined) {
        sim.cancel(work.event)
        this.sojourns -= work.doneAt - sim.now
        work.left = Math.min(work.left, (work.doneAt - sim.now) * before)
        work.event = undefined
      }
      this.network.record?.resume(work)
      this.schedule(host, work)
    }
  }

  private clear(host: number): void {
    this.loads.clear(host)
    this.cores.get(host)?.clear()
    this.network.record?.clearQueue(host)
  }

  private schedule({ id, speed }: Host, work: Work): void {
    if (speed === 0) return
    work.doneAt = this.occupy(id, work.left / speed)
    this.network.record?.queued(work.onEnd, id, work.left / speed, work.doneAt)
    work.event = this.sim.scheduleAt(work.doneAt, () => {
      this.queues.get(id)?.delete(work)
      perform(work.onEnd)
    })
  }

  /**
   * Like `run`, where speeds cannot change.
   * @returns when the work will be done, s
   */
  occupy(host: number, time: number): number {
    if (time === 0) return this.sim.now
    const { cores } = this.roleOf[host]!
    this.loads.offer(host, time / cores, false)
    const doneAt = cores === 1 ? this.loads.idleAt(host) : this.coresOf(host).occupy(time)
    this.sojourns += doneAt - this.sim.now
    return doneAt
  }

  private coresOf(host: number): Cores {
    return getOrInsert(this.cores, host, () => new Cores(this.sim, this.roleOf[host]!.cores, this.since))
  }

  send(
    from: number,
    to: number,
    bytes: number,
    onDelivered: Action,
    onDropped?: OnDropped,
    onSent?: () => void,
    options?: SendOptions,
  ): void {
    const message = new Processed(this, to, bytes, onDelivered, onDropped, onSent, options)
    if (options?.withdrawal !== undefined) options.withdrawal.takeBack = () => bytes
    if (this.network.faults?.isResetting === true) message.leave(from)
    else message.queueAt(from)
  }

  /** Utilisation of a host's processor since the warm-up: the mean over its cores. */
  utilisation(host: number): number {
    return this.cores.get(host)?.utilisation ?? this.loads.utilisation(host)
  }

  /** The values of `processorMetrics`, for all roles. */
  responses(): Record<string, number> {
    const responses: Record<string, number> = {}
    for (const { name, count } of this.roles) {
      const all = this.network.layout.hostsOf(name).map((host) => this.utilisation(host))
      responses[`${name}.utilisation`] = all.reduce((sum, one) => sum + one, 0) / count
      responses[`${name}.busiest`] = count === 0 ? NaN : all.reduce((a, b) => Math.max(a, b))
    }
    return responses
  }

  /** Names the most overloaded processor of each role. If there is none, it names one that is always busy. */
  remarks(): Remark[] {
    const overloaded = this.overloaded()
    if (overloaded.length > 0)
      return overloaded.map(({ link: host, load, since, until, waiting, isLasting }) => {
        const [consequence, kind] = effects[isLasting ? 'lasting' : 'over']
        const [from, to] = [since, until].map((time) => roundedQuantity(time, 's'))
        const when = waiting > 0 ? `since t=${from} it is` : `from t=${from} to ${to} it was`
        const problem = `overloaded: ${when} offered at least ${roundedPercent(load)} of what it can do. ${consequence}`
        return this.remark(host, kind, load, problem)
      })
    const host = this.loads
      .offeredAtLeast(saturated.messages, saturated.utilisation)
      .find((one) => this.utilisation(one) >= saturated.utilisation)
    if (host === undefined) return []
    const load = this.utilisation(host)
    return [
      this.remark(
        host,
        'overloaded',
        load,
        `saturated: it is ${roundedPercent(load)} busy, so it limits the throughput.`,
      ),
    ]
  }

  private remark(host: number, kind: Remark['kind'], load: number, problem: string): Remark {
    const { name: role, first, count, messageCost, cores } = this.roleOf[host]!
    const name = this.nameOf(host)
    const keys = `network.${this.roles.length === 1 ? '' : `${role}.`}`
    const more = cores === 1 ? '' : `, or raise ${keys}cores`
    const which = count === 1 ? '' : `, on ${role}[${host - first}],`
    const text = `T${name.slice(1)}${which} is ${problem} Lower the load or ${messageCost > 0 ? `${keys}messageCost` : 'the time of its work'}${more}.`
    return { kind, subject: name, text, causes: [name], load }
  }

  private overloaded(): OverloadedLink[] {
    const named = new Set<RoleSettings>()
    return this.loads
      .overloaded()
      .filter(({ link: host }) => !named.has(this.roleOf[host]!) && named.add(this.roleOf[host]!))
  }

  private nameOf(host: number): string {
    const { name, count } = this.roleOf[host]!
    return `the ${count === 1 ? '' : 'busiest '}processor of ${name}`
  }
}

/** A message on its way through the processor of its sender, the links, and the processor of its receiver. */
class Processed {
  /** The host at whose processor it waits, and the incarnation of that; -1 on the links. */
  private host = -1
  private life = 0
  private readonly processors: Processors
  private readonly to: number
  private readonly bytes: number
  private readonly onDelivered: Action
  private readonly onDropped: OnDropped | undefined
  private readonly onSent: (() => void) | undefined
  private readonly options: SendOptions | undefined

  constructor(
    processors: Processors,
    to: number,
    bytes: number,
    onDelivered: Action,
    onDropped?: OnDropped,
    onSent?: () => void,
    options?: SendOptions,
  ) {
    this.processors = processors
    this.to = to
    this.bytes = bytes
    this.onDelivered = onDelivered
    this.onDropped = onDropped
    this.onSent = onSent
    this.options = options
  }

  queueAt(host: number): void {
    const { processors } = this
    const cost = processors.roleOf[host]!.messageCost
    this.host = host
    this.life = processors.machines?.life(host) ?? 0
    if (cost > 0) processors.run(host, cost, this)
    else if (processors.network.hasSpeeds) processors.network.hostAt(host).whenRunning(this)
    else this.arrive()
  }

  arrive(): void {
    const { processors, host, to } = this
    if (this.options?.withdrawal?.isDone === true) return
    this.options?.withdrawal?.passOn()
    if (host < 0) return this.options?.isForKernel === true ? perform(this.onDelivered) : this.queueAt(to)
    if ((processors.machines?.life(host) ?? 0) !== this.life) return this.onDropped?.('host down')
    if (host === to) perform(this.onDelivered)
    else this.leave(host)
  }

  leave(from: number): void {
    this.host = -1
    this.processors.network.transmit(from, this.to, this.bytes, this, this.onDropped, this.onSent, this.options)
  }
}
