import type { ProcessBody, Simulation } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { fading } from '../../framework/run-length/slow-times.ts'
import { failure, type Job, OpenClients, type Outcome, Queue, Station } from '../../parts/index.ts'
import { parameters, type Settings } from './parameters.ts'
import { formulas, load, queues } from './theory.ts'

export default defineModel({
  name: 'messaging/queue',
  title: 'Delivery guarantees of a message queue',
  source: 'Amazon SQS Developer Guide: visibility time-out and dead-letter queues',
  labels: `promise: Delivery guarantee; visibility: Visibility time-out; effects: Effects per message
    executed: Executions per message; sent: Deliveries per message`,
  parameters,
  dependsOn: {
    retention: { promise: 'exactly-once' },
    visibility: { promise: { not: 'at-most-once' } },
    ackLoss: { promise: { not: 'at-most-once' } },
    lateDelete: { promise: { not: 'at-most-once' } },
    maxReceives: { promise: { not: 'at-most-once' } },
  },
  metrics: {
    sent: { unit: 'deliveries', best: 'smallest', doc: 'Mean number of deliveries per message.' },
    executed: {
      unit: 'executions',
      best: 'none',
      doc: 'Mean number of times a message is processed, crashes included.',
    },
    effects: { unit: 'effects', best: 'none', doc: 'Mean number of times a message takes effect; 1 is exactly once.' },
    processed: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Fraction of the messages leaving the queue (deleted, dropped or dead-lettered) that a consumer processed successfully at least once.',
    },
    deadLetters: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of messages that end in the dead-letter queue.',
    },
    goodDead: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of non-poison messages that end in the dead-letter queue.',
    },
    refused: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of messages rejected because the queue is full.',
    },
    utilisation: { unit: '1', kind: 'utilisation', best: 'none', doc: 'Time-average fraction of busy consumers.' },
    meanWait: { unit: 's', doc: 'Mean waiting time of a message, from when it is sent to its first delivery.' },
    oldest: { unit: 's', doc: 'Longest waiting time of a message until its first delivery.' },
    backlog: { unit: 'messages', best: 'smallest', doc: 'Largest number of messages waiting for a consumer.' },
    catchUp: { unit: 's', doc: 'Time to drain the backlog after an outage: until a message finds an idle consumer.' },
    lastFree: {
      unit: 's',
      best: 'largest',
      doc: 'Time in the run at which a message last found an idle consumer. A value long before the end of the run indicates overload.',
    },
  },
  theory: formulas,
  laws: { slow: (p) => [fading('redelivered messages', p.visibility, 0)], load, queues },
  run: { warmUp: 180, horizon: 300, replications: 10 },
  build(sim, p) {
    const consumers = consumersOf(sim, p)
    const processed = sim.tally('processed')
    const dead = sim.tally('dead letters')
    const goodDead = sim.tally('good dead letters')
    function ends(job: Job, isDone: boolean): void {
      const isDead = !isDone && p.promise !== 'at-most-once' ? 1 : 0
      processed.record(consumers.hasProcessed(job) ? 1 : 0)
      dead.record(isDead)
      if (job.kind !== POISON) goodDead.record(isDead)
    }
    const queue = new Queue(sim, {
      name: 'queue',
      consumers: p.consumers,
      order: p.order === 'fifo' ? 'key' : 'none',
      room: p.capacity,
      ...promised(p),
      calls: consumers,
      ends,
    })
    if (p.outage > 0) {
      queue.setConsumers(0)
      sim.schedule(p.outage, () => queue.setConsumers(p.consumers))
    }

    const poisons = sim.stream('poison')
    function send(job: Job): ProcessBody<Outcome> {
      if (poisons.bernoulli(p.poison)) job.kind = POISON
      return queue.call(job)
    }
    const sending = { name: 'sending', inside: 0, call: send }
    const senders = new OpenClients(sim, { name: 'senders', rate: p.rate, calls: sending })

    return () => {
      const { messages, deliveries, executions, effects, firstFree, lastFree } = consumers.seen
      return {
        sent: deliveries.count / messages.count,
        executed: executions.count / messages.count,
        effects: effects.count / messages.count,
        processed: processed.mean,
        deadLetters: dead.mean,
        goodDead: goodDead.mean,
        refused: 1 - senders.seen.success,
        utilisation: queue.seen.utilisation,
        meanWait: queue.seen.meanWait,
        oldest: queue.seen.longestWait,
        backlog: queue.seen.waiting.max,
        catchUp: p.outage === 0 ? 0 : firstFree - p.outage,
        lastFree,
      }
    }
  },
})

/** The delivery guarantee as options of the `queue` part. */
function promised({ promise, visibility, maxReceives, lateDelete }: Settings) {
  // The queue is not told of failures: an unacknowledged message reappears after the visibility time-out.
  return promise === 'at-most-once'
    ? { deliveries: 1 }
    : { visibility, deliveries: maxReceives, late: lateDelete, pause: Infinity }
}

/** The kind of a poison message, which crashes every consumer. */
const POISON = 'poison'

const lost = failure('consumers', 'lost')
const crashed = failure('consumers', 'failed')

/** Delivery and processing of messages, with losses, crashes and deduplication. */
function consumersOf(sim: Simulation, p: Settings) {
  const workers = new Station(sim, { name: 'workers', servers: p.consumers, work: p.processing })
  const seen = {
    /** First deliveries. */
    messages: sim.counter('messages'),
    deliveries: sim.counter('deliveries'),
    executions: sim.counter('executions'),
    effects: sim.counter('effects'),
    /** The first and the last time that a message found an idle consumer, s. */
    firstFree: NaN,
    lastFree: NaN,
  }
  const losses = sim.stream('losses')
  const ackLosses = sim.stream('lost deletes')
  const crashes = sim.stream('crashes')
  /** Time of each message's latest effect, by number, s; empty if it had none. */
  const processedAt: number[] = []

  /** Whether deduplication recognises the message as already processed. */
  function knows({ number }: Job): boolean {
    return p.promise === 'exactly-once' && sim.now - (processedAt[number] ?? -Infinity) < p.retention
  }

  function count({ attempt, enteredAt }: Job): void {
    seen.deliveries.increment()
    if (attempt > 1) return
    seen.messages.increment()
    if (enteredAt < sim.now) return
    seen.lastFree = sim.now
    if (Number.isNaN(seen.firstFree)) seen.firstFree = sim.now
  }

  /** @returns undefined if the queue receives the acknowledgement */
  function* call(job: Job): ProcessBody<Outcome> {
    count(job)
    if (losses.bernoulli(p.loss)) return lost
    if (!knows(job)) {
      seen.executions.increment()
      yield* workers.call(job)
      if (crashes.bernoulli(p.crash) || job.kind === POISON) return crashed
      // The effect and its deduplication entry are one transaction, so a concurrent duplicate has no effect.
      if (!knows(job)) {
        seen.effects.increment()
        processedAt[job.number] = sim.now
      }
    }
    return p.promise !== 'at-most-once' && ackLosses.bernoulli(p.ackLoss) ? lost : undefined
  }

  /** Whether a message has had an effect. */
  const hasProcessed = ({ number }: Job): boolean => processedAt[number] !== undefined
  return { name: 'consumers', inside: 0, call, hasProcessed, seen }
}
