import type { ProcessBody } from '../../../engine/index.ts'
import { bandwidth, bytes, count, defineModel, rate } from '../../framework/model/definition.ts'
import { type Job, OpenClients, type Outcome, Station } from '../../parts/index.ts'
import { copyTime, load, meanDelay } from './theory.ts'

export default defineModel({
  name: 'webos/chat',
  title: 'A chat room',
  source: 'Yoshikawa et al., Using smart clients to build scalable services, USENIX 1997',
  labels: `members: Members per room`,
  parameters: {
    members: count(100, 'members', 'Number of members per chat room, n.', { max: 1_000_000 }),
    messageRate: rate('0.1/s', 'Rate at which each member posts messages, m.'),
    messageSize: bytes('200B', 'Size of a message.', { min: 1 }),
    uplink: bandwidth('10Mbps', "Bandwidth of the server's uplink."),
    rooms: count(1, 'rooms', 'Number of chat rooms that share the uplink, r.', { max: 1_000_000 }),
  },
  metrics: {
    meanDelay: { unit: 's', doc: 'Mean time from posting a message until a member receives it.' },
    p99Delay: { unit: 's', doc: '99th percentile of the delay of a message.', quantile: 0.99 },
    lastDelay: { unit: 's', doc: 'Mean time from posting a message until the last member receives it.' },
    copies: { unit: '1/s', best: 'smallest', doc: 'Number of message copies that the server sends per second.' },
    utilisation: {
      unit: '1',
      kind: 'utilisation',
      best: 'none',
      doc: "Fraction of time that the server's uplink is busy.",
    },
    largestRoom: {
      unit: 'members',
      best: 'largest',
      doc: "Number of members per room at which the server's uplink would saturate.",
    },
  },
  theory: {
    meanDelay,
    lastDelay: (p) => {
      const mean = meanDelay(p)
      return mean === undefined ? undefined : mean + ((p.members - 1) * copyTime(p)) / 2
    },
    copies: (p) => (load(p) < 1 ? load(p) / copyTime(p) : undefined),
    utilisation: (p) => Math.min(1, load(p)),
    largestRoom: (p) => p.members / Math.sqrt(load(p)),
  },
  laws: {
    load,
    queues: (p) => [
      {
        rate: p.rooms * p.members * p.messageRate,
        service: { mean: p.members * copyTime(p), variance: 0 },
        servers: 1,
      },
    ],
  },
  run: { warmUp: 10, horizon: 310, replications: 10 },
  build(sim, p) {
    const each = copyTime(p)
    // The server sends all copies of a message one after the other before it begins with the next message.
    const uplink = new Station(sim, { name: 'uplink', work: p.members * each })
    const written = sim.counter('messages')
    const seen = {
      meanDelay: sim.tally('delay'),
      p99Delay: sim.quantiles('delay'),
      lastDelay: sim.tally('last delay'),
      copies: sim.counter('copies'),
    }
    const places = sim.stream('places')

    function* call(job: Job): ProcessBody<Outcome> {
      written.increment()
      const outcome = yield* uplink.call(job)
      const took = sim.now - job.enteredAt
      seen.copies.increment(p.members)
      seen.lastDelay.record(took)
      // The copies leave `each` apart: the mean is over all members, and the percentile samples one at random.
      seen.meanDelay.record(took - ((p.members - 1) * each) / 2)
      seen.p99Delay.record(took - places.integer(0, p.members - 1) * each)
      return outcome
    }
    void new OpenClients(sim, {
      name: 'members',
      rate: p.rooms * p.members * p.messageRate,
      calls: { name: 'room', inside: 0, call },
    })

    return () => ({
      ...seen,
      utilisation: uplink.seen.utilisation,
      largestRoom: p.members / Math.sqrt(written.rate * p.members * each),
    })
  },
})
