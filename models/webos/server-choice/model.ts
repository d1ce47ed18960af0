import { arrivals, type ProcessBody } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { Balancer, Job, Station } from '../../parts/index.ts'
import { reported } from '../../algorithms/balancing/reported.ts'
import { dependsOn, parameters } from './parameters.ts'
import { formulas } from './theory.ts'

/** The requester (a client, or a resolver with all its clients) and the machines that are up for the session. */
interface Visit {
  readonly asker: number
  readonly isUp: readonly boolean[]
}

export default defineModel({
  name: 'webos/server-choice',
  title: 'Directing clients to replicas: DNS, HTTP redirects or smart clients',
  source: 'Yoshikawa et al., Using smart clients to build scalable services, USENIX 1997',
  labels: `policy: Selection mechanism; ttl: DNS time to live; arrivalRate: Requests per second; lost: Lost requests
    delayed: Delayed requests; firstResponse: Response time of first requests
    laterResponse: Response time of later requests`,
  parameters,
  dependsOn,
  metrics: {
    firstResponse: { unit: 's', doc: "Mean response time of a session's first request, with redirects and time-outs." },
    laterResponse: { unit: 's', doc: 'Mean response time, excluding the first request of each session.' },
    mainUtilisation: {
      unit: '1',
      kind: 'utilisation',
      best: 'none',
      doc: 'Fraction of time that the main site is busy.',
    },
    lost: { unit: 'requests', best: 'smallest', doc: 'Number of requests that get no response.' },
    delayed: {
      unit: 'requests',
      best: 'smallest',
      doc: 'Number of requests that succeed only after one or more time-outs.',
    },
    served: { unit: '1', kind: 'share', best: 'largest', doc: 'Fraction of sessions that lose no request.' },
  },
  theory: formulas,
  run: { warmUp: 10, horizon: 60, replications: 10 },
  build(sim, p) {
    const { policy } = p
    const isSmart = policy === 'smart-client' || policy === 'smart-proxy'
    const first = sim.tally('first response')
    const later = sim.tally('later response')
    const lost = sim.counter('lost')
    const delayed = sim.counter('delayed')
    const ended = sim.counter('sessions')
    const unserved = sim.counter('unserved sessions')
    const askers = sim.stream('clients')
    const failures = sim.stream('failures')

    /** The main site comes after the replicas. */
    const main = new Station(sim, { name: 'main', work: policy === 'central' ? p.service : p.redirectTime })
    const replicas = Array.from({ length: p.replicas }, (_, i) => {
      return new Station(sim, { name: `replicas.${i + 1}`, work: p.service })
    })
    const machines = [...replicas, main]
    /** Index in `machines` of the one that fails at `failsAt`. With `central` it is always the main site. */
    const failing = p.fails === 'replica' && policy !== 'central' ? 0 : p.replicas
    const hasFailed = (machine: number): boolean => machine === failing && sim.now >= p.failsAt

    /** Smart clients that have detected the failure. A proxy detects it for all its clients. */
    const warned = new Set<number>()
    const whoLearns = (asker: number): number => (policy === 'smart-client' ? asker : 0)
    /**
     * When a requester was given its replica: now, except for resolvers, which cache DNS answers at staggered times.
     */
    function toldAt(asker: number): number {
      if (policy !== 'dns-alias' || p.ttl === 0) return sim.now
      const phase = asker / p.resolvers
      return (Math.floor(sim.now / p.ttl + phase) - phase) * p.ttl
    }
    const knowsFailure = (asker: number): boolean =>
      isSmart ? warned.has(whoLearns(asker)) : toldAt(asker) >= p.failsAt + p.detection

    const known = p.choice === 'least-loaded' ? reported(sim, replicas, p.loadPeriod) : replicas
    const balancer = new Balancer(sim, {
      name: 'choice',
      policy: p.choice === 'nearest' ? 'random' : p.choice,
      calls: known,
    })
    const choices = new Map<number, { readonly at: number; readonly replica: number }>()
    function choose(asker: number): number {
      if (p.choice === 'nearest') return asker % p.replicas
      const at = toldAt(asker)
      const last = choices.get(asker)
      if (last?.at === at) return last.replica
      const replica = known.indexOf(balancer.pick(new Job(0, at)))
      choices.set(asker, { at, replica })
      return replica
    }

    /** The chosen replica, or the next one that is not known to be down. Only a redirecting site knows `isUp`. */
    function pick({ asker, isUp }: Visit): number {
      const knows = knowsFailure(asker)
      const isGood = (replica: number): boolean =>
        !(knows && replica === failing) && (isUp[replica]! || policy !== 'http-redirect')
      const chosen = choose(asker)
      return replicas.map((_, step) => (chosen + step) % p.replicas).find(isGood) ?? chosen
    }

    /**
     * A connection, a request and its response.
     * @returns false on a time-out
     */
    function* reach(machine: number, { asker, isUp }: Visit): ProcessBody<boolean> {
      if (!isUp[machine]! || hasFailed(machine)) {
        yield* sim.delay(p.clientTimeout)
        return false
      }
      const rtt = machine === asker % p.replicas ? p.rttNear : p.rttMain
      yield* sim.delay(1.5 * rtt)
      yield* machines[machine]!.call(new Job(0, sim.now))
      yield* sim.delay(rtt / 2)
      return true
    }

    /**
     * Tries a machine; smart clients fail over to the next ones.
     * @returns the one that responds
     */
    function* ask(picked: number, visit: Visit): ProcessBody<number | undefined> {
      for (let step = 0; step < (isSmart ? p.replicas : 1); step++) {
        const machine = isSmart ? (picked + step) % p.replicas : picked
        if (yield* reach(machine, visit)) {
          if (step > 0) delayed.increment()
          return machine
        }
        if (hasFailed(machine)) warned.add(whoLearns(visit.asker))
      }
      return undefined
    }

    function* session(): ProcessBody {
      const asker = askers.integer(0, (policy === 'dns-alias' ? p.resolvers : p.clients) - 1)
      const visit = { asker, isUp: machines.map(() => failures.bernoulli(p.availability)) }
      let machine = policy === 'central' ? p.replicas : policy === 'http-redirect' ? undefined : pick(visit)
      let lostBefore = 0
      for (let request = 0; request < p.sessionLength; request++) {
        const since = sim.now
        // A main site that does not answer is asked again for the next request.
        if (machine === undefined && (yield* reach(p.replicas, visit))) machine = pick(visit)
        const answering: number | undefined = machine === undefined ? undefined : yield* ask(machine, visit)
        if (answering === undefined) lostBefore++
        else (request === 0 ? first : later).record(sim.now - since)
        machine = answering ?? machine
      }
      lost.increment(lostBefore)
      ended.increment()
      if (lostBefore > 0) unserved.increment()
    }
    arrivals(sim, { rate: p.arrivalRate / p.sessionLength, stream: sim.stream('sessions') }, () => sim.spawn(session()))

    return () => ({
      firstResponse: first.mean,
      laterResponse: later.mean,
      mainUtilisation: main.seen.utilisation,
      lost: lost.count,
      delayed: delayed.count,
      served: 1 - unserved.count / ended.count,
    })
  },
})
