import type { Counter, ProcessBody, Simulation } from '../../../engine/index.ts'
import { type Among, among } from '../../framework/systems/parts/among.ts'
import type { ParkingService } from '../../framework/systems/calls/attempt.ts'
import type { Job } from '../../framework/systems/calls/job.ts'
import type { Flow } from '../../framework/model/load.ts'
import { type PartOptions, readOptions } from '../../framework/systems/parts/options.ts'
import { definePart, type Connections } from '../../framework/systems/parts/part.ts'
import { withPresets } from '../../framework/systems/parts/presets.ts'
import { Contribution } from '../../framework/systems/calls/seen.ts'
import { answer, failure, type Outcome, type Service } from '../../framework/systems/calls/service.ts'
import type { Origin } from './channel.ts'
import { check, dependsOn, followsCalls, ownParameters, type Settings } from './parameters.ts'
import { presets } from './presets.ts'
import { Proxy } from './proxy.ts'
import { Rotation } from './rotation.ts'
import { metrics, observe, type Seen } from './seen.ts'
import { isStatic, reads, spreadOf } from '../../framework/policies/balancing.ts'
import type { PartRole, RoleSetting } from '../../framework/systems/parts/formulas.ts'

const parameters = withPresets(ownParameters, presets)

/** Chooses one of several services for each job, and passes the job on without any delay. */
export class Balancer implements Service {
  readonly name: string
  readonly seen: Seen
  private readonly among: Among
  private readonly rotation: Rotation
  /** Undefined if the balancer does not need the outcomes of calls. */
  private readonly proxy: Proxy | undefined
  private readonly arrived: Counter
  private readonly present: Contribution
  private readonly noServer: Service
  /** Whether its policy is the user's, which may draw the work of a job. */
  private readonly isOwn: boolean

  /**
   * @param services those among which it chooses, in place of `calls`
   * @param origin where its policy runs, if it is within another part
   */
  constructor(
    sim: Simulation,
    options: PartOptions<typeof parameters> & Connections,
    services?: Among,
    origin?: Origin,
  ) {
    const { name, calls } = options
    const p = readOptions(name, parameters, options, (given) => check(given, Array.isArray(calls) ? calls : []))
    const isDown = failure(name, 'down')
    this.name = name
    this.isOwn = typeof p.policy !== 'string'
    this.among = services ?? among(calls)
    this.seen = observe(sim, name)
    this.seen.copies.count++
    this.present = new Contribution(this.seen.present, 1)
    this.arrived = this.seen.arrived
    this.rotation = new Rotation(sim, name, p, this.among, origin ?? { part: () => this })
    const isProxy = followsCalls(p) || this.rotation.origin !== undefined
    this.proxy = isProxy ? new Proxy(sim, name, p, this.rotation, this.seen) : undefined
    this.noServer = { name, inside: 0, call: () => answer(isDown) }
  }

  get inside(): number {
    const held = (this.among.standIn?.inside ?? 0) + (this.proxy?.connections.waiting ?? 0)
    return this.among.members.reduce((sum, { inside }) => sum + inside, held)
  }

  /**
   * Takes a service out of rotation, or puts it back.
   * @param failsOpen whether it may be called nevertheless when too few are healthy
   */
  avoid(service: Service, avoids: boolean, failsOpen = true): void {
    this.rotation.avoid(service, avoids, failsOpen)
  }

  /** @internal Makes it skip the services to which a gRPC channel has no connection, unless it has none at all. */
  skipUnconnected(isConnected: (service: Service, job: Job) => boolean): void {
    this.rotation.isConnected = isConnected
  }

  /** Picks the service for a job, for callers that make the call themselves: the balancer does not learn how that ends. */
  pick(job: Job): Service {
    this.arrived.increment()
    const server = this.rotation.pick(job)
    if (server !== undefined) return server.service
    if (this.standIn !== undefined) return this.standIn
    this.seen.turnedAway.increment()
    return this.noServer
  }

  call(job: Job): ProcessBody<Outcome> {
    if (this.proxy !== undefined && this.standIn === undefined) return this.proxy.forward(job)
    return this.pick(job).call(job)
  }

  /** See `ParkingService`. Faults and observers replace `call`, and have to see every call; so does a subclass with a `pick` of its own. */
  routeCall(job: Job): ParkingService {
    if (this.call !== ownCall || this.pick !== ownPick || this.proxy !== undefined || this.isOwn) return this
    const chosen: ParkingService = this.pick(job)
    return chosen.routeCall?.(job) ?? chosen
  }

  /** See `Service`. */
  retire(): void {
    this.present.withdraw()
    this.proxy?.detector?.retire()
    this.proxy?.retire()
  }

  /** @internal See `Called`. */
  onOwnerOutage(isUp: boolean): void {
    if (this.rotation.origin !== undefined) this.rotation.origin.isOwnerDown = !isUp
  }

  /** A crash makes it forget the failures that it has seen. */
  restart(): void {
    this.proxy?.detector?.reset()
  }

  /** Takes the calls while there are no copies. */
  private get standIn(): Service | undefined {
    return this.among.members.length === 0 ? this.among.standIn : undefined
  }
}

const { call: ownCall, pick: ownPick } = Balancer.prototype

function flow(p: Settings): Flow {
  const { policy, weights, backups, replicas, maxConnections, wait, timeout } = p
  const limits: Flow = {
    failsOver: (p.attempts > 1 && p.retryOn.includes('down')) || (p.maxFails < Infinity && p.ejectOn.includes('down')),
    ...(timeout < Infinity && { patience: timeout }),
    // It is meant to reject the jobs that its services are too slow for.
    ...(maxConnections < Infinity && wait < Infinity && { passes: 0, isLimited: true }),
  }
  // Under other policies, or if services can be full, the split of the calls depends on their state.
  if (!isStatic(policy) || reads(policy, 'key') || Math.min(replicas, maxConnections) < Infinity) return limits
  return {
    ...limits,
    chooses(services) {
      const primaries = services > backups ? services - backups : services
      const each = Array.from({ length: services }, (_, i) => (i < primaries ? weights[i % weights.length]! : 0))
      const all = each.reduce((sum, weight) => sum + weight, 0)
      return { calls: each.map((weight) => weight / all), waitsFor: 'one' }
    },
  }
}

function role(p: Settings, { services, callCount, callShares, copies }: RoleSetting): PartRole | string {
  const { policy, weights, timeout, attempts } = p
  const ejects = Math.min(p.maxFails, p.deviations) < Infinity
  const guard = { timeout, attempts, onFailure: attempts > 1 || ejects, trips: ejects }
  if (services === 1) return { guard }
  const isBlind = isStatic(policy)
  const spread = spreadOf(policy)
  if (spread === undefined) return `the formulas do not cover the policy ${String(policy)}`
  if (reads(policy, 'distinctSamples') && !p.distinctSamples) return 'it may sample a copy twice'
  if (callCount > 1)
    return isBlind
      ? { guard, choice: { shares: callShares, spread } }
      : `the policy ${String(policy)} is covered only for copies of one part`
  if (weights.some((weight) => weight !== weights[0])) return 'it gives the copies different weights'
  if (!isBlind && p.load !== 'all-jobs' && copies > 1) return 'each of its copies knows only its own calls'
  return { guard, choice: { shares: [1], spread } }
}

export default definePart({
  name: 'balancer',
  title: 'Load balancer: passes each job to one of several services',
  parameters,
  metrics,
  dependsOn,
  eachFor: { weights: 'calls' },
  looksAt: ({ policy, replicas, retriesWrites, attempts }) => ({
    ...(typeof policy !== 'string' && { key: true, priority: true, size: true, write: true }),
    ...(replicas < Infinity && { key: 'sends them all to the same replicas' }),
    ...(reads(policy, 'key') && { key: 'sends them all to the same service' }),
    ...(!retriesWrites && attempts > 1 && { write: true }),
  }),
  always({ policy, replicas, maxConnections, wait }, _, { failsClosed, changesCopies }) {
    const mayReject =
      typeof policy !== 'string' || replicas < Infinity || (maxConnections < Infinity && wait < Infinity)
    return failsClosed || changesCopies || mayReject ? {} : { refused: 0 }
  },
  flow,
  losesNoJob: ({ timeout }) => timeout === Infinity,
  failsAlone: ({ policy, maxConnections, maxFails, deviations, timeout }, hasQueues) =>
    typeof policy === 'string' &&
    [maxConnections, maxFails, deviations].every((limit) => limit === Infinity) &&
    (!hasQueues || timeout === Infinity),
  affects: ({ failsOpen }) => ({ failsClosed: !failsOpen }),
  formulas: {
    covers: [
      'policy',
      'distinctSamples',
      'weights',
      'load',
      'timeout',
      'attempts',
      'maxFails',
      'deviations',
      'points',
      'decay',
      'slowStartFloor',
      'wait',
      'nextServer',
      'pause',
      'retryOn',
      'retriesWrites',
      'countsCallerTimeouts',
      'ejectOn',
      'detection',
      'ejectionTime',
      'maxEjectionTime',
      'interval',
      'maxEjected',
      'alwaysEjectsOne',
      'panicBelow',
      'failsOpen',
      'unavailable',
      'broken',
      'smooth',
      'inStep',
      'connectTimeout',
      'timeoutCoversConnect',
    ],
    role,
    metrics: { calls: 'calls' },
  },
  calls: 'choice',
  check,
  make: (sim, options) => new Balancer(sim, options),
})
