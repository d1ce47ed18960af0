import { arrivals, type Once, type ProcessBody, type Signal, type Simulation } from '../../../engine/index.ts'
import { answered } from '../../systems/calls/service.ts'
import { Job, type Outcome, type Service, Station } from '../../parts/index.ts'
import type { Settings } from './parameters.ts'

/** The delivery of events to nodes, by push or by polling. */
export function receiversOf(sim: Simulation, { latency, sendTime }: Settings) {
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
