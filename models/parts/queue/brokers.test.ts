import { describe, expect, it } from 'vitest'
import { type ProcessBody, Simulation } from '../../../engine/index.ts'
import { describeSufficientSizes } from '../../framework/systems/capacity/tell-overload.ts'
import { resolveParameters } from '../../framework/model/resolve.ts'
import { failure, Job, type Outcome, Queue } from '../index.ts'
import model from './model.ts'

/** A job that is sent at 0 s: its work, s (default 1), and how many of its deliveries fail. */
type Sent = Partial<Pick<Job, 'key' | 'priority' | 'kind'>> & { readonly work?: number; readonly fails?: number }

/** @returns when work on each job began, as `number@time`, and the queue after `until` */
function run(options: object, sent: readonly Sent[], until = 100, then?: (sim: Simulation, queue: Queue) => void) {
  const sim = new Simulation({ seed: '1' })
  const began: string[] = []
  function* call({ number, attempt }: Job): ProcessBody<Outcome> {
    const { work = 1, fails = 0 } = sent[number]!
    began.push(`${number}@${sim.now}`)
    if (work > 0) yield* sim.delay(work)
    return attempt <= fails ? failure('worker', 'failed') : undefined
  }
  const queue = new Queue(sim, { name: 'queue', ...options, calls: { name: 'worker', inside: 0, call } })
  for (const [number, one] of sent.entries()) queue.call(Object.assign(new Job(number, 0), one))
  then?.(sim, queue)
  sim.run(until)
  return { began: began.join(' '), queue }
}

describe('a failed message', () => {
  it('returns after pauses that grow up to their cap', () => {
    const { began } = run({ pause: '2s', backoffFactor: 3, backoffCap: '10s' }, [{ work: 0, fails: 4 }])
    expect(began).toBe('0@0 0@2 0@8 0@18 0@28')
  })

  it('rejoins the queue at the back, or at its original position', () => {
    const sent = [{ fails: 1 }, {}, {}]
    expect(run({ pause: '0.5s' }, sent).began).toBe('0@0 1@1 2@2 0@3')
    expect(run({ pause: '0.5s', requeue: 'original-position' }, sent).began).toBe('0@0 1@1 0@2 2@3')
  })

  it('takes a millisecond if neither the failure nor the pause takes time', () => {
    expect(run({ pause: 0 }, [{ work: 0, fails: 2 }]).began).toBe('0@0 0@0.001 0@0.002')
  })

  it('needs a pause that can grow', () => {
    expect(() => run({ like: 'rabbitmq', backoffFactor: 2 }, [])).toThrow('queue.backoffFactor is 2, and pause is 0')
  })
})

describe('a queue with priorities', () => {
  it('delivers the most urgent message first, and measures each class', () => {
    const sent = [1, 1, 0, 0].map((priority) => ({ priority, kind: priority === 0 ? 'urgent' : 'bulk' }))
    const { began, queue } = run({ discipline: 'priority', classes: ['urgent', 'bulk'] }, sent)
    expect(began).toBe('0@0 2@1 3@2 1@3')
    expect(queue.seenOf('urgent')).toMatchObject({ meanWait: 1.5, meanTime: 2.5, done: 0.02, dead: 0 })
  })
})

describe('a queue like SQS', () => {
  it('redelivers a failed message after 30 s', () => {
    expect(run({ like: 'sqs' }, [{ fails: 2 }]).began).toBe('0@0 0@30 0@60')
  })

  it('processes a message twice if its time-out expires while it is prefetched', () => {
    const { began, queue } = run({ like: 'sqs', prefetch: 2 }, [{ work: 20 }, { work: 20 }])
    expect(began).toBe('0@0 1@20 1@40')
    expect([queue.seen.done, queue.seen.waiting.level, queue.inside]).toEqual([0.02, 0, 0])
  })
})

describe('a queue like RabbitMQ', () => {
  const uneven = [{ work: 10 }, {}, {}, {}, {}, {}]

  it('deals messages out in turn, whoever is busy, up to the prefetch limit', () => {
    const began = (options: object): string => run({ like: 'rabbitmq', consumers: 2, ...options }, uneven).began
    expect(began({})).toBe('0@0 1@0 3@1 5@2 2@10 4@11')
    expect(began({ prefetch: 2 })).toBe('0@0 1@0 3@1 4@2 5@3 2@10')
    expect(began({ prefetch: 1 })).toBe('0@0 1@0 2@1 3@2 4@3 5@4')
  })

  it('counts prefetched messages as waiting', () => {
    const { queue } = run({ like: 'rabbitmq', consumers: 2 }, uneven, 5)
    expect([queue.seen.waiting.level, [...queue.untouched()].length]).toEqual([2, 2])
  })

  it('takes back what a removed consumer has prefetched', () => {
    const { began, queue } = run({ like: 'rabbitmq', consumers: 2 }, uneven.toReversed(), 4000, (sim, one) =>
      sim.schedule(0.5, () => one.setConsumers(1)),
    )
    expect([began, queue.seen.tries]).toEqual(['0@0 1@0 2@1 4@2 3@3 5@4', 1])
  })

  it('gives a failed message straight back to a consumer of prefetch 1', () => {
    expect(run({ like: 'rabbitmq', prefetch: 1 }, [{ fails: 2 }, {}]).began).toBe('0@0 0@1 0@2 1@3')
  })

  it('drops the message at the front when it is full', () => {
    const { began, queue } = run({ like: 'rabbitmq', prefetch: 1, room: 3 }, [{}, {}, {}, {}])
    expect([began, queue.seen.dead]).toEqual(['0@0 2@1 3@2', 0.01])
  })
})

describe('a queue like Kafka', () => {
  // With two partitions, the keys 1 and 3 share one partition, and the key 2 has the other.
  const keyed = [{ key: 1, fails: 1 }, { key: 3 }, { key: 2 }, { key: 2 }]
  const topic = { like: 'kafka', partitions: 2, pause: '5s' }

  it('has one partition, and so work for one consumer', () => {
    expect(run({ like: 'kafka', consumers: 3 }, keyed).began).toBe('0@0 0@1 1@2 2@3 3@4')
  })

  it('lets a failed message block its partition, but no other', () => {
    expect(run({ ...topic, consumers: 2 }, keyed).began).toBe('0@0 2@0 3@1 0@6 1@7')
    expect(run({ ...topic, consumers: 1 }, keyed).began).toBe('0@0 2@1 3@2 0@6 1@7')
  })

  it('deals the partitions out again when a consumer joins', () => {
    const { began } = run(topic, keyed, 100, (sim, queue) => sim.schedule(0.5, () => queue.setConsumers(2)))
    expect(began).toMatch(/^0@0 2@/)
    expect(began.split(' ')).toHaveLength(5)
  })

  it('does not read a message again that a late acknowledgement has completed', () => {
    const { began, queue } = run({ like: 'kafka', visibility: '2s', late: 'counts' }, [{ work: 3 }, {}])
    expect([began, queue.seen.tries]).toEqual(['0@0 1@3', 1])
  })

  it('is told to raise both partitions and consumers when it is overloaded', () => {
    const given = { faults: 'none', 'clients.rate': 500, 'queue.like': 'kafka', 'queue.consumers': 2 }
    const { resolved } = resolveParameters(model, given)
    expect(describeSufficientSizes(model.overloads!(resolved), resolved)).toMatch(
      /^queue\.partitions=(\d+) with queue\.consumers=\1 /,
    )
  })
})
