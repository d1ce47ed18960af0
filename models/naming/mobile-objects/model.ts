import { arrivals, type ProcessBody, type RandomStream } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { goneAfter } from '../../framework/run-length/slow-times.ts'
import { OpenClients, type Outcome } from '../../parts/index.ts'
import { dependsOn, parameters } from './parameters.ts'
import { asked, directLookup, meanLookup, meanUpdate } from './theory.ts'

export default defineModel({
  name: 'naming/mobile-objects',
  title: 'Locating mobile objects: forwarding pointers, home agent or hierarchical directory',
  source: 'Tanenbaum and van Steen, Distributed Systems (2007), section 5.2',
  labels: `strategy: Location scheme; callersWithin: Distance of callers; asked: Sites visited per lookup
    meanUpdate: Update delay per move`,
  parameters,
  dependsOn,
  metrics: {
    meanLookup: { unit: 's', doc: 'Mean response time of a lookup, until the reply of the object arrives.' },
    directLookup: {
      unit: 's',
      best: 'none',
      doc: 'Mean lookup time if the caller already knew the location of the object.',
    },
    asked: {
      unit: 'places',
      best: 'smallest',
      doc: 'Mean number of intermediate sites or directories that a lookup visits on its way to the object.',
    },
    meanUpdate: { unit: 's', doc: 'Mean total network delay of the location update messages of one move.' },
  },
  theory: { meanLookup, directLookup, asked, meanUpdate },
  laws: {
    slow: (p) => [goneAfter('the time between lookups of an object', p.arrivalRate === 0 ? 0 : 3 / p.arrivalRate)],
  },
  run: { warmUp: 500, horizon: 5500, replications: 10 },
  build(sim, p) {
    const { strategy, objects, callers } = p
    const world = worldOf(p.levels, p.side)
    const places = sim.stream('places')
    const looks = sim.stream('look-ups')
    const moves = sim.stream('moves')
    const homes = Int32Array.from({ length: objects }, () => places.integer(0, world.sites - 1))
    const at = homes.map((home) => world.near(home, p.movesWithin, places))
    /** Where each caller starts looking for each object. */
    const remembered = Int32Array.from({ length: objects * callers }, (_, i) => at[Math.floor(i / callers)]!)
    /** Forwarding pointers of each object, by site. */
    const pointers = Array.from({ length: objects }, () => new Map<number, number>())
    const seen = { directLookup: sim.tally('direct'), asked: sim.tally('asked'), meanUpdate: sim.tally('update') }

    /** Route from a site to the registered location of an object: its delay and the directories visited. */
    function way(object: number, from: number): { to: number; seconds: number; asks: number } {
      const to = at[object]!
      if (strategy === 'home') {
        const home = homes[object]!
        return { to, seconds: world.between(from, home) + world.between(home, to), asks: 1 }
      }
      const level = world.commonLevel(from, to)
      return { to, seconds: 2 * world.upTo(level), asks: 2 * level + 1 }
    }

    function* lookUp(): ProcessBody<Outcome> {
      const object = looks.integer(0, objects - 1)
      const caller = object * callers + looks.integer(0, callers - 1)
      const start = world.near(at[object]!, p.callersWithin, looks)
      seen.directLookup.record(2 * world.between(start, at[object]!))
      let place = start
      let count = 0
      if (strategy === 'forwarding') {
        place = remembered[caller]!
        yield* sim.delay(world.between(start, place))
        while (at[object] !== place) {
          const next = pointers[object]!.get(place)!
          yield* sim.delay(world.between(place, next))
          place = next
          count++
        }
        if (p.remembers) remembered[caller] = place
      } else {
        // If the object moves while the lookup is in flight, the lookup restarts from its previous site.
        do {
          const { to, seconds, asks } = way(object, place)
          yield* sim.delay(seconds)
          place = to
          count += asks
        } while (at[object] !== place)
      }
      seen.asked.record(count)
      yield* sim.delay(world.between(place, start))
      return undefined
    }

    function move(): void {
      const object = moves.integer(0, objects - 1)
      const from = at[object]!
      let to = from
      while (to === from) to = world.near(homes[object]!, p.movesWithin, moves)
      at[object] = to
      if (strategy === 'forwarding') {
        pointers[object]!.set(from, to)
        seen.meanUpdate.record(0)
      } else if (strategy === 'home') seen.meanUpdate.record(world.between(to, homes[object]!))
      else seen.meanUpdate.record(2 * world.upTo(world.commonLevel(from, to)))
    }

    const asking = new OpenClients(sim, {
      name: 'callers',
      rate: objects * p.arrivalRate,
      calls: { name: 'look-up', inside: 0, call: lookUp },
    })
    arrivals(sim, { rate: objects * p.moveRate, stream: sim.stream('times of moves') }, move)

    return () => ({ ...seen, meanLookup: asking.seen.meanLatency })
  },
})

/**
 * Sites in a square that is cut into four domains, each of them again, and so on: a site is a domain of level 0.
 * @param side time of a message along one side, s
 */
export function worldOf(levels: number, side: number) {
  /** Sites along a side. */
  const width = 1 << levels
  /** Time of a message from a site to the next one, s. */
  const step = side / width
  const column = (site: number): number => site % width
  const row = (site: number): number => Math.floor(site / width)
  return {
    sites: width * width,
    /** Time of a message from one site to another, in a straight line, s. */
    between(a: number, b: number): number {
      const across = column(a) - column(b)
      const down = row(a) - row(b)
      return step * Math.sqrt(across * across + down * down)
    },
    /** Level of the smallest domain that has both. */
    commonLevel: (a: number, b: number): number => 32 - Math.clz32((column(a) ^ column(b)) | (row(a) ^ row(b))),
    /** Time of a message up from a site to the directory in the middle of its domain of some level, or down again, s. */
    upTo: (level: number): number => step * Math.SQRT1_2 * ((1 << level) - 1),
    /** A random site of the domain at this level around a site. */
    near(site: number, level: number, stream: RandomStream): number {
      const size = 1 << Math.min(level, levels)
      const around = (place: number): number => place - (place % size) + stream.integer(0, size - 1)
      return around(row(site)) * width + around(column(site))
    },
  }
}
