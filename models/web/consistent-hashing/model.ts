import { defineModel } from '../../definition.ts'
import { parameters } from './parameters.ts'
import { schemeOf, type Server } from './schemes.ts'
import { largestShare, movedByJoin, movedByLeave, spread } from './theory.ts'
import { showKeys } from './view.ts'
import { largest } from '../../contract/values/extremes.ts'

export default defineModel({
  name: 'web/consistent-hashing',
  title: 'Consistent hashing: key placement as servers join and leave',
  source: 'Karger et al., Consistent hashing and random trees, STOC 1997',
  parameters,
  dependsOn: {
    points: { scheme: ['ring', 'bounded'] },
    bound: { scheme: 'bounded' },
  },
  metrics: {
    movedByJoin: { unit: '1', doc: 'Fraction of keys that move to another server when a server joins.' },
    movedByLeave: { unit: '1', doc: 'Fraction of keys that move to another server when a server leaves.' },
    largestShare: { unit: '1', doc: 'Number of keys on the most loaded server, divided by the mean.' },
    spread: { unit: '1', doc: 'Standard deviation of the number of keys per server, divided by the mean.' },
  },
  theory: { movedByJoin, movedByLeave, largestShare, spread },
  run: { horizon: Infinity, replications: 5 },
  build(sim, p) {
    const salts = sim.stream('salts')
    const seen = {
      movedByJoin: sim.tally('join'),
      movedByLeave: sim.tally('leave'),
      largestShare: sim.tally('largest'),
    }
    const squares = sim.tally('squares')

    function round(number: number): void {
      const all = Array.from(
        { length: p.servers + 1 },
        (_, i): Server => ({ name: `${i}`, salt: salts.uniform01() * 4_294_967_296 }),
      )
      const share = schemeOf(sim, p, `round ${number}`)
      const ownersAmong = (servers: readonly Server[]): Server[] => {
        const owner = share(servers)
        return Array.from({ length: p.keys }, (_, key) => owner(key))
      }
      const before = ownersAmong(all.slice(1))
      const moved = (after: readonly Server[]): number =>
        after.filter((owner, key) => owner !== before[key]).length / p.keys
      const afterJoin = ownersAmong([...all.slice(1), all[0]!])
      showKeys(sim, before, afterJoin, all[0]!)
      seen.movedByJoin.record(moved(afterJoin))
      seen.movedByLeave.record(moved(ownersAmong(all.slice(1, -1))))

      const counts = new Map(all.slice(1).map((server) => [server, 0]))
      for (const owner of before) counts.set(owner, counts.get(owner)! + 1)
      const shares = [...counts.values()].map((count) => (count * p.servers) / p.keys)
      seen.largestShare.record(largest(shares))
      for (const one of shares) squares.record((one - 1) * (one - 1))
      if (number === p.rounds) sim.stop()
      else sim.schedule(1, () => round(number + 1))
    }
    sim.schedule(0, () => round(1))
    return () => ({ ...seen, spread: Math.sqrt(squares.mean) })
  },
})
