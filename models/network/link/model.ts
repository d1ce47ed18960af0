import { arrivals } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { Chain } from './chain.ts'
import { dependsOn, parameters, parametersProblem } from './parameters.ts'
import { formulas, openQueues } from './theory.ts'

export default defineModel({
  name: 'network/link',
  title: 'Packets over a link or a chain of links',
  source: 'Kleinrock, Communication Nets (1964); Bertsekas and Gallager, Data Networks (2nd ed. 1992), ch. 3',
  labels: `size: Packet size; room: Buffer size; roomBytes: Buffer memory; packetRate: Packets per second
    queueDrops: Drop rate`,
  parameters,
  dependsOn,
  metrics: {
    meanWait: { unit: 's', doc: 'Mean waiting time of a packet at the first link, until its transmission starts, Wq.' },
    meanQueueLength: {
      unit: 'packets',
      best: 'smallest',
      doc: 'Time-average number of packets waiting at the first link, Lq.',
    },
    utilisation: {
      unit: '1',
      kind: 'utilisation',
      best: 'none',
      doc: 'Fraction of time that the first link is transmitting, rho.',
    },
    meanDelay: {
      unit: 's',
      failure: 'lossRatio',
      doc: 'Mean end-to-end delay of delivered packets, up to their last bit.',
    },
    p99Delay: {
      unit: 's',
      failure: 'lossRatio',
      doc: '99th percentile of the end-to-end delay of delivered packets.',
      quantile: 0.99,
    },
    queueDrops: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of packets sent that are dropped by a queue.',
    },
    wireLoss: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of packets sent that are lost in transmission.',
    },
    lossRatio: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of packets sent that are dropped by a queue or lost in transmission.',
    },
    throughput: { unit: 'bit/s', best: 'largest', doc: 'Payload bits delivered per second.' },
  },
  theory: formulas,
  laws: { queues: openQueues },
  run: { warmUp: 10, horizon: 210, replications: 10 },
  check: parametersProblem,
  build(sim, p) {
    const chain = new Chain(sim, p)
    arrivals(sim, { rate: p.packetRate, stream: sim.stream('interarrival') }, () => chain.enter())
    return () => {
      const [first] = chain.links
      const drops = chain.dropsInQueues.count
      const lost = chain.lostOnWires.count
      // Counts only packets whose fate is known; others are still in flight.
      const share = (count: number): number => count / (chain.delivered.count + drops + lost)
      return {
        meanWait: first!.meanWait,
        meanQueueLength: first!.meanQueueLength,
        utilisation: first!.utilisation,
        meanDelay: chain.delay,
        p99Delay: chain.delays,
        queueDrops: share(drops),
        wireLoss: share(lost),
        lossRatio: share(drops + lost),
        throughput: chain.throughput,
      }
    }
  },
})
