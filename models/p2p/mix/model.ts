import { arrivals, math } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { Mix } from '../../shared/anonymity/mix.ts'
import { parameters } from './parameters.ts'
import { watchPresence } from './presence.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'p2p/mix',
  title: 'A mix that holds messages back',
  source: 'Serjantov and Danezis, "Towards an information theoretic metric for anonymity", PET 2002',
  parameters,
  dependsOn: {
    batch: { kind: ['threshold', 'pool'] },
    pool: { kind: 'pool' },
    period: { kind: 'timed' },
    meanDelay: { kind: 'stop-and-go' },
  },
  metrics: {
    delay: { unit: 's', doc: 'Mean time of a message inside.' },
    entropy: { unit: 'bits', doc: 'What the observer lacks, in the mean, to know who sent a message: its entropy.' },
    effectiveSet: { unit: 'members', doc: 'As many members who are all equally suspect would hide a sender as well.' },
    lostInCrash: { unit: 'messages', doc: 'Mean number of messages inside, which a crash would lose.' },
    suspects: { unit: 'members', doc: 'Mean number of members who were online at each of `rounds` messages.' },
    messagesToAlone: { unit: 'messages', doc: 'Mean number of messages until only their sender is left.' },
  },
  theory: formulas,
  run: { horizon: 10_000, replications: 10 },
  build(sim, p) {
    const delay = sim.tally('delay')
    const entropy = sim.tally('missing bits')
    const presence = watchPresence(sim, p)
    const mix = new Mix<number>(sim, {
      ...p,
      name: 'mix',
      leave(cameAt, bits) {
        delay.record(sim.now - cameAt)
        entropy.record(bits)
      },
    })
    arrivals(sim, { rate: p.rate, stream: sim.stream('messages') }, () => mix.add(sim.now))
    return () => ({ delay, entropy, effectiveSet: math.pow(2, entropy.mean), lostInCrash: mix.level, ...presence })
  },
})
