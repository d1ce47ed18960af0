import { defineModel } from '../../definition.ts'
import { parameters } from './parameters.ts'
import { portsOf } from './ports.ts'
import { formulas, queues } from './theory.ts'

export default defineModel({
  name: 'network/switch',
  title: 'A switch and its queues',
  source:
    'Karol, Hluchyj and Morgan, "Input versus output queueing on a space-division packet switch", IEEE Transactions on Communications 35(12), 1987',
  parameters,
  dependsOn: { queues: { medium: 'switched' } },
  metrics: {
    throughput: { unit: '1', doc: 'Share of the slots in which a port gets a frame.' },
    carried: { unit: 'bit/s', doc: 'Bits of frames that all ports together get.' },
    meanWait: { unit: 'slots', doc: 'Mean time that a frame waits, in slots.' },
    meanDelay: { unit: 's', doc: 'Mean time from the coming of a frame until its destination has all of it.' },
    waiting: { unit: 'frames', doc: 'Mean number of frames that wait at the end of a slot, at all ports.' },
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
