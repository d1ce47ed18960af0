import { arrivals, math } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { pathMetrics, Paths } from '../../algorithms/anonymity/paths.ts'
import { sender } from '../../algorithms/anonymity/pursuit.ts'
import { parameterProblem, parameters, transferTime } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'p2p/onion-routing',
  title: 'Onion routing (Tor): circuits of relays',
  source: 'Dingledine, Mathewson and Syverson, "Tor: the second-generation onion router", USENIX Security 2004',
  labels: `guards: Entry guards; corrupt: Corrupt relays`,
  parameters,
  dependsOn: { page: { bandwidth: { not: 'unlimited' } }, cell: { bandwidth: { not: 'unlimited' }, hops: { not: 0 } } },
  metrics: { ...pathMetrics, setUpTime: { unit: 's', doc: 'Mean time to build a circuit.' } },
  theory: formulas,
  run: { horizon: 10_000, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const { hops, relays, corrupt } = p
    const paths = new Paths(sim, p, p.circuits)
    const choices = sim.stream('choices')
    const setUp = sim.tally('set-up')
    const transfer = transferTime(p)
    let guards: readonly number[] = []

    /** Picks distinct relays; the first is a guard if there are any. */
    function choose(): readonly number[] {
      if (guards.length === 0 || hops === 0) return choices.sampleIndices(relays, hops)
      const guard = choices.pick(guards)
      const others = choices.sampleIndices(relays - 1, hops - 1)
      return [guard, ...others.map((relay) => (relay < guard ? relay : relay + 1))]
    }

    /** Time to extend a circuit relay by relay, s: each step is a round trip to the new last relay. */
    function build(): number {
      let time = 0
      for (let length = 1; length <= hops; length++) time += length * p.linkRtt + paths.waitsAt(length)
      return time
    }

    /** Builds a new circuit and sends a request over it. Corrupt relays have the lowest numbers. */
    function send(): void {
      const { pursuit } = paths
      if (pursuit.paths === 0) guards = choices.sampleIndices(relays, p.guards)
      const circuit = choose()
      const isCorrupt = (relay: number | undefined): boolean => relay !== undefined && relay < corrupt
      // An adversary at both ends correlates cell timings. Without relays there is no anonymity.
      const isLost = hops === 0 || (isCorrupt(circuit[0]) && isCorrupt(circuit.at(-1)))
      const isSafe = hops > 0 && (corrupt < Math.min(hops, 2) || (guards.length > 0 && !guards.some(isCorrupt)))
      setUp.record(build())
      paths.ask(hops + 1, transfer)
      // Senders with a corrupt guard are observed for longer: counting those circuits would bias the means.
      if (guards.length === 0 || pursuit.paths < p.circuits)
        paths.observe(isLost || circuit.some(isCorrupt), isLost, isLost ? 0 : math.log2(p.members))
      pursuit.follow(isLost ? sender : undefined, isSafe)
    }
    arrivals(sim, { rate: p.rate, stream: sim.stream('messages') }, send)

    return () => ({ ...paths.responses, setUpTime: setUp.mean })
  },
})
