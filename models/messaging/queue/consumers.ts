import type { ProcessBody, Simulation } from '../../../engine/index.ts'
import { failure, type Job, type Outcome, Station } from '../../parts/index.ts'
import type { Settings } from './parameters.ts'

/** The kind of a poison message, which crashes every consumer. */
export const POISON = 'poison'

const lost = failure('consumers', 'lost')
const crashed = failure('consumers', 'failed')

/** Delivery and processing of messages, with losses, crashes and deduplication. */
export function consumersOf(sim: Simulation, p: Settings) {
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
