import { defineModel } from '../../framework/model/definition.ts'
import { longThinking } from '../../framework/run-length/slow-times.ts'
import type { Simulation } from '../../../engine/index.ts'
import { startCalls } from './calls.ts'
import { type Communication, dependsOn, parameters, pathOf } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'network/communication-time',
  title: 'Network time compared with service time',
  source: 'Kermani and Kleinrock, Computer Networks 3 (1979); Culler et al., LogP, PPoPP 1993',
  labels: `tree: Broadcast tree|# tree; reply: Reply size; request: Request size; logpLatency: LogP latency
    communicationShare: Share of time on the network`,
  parameters,
  dependsOn,
  metrics: {
    responseTime: { unit: 's', doc: 'Mean time from sending a request until the whole reply has arrived.' },
    communicationTime: { unit: 's', doc: 'Mean time that a call spends on the network, request and reply together.' },
    requestTime: { unit: 's', doc: 'Mean delay of a request, until its last bit reaches the server.' },
    queueingTime: { unit: 's', doc: 'Mean waiting time of a request at the server.' },
    serviceTime: { unit: 's', doc: 'Mean service time of a request at the server.' },
    communicationShare: {
      unit: '1',
      kind: 'share',
      best: 'none',
      doc: 'Fraction of the mean response time spent on the network.',
    },
    throughput: { unit: '1/s', best: 'largest', doc: 'Calls completed per second, over all clients.' },
    linkUtilisation: {
      unit: '1',
      kind: 'utilisation',
      best: 'none',
      doc: 'Utilisation of the bus, or of the first link of a client.',
    },
    broadcastTime: { unit: 's', doc: 'Time until a broadcast has reached the last processor.' },
  },
  theory: formulas,
  laws: { slow: (p) => (p.operation === 'call' ? longThinking(p.think) : []) },
  run: { horizon: 300, replications: 10 },
  check(p) {
    const { mtu, hops } = pathOf(p)
    if (p.headerBytes >= mtu) return `headerBytes = ${p.headerBytes}: expected less than the mtu of ${mtu}`
    if (p.medium === 'bus' && hops > 1) return `medium = bus with ${hops} hops: expected a network with one hop`
    return undefined
  },
  build(sim, p) {
    if (p.operation === 'broadcast') {
      const finishedAt = startBroadcast(sim, p)
      return () => ({ ...nothing, broadcastTime: finishedAt() })
    }
    const ofCalls = startCalls(sim, p)
    return () => ({ ...ofCalls(), broadcastTime: undefined })
  },
})

/** The metrics of calls, which a broadcast does not have. */
const nothing = {
  responseTime: undefined,
  communicationTime: undefined,
  requestTime: undefined,
  queueingTime: undefined,
  serviceTime: undefined,
  communicationShare: undefined,
  throughput: undefined,
  linkUtilisation: undefined,
}

/**
 * A LogP broadcast, simulated message by message. Processor 0 has the value at time 0; a processor starts a message every
 * max(g, o), and the receiver has it L + 2 o after that start.
 * @returns a function that gives the time at which the last processor received the value, s; NaN until then
 */
function startBroadcast(sim: Simulation, p: Communication): () => number {
  const { processors, tree } = p
  const way = p.logpLatency + 2 * p.overhead
  const pace = Math.max(p.gap, p.overhead)
  /** Processors that have the value or have been sent it. */
  let promised = 1
  const reached = sim.timeWeighted('processors reached')
  let finishedAt = NaN

  /** A processor receives the value and forwards it to its children in the tree. */
  function learn(processor: number): void {
    reached.add(1)
    if (reached.level === processors) finishedAt = sim.now
    if (tree === 'optimal') tellNext()
    if (tree === 'flat' && processor === 0) tellAll(1, (told) => told + 1)
    if (tree === 'chain' && processor + 1 < processors) tell(processor + 1)
    if (tree !== 'binomial') return
    // For each bit above its highest, it sends to the processor that has this bit set as well.
    let bit = 1
    while (bit <= processor) bit *= 2
    tellAll(processor + bit, (told) => processor + 2 * (told - processor))
  }

  /** Optimal: each free processor sends to the next one not yet covered. The order of ties does not matter. */
  function tellNext(): void {
    if (promised === processors) return
    tell(promised++)
    sim.schedule(pace, tellNext)
  }

  /** Sends to one processor after another, while any remain. */
  function tellAll(first: number, next: (told: number) => number): void {
    if (first >= processors) return
    tell(first)
    sim.schedule(pace, () => tellAll(next(first), next))
  }

  function tell(processor: number): void {
    sim.schedule(way, () => learn(processor))
  }

  learn(0)
  return () => finishedAt
}
