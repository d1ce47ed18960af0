import { defineModel } from '../../definition.ts'
import { openLedger } from './ledger.ts'
import { metrics } from './metrics.ts'
import { dependsOn, parameters } from './parameters.ts'
import { Role, Speed } from './peers.ts'
import { makePopulation } from './population.ts'
import { rulesOf } from './derived-parameters.ts'
import { Swarm } from './swarm.ts'
import * as theory from './theory.ts'

export default defineModel({
  name: 'p2p/bittorrent',
  title: 'BitTorrent swarm',
  source:
    'Cohen, Incentives build robustness in BitTorrent, P2PEcon 2003; Bharambe, Herley and Padmanabhan, INFOCOM 2006',
  parameters,
  dependsOn,
  metrics,
  theory: {
    meanDownload: theory.clientServerDownload,
    meanStay: theory.clientServerDownload,
    medianDownload: theory.clientServerFlashCrowd,
    p95Download: theory.clientServerFlashCrowd,
    lastDownload: theory.clientServerFlashCrowd,
    makespan: theory.clientServerFlashCrowd,
    meanLeechers: theory.clientServerLeechers,
    growth: theory.oneClubGrowth,
  },
  run: { horizon: 20_000, replications: 5 },
  check(p) {
    if (p.fastShare + p.slowShare > 1)
      return `fastShare + slowShare is ${p.fastShare + p.slowShare}: expected at most 1.`
    if (p.regularSlots + p.optimisticSlots === 0)
      return 'regularSlots and optimisticSlots are both 0: no peer would upload.'
    if (p.oneClub > 0 && (p.arrivals !== 'poisson' || p.pieces === 1))
      return `oneClub is ${p.oneClub}, with arrivals=${p.arrivals} and ${p.pieces} pieces: expected 0, or poisson and 2 pieces or more.`
    if (p.transferUnit === 'piece' && p.roundTrip > 0)
      return `roundTrip is ${p.roundTrip} s, but applies only to block requests: set transferUnit=block.`
    if (p.roundTrip >= p.chokeInterval)
      return `roundTrip is ${p.roundTrip} s and chokeInterval ${p.chokeInterval} s: expected a shorter round trip, or nothing arrives before the next choke.`
    return undefined
  },
  build(sim, p) {
    const rules = rulesOf(p)
    const swarm: Swarm = new Swarm(sim, rules, {
      completed: (peer) => population.completed(peer),
      moved: (sender, bits) => ledger.moved(sender, bits),
      wasted: (bits) => ledger.wasted(bits),
    })
    const ledger = openLedger(sim, swarm.peers, rules.fileBits)
    const population = makePopulation(sim, p, swarm, ledger)
    sim.onWarmUpEnd(() => {
      swarm.settle()
      ledger.reset()
    })
    // The downlink of a seed is irrelevant: it downloads nothing.
    for (let i = 0; i < p.initialSeeds; i++)
      swarm.join(Role.origin, Speed.typical, { up: p.seedUpload, down: p.seedUpload })
    population.start()
    return () => {
      swarm.settle()
      const crowdRate = p.initialSeeds * p.seedUpload
      return {
        ...ledger.read(),
        lowerBound: p.arrivals === 'flash-crowd' ? population.lowerBound(rules.fileBits, crowdRate) : undefined,
      }
    }
  },
})
