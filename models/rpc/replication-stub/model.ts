import { arrivals, type Counter, type ProcessBody, type Simulation } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { failures } from '../../framework/run-length/slow-times.ts'
import { FanOut, Hedge, type Job, OpenClients, type Outcome, Retry, type Service } from '../../parts/index.ts'
import { crashingReplicas } from '../../parts/crashing-replicas.ts'
import { answersNeeded, parameterProblem, parameters, type Settings } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'rpc/replication-stub',
  title: 'A client stub that hides replication',
  source:
    'Tanenbaum and van Steen, Distributed Systems (2007), section 3.3: client-side software for distribution transparency',
  labels: `pass: Replies awaited; messages: Requests per call`,
  parameters,
  dependsOn: { rebinding: { calling: 'one' }, meanDown: { meanUp: { not: 'unlimited' } } },
  metrics: {
    meanCall: {
      unit: 's',
      success: 'success',
      doc: 'Mean latency of calls answered by the replicas rather than from the cache.',
    },
    p99Call: {
      unit: 's',
      success: 'success',
      doc: '99th percentile of the latency of calls answered by the replicas.',
      quantile: 0.99,
    },
    success: {
      unit: '1',
      kind: 'success',
      best: 'largest',
      doc: 'Fraction of calls that return a result, cached results included.',
    },
    fresh: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Fraction of calls that return a fresh result from the replicas.',
    },
    cacheAge: { unit: 's', doc: 'Mean age of the cached results returned in place of failed calls.' },
    messages: { unit: 'messages', best: 'smallest', doc: 'Mean number of requests sent to replicas per call.' },
    rebindings: {
      unit: 'round trips',
      best: 'smallest',
      doc: 'Mean number of times that a call is redirected because a replica moved.',
    },
  },
  theory: formulas,
  laws: { slow: (p) => [failures('failures of replicas', { up: p.meanUp, down: p.meanDown, of: p.replicas })] },
  run: { warmUp: 20, horizon: 220, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const replicas = crashingReplicas(sim, 'replicas', p, p.queueing === 'fifo' ? 1 : undefined)
    const seen = {
      calls: sim.counter('calls'),
      messages: sim.counter('messages'),
      rebindings: sim.counter('rebindings'),
    }
    const calls = replicas.members.map((replica) => bind(sim, replica, p, seen))
    const stub = new Retry(sim, { name: 'stub', attempts: 1, ...asking(sim, p, calls) })

    /** 1 for calls answered from the stub's cache, else 0. */
    const kept = sim.tally('kept')
    const age = sim.tally('age')
    let answeredAt = -Infinity
    function* call(job: Job): ProcessBody<Outcome> {
      seen.calls.increment()
      const failure = yield* stub.call(job)
      const isKept = failure !== undefined && sim.now - answeredAt <= p.cacheTime
      kept.record(isKept ? 1 : 0)
      if (isKept) age.record(sim.now - answeredAt)
      if (failure === undefined) answeredAt = sim.now
      return failure
    }
    const program = new OpenClients(sim, {
      name: 'program',
      rate: p.arrivalRate,
      calls: { name: 'call', inside: 0, call },
    })

    return () => ({
      meanCall: program.seen.meanLatency,
      p99Call: program.seen.p99Latency,
      success: program.seen.success + kept.mean,
      fresh: program.seen.success,
      cacheAge: age.mean,
      messages: seen.messages.count / seen.calls.count,
      rebindings: seen.rebindings.count / seen.calls.count,
    })
  },
})

/** How the stub calls the replicas, in parallel or in turn, and its overall time-out. */
function asking(sim: Simulation, p: Settings, calls: readonly Service[]): { timeout: number; calls: Service } {
  const { timeout, replicas } = p
  if (p.calling === 'all' || replicas === 1)
    return { timeout, calls: new FanOut(sim, { name: 'all', needs: answersNeeded(p), calls }) }
  const picks = p.rebinding === 'sticky' ? 'last-good' : 'first'
  const inTurn = new Hedge(sim, { name: 'in turn', after: timeout, more: replicas, picks, cancels: 'nothing', calls })
  return { timeout: replicas * timeout, calls: inTurn }
}

/** Binds a stub to a replica: calls go to the replica's last known location. */
function bind(
  sim: Simulation,
  replica: Service,
  { latency, moveRate, meanUp }: Settings,
  seen: { readonly messages: Counter; readonly rebindings: Counter },
): Service {
  /** Number of times the replica has moved, and the number of moves that the stub knows of. */
  let moves = 0
  let known = 0
  arrivals(sim, { rate: moveRate, stream: sim.stream(`${replica.name}.moves`) }, () => moves++)

  function call(job: Job): ProcessBody<Outcome> {
    seen.messages.increment()
    return latency === 0 && moveRate === 0 && meanUp === Infinity ? replica.call(job) : reach(job)
  }

  function* reach(job: Job): ProcessBody<Outcome> {
    yield* sim.delay(latency)
    if (known !== moves) {
      // The old machine replies with the replica's new location.
      const told = moves
      yield* sim.delay(latency)
      known = told
      seen.rebindings.increment()
      return yield* call(job)
    }
    const failure = yield* replica.call(job)
    // A replica that is down, or crashes during the call, never replies.
    if (failure !== undefined) yield* sim.signal('answer of a replica that was down')
    yield* sim.delay(latency)
    return undefined
  }

  return { name: replica.name, inside: 0, call }
}
