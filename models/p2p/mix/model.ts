import { arrivals, math } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { Mix } from '../../shared/anonymity/mix.ts'
import { parameters } from './parameters.ts'
import { watchPresence } from './presence.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'p2p/mix',
  title: 'Mix: anonymity by delaying and reordering messages',
  source: 'Serjantov and Danezis, "Towards an information theoretic metric for anonymity", PET 2002',
  parameters,
  dependsOn: {
    batch: { kind: ['threshold', 'pool'] },
    pool: { kind: 'pool' },
    period: { kind: 'timed' },
    meanDelay: { kind: 'stop-and-go' },
  },
  metrics: {
    delay: { unit: 's', doc: 'Mean time a message spends in the mix.' },
    entropy: { unit: 'bits', doc: "Sender anonymity: mean entropy of the adversary's guess at the sender." },
    effectiveSet: { unit: 'members', doc: 'Effective size of the anonymity set of a sender, 2^entropy.' },
    lostInCrash: { unit: 'messages', doc: 'Time-average number of messages in the mix, which a crash would lose.' },
    suspects: {
      unit: 'members',
      doc: 'Mean number of possible senders left after an intersection attack: the members who were online each time the target sent one of the observed messages.',
    },
    messagesToAlone: {
      unit: 'messages',
      doc: 'Mean number of messages until an intersection attack finds the sender.',
    },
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
