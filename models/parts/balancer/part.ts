import type { Counter, ProcessBody, Simulation } from '../../../engine/index.ts'
import { type Among, among } from '../../contract/parts/among.ts'
import type { Resolved } from '../../contract/model.ts'
import type { Flow } from '../../contract/parts/load.ts'
import type { Job } from '../../contract/parts/job.ts'
import { type PartOptions, readOptions } from '../../contract/parts/options.ts'
import { definePart, type Connections } from '../../contract/parts/part.ts'
import { sharedBy } from '../../contract/parts/seen.ts'
import { answer, failure, type Outcome, type Service } from '../../contract/parts/service.ts'
import type { Parks } from '../../contract/parts/attempt.ts'
import { weights } from '../../contract/weights.ts'
import { choice, count } from '../../definition.ts'
import { type Choose, policies, type Policy, policyNames } from './policies.ts'

const parameters = {
  policy: choice(policyNames, {
    default: 'least-loaded',
    doc: 'Load-balancing policy, which picks the service for each job; least-loaded breaks ties at random.',
  }),
  weights: weights({
    default: '1',
    doc: 'Weights of the services under the weighted policy, in order; a list that is too short is repeated.',
  }),
  points: count(
    100,
    'points',
    'Virtual nodes per service on the consistent-hash ring; more nodes spread the keys more evenly.',
  ),
}

const metrics = {
  calls: { unit: '1/s', doc: 'Jobs forwarded per second.' },
}

/** @param services that are named one by one; a single name may stand for any number of copies */
function check(
  { policy, weights: given }: Resolved<typeof parameters>,
  services: readonly unknown[] = [],
): string | undefined {
  if (policy !== 'weighted' || services.length < 2 || given.length <= services.length) return undefined
  return `weights is ${given.join(':')}: expected ${services.length} numbers, one for each service that it calls, or fewer.`
}

/** Chooses one of several services for each job, and passes the job on without any delay. */
export class Balancer implements Service {
  readonly name: string
  readonly seen: { readonly calls: number }
  private readonly among: Among
  private readonly weights: readonly number[]
  private readonly policy: Policy
  private readonly passed: Counter
  private readonly nobody: Service
  private readonly avoided = new Set<Service>()
  /** The services that it picks from; replaced by a new list when one joins or leaves. */
  private known: readonly Service[] | undefined = undefined
  private choose: Choose

  constructor(sim: Simulation, options: PartOptions<typeof parameters> & Connections) {
    const { name, calls } = options
    const p = readOptions(name, parameters, options, (given) => check(given, Array.isArray(calls) ? calls : []))
    this.name = name
    this.among = among(calls)
    this.weights = p.weights
    this.policy = policies[p.policy]({ sim, name, points: p.points })
    const passed = sharedBy(sim, name, (pool) => sim.counter(`${pool}.calls`))
    this.passed = passed
    const isDown = failure(name, 'down')
    const nobody: Service = { name, inside: 0, call: () => answer(isDown) }
    this.nobody = nobody
    this.choose = () => nobody
    this.seen = {
      get calls() {
        return passed.rate
      },
    }
  }

  get inside(): number {
    return this.among.members.reduce((sum, { inside }) => sum + inside, this.among.standIn?.inside ?? 0)
  }

  /** Takes a service out of rotation, or puts it back. If all are out, all are called. */
  avoid(service: Service, avoids: boolean): void {
    if (avoids) this.avoided.add(service)
    else this.avoided.delete(service)
    this.known = undefined
  }

  /** Picks the service for a job, for callers that make the call themselves. */
  pick(job: Job): Service {
    this.passed.increment()
    if (this.among.members !== this.known) this.meet(this.among.members)
    return this.choose(job)
  }

  call(job: Job): ProcessBody<Outcome> {
    return this.pick(job).call(job)
  }

  /** See `Parks`. Faults and observers stand before `call`, and a subclass may choose by the attempt: these see each call. */
  routeCall(job: Job): Parks {
    if (this.call !== ownCall || this.pick !== ownPick) return this
    const chosen: Parks = this.pick(job)
    return chosen.routeCall?.(job) ?? chosen
  }

  private meet(members: readonly Service[]): void {
    this.known = members
    const all = members.map((service, i) => ({ service, weight: this.weights[i % this.weights.length]! }))
    const good = all.filter(({ service }) => !this.avoided.has(service))
    const { standIn = this.nobody } = this.among
    this.choose = all.length === 0 ? () => standIn : this.policy(good.length === 0 ? all : good)
  }
}

const { call: ownCall, pick: ownPick } = Balancer.prototype

/** Under some policies the split of the calls does not depend on the state of the services. */
function sharesOf(policy: (typeof policyNames)[number], weights: readonly number[]): Flow {
  if (policy !== 'random' && policy !== 'round-robin' && policy !== 'weighted') return {}
  return {
    chooses(services) {
      const each = Array.from({ length: services }, (_, i) =>
        policy === 'weighted' ? weights[i % weights.length]! : 1,
      )
      const all = each.reduce((sum, weight) => sum + weight, 0)
      return { calls: each.map((weight) => weight / all), waitsFor: 'one' }
    },
  }
}

export default definePart({
  name: 'balancer',
  title: 'Load balancer: passes each job to one of several services',
  parameters,
  metrics,
  dependsOn: { weights: { policy: 'weighted' }, points: { policy: 'hash' } },
  eachFor: { weights: 'calls' },
  looksAt: ({ policy }) => (policy === 'hash' ? { key: 'sends them all to the same service' } : {}),
  flow: ({ policy, weights }) => sharesOf(policy, weights),
  calls: 'choice',
  check,
  make: (sim, options) => new Balancer(sim, options),
})
