import { arrivals, math, type Simulation } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { Mix } from '../../algorithms/anonymity/mix.ts'
import { parameters, type Settings } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'p2p/mix',
  title: 'Mix: anonymity by delaying and reordering messages',
  source: 'Serjantov and Danezis, "Towards an information theoretic metric for anonymity", PET 2002',
  labels: `kind: Kind of mix|# mix; batch: Batch size; pool: Pool size`,
  parameters,
  dependsOn: {
    batch: { kind: ['threshold', 'pool'] },
    pool: { kind: 'pool' },
    period: { kind: 'timed' },
    meanDelay: { kind: 'stop-and-go' },
    rounds: { online: { not: 1 } },
  },
  metrics: {
    delay: { unit: 's', doc: 'Mean time a message spends in the mix.' },
    entropy: {
      unit: 'bits',
      best: 'largest',
      doc: "Sender anonymity: mean entropy of the adversary's guess at the sender.",
    },
    effectiveSet: {
      unit: 'members',
      best: 'largest',
      doc: 'Effective size of the anonymity set of a sender, 2^entropy.',
    },
    lostInCrash: {
      unit: 'messages',
      best: 'smallest',
      doc: 'Time-average number of messages in the mix, which a crash would lose.',
    },
    suspects: {
      unit: 'members',
      best: 'largest',
      doc: 'Mean number of possible senders left after an intersection attack: the members who were online each time the target sent one of the observed messages.',
    },
    messagesToAlone: {
      unit: 'messages',
      best: 'largest',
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

/** Intersection attack: rules out every member that is offline when a message of one sender appears. */
function watchPresence(sim: Simulation, p: Settings) {
  // Members that are always online are never ruled out.
  if (p.online === 1) return { suspects: p.members, messagesToAlone: undefined }
  const seen = { suspects: sim.tally('suspects'), messagesToAlone: sim.tally('messages until alone') }
  const presence = sim.stream('presence')
  let messages = 0
  /** Members other than the sender that were online every time. */
  let others = p.members - 1
  arrivals(sim, { rate: p.rate, stream: sim.stream('watched messages') }, () => {
    let left = 0
    for (let i = 0; i < others; i++) if (presence.uniform01() < p.online) left++
    messages++
    // Recorded once per sender: at the message that rules out the last other member, or the first if there is none.
    if (left === 0 && (others > 0 || messages === 1)) seen.messagesToAlone.record(messages)
    others = left
    if (messages === p.rounds) seen.suspects.record(1 + left)
    if (messages < p.rounds || left > 0) return
    // The next sender.
    messages = 0
    others = p.members - 1
  })
  return seen
}
