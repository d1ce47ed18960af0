import type { Once, ProcessBody, Signal, Simulation } from '../../../engine/index.ts'
import { answer, answered } from '../../systems/calls/service.ts'
import { failure, type Job, type Outcome, type Service } from '../../parts/index.ts'
import type { Settings } from './parameters.ts'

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
