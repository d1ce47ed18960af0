import { defineModel } from '../../definition.ts'
import { startBroadcast } from './broadcast.ts'
import { startCalls } from './calls.ts'
import { pathOf } from './networks.ts'
import { dependsOn, parameters } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'network/communication-time',
  title: 'Communication time against service time',
  source: 'Kermani and Kleinrock, Computer Networks 3 (1979); Culler et al., LogP, PPoPP 1993',
  parameters,
  dependsOn,
  metrics: {
    responseTime: { unit: 's', doc: 'call: mean time from sending a request to the last bit of the reply.' },
    communicationTime: { unit: 's', doc: 'call: the part of it spent on the network, both ways.' },
    requestTime: { unit: 's', doc: 'call: mean time from sending a request to its last bit at the server.' },
    queueingTime: { unit: 's', doc: 'call: the part of it that the request waits for a server.' },
    serviceTime: { unit: 's', doc: 'call: the part of it that the server works.' },
    communicationShare: { unit: '1', doc: 'call: communication over response.' },
    throughput: { unit: '1/s', doc: 'call: calls that end per second, of all clients.' },
    linkUtilisation: { unit: '1', doc: 'call: fraction of time that the bus, or the first link of a client, is busy.' },
    broadcastTime: { unit: 's', doc: 'broadcast: when the last processor knows.' },
  },
  theory: formulas,
  run: { horizon: 300, replications: 10 },
  check(p) {
    const { mtu, hops } = pathOf(p)
    if (p.headerBytes >= mtu) return `headerBytes = ${p.headerBytes}: expected less than the mtu of ${mtu}`
    if (p.medium === 'bus' && hops > 1) return `medium = bus with ${hops} hops: expected a network of one hop`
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

/** The metrics of calls, where there are none. */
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
