import type { ProcessBody } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { fading } from '../../contract/slow-times.ts'
import { type Job, OpenClients, type Outcome, Queue } from '../../parts/index.ts'
import { consumersOf, POISON } from './consumers.ts'
import { parameters, type Settings } from './parameters.ts'
import { formulas, load, queues } from './theory.ts'

export default defineModel({
  name: 'messaging/queue',
  title: 'A message queue and its promises',
  source: 'Amazon SQS Developer Guide: visibility time-out and dead-letter queues',
  parameters,
  dependsOn: { retention: { promise: 'exactly-once' } },
  metrics: {
    sent: { unit: 'deliveries', doc: 'Deliveries per message.' },
    executed: { unit: 'executions', doc: 'How often a message is processed, crashes included, on average.' },
    effects: { unit: 'effects', doc: 'How often a message has an effect, on average.' },
    processed: { unit: '1', doc: 'Share of the messages that have an effect at least once, of those done with.' },
    deadLetters: { unit: '1', doc: 'Share of the messages that end in the dead-letter queue.' },
    goodDead: { unit: '1', doc: 'Share of the messages without poison that end there.' },
    refused: { unit: '1', doc: 'Share of the messages sent for which the queue has no room.' },
    utilisation: { unit: '1', doc: 'Time-average share of the consumers that have a message.' },
    meanWait: { unit: 's', doc: 'Mean time from the sending of a message to its first delivery.' },
    oldest: { unit: 's', doc: 'Longest such time.' },
    backlog: { unit: 'messages', doc: 'Largest number of messages that wait for a consumer.' },
    catchUp: { unit: 's', doc: 'How long the backlog of an outage lasts: until a message finds a consumer free.' },
    lastFree: { unit: 's', doc: 'When a message last found one free: long ago where the queue grows for good.' },
  },
  theory: formulas,
  laws: { slow: (p) => [fading('messages that come again', p.visibility, 0)], load, queues },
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

/** When the queue forgets a message, in the words of the part. */
function promised({ promise, visibility, maxReceives, lateDelete }: Settings) {
  // The queue hears nothing of failures: a message that is not deleted is visible again after a time.
  return promise === 'at-most-once'
    ? { deliveries: 1 }
    : { visibility, deliveries: maxReceives, late: lateDelete, pause: Infinity }
}
