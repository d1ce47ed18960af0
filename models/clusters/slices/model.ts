import type { ProcessBody, RandomStream } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { parameters } from './parameters.ts'
import { run } from './part.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'clusters/slices',
  title: 'CPU sharing among PlanetLab slices (tenants)',
  source: 'Bavier et al., Operating system support for planetary-scale network services, NSDI 2004',
  labels: `active: Share of active slices; processes: Processes per neighbour; scheduler: CPU sharing
    slowest: Slowdown of a parallel task; slowdown: Slowdown of a subtask; wait: Wake-up delay; share: CPU share`,
  parameters,
  dependsOn: { processes: { scheduler: 'per-process' }, scheduler: { processes: { not: 1 } } },
  metrics: {
    slowdown: {
      unit: '1',
      min: 1,
      kind: 'number',
      best: 'smallest',
      doc: 'Mean time a subtask takes on a shared machine divided by its time alone.',
    },
    p99Slowdown: {
      unit: '1',
      min: 1,
      kind: 'number',
      best: 'smallest',
      quantile: 0.99,
      onRequest: true,
      doc: '99th percentile of the slowdown of a subtask.',
    },
    share: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Mean fraction of a CPU that the observed slice (tenant) gets while it is active.',
    },
    slowest: {
      unit: '1',
      min: 1,
      kind: 'number',
      best: 'smallest',
      doc: 'Mean slowdown of a parallel task, which is that of its slowest subtask.',
    },
    wait: { unit: 's', doc: 'Mean time from when the observed slice (tenant) wakes up until it runs.' },
    crowded: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of machines with more active tenants than can be guaranteed a CPU share.',
    },
  },
  theory: formulas,
  run: { horizon: 300, replications: 10 },
  build(sim, p) {
    const slowdown = sim.tally('slow-down')
    const p99Slowdown = sim.quantiles('slow-down')
    const share = sim.tally('share')
    const slowest = sim.tally('slowest')
    const wait = sim.tally('wait')
    const crowded = sim.tally('crowded')
    const works = sim.stream('work')
    const wishes = sim.stream('wishes')
    const phases = sim.stream('phases')

    /**
     * Runs a subtask on one machine, competing with the slices active there.
     * @returns its duration, s
     */
    function part(work: number): number {
      const others = successes(p.slices - 1, p.active, wishes)
      crowded.record(others + successes(1, p.active, wishes) > p.guarantees ? 1 : 0)
      const { waited, took } = run(work, p.scheduler === 'per-slice' ? others : others * p.processes, p, phases)
      wait.record(waited)
      slowdown.record(took / work)
      p99Slowdown.record(took / work)
      share.record(work / took)
      return took
    }

    function* tasks(): ProcessBody {
      for (;;) {
        const work = p.work.sample(works)
        if (work === 0) continue
        let longest = 0
        for (let machine = 0; machine < p.machines; machine++) longest = Math.max(longest, part(work))
        slowest.record(longest / work)
        yield* sim.delay(longest)
      }
    }
    sim.spawn(tasks())

    return () => ({ slowdown, p99Slowdown, share, slowest, wait, crowded })
  },
})

/** Number of successes in independent trials: a binomial sample. */
function successes(trials: number, probability: number, stream: RandomStream): number {
  if (probability === 0 || probability === 1) return trials * probability
  let count = -1
  for (let trial = 0; trial <= trials; count++) trial += stream.geometric(probability)
  return count
}
