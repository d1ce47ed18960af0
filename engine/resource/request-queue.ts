import type { Simulation } from '../simulation.ts'
import type { EventHandle } from '../time/event-list.ts'
import { Fifo, type Shelf } from './disciplines/fifo.ts'
import { Lifo } from './disciplines/lifo.ts'
import { Priority } from './disciplines/priority.ts'
import { Supervised } from './disciplines/supervised.ts'
import { makeDiscipline, type DisciplineMaker, type QueueOwner } from './queue-discipline.ts'
import type { Request } from './request.ts'

/**
 * How a resource picks the next to be served. Priority: lower numbers first, in order of arrival among equals.
 * Preemptive: likewise, and a request preempts a user of lower priority.
 */
export type Discipline = 'fifo' | 'lifo' | 'priority' | 'preemptive'

/** Who waits for a resource; iterates first to be served first, as far as that is known. */
export interface RequestQueue extends Iterable<Request> {
  readonly length: number
  /** @param idle whether it could be served at once @returns false when it is refused */
  join(request: Request, idle: boolean): boolean | void
  /** Joins ahead of all of the same priority: who was in service before keeps its turn. */
  rejoin(request: Request): boolean | void
  first(): Request | undefined
  leave(request: Request, served: boolean): void
  /** Has those kept on a shelf of whom it needs no more; for who keeps a line. */
  shelve?(shelf: Shelf<Request>): void
  /** Some of them, among whom is who has waited longest; for who keeps a line. */
  earliest?(): Iterable<Request>
  /** Gives one another priority, whether it waits here or not; for who keeps an order by it. */
  rank?(request: Request, priority: number): void
}

/** What a discipline of a model's own needs of its resource. */
export interface QueueServers extends QueueOwner<Request> {
  readonly sim: Simulation
  /** Whether there is a server for somebody. */
  hasServer(): boolean
  /** Serves who can be served. */
  admit(): void
}

/** The queue of a resource under a discipline of the model's own, which is asked when there is a server for somebody. */
class OwnQueue implements RequestQueue {
  private readonly discipline: Supervised<Request>
  private readonly servers: QueueServers
  private wakeUp: EventHandle | undefined = undefined
  /** While the discipline looks for who is first: those it drops leave, and nobody is served meanwhile. */
  private asking = false

  constructor(discipline: Supervised<Request>, servers: QueueServers) {
    this.discipline = discipline
    this.servers = servers
  }

  get length(): number {
    return this.discipline.length
  }

  join(request: Request, idle: boolean): boolean {
    return this.discipline.join(request, this.servers.sim.now, idle)
  }

  rejoin(request: Request): boolean {
    return this.join(request, false)
  }

  first(): Request | undefined {
    const { discipline, servers } = this
    if (this.asking || !servers.hasServer()) return undefined
    this.asking = true
    const first = discipline.first(servers.sim.now)
    this.asking = false
    if (first === undefined && discipline.length > 0) this.askAgain()
    return first
  }

  leave(request: Request, served: boolean): void {
    this.discipline.leave(request, this.servers.sim.now, served)
  }

  [Symbol.iterator](): Iterator<Request> {
    return this.discipline[Symbol.iterator]()
  }

  private askAgain(): void {
    const { sim } = this.servers
    if (this.wakeUp !== undefined) sim.cancel(this.wakeUp)
    const time = this.discipline.readyAt(sim.now)
    this.wakeUp = time < Infinity ? sim.scheduleAt(Math.max(time, sim.now), () => this.servers.admit()) : undefined
  }
}

const builtIn: Readonly<Record<Discipline, new () => RequestQueue>> = {
  fifo: Fifo,
  lifo: Lifo,
  priority: Priority,
  preemptive: Priority,
}

/** @throws SimulationError when there is no such discipline */
export function requestQueue(discipline: Discipline | DisciplineMaker, servers: QueueServers): RequestQueue {
  if (typeof discipline === 'string' && Object.hasOwn(builtIn, discipline)) return new builtIn[discipline]()
  const own = makeDiscipline(discipline as DisciplineMaker, servers, 'fifo, lifo, priority, preemptive')
  return new OwnQueue(new Supervised(servers.name, own), servers)
}
