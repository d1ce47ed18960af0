import { portOf } from '../../framework/systems/calls/port.ts'
import type { Job } from '../../framework/systems/calls/job.ts'
import { Occupied, type Service, type ShownWork } from '../../framework/systems/calls/service.ts'
import { Path } from '../../framework/systems/calls/steps.ts'
import { zoneOf } from '../../framework/systems/parts/zones.ts'
import type { BalancedJob, BalancedServer, BalancingPolicy, PendingCall } from '../../framework/policies/balancing.ts'
import { ofBalancer } from '../../framework/policies/by-weight.ts'
import type { Channel } from './channel.ts'
import type { Settings } from './parameters.ts'

/** A service as a balancer knows it. Balancers that keep no state in it may share it: see `Rotation`. */
export class Server implements BalancedServer {
  readonly [ofBalancer] = true
  readonly name: string
  readonly id: number
  readonly service: Service
  /** The calls of this balancer that are in progress there; undefined unless they are its load, or limited. */
  readonly connections: Occupied | undefined
  /** What policies compare. */
  readonly load: { readonly inside: number }
  /** Undefined unless the policy may ask for it, and the service can tell. */
  readonly shownWork: ShownWork | undefined
  fullWeight = 1
  weight = 1
  /** Whether it is one of the `backups`, to which primary servers are preferred. */
  isBackup = false
  /** Whether the passive health check has taken it out of rotation. */
  isEjected = false
  /** Undefined unless the policy is a user's that hears from its servers. */
  channel: Channel | undefined = undefined

  constructor(service: Service, id: number, { load, maxConnections }: Settings, showsWork: boolean) {
    this.name = service.name
    this.id = id
    this.service = service
    this.connections = load === 'own-calls' || maxConnections < Infinity ? new Occupied() : undefined
    this.load = load === 'own-calls' ? this.connections! : (portOf(service) ?? service)
    this.shownWork = showsWork ? farEndOf(service).showWork?.() : undefined
  }

  get inside(): number {
    return this.load.inside
  }

  get zone(): string | undefined {
    return zoneOf(farEndOf(this.service))
  }

  get work(): number {
    const work = this.shownWork?.left?.work
    if (work !== undefined) return work
    throw new RangeError(
      `the work left at ${this.name} is not known: expected a station or service without processor sharing, cores, a CPU limit or a delay`,
    )
  }

  probe(): void {
    if (this.channel?.hearsProbes !== true) throw new TypeError('it sends a probe, but has no "probed" for the answer')
    this.channel.probe()
  }
}

const farEndOf = (service: Service): Service => (service instanceof Path ? farEndOf(service.farEnd) : service)

/** A policy as a balancer calls it. */
export interface Policy extends Pick<BalancingPolicy, 'ended' | 'probed' | 'received'> {
  choose(servers: readonly Server[], job: Job): Server
  changed?(inRotation: readonly Server[], all: readonly Server[]): void
  dispatch?(server: Server, job: Job, call: PendingCall): void
  /** Whether `ended` is given replies. */
  readonly readsReplies?: boolean
}

/** What a policy sees of a server, through which it cannot change that. */
class ServerView implements BalancedServer {
  readonly name: string
  readonly id: number
  readonly zone: string | undefined
  readonly #server: Server

  constructor(server: Server) {
    this.name = server.name
    this.id = server.id
    this.zone = server.zone
    this.#server = server
  }

  static serverOf(view: BalancedServer): Server {
    return (view as ServerView).#server
  }

  get inside(): number {
    return this.#server.inside
  }

  get weight(): number {
    return this.#server.weight
  }

  get fullWeight(): number {
    return this.#server.fullWeight
  }

  get work(): number {
    return this.#server.work
  }

  probe(): void {
    this.#server.probe()
  }
}

/** The getters of a view, which each has as its own properties, so that `{ ...server }` and `for … in` find them. */
const names = ['inside', 'weight', 'fullWeight', 'work']
const getters = names.map((name) => ownGetter(name, true))
/** Work that is not known would make a copy throw. */
const hidingWork = names.map((name) => ownGetter(name, name !== 'work'))

function ownGetter(name: string, enumerable: boolean): [string, PropertyDescriptor] {
  const { get } = Object.getOwnPropertyDescriptor(ServerView.prototype, name)!
  // V8 takes twice as long to define a property from a spread of the descriptor.
  return [name, { get: get!, enumerable, configurable: true }]
}

// A copy that keeps the prototype, as lodash makes it, must not inherit them.
for (const name of names) Reflect.deleteProperty(ServerView.prototype, name)

function makeView(server: Server): ServerView {
  const view = new ServerView(server)
  for (const [name, getter] of server.shownWork?.left === undefined ? hidingWork : getters)
    Object.defineProperty(view, name, getter)
  return view
}

/** A copy of what describes a job. Its work is drawn when it is first read, for the station to use. */
class JobView implements BalancedJob {
  readonly key: number
  readonly class: string
  readonly priority: number
  readonly size: number
  readonly write: boolean
  readonly #job: Job
  /** The server whose distribution it is drawn from; undefined once one has been chosen. */
  #first: Server | undefined
  #work: number | undefined = undefined

  constructor(job: Job, first?: Server) {
    this.key = job.key
    this.class = job.kind
    this.priority = job.priority
    this.size = job.size
    this.write = job.write
    this.#job = job
    this.#first = first
  }

  get work(): number {
    if (this.#work !== undefined) return this.#work
    const first = this.#first
    if (first?.shownWork === undefined)
      throw new RangeError(`job.work is known only while a server is chosen, and only of a station or service`)
    return (this.#work = first.shownWork.draw(this.#job))
  }

  /** @throws RangeError if the job's work was shown, and that of this server has another distribution */
  static sendTo(view: JobView, { name, shownWork }: Server): void {
    const first = view.#first!
    const job = view.#job
    view.#first = undefined
    if (view.#work === undefined || shownWork?.lawOf(job) === first.shownWork!.lawOf(job)) return
    throw new RangeError(
      `the policy reads job.work, but ${first.name} and ${name} differ in work: expected the same distribution`,
    )
  }
}

/** Shows a user's policy views in place of the servers and the job. */
export function throughViews({ choose, changed, dispatch, ended, probed, received }: BalancingPolicy): Policy {
  let known: readonly Server[] = []
  let views: ServerView[] = []
  const byId: ServerView[] = []
  const viewOf = (server: Server): ServerView => (byId[server.id] ??= makeView(server))
  return {
    choose(servers, job) {
      if (servers !== known) [known, views] = [servers, servers.map(viewOf)]
      const shown = new JobView(job, servers[0]!)
      const server = ServerView.serverOf(choose(views, shown))
      JobView.sendTo(shown, server)
      return server
    },
    ...(changed && { changed: (inRotation, all) => changed(inRotation.map(viewOf), all.map(viewOf)) }),
    ...(dispatch && { dispatch: (server, job, call) => dispatch(viewOf(server), new JobView(job), call) }),
    ...(ended && {
      readsReplies: true,
      ended: (server, latency, failure, reply) =>
        ended(viewOf(server as Server), latency, failure && { ...failure }, reply),
    }),
    ...(probed && { probed: (server, reply, latency) => probed(viewOf(server as Server), reply, latency) }),
    ...(received && { received: (server, note) => received(viewOf(server as Server), note) }),
  }
}
