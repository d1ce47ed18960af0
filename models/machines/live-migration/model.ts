import type { ProcessBody } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { parameterProblem, dependsOn, parameters } from './parameters.ts'
import { formulas } from './theory.ts'
import { writerOf } from './writer.ts'

export default defineModel({
  name: 'machines/live-migration',
  title: 'Moving a virtual machine while it runs',
  source: 'Clark et al., "Live migration of virtual machines", NSDI 2005',
  parameters,
  added: { pause: 0 },
  dependsOn,
  metrics: {
    downtime: { unit: 's', doc: 'Time for which the machine is away: the last copy, and its start at the new place.' },
    total: { unit: 's', doc: 'Time from the first byte sent until the machine runs at its new place.' },
    rounds: { unit: 'rounds', doc: 'Rounds while the machine runs.' },
    sent: { unit: 'B', doc: 'Memory sent in all rounds and the last copy.' },
    firstRound: { unit: 's', doc: 'Time of the first round.' },
    lastRate: { unit: 'bit/s', doc: 'Rate of the last round while the machine runs.' },
    firstServed: { unit: 'bit/s', doc: 'What the machine serves during the first round.' },
    laterServed: { unit: 'bit/s', doc: 'What it serves during the later rounds, on average.' },
  },
  theory: formulas,
  run: { horizon: Infinity, replications: 3 },
  check: parameterProblem,
  build(sim, p) {
    const during = writerOf(sim, p)
    const seen = { rounds: 0, sent: 0, firstRound: 0, firstServed: NaN, lastRate: NaN, downtime: NaN, total: NaN }
    const later = { time: 0, served: 0 }
    const isConstant = p.minRate === p.maxRate
    const demand = sim.stream('service')

    /** Sends memory in rounds while the machine runs. @returns what is left, in bytes */
    function* preCopy(): ProcessBody<number> {
      let left = p.memory
      let rate = p.minRate
      for (;;) {
        const { lasts, changed } = during(left, rate / 8)
        yield* sim.delay(lasts)
        seen.sent += (lasts * rate) / 8
        seen.lastRate = rate
        const served = Math.max(0, p.service.sample(demand) - rate)
        if (seen.rounds++ === 0) {
          seen.firstRound = lasts
          seen.firstServed = served
        } else {
          later.time += lasts
          later.served += lasts * served
        }
        if (changed <= p.stopBelow || seen.rounds >= p.maxRounds) return changed
        const next = isConstant ? rate : Math.max(p.minRate, (8 * changed) / lasts + p.rateStep)
        const isLastTry = next > p.maxRate && p.triesMaxRate && rate < p.maxRate
        // A round that is no faster and has no less to send changes nothing any more.
        if ((next > p.maxRate && !isLastTry) || (next <= rate && changed >= left)) return changed
        left = changed
        rate = Math.min(next, p.maxRate)
      }
    }

    function* migrate(): ProcessBody {
      const left = p.approach === 'pre-copy' ? yield* preCopy() : p.memory
      seen.sent += left
      const stoppedAt = sim.now
      yield* sim.delay((8 * left) / p.maxRate + (p.pause + p.resume))
      seen.downtime = sim.now - stoppedAt
      seen.total = sim.now
    }
    sim.spawn(migrate())

    return () => ({ ...seen, laterServed: later.served / later.time })
  },
})
