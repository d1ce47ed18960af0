import type { ProcessBody } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { failures } from '../../framework/run-length/slow-times.ts'
import { failure, type Job, OpenClients, type Outcome, ReplicatedStore, Retry } from '../../parts/index.ts'
import { crashingReplicas } from '../../parts/crashing-replicas.ts'
import { parameterProblem, parameters, quorums } from './parameters.ts'
import { formulas } from './theory.ts'

const notFound = failure('directory', 'down')

export default defineModel({
  name: 'coordination/replicas',
  title: 'Replica quorums: availability, staleness and latency',
  source: 'Gifford, Weighted voting for replicated data, SOSP 1979',
  labels: `quorum: Quorum rule; reads: Read quorum; writes: Write quorum; asks: Replicas asked
    unwritable: Share of failed writes; unreadable: Share of failed reads; writeTime: Write latency
    readTime: Read latency`,
  parameters,
  dependsOn: { reads: { quorum: 'chosen' }, writes: { quorum: 'chosen' }, pause: { attempts: { not: 1 } } },
  metrics: {
    unreadable: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of read attempts that fail to reach a quorum.',
    },
    unwritable: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of write attempts that fail to reach a quorum.',
    },
    staleReads: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of reads that miss a write completed before they started.',
    },
    readTime: { unit: 's', doc: 'Mean time until a quorum of replicas has answered a read.' },
    writeTime: { unit: 's', doc: 'Mean time until a quorum of replicas has acknowledged a write.' },
    latency: { unit: 's', success: 'success', doc: 'Mean response time of successful requests, retries included.' },
    success: {
      unit: '1',
      kind: 'success',
      best: 'largest',
      doc: 'Fraction of requests that succeed, retries included.',
    },
  },
  theory: formulas,
  laws: {
    slow: (p) => [failures('failures of replicas', { up: p.meanUp, down: p.meanDown, of: p.replicas })],
    trials: { staleReads: 'store.stale' },
  },
  run: { warmUp: 0, horizon: 5000, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const replicas = crashingReplicas(sim, 'replica', p)
    const quorum = { replicas: p.replicas, ...quorums(p), asks: p.asks }
    const store = new ReplicatedStore(sim, { name: 'store', ...quorum, calls: replicas })
    const lookups = sim.stream('lookups')
    /** One attempt, through all transparency layers. */
    function* attempt(job: Job): ProcessBody<Outcome> {
      if (p.lookup > 0) yield* sim.delay(p.lookup)
      if (p.directory < 1 && !lookups.bernoulli(p.directory)) return notFound
      if (p.conversion > 0) yield* sim.delay(p.conversion)
      const outcome = yield* store.call(job)
      if (p.conversion > 0) yield* sim.delay(p.conversion)
      return outcome
    }
    const layers = new Retry(sim, {
      name: 'layers',
      attempts: p.attempts,
      backoff: 'fixed',
      backoffBase: p.pause,
      jitter: 'none',
      calls: { name: 'attempt', inside: 0, call: attempt },
    })
    const clients = new OpenClients(sim, { name: 'clients', rate: p.rate, writes: p.writeShare, calls: layers })

    return () => ({
      unreadable: store.seen.failedReads,
      unwritable: store.seen.failedWrites,
      staleReads: store.seen.staleReads,
      readTime: store.seen.readTime,
      writeTime: store.seen.writeTime,
      latency: clients.seen.meanLatency,
      success: clients.seen.success,
    })
  },
})
