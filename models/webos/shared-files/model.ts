import { defineModel } from '../../framework/model/definition.ts'
import { goneAfter } from '../../framework/run-length/slow-times.ts'
import { arrivals, type Simulation } from '../../../engine/index.ts'
import { parameterProblem, parameters, type Settings } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'webos/shared-files',
  title: 'Consistency policies for shared files',
  source: 'Vahdat et al., WebOS: operating system services for wide area applications, HPDC 1998',
  labels: `policy: Consistency policy; messages: Messages per second; fetches: Share of reads fetched`,
  parameters,
  metrics: {
    messages: {
      unit: '1/s',
      best: 'smallest',
      doc: 'Rate of consistency messages per client and file, including replies.',
    },
    fetches: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of reads that fetch the file from the server.',
    },
    stale: { unit: '1', kind: 'share', best: 'smallest', doc: 'Fraction of reads that return a stale version.' },
    readTime: { unit: 's', doc: 'Mean time that a read waits for the network.' },
    kept: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Fraction of updates that are not overwritten by a concurrent writer.',
    },
  },
  theory: formulas,
  laws: {
    slow: (p) => [goneAfter('the time until each client has read a file', p.readRate === 0 ? 0 : 3 / p.readRate)],
  },
  run: { warmUp: 10, horizon: 20, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const { reads, fetches, stale, messages, changes, lost } = shareFiles(sim, p)
    return () => ({
      messages: messages.rate / (p.files * p.clients),
      fetches: fetches.count / reads.count,
      stale: stale.count / reads.count,
      readTime: (2 * p.delay * fetches.count) / reads.count,
      // Clamped at 0: a change made during the warm-up may be overwritten after it.
      kept: Math.max(0, 1 - lost.count / changes.count),
    })
  },
})

/** A change to a file, effective from when the file was closed. */
interface Change {
  readonly client: number
  readonly closedAt: number
}

/**
 * Runs clients that read and write the same files.
 * @returns the statistics
 */
function shareFiles(sim: Simulation, p: Settings) {
  const { policy, clients } = p
  const copies = p.files * clients
  const seen = {
    reads: sim.counter('reads'),
    fetches: sim.counter('fetches'),
    stale: sim.counter('stale reads'),
    messages: sim.counter('messages'),
    changes: sim.counter('changes'),
    /** Changes overwritten by a writer that had not seen them. */
    lost: sim.counter('lost changes'),
  }
  /** By file and client: whether the client's copy is up to date, and when an update was last pushed to it. */
  const isValid = new Uint8Array(copies).fill(1)
  const toldAt = new Float64Array(copies).fill(-Infinity)
  /** By file: changes that a concurrent writer may still overwrite. */
  const recent: (readonly Change[])[] = Array.from({ length: p.files }, () => [])

  function read(file: number, client: number): void {
    const copy = file * clients + client
    seen.reads.increment()
    if (policy === 'push') {
      if (sim.now - toldAt[copy]! < p.delay) seen.stale.increment()
      return
    }
    if (policy === 'invalidation' && isValid[copy] === 1) return
    isValid[copy] = 1
    seen.fetches.increment()
    seen.messages.increment(2)
  }

  /** Replaces the whole file, losing what others closed since the writer opened it; or appends to it. */
  function close(file: number, writer: number): void {
    seen.changes.increment()
    if (policy !== 'append-only') {
      const unseen = recent[file]!.filter(({ closedAt }) => closedAt >= sim.now - p.openTime)
      const ofWriter = unseen.filter(({ client }) => client === writer)
      seen.lost.increment(unseen.length - ofWriter.length)
      recent[file] = [...ofWriter, { client: writer, closedAt: sim.now }]
    }
    if (policy === 'invalidation' || policy === 'push') tell(file, writer)
  }

  /** Notifies all other holders of a copy, and each acknowledges. */
  function tell(file: number, writer: number): void {
    for (let client = 0; client < clients; client++) {
      const copy = file * clients + client
      if (client === writer || isValid[copy] === 0) continue
      seen.messages.increment(2)
      if (policy === 'push') toldAt[copy] = sim.now
      else isValid[copy] = 0
    }
  }

  const choices = sim.stream('clients')
  const anybody = (): number => choices.integer(0, clients - 1)
  const filesRead = sim.stream('files read')
  arrivals(sim, { rate: p.readRate * copies, stream: sim.stream('reads') }, () => {
    read(filesRead.zipf(p.files, p.alpha) - 1, anybody())
  })
  const filesWritten = sim.stream('files written')
  const everybody = Array.from({ length: clients }, (_, client) => client)
  const together = p.writers === 'together'
  arrivals(sim, { rate: p.writeRate * (together ? p.files : copies), stream: sim.stream('writes') }, () => {
    const file = filesWritten.zipf(p.files, p.alpha) - 1
    const writers = together ? everybody : [anybody()]
    sim.schedule(p.openTime, () => {
      for (const writer of writers) close(file, writer)
    })
  })
  return seen
}
