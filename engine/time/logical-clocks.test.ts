import { describe, expect, it } from 'vitest'
import { LamportClock, type LogicalClock, precedes, RandomStream, type Stamp, VectorClock } from '../index.ts'

interface Happening {
  readonly stamp: Stamp
  /** All that can have influenced it, itself included. */
  readonly past: ReadonlySet<Happening>
}

/** Events of machines that send messages at random, which arrive in any order; the past of each is followed event by event. */
function history(clockOf: (machine: number) => LogicalClock): Happening[] {
  const draws = new RandomStream('history', 'draws')
  const machines = Array.from({ length: 5 }, (_, i) => ({ clock: clockOf(i), last: [] as Happening[] }))
  const events: Happening[] = []
  const underway: Happening[] = []
  for (let i = 0; i < 300; i++) {
    // The last machine joins in the middle.
    const machine = machines[draws.integer(0, i < 150 ? 3 : 4)]!
    const isReceipt = underway.length > 0 && draws.bernoulli(0.4)
    const message = isReceipt ? underway.splice(draws.integer(0, underway.length - 1), 1) : []
    const stamp = isReceipt ? machine.clock.receive(message[0]!.stamp) : machine.clock.happen()
    const past = new Set([...machine.last, ...message].flatMap((cause) => [...cause.past]))
    const event = { stamp, past }
    past.add(event)
    machine.last = [event]
    events.push(event)
    if (!isReceipt && draws.bernoulli(0.6)) underway.push(event)
  }
  return events
}

/** Counts the pairs of events with influence, and how often the stamps report influence, rightly and wrongly. */
function judge(events: readonly Happening[]) {
  const seen = { influences: 0, found: 0, invented: 0 }
  for (const one of events)
    for (const other of events) {
      const isFirst = precedes(one.stamp, other.stamp)
      const isCause = one !== other && other.past.has(one)
      if (isCause) seen.influences++
      if (isFirst && isCause) seen.found++
      if (isFirst && !isCause) seen.invented++
    }
  return seen
}

describe('stamps', () => {
  it('that are vectors precede one another exactly if one event can have influenced the other', () => {
    const { influences, found, invented } = judge(history((machine) => new VectorClock(machine)))
    expect(influences).toBeGreaterThan(10_000)
    expect([found, invented]).toEqual([influences, 0])
  })

  it('of Lamport never put an effect before its cause, but events in order that know nothing of each other', () => {
    const { influences, found, invented } = judge(history(() => new LamportClock()))
    expect(found).toBe(influences)
    expect(invented).toBeGreaterThan(1000)
  })

  it('stay as they were when more happens', () => {
    const clock = new VectorClock(1)
    const first = clock.happen()
    clock.receive([0, 0, 7])
    expect([first, clock.happen()]).toEqual([
      [0, 1],
      [0, 3, 7],
    ])
  })

  it('are compared with those of their kind, times too', () => {
    expect([precedes(1.5, 2), precedes(2, 2), precedes([1], [1, 0]), precedes([1], [1, 1])]).toEqual([
      true,
      false,
      false,
      true,
    ])
    expect(() => precedes(3, [1, 2])).toThrow('precedes(3, a vector): expected two numbers or two vectors')
  })

  it('that did not come with a message are refused', () => {
    expect(() => new LamportClock().receive(undefined as never)).toThrow(
      'LamportClock.receive, stamp = undefined: expected the number that the message was sent with.',
    )
    expect(() => new VectorClock(0).receive(3 as never)).toThrow(
      'VectorClock.receive, stamp = 3: expected the vector that the message was sent with.',
    )
    expect(() => new VectorClock(1.5)).toThrow('VectorClock, machine = 1.5: expected the number of its machine')
  })
})
