import { arrivals, math } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { pathMetrics, Paths } from '../../algorithms/anonymity/paths.ts'
import { sender } from '../../algorithms/anonymity/pursuit.ts'
import { parameters } from './parameters.ts'
import { formulas, trustInLogs } from './theory.ts'

export default defineModel({
  name: 'p2p/anonymity',
  title: 'Crowds: sender anonymity by random forwarding',
  source: 'Reiter and Rubin, "Crowds: anonymity for web transactions", TISSEC 1(1), 1998',
  labels: `rounds: Observed paths`,
  parameters,
  dependsOn: { page: { bandwidth: { not: 'unlimited' } } },
  metrics: {
    ...pathMetrics,
    otherExposed: {
      unit: '1',
      kind: 'share',
      best: 'none',
      doc: 'Probability that a path makes the adversary suspect a particular innocent member, because that member forwarded the request to the first corrupt node.',
    },
  },
  theory: formulas,
  run: { horizon: 10_000, replications: 10 },
  check: ({ corrupt, members }) =>
    corrupt < members
      ? undefined
      : `corrupt = ${corrupt} of ${members} members: expected fewer, because the sender is honest`,
  build(sim, p) {
    const { members, corrupt } = p
    const paths = new Paths(sim, p, p.rounds)
    const choices = sim.stream('choices')
    const misled = sim.tally('paths that point at others')
    const transfer = (8 * p.page) / p.bandwidth
    const others = members - corrupt - 1
    // The adversary's uncertainty in bits when it sees nothing, suspects the sender, or suspects another member.
    const trust = trustInLogs(p)
    const bits = { none: math.log2(others + 1), right: -math.log2(trust), wrong: -math.log2((1 - trust) / others) }

    /** Sends a request over a new path. Corrupt members have the highest numbers. */
    function send(): void {
      let suspect: number | undefined
      let last = sender
      let links = 1
      do {
        const next = choices.integer(0, members - 1)
        // The first corrupt member on the path logs its predecessor.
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
