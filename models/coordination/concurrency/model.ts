import type { ProcessBody } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { rounds } from '../../contract/run-length/slow-times.ts'
import {
  Balancer,
  Bulkhead,
  ClosedClients,
  copies,
  failure,
  Job,
  type Outcome,
  Retry,
  Station,
} from '../../parts/index.ts'
import { concurrencyControl } from '../../shared/transactions/concurrency-control.ts'
import { demandsOf, parameterProblem, parameters } from './parameters.ts'

const aborted = failure('database', 'refused')

/** Keeps its read and write sets across restarts. */
class Transaction extends Job {
  reads: readonly number[] = []
  writes: ReadonlySet<number> = new Set()
}

export default defineModel({
  name: 'coordination/concurrency',
  title: 'Concurrency control: locking, optimistic or timestamp ordering',
  source: 'Agrawal, Carey and Livny, Concurrency control performance modeling, ACM TODS 12(4), 1987',
  parameters,
  dependsOn: { writeLocks: { control: 'locking' }, restartDelay: { control: { not: 'none' } } },
  metrics: {
    throughput: { unit: '1/s', doc: 'Number of transactions committed per second.' },
    response: { unit: 's', doc: 'Mean response time of a transaction, restarts included.' },
    committed: { unit: '1', doc: 'Fraction of transaction attempts that commit.' },
    waiting: { unit: 'transactions', doc: 'Time-average number of transactions waiting for a lock.' },
    utilisation: { unit: '1', doc: 'Utilisation of the processors.' },
  },
  laws: { slow: (p) => [rounds({ population: p.terminals, think: p.think.mean, demands: demandsOf(p) })] },
  run: { warmUp: 50, horizon: 150, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const control = concurrencyControl<Transaction, number>(sim, p.control, p.writeLocks === 'at-write')
    const anybody = Number.MAX_SAFE_INTEGER
    const isLimited = p.units < Infinity
    const processors = new Station(sim, { name: 'processors', servers: Math.min(p.units, anybody), work: p.cpu })
    const disk = { servers: isLimited ? 1 : anybody, work: p.disk }
    const disks = new Balancer(sim, {
      name: 'disks',
      policy: 'random',
      calls: copies('disk', isLimited ? 2 * p.units : 1, (name) => new Station(sim, { ...disk, name })),
    })
    const attempts = sim.tally('attempts')
    const choices = sim.stream('choices')

    function* execute(transaction: Transaction): ProcessBody<boolean> {
      const { reads, writes } = transaction
      for (const object of reads) {
        if (!(yield* control.read(transaction, object, writes.has(object)))) return false
        yield* disks.call(transaction)
        yield* processors.call(transaction)
      }
      for (const object of writes) {
        if (!(yield* control.write(transaction, object))) return false
        yield* processors.call(transaction)
      }
      if (!control.commit(transaction, reads, [...writes])) return false
      for (const _ of writes) yield* disks.call(transaction)
      return true
    }
    function* attempt(job: Job): ProcessBody<Outcome> {
      const transaction = job as Transaction
      control.begin(transaction)
      const isDone = yield* execute(transaction)
      control.end(transaction)
      attempts.record(isDone ? 1 : 0)
      return isDone ? undefined : aborted
    }
    function begin(job: Job): ProcessBody<Outcome> {
      const transaction = new Transaction(job.number, job.enteredAt)
      transaction.reads = choices.sampleIndices(p.objects, choices.integer(p.reads - p.spread, p.reads + p.spread))
      transaction.writes = new Set(transaction.reads.filter(() => choices.bernoulli(p.writes)))
      return retry.call(transaction)
    }

    const database = { name: 'database', inside: 0, call: attempt }
    const retry = new Retry(sim, {
      name: 'retry',
      attempts: anybody,
      backoff: 'fixed',
      backoffBase: p.restartDelay,
      jitter: 'none',
      calls: new Bulkhead(sim, { name: 'entry', size: Math.min(p.multiprogramming, anybody), calls: database }),
    })
    const terminals = { number: p.terminals, think: p.think, calls: { name: 'beginning', inside: 0, call: begin } }
    const { seen } = new ClosedClients(sim, { name: 'clients', ...terminals })

    return () => ({
      throughput: seen.throughput,
      response: seen.meanLatency,
      committed: attempts.mean,
      waiting: control.waiting,
      utilisation: isLimited ? processors.seen.utilisation : 0,
    })
  },
})
