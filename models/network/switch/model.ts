import { defineModel } from '../../definition.ts'
import { parameters } from './parameters.ts'
import { portsOf } from './ports.ts'
import { formulas, queues } from './theory.ts'

export default defineModel({
  name: 'network/switch',
  title: 'A packet switch with input or output queueing',
  source:
    'Karol, Hluchyj and Morgan, "Input versus output queueing on a space-division packet switch", IEEE Transactions on Communications 35(12), 1987',
  parameters,
  dependsOn: { queues: { medium: 'switched' } },
  metrics: {
    throughput: { unit: '1', doc: 'Fraction of slots in which an output port delivers a frame.' },
    carried: { unit: 'bit/s', doc: 'Bits delivered per second over all ports.' },
    meanWait: { unit: 'slots', doc: 'Mean waiting time of a frame, in slots.' },
    meanDelay: { unit: 's', doc: 'Mean time from the arrival of a frame until it is fully delivered.' },
    waiting: { unit: 'frames', doc: 'Mean number of frames queued at the end of a slot, over all ports.' },
  },
  theory: formulas,
  laws: { queues },
  run: { warmUp: 0.5, horizon: 5.5, replications: 10 },
  build(sim, p) {
    const slot = (8 * p.frame) / p.bitRate
    const ports = portsOf(sim, p)
    let count = 0
    const next = (): void => {
      ports.pass(count)
      sim.scheduleAt(++count * slot, next)
    }
    sim.schedule(0, next)
    return () => {
      const throughput = ports.passed.count / ports.waiting.count / p.ports
      return {
        throughput,
        carried: throughput * p.ports * p.bitRate,
        meanWait: ports.wait.mean,
        meanDelay: (ports.wait.mean + 1) * slot,
        waiting: ports.waiting.mean,
      }
    }
  },
})
