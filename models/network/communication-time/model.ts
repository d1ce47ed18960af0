import { defineModel } from '../../definition.ts'
import { startBroadcast } from './broadcast.ts'
import { startCalls } from './calls.ts'
import { pathOf } from './networks.ts'
import { dependsOn, parameters } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'network/communication-time',
  title: 'Network time compared with service time',
  source: 'Kermani and Kleinrock, Computer Networks 3 (1979); Culler et al., LogP, PPoPP 1993',
  parameters,
  dependsOn,
  metrics: {
    responseTime: { unit: 's', doc: 'Mean time from sending a request until the whole reply has arrived.' },
    communicationTime: { unit: 's', doc: 'Mean time that a call spends on the network, request and reply together.' },
    requestTime: { unit: 's', doc: 'Mean delay of a request, until its last bit reaches the server.' },
    queueingTime: { unit: 's', doc: 'Mean waiting time of a request at the server.' },
    serviceTime: { unit: 's', doc: 'Mean service time of a request at the server.' },
    communicationShare: { unit: '1', doc: 'Fraction of the mean response time spent on the network.' },
    throughput: { unit: '1/s', doc: 'Calls completed per second, over all clients.' },
    linkUtilisation: { unit: '1', doc: 'Utilisation of the bus, or of the first link of a client.' },
    broadcastTime: { unit: 's', doc: 'Time until a broadcast has reached the last processor.' },
  },
  theory: formulas,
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
