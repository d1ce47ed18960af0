import type { ProcessBody } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { FanOut, type Job, OpenClients, type Outcome } from '../../parts/index.ts'
import { parameters } from './parameters.ts'
import { receiversOf } from './receivers.ts'
import { formulas, load, queues } from './theory.ts'

export default defineModel({
  name: 'messaging/publish-subscribe',
  title: 'Publish-subscribe, broadcast and polling',
  source: 'Tanenbaum and van Steen, Distributed Systems (2007), section 2.1: event-based architectures',
  parameters,
  dependsOn: { nodes: { style: 'broadcast' }, pollInterval: { style: 'polling' } },
  metrics: {
    staleness: { unit: 's', doc: 'Mean time from an event until a subscriber receives it.' },
    untilAll: { unit: 's', doc: 'Mean time from an event until the last of its recipients has received it.' },
    messageRate: { unit: '1/s', doc: 'Number of messages per second, polls included.' },
    messagesPerEvent: { unit: 'messages', doc: 'Number of messages per event, polls included.' },
    useless: {
      unit: '1',
      doc: 'Fraction of the messages sent to nodes that are wasted: broadcasts to non-subscribers and empty replies to polls.',
    },
  },
  theory: formulas,
  laws: { load, queues },
  run: { warmUp: 100, horizon: 5100, replications: 10 },
  check: ({ subscribers, nodes }) =>
    subscribers > nodes ? `subscribers = ${subscribers}: expected at most nodes = ${nodes}` : undefined,
  build(sim, p) {
    const seen = receiversOf(sim, p)
    const subscribers = new Set(sim.stream('subscriptions').sampleIndices(p.nodes, p.subscribers))
    const receivers = Array.from({ length: p.nodes }, (_, i) => i)
      .filter((i) => p.style === 'broadcast' || subscribers.has(i))
      .map((i) =>
        p.style === 'polling' ? seen.asking(`node ${i}`, p.pollInterval) : seen.told(`node ${i}`, subscribers.has(i)),
      )
    const all = new FanOut(sim, { name: 'all', calls: receivers })

    const events = sim.counter('events')
    function publish(job: Job): ProcessBody<Outcome> {
      events.increment()
      return all.call(job)
    }
    const calls = { name: 'publish', inside: 0, call: publish }
    const publisher = new OpenClients(sim, { name: 'publisher', rate: p.eventRate, calls })

    return () => ({
      staleness: seen.staleness.mean,
      untilAll: publisher.seen.meanLatency,
      messageRate: seen.sent.rate + seen.questions.rate,
      messagesPerEvent: (seen.sent.count + seen.questions.count) / events.count,
      useless: seen.useless.count / seen.sent.count,
    })
  },
})
