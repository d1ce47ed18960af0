import { arrivals, type Once, type ProcessBody, type Signal, type Simulation } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { FanOut, Job, OpenClients, type Outcome, type Service, Station } from '../../parts/index.ts'
import { answered } from '../../framework/systems/calls/service.ts'
import { parameters, type Settings } from './parameters.ts'
import { formulas, load, queues } from './theory.ts'

export default defineModel({
  name: 'messaging/publish-subscribe',
  title: 'Publish-subscribe, broadcast and polling',
  source: 'Tanenbaum and van Steen, Distributed Systems (2007), section 2.1: event-based architectures',
  labels: `style: Dissemination; eventRate: Events per second; staleness: Notification delay
    messageRate: Messages per second`,
  parameters,
  dependsOn: { nodes: { style: 'broadcast' }, pollInterval: { style: 'polling' } },
  metrics: {
    staleness: { unit: 's', doc: 'Mean time from an event until a subscriber receives it.' },
    untilAll: { unit: 's', doc: 'Mean time from an event until the last of its recipients has received it.' },
    messageRate: { unit: '1/s', best: 'smallest', doc: 'Number of messages per second, polls included.' },
    messagesPerEvent: { unit: 'messages', best: 'smallest', doc: 'Number of messages per event, polls included.' },
    useless: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of the messages sent to nodes that are wasted: broadcasts to non-subscribers and empty replies to polls.',
    },
  },
  theory: formulas,
  laws: { load, queues },
  run: { warmUp: 100, horizon: 5100, replications: 10 },
  check: ({ style, subscribers, nodes }) =>
    style === 'broadcast' && subscribers > nodes
      ? `subscribers = ${subscribers}: expected at most nodes = ${nodes}`
      : undefined,
  build(sim, p) {
    const seen = receiversOf(sim, p)
    const reached = p.style === 'broadcast' ? p.nodes : p.subscribers
    const subscribers = new Set(sim.stream('subscriptions').sampleIndices(reached, p.subscribers))
    const receivers = Array.from({ length: reached }, (_, i) =>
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

/** The delivery of events to nodes, by push or by polling. */
function receiversOf(sim: Simulation, { latency, sendTime }: Settings) {
  /** Time from event to each subscriber, s. */
  const staleness = sim.tally('staleness')
  /** Messages to nodes, and those that carry nothing the node wants. */
  const sent = sim.counter('sent')
  const useless = sim.counter('useless')
  /** Polls by nodes. */
  const questions = sim.counter('questions')
  /** The sender, which sends one message at a time; undefined if sending takes no time. */
  const desk = sendTime === 0 ? undefined : new Station(sim, { name: 'desk', work: sendTime })

  /** Queues a message at the sender. */
  function send(job: Job, isUseful: boolean): ProcessBody<Outcome> {
    sent.increment()
    if (!isUseful) useless.increment()
    return desk === undefined ? answered : desk.call(job)
  }

  function* arrive(job: Job, isSubscriber: boolean): ProcessBody<Outcome> {
    yield* sim.delay(latency)
    if (isSubscriber) staleness.record(sim.now - job.enteredAt)
    return undefined
  }

  /** A node to which every event is pushed, subscribed or not. */
  function told(name: string, isSubscriber: boolean): Service {
    function* call(job: Job): ProcessBody<Outcome> {
      yield* send(job, isSubscriber)
      return yield* arrive(job, isSubscriber)
    }
    return { name, inside: 0, call }
  }

  function* answer(question: Job, next: Signal<Once>): ProcessBody<Outcome> {
    const isUseful = next.waiting > 0
    // The reply contains the events pending now, and none published while it is sent.
    const isSent = sim.once('reply')
    next.fire(isSent)
    yield* send(question, isUseful)
    isSent.succeed()
    return undefined
  }

  /** A subscriber that polls periodically: events wait for its next poll. */
  function asking(name: string, interval: number): Service {
    const next = sim.signal<Once>(`question of ${name}`)
    const first = sim.stream(`${name}.phase`).uniform(0, interval)
    arrivals(sim, { times: every(interval, first) }, (number) => {
      questions.increment()
      sim.begin(answer(new Job(number, sim.now), next), undefined)
    })
    function* call(job: Job): ProcessBody<Outcome> {
      const reply = yield* next
      yield* reply
      return yield* arrive(job, true)
    }
    return { name, inside: 0, call }
  }
  return { told, asking, staleness, sent, useless, questions }
}

/** Evenly spaced times. */
function* every(interval: number, first: number): Generator<number> {
  for (let i = 0; ; i++) yield first + i * interval
}
