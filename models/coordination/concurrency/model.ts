import type { ProcessBody } from '../../../engine/index.ts'
import { choice, count, defineModel, duration, type Resolved, share, times } from '../../framework/model/definition.ts'
import { rounds } from '../../framework/run-length/slow-times.ts'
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
import { concurrencyControl, controlKind } from '../../algorithms/transactions/concurrency-control.ts'

const parameters = {
  control: controlKind,
  writeLocks: choice(
    ['at-read', 'at-write'],
    'Whether a transaction takes the exclusive lock on an object that it will update as soon as it reads the object, or only when it writes it. Used only if control = locking.',
  ),
  restartDelay: duration(0, 'Delay before an aborted transaction restarts.'),
  terminals: count(200, 'terminals', 'Number of terminals: closed-loop clients with one transaction at a time.', {
    max: 1_000_000,
  }),
  think: times('exponential(1s)', 'Think time of a terminal between a response and its next transaction.'),
  multiprogramming: count('unlimited', 'transactions', 'Maximum number of concurrent transactions; the others wait.'),
  objects: count(1000, 'objects', 'Number of objects in the database.', { max: 1_000_000 }),
  reads: count(8, 'objects', 'Mean number of objects that a transaction reads.'),
  spread: count(4, 'objects', 'Half-width of the uniform distribution of objects read per transaction.', { min: 0 }),
  writes: share(0.25, 'Fraction of the objects read that a transaction also writes.'),
  cpu: times('15ms', 'CPU time per object read, and per object written.'),
  disk: times('35ms', 'Disk time per object read, and per object written.'),
  units: count(1, 'units', 'Number of hardware units, each with one CPU and two disks.', {
    unlimited: true,
    max: 1_000_000,
  }),
}

type Settings = Resolved<typeof parameters>

/** Service demand of a transaction without restarts, at the processors and at each disk, s. */
function demandsOf({ reads, writes, cpu, disk, units }: Settings): readonly number[] {
  const accesses = (reads * (1 + writes)) / units
  return [accesses * cpu.mean, (accesses * disk.mean) / 2, (accesses * disk.mean) / 2]
}

/** An error message for an invalid combination of parameters, or undefined. */
function parameterProblem({ reads, spread, objects }: Settings): string | undefined {
  if (spread >= reads)
    return `spread = ${spread}: expected less than reads = ${reads}, so that each transaction reads an object.`
  return reads + spread > objects
    ? `reads + spread = ${reads + spread}: expected at most objects = ${objects}.`
    : undefined
}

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
  labels: `units: Hardware units; control: Concurrency control; multiprogramming: Concurrent transactions`,
  parameters,
  dependsOn: {
    writeLocks: { control: 'locking' },
    restartDelay: { control: { not: 'none' } },
    objects: { control: { not: 'none' } },
  },
  metrics: {
    throughput: { unit: '1/s', best: 'largest', doc: 'Number of transactions committed per second.' },
    response: { unit: 's', doc: 'Mean response time of a transaction, restarts included.' },
    committed: { unit: '1', kind: 'share', best: 'largest', doc: 'Fraction of transaction attempts that commit.' },
    waiting: { unit: 'transactions', best: 'smallest', doc: 'Time-average number of transactions waiting for a lock.' },
    utilisation: { unit: '1', kind: 'utilisation', best: 'none', doc: 'Utilisation of the processors.' },
  },
  laws: {
    slow: (p) => [rounds({ population: p.terminals, think: p.think.mean, demands: demandsOf(p) }, p.think.variance)],
  },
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
