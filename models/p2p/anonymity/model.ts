import { arrivals, math } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { pathMetrics, Paths } from '../../shared/anonymity/paths.ts'
import { sender } from '../../shared/anonymity/pursuit.ts'
import { parameters } from './parameters.ts'
import { formulas, trustInLogs } from './theory.ts'

export default defineModel({
  name: 'p2p/anonymity',
  title: 'Crowds: members who ask for one another',
  source: 'Reiter and Rubin, "Crowds: anonymity for web transactions", TISSEC 1(1), 1998',
  parameters,
  metrics: {
    ...pathMetrics,
    otherExposed: { unit: '1', doc: 'Share of the paths that point at a given other member.' },
  },
  theory: formulas,
  run: { horizon: 10_000, replications: 10 },
  check: ({ corrupt, members }) =>
    corrupt < members
      ? undefined
      : `corrupt = ${corrupt} of ${members} members: expected fewer, for the sender is not corrupt`,
  build(sim, p) {
    const { members, corrupt } = p
    const paths = new Paths(sim, p, p.rounds)
    const choices = sim.stream('choices')
    const misled = sim.tally('paths that point at others')
    const transfer = (8 * p.page) / p.bandwidth
    const others = members - corrupt - 1
    // Bits that the observer lacks when he has seen nothing, when he suspects the sender, and when he suspects another.
    const trust = trustInLogs(p)
    const bits = { none: math.log2(others + 1), right: -math.log2(trust), wrong: -math.log2((1 - trust) / others) }

    /** The sender asks over a new path. Members of the observer have the highest numbers. */
    function send(): void {
      let suspect: number | undefined
      let last = sender
      let links = 1
      do {
        const next = choices.integer(0, members - 1)
        // The first of them on the path logs the member before it.
        if (suspect === undefined && next >= members - corrupt) suspect = last
        last = next
        links++
      } while (choices.uniform01() < p.forwardProbability)
      paths.ask(links, transfer)
      const verdict = suspect === undefined ? 'none' : suspect === sender ? 'right' : 'wrong'
      paths.observe(verdict !== 'none', verdict === 'right', bits[verdict])
      misled.record(verdict === 'wrong' ? 1 : 0)
      paths.pursuit.follow(suspect, corrupt === 0)
    }
    arrivals(sim, { rate: p.rate, stream: sim.stream('messages') }, send)

    return () => ({ ...paths.responses, otherExposed: misled.mean / others })
  },
})
