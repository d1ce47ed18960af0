import type { ProcessBody, RandomStream } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { parameters } from './parameters.ts'
import { run } from './part.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'clusters/slices',
  title: 'Slices of machines that many share',
  source: 'Bavier et al., Operating system support for planetary-scale network services, NSDI 2004',
  parameters,
  metrics: {
    slowdown: { unit: '1', doc: 'Time that the part of a task takes on a machine over what it would take alone.' },
    share: { unit: '1', doc: 'Share of the CPU that the watched slice gets meanwhile, on average over machines.' },
    slowest: { unit: '1', doc: 'Slow-down of a task: that of its slowest part.' },
    wait: { unit: 's', doc: 'Mean time until the slice runs when it wakes up.' },
    crowded: { unit: '1', doc: 'Share of the machines on which more slices want the CPU than have a guarantee.' },
  },
  theory: formulas,
  run: { horizon: 300, replications: 10 },
  build(sim, p) {
    const slowdown = sim.tally('slow-down')
    const share = sim.tally('share')
    const slowest = sim.tally('slowest')
    const wait = sim.tally('wait')
    const crowded = sim.tally('crowded')
    const works = sim.stream('work')
    const wishes = sim.stream('wishes')
    const phases = sim.stream('phases')

    /** The part of a task on one machine, beside those who want the CPU there now. @returns how long it takes */
    function part(work: number): number {
      const others = successes(p.slices - 1, p.active, wishes)
      crowded.record(others + successes(1, p.active, wishes) > p.guarantees ? 1 : 0)
      const { waited, took } = run(work, p.scheduler === 'per-slice' ? others : others * p.processes, p, phases)
      wait.record(waited)
      slowdown.record(took / work)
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

    return () => ({ slowdown, share, slowest, wait, crowded })
  },
})

/** How many of so many succeed, each with a probability of its own. */
function successes(trials: number, probability: number, stream: RandomStream): number {
  if (probability === 0 || probability === 1) return trials * probability
  let count = -1
  for (let trial = 0; trial <= trials; count++) trial += stream.geometric(probability)
  return count
}
