import { amount, choice, count, defineModel, duration } from '../../framework/model/definition.ts'
import { turnsOf } from '../../algorithms/cores/turns.ts'

export default defineModel({
  name: 'machines/time-slices',
  title: 'Proportional-share CPU scheduling: round robin, lottery and stride',
  source: 'Waldspurger and Weihl, Lottery scheduling: flexible proportional-share resource management, OSDI 1994',
  labels: `turns: Scheduler; window: Window length; deviation: Standard deviation of time slices
    received: Time slices received`,
  parameters: {
    turns: choice(['round-robin', 'lottery', 'stride'], {
      default: 'lottery',
      doc: 'CPU scheduler: weighted round robin, lottery scheduling, or stride scheduling (least CPU time per weight runs next).',
    }),
    weight: amount(2, '1', 'Scheduling weight of the observed process, w; all others have weight 1.', { above: 0 }),
    others: count(1, 'processes', 'Number of competing processes, all CPU-bound, n.', { max: 1_000_000 }),
    quantum: duration('10ms', 'Length of a CPU time slice (quantum).', { above: 0 }),
    window: count(100, 'quanta', 'Number of consecutive time slices over which the CPU share is measured, k.', {
      max: 1_000_000,
    }),
  },
  metrics: {
    received: {
      unit: 'quanta',
      best: 'none',
      doc: 'Mean number of CPU time slices that the observed process gets out of every `window` consecutive slices.',
    },
    deviation: {
      unit: 'quanta',
      best: 'smallest',
      doc: 'Standard deviation of the number of CPU time slices that the observed process gets out of every `window` consecutive slices.',
    },
  },
  theory: {
    received: ({ window, weight, others }) => (window * weight) / (weight + others),
    /** @source Binomial distribution of independent draws: Feller, vol. 1 (1968), VI.2. */
    deviation: ({ turns, window, weight, others }) =>
      turns === 'lottery' ? Math.sqrt(window * weight * others) / (weight + others) : undefined,
  },
  run: { horizon: 1000, replications: 10 },
  build(sim, p) {
    const received = sim.tally('received')
    const isOwn = turnsOf(p, p.others, sim.stream('turns'))
    const countOwn = (): void => {
      let own = 0
      for (let i = 0; i < p.window; i++) if (isOwn()) own++
      received.record(own)
      sim.schedule(p.window * p.quantum, countOwn)
    }
    sim.schedule(p.window * p.quantum, countOwn)
    return () => ({ received: received.mean, deviation: received.sd })
  },
})
