/**
 * The process that a model runs on a host of its network, under the faults of that host. A crash cancels its timers and
 * its work, and discards its state. During a pause, timers that expire wait and work stands still. Slowness stretches
 * only the work. A run without such faults has no processes, and uses the simulation as the `Clock` of every host.
 * `stated-faults.ts` tells a model, from its parameters, whether the faults of a study can lose or delay requests.
 * @module
 */
import { type Alarm, type EventHandle, later, Order, type Simulation } from '../../../engine/index.ts'
import { isOfMachines, isOfSpeed } from '../../framework/network/site-fault.ts'
import { getOrInsert } from '../../framework/values/maps.ts'
import type { ModelNetwork } from '../../framework/model/definition.ts'

type Host = ReturnType<ModelNetwork['hostAt']>

/** An alarm of the simulation or of a host. */
export type HostAlarm = Pick<Alarm, 'after' | 'at' | 'cancel'>

/** The timers of a host, as the simulation has them. A handle is valid only for the clock that gave it. */
export interface Clock {
  schedule(delay: number, action: () => void): EventHandle
  timeOut(delay: number, action: () => void): EventHandle
  timeOutAt(deadline: number, action: () => void): EventHandle
  cancel(handle: EventHandle): boolean
  alarm(action: () => void, order?: Order): HostAlarm
}

/** The handle of nothing, which may be cancelled like any other. */
const noEvent: EventHandle = -1

/** A timer, or work. */
interface Task {
  readonly expire: () => void
  event: EventHandle
  /** For work: the amount left at the last change of speed, s at full speed, and the time of that change, s. */
  readonly work?: { left: number; since: number }
}

export class HostProcess implements Clock {
  readonly host: Host
  private readonly sim: Simulation
  private readonly record: ModelNetwork['record']
  private readonly tasks = new Map<EventHandle, Task>()
  private lastHandle = 0
  private readonly held = new Map<unknown, () => void>()
  private readonly hooks = { crash: [] as (() => void)[], restart: [] as (() => void)[], speed: [] as (() => void)[] }
  /** The speed at which its work was last scheduled. */
  private speed: number

  constructor(network: ModelNetwork, host: number) {
    this.sim = network.sim
    this.record = network.record
    this.host = network.hostAt(host)
    this.speed = this.host.speed
  }

  get isRunning(): boolean {
    return this.host.isUp && !this.host.isPaused
  }

  schedule(delay: number, action: () => void): EventHandle {
    return this.add(action, (expire) => this.sim.schedule(delay, expire))
  }

  timeOut(delay: number, action: () => void): EventHandle {
    return this.add(action, (expire) => this.sim.timeOut(delay, expire))
  }

  timeOutAt(deadline: number, action: () => void): EventHandle {
    return this.add(action, (expire) => this.sim.timeOutAt(deadline, expire))
  }

  alarm(action: () => void, order: Order = Order.normal): HostAlarm {
    const { sim } = this
    const { set, cancel } = this.single((time) => this.add(action, (expire) => sim.scheduleAt(time, expire, order)))
    return { after: (delay) => set(later(sim.now, delay)), at: set, cancel }
  }

  /** An alarm whose delays are `work`. */
  workAlarm(action: () => void): Omit<HostAlarm, 'at'> {
    const { set, cancel } = this.single((time) => this.work(time, action))
    return { after: set, cancel }
  }

  /** Performs an action now, at the end of a pause, or never if the process is down. */
  whenRunning(action: () => void): void {
    if (this.isRunning) action()
    else this.schedule(0, action)
  }

  /**
   * Works on a core of its own.
   * @param time s at full speed
   */
  work(time: number, action: () => void): EventHandle {
    return this.add(action, (expire) => this.endOf(time, expire), { left: time, since: this.sim.now })
  }

  cancel(handle: EventHandle): boolean {
    this.sim.cancel(this.tasks.get(handle)?.event ?? noEvent)
    return this.tasks.delete(handle)
  }

  /** Notes something that a crash would take. The latest is lost first, so a queue is emptied before its server is freed. */
  hold(thing: unknown, onLost: () => void): void {
    this.held.set(thing, onLost)
  }

  letGo(thing: unknown): void {
    this.held.delete(thing)
  }

  /** Calls `hook` after each crash, restart or change of speed. */
  on(event: 'crash' | 'restart' | 'speed', hook: () => void): void {
    this.hooks[event].push(hook)
  }

  crashed(): void {
    for (const handle of this.tasks.keys()) this.cancel(handle)
    for (const onLost of [...this.held.values()].reverse()) onLost()
    this.held.clear()
    for (const hook of this.hooks.crash) hook()
  }

  restarted(): void {
    for (const hook of this.hooks.restart) hook()
  }

  speedChanged(): void {
    const { sim, speed: before } = this
    this.speed = this.host.speed
    for (const task of this.tasks.values()) {
      const { work } = task
      if (work === undefined) continue
      work.left = Math.max(0, work.left - (sim.now - work.since) * before)
      work.since = sim.now
      sim.cancel(task.event)
      task.event = this.endOf(work.left, task.expire)
    }
    for (const hook of this.hooks.speed) hook()
  }

  /** Keeps at most one of the tasks that `start` begins. */
  private single(start: (time: number) => EventHandle): { set(time: number): void; cancel(): boolean } {
    let handle = noEvent
    const cancel = (): boolean => this.cancel(handle)
    const set = (time: number): void => {
      cancel()
      handle = start(time)
    }
    return { set, cancel }
  }

  /** A process that is down starts nothing. */
  private add(action: () => void, start: (expire: () => void) => EventHandle, work?: Task['work']): EventHandle {
    if (!this.host.isUp) return noEvent
    const handle = ++this.lastHandle
    const expire = (): void => {
      this.record?.resume(task)
      if (this.host.isPaused) this.host.whenRunning(expire)
      else if (this.tasks.delete(handle)) action()
    }
    const task: Task = { expire, event: start(expire), ...(work && { work }) }
    this.tasks.set(handle, task)
    this.record?.keep(task)
    return handle
  }

  private endOf(work: number, expire: () => void): EventHandle {
    return this.speed === 0 ? noEvent : this.sim.schedule(work / this.speed, expire)
  }
}

/** Gives the one process of a host. */
export type Processes = (host: number) => HostProcess

/** The processes on the hosts of a network; undefined unless a fault can crash, pause or slow a host. */
export function processesOn(network: ModelNetwork | undefined): Processes | undefined {
  if (!network?.settings.faults.some((fault) => isOfMachines(fault) || isOfSpeed(fault))) return undefined
  const processes = new Map<number, HostProcess>()
  network.withMachines((machines) => {
    machines.onCrash((host) => processes.get(host)?.crashed())
    machines.onRestart((host) => processes.get(host)?.restarted())
  })
  network.onSpeed(({ id }) => processes.get(id)?.speedChanged())
  return (host) => getOrInsert(processes, host, () => new HostProcess(network, host))
}
