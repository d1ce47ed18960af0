import { laws, type Once, type ProcessBody, type Signal, type Simulation } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { failure, type Job, OpenClients, type Outcome, type Service } from '../../parts/index.ts'
import { relaxationWithin } from '../../framework/run-length/open-queue.ts'
import { fading } from '../../framework/run-length/slow-times.ts'
import { answer, answered } from '../../framework/systems/calls/service.ts'
import { parameters, type Settings } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'messaging/data-space',
  title: 'Shared data space (Linda tuple space)',
  source:
    'Gelernter, "Generative communication in Linda", ACM Transactions on Programming Languages and Systems 7(1), 1985',
  labels: `kinds: Tuple types; room: Tuple limit; places: Limit of waiting consumers
    outRefused: Share of rejected tuples; inRefused: Share of rejected requests`,
  parameters,
  metrics: {
    matchRate: { unit: '1/s', best: 'largest', doc: 'Number of tuples taken by consumers per second.' },
    meanWait: { unit: 's', doc: 'Mean waiting time for a matching tuple, over the consumers that get one.' },
    blocked: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of admitted consumers that find no matching tuple and block.',
    },
    meanRead: { unit: 's', doc: 'Mean time that a non-destructive read (rd) waits for a matching tuple.' },
    stored: { unit: 'tuples', best: 'none', doc: 'Time-average number of tuples in the space.' },
    waiting: { unit: 'consumers', best: 'smallest', doc: 'Time-average number of consumers waiting for a tuple.' },
    outRefused: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of tuples rejected because the space is full.',
    },
    inRefused: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of consumers rejected because too many are already waiting.',
    },
  },
  theory: formulas,
  laws: {
    slow: (p) => [fading('the number of stored tuples', relaxationWithin(p.room + p.places + 1, p.outRate, p.inRate))],
    little: [{ number: 'waiting', rate: 'matchRate', time: 'meanWait' }],
  },
  run: { warmUp: 1000, horizon: 51_000, replications: 10 },
  build(sim, p) {
    const space = dataSpace(sim, p)
    const asking = (name: string, rate: number, calls: Service): OpenClients =>
      new OpenClients(sim, { name, rate, keys: laws.zipf(p.kinds, 0), calls })
    const producers = asking('producers', p.outRate, space.out)
    const consumers = asking('consumers', p.inRate, space.in)
    const readers = asking('readers', p.rdRate, space.rd)
    return () => ({
      matchRate: consumers.seen.throughput,
      meanWait: consumers.seen.meanLatency,
      blocked: space.blocked.count / space.takers.count,
      meanRead: readers.seen.meanLatency,
      stored: space.stored.mean,
      waiting: space.waiting.mean,
      outRefused: 1 - producers.seen.success,
      inRefused: 1 - consumers.seen.success,
    })
  },
})

/** The state of one tuple type: stored tuples or waiting consumers, never both. */
interface Shelf {
  tuples: number
  readonly takers: Once[]
  readonly readers: Signal
}

const full = failure('space', 'refused')

/** A Linda tuple space: `out` writes a tuple, `in` takes a matching one, `rd` reads one. */
export function dataSpace(sim: Simulation, { room, places }: Pick<Settings, 'room' | 'places'>) {
  /** Stored tuples and waiting consumers, over time. */
  const stored = sim.timeWeighted('stored')
  const waiting = sim.timeWeighted('waiting')
  /** Admitted consumers, and those of them that had to wait. */
  const takers = sim.counter('takers')
  const blocked = sim.counter('blocked')
  const shelves = new Map<number, Shelf>()

  function shelfOf({ key }: Job): Shelf {
    let shelf = shelves.get(key)
    if (shelf === undefined) {
      shelf = { tuples: 0, takers: [], readers: sim.signal('a tuple to read') }
      shelves.set(key, shelf)
    }
    return shelf
  }

  /** `out` never blocks. */
  function leave(job: Job): ProcessBody<Outcome> {
    const shelf = shelfOf(job)
    const taker = shelf.takers.shift()
    if (taker === undefined && stored.level >= room) return answer(full)
    shelf.readers.fire()
    if (taker === undefined) {
      shelf.tuples++
      stored.add(1)
    } else {
      waiting.add(-1)
      taker.succeed()
    }
    return answered
  }

  function* take(job: Job): ProcessBody<Outcome> {
    const shelf = shelfOf(job)
    if (shelf.tuples > 0) {
      shelf.tuples--
      stored.add(-1)
      takers.increment()
      return undefined
    }
    if (waiting.level >= places) return full
    takers.increment()
    blocked.increment()
    waiting.add(1)
    const match = sim.once('a tuple that matches')
    shelf.takers.push(match)
    yield* match
    return undefined
  }

  function* read(job: Job): ProcessBody<Outcome> {
    const shelf = shelfOf(job)
    if (shelf.tuples === 0) yield* shelf.readers
    return undefined
  }

  const service = (name: string, call: Service['call']): Service => ({ name, inside: 0, call })
  const services = { out: service('out', leave), in: service('in', take), rd: service('rd', read) }
  return { ...services, stored, waiting, takers, blocked }
}
