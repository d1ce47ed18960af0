import { describe, expect, it } from 'vitest'
import { Simulation } from '../../../engine/index.ts'
import { resolveParameters } from '../../framework/model/resolve.ts'
import type { PlainValue } from '../../framework/model/definition.ts'
import { simulate } from '../../framework/index.ts'
import { ClosedClients, Station, system } from '../index.ts'
import model from './model.ts'

/** Two clients who think for 3 s and ask a server that works for 1 s. */
function clients(starts: 'thinking' | 'calling', options: object = {}) {
  const sim = new Simulation({ seed: 'clients' })
  const server = new Station(sim, { name: 'server', work: '1s', ...options })
  const made = new ClosedClients(sim, { name: 'clients', number: 2, think: '3s', starts, calls: server })
  return { sim, server, seen: made.seen }
}

it('are predicted only where both stations are simple queues', () => {
  const said = (given: Record<string, PlainValue>) =>
    model.theory['clients.throughput'](resolveParameters(model, given).resolved)
  // The database does 20 per second at most.
  expect(said({})).toBeLessThan(20)
  expect(said({ 'database.queueLimit': 2 })).toBeUndefined()
  for (const [name, value] of Object.entries({ servers: 2, room: 5, crowding: 1, work: '10ms', holds: true }))
    expect(said({ [`web.${name}`]: value })).toBeUndefined()
})

it.each([
  ['a few waves', {}, {}, {}, true],
  ['a short run', { think: 'erlang(10, 30s)' }, {}, { warmUp: 10, horizon: 110 }, true],
  ['long work without a queue', {}, { work: 'uniform(29s, 33s)' }, { warmUp: 100, horizon: 325 }, true],
  ['short cycles', { think: '1s' }, { work: 'uniform(67ms, 133ms)' }, { warmUp: 3.6, horizon: 8.7 }, true],
  ['waves that are fading', { think: 'uniform(23s, 37s)' }, {}, { warmUp: 75, horizon: 125 }, true],
  ['copies of one client', { number: 1, copies: 30 }, {}, {}, true],
  ['a step to come', { number: 'steps(30, 60, each 1h)' }, {}, {}, true],
  ['a time between two waves', {}, {}, { warmUp: 10, horizon: 25 }, true],
  ['no warm-up', { think: 'exponential(30s)' }, { work: '1ms' }, { warmUp: 0, horizon: 900 }, true],
  ['a long tail that has settled', { think: 'hyperexponential(30s, 2)' }, {}, { warmUp: 600, horizon: 900 }, false],
  ['a long run of an infinite variance', { think: 'pareto(1.9, 1s)' }, {}, { warmUp: 0, horizon: 2000 }, false],
  ['the first burst alone', {}, {}, { warmUp: 0, horizon: 20 }, false],
  ['copies at a saturated server', { number: 3, copies: 10, think: '1s' }, { servers: 1, work: '1s' }, {}, false],
  ['five clients at one', { number: 5, think: 0 }, { servers: 1, work: '1s' }, { warmUp: 5, horizon: 25 }, false],
  ['many waves', {}, {}, { horizon: 4000 }, false],
  ['a random think time', { think: 'exponential(30s)' }, {}, {}, false],
  ['one client', { number: 1 }, {}, {}, false],
  ['a ramp', { number: 'ramp(1, 30, 30s)' }, {}, {}, false],
  ['a saturated server', { think: '1s' }, { servers: 1, work: '1s' }, {}, false],
  ['a server that is just saturated', { think: '25s' }, { servers: 1, work: '1s' }, {}, false],
  ['waves that have faded', { think: 'uniform(25s, 35s)' }, {}, { warmUp: 3000, horizon: 3600 }, false],
])('that start at once are warned of only as a few waves: %s', (_, ofClients, ofWeb, window, warns) => {
  const parts = {
    clients: { part: 'closed-clients', number: 30, think: '30s', starts: 'calling', calls: 'web', ...ofClients },
    web: { part: 'station', servers: 100, work: 'uniform(2s, 4s)', ...ofWeb },
  }
  const run = { seed: '1', warmUp: 60, horizon: 660, ...window }
  const { remarks = [] } = simulate(system({ name: 'my/waves', title: 'Waves', parts }), run)
  expect(remarks.some(({ text }) => text.includes('in a wave'))).toBe(warns)
})

it.each([
  ['hyperexponential(30s, 2)', 30, 330, true],
  ['lognormal(30s, 4)', 660, 2640, true],
  ['pareto(1.2, 1s)', 600, 6000, true],
  ['hyperexponential(30s, 2)', 150, 2500, false],
  ['exponential(30s)', 60, 660, false],
  ['pareto(1.9, 1us)', 0.1, 1, false],
])('that think for %s, from %d to %d s, make a run short for a long tail: %s', (think, warmUp, horizon, isShort) => {
  for (const starts of ['thinking', 'calling']) {
    const parts = {
      clients: { part: 'closed-clients', number: 30, think, starts, calls: 'web' },
      web: { part: 'station', servers: 100, work: '1ms' },
    }
    const { remarks = [] } = simulate(system({ name: 'my/tail', title: 'Tail', parts }), { seed: '1', warmUp, horizon })
    expect(remarks.some(({ kind, text }) => kind === 'short' && text.includes('long tail'))).toBe(isShort)
  }
})

describe('closed clients', () => {
  it('ask again when they have an answer and have thought', () => {
    const { sim, server, seen } = clients('thinking')
    sim.run(3.5)
    expect(server.inside).toBe(2)
    // One has its answer at 4 and asks at 7, the other at 5 and at 8: from then on nobody waits.
    sim.run(8.5)
    expect(seen.meanLatency).toBe((1 + 2 + 1) / 3)
    expect(seen.unfinished).toBe(1)
  })

  it('ask all at once after a restart', () => {
    const { sim, server } = clients('calling')
    sim.run(0.5)
    expect(server.inside).toBe(2)
  })

  it('think after a refusal too', () => {
    const { sim, seen } = clients('calling', { room: 1 })
    // One is refused at once and asks again at 3, the other is served at 1.
    sim.run(3.5)
    expect(seen.success).toBe(1 / 2)
  })
})

describe('a number of closed clients that changes', () => {
  /** Jobs at a server that takes 1 s for each, at some times; clients do not think. */
  function busyAt(number: string, times: number[]): number[] {
    const sim = new Simulation({ seed: 'clients' })
    const server = new Station(sim, { name: 'server', servers: 1000, work: '1s' })
    const made = new ClosedClients(sim, { name: 'clients', number, think: '0s', calls: server })
    return times.map((time) => (sim.run(time), made.seen.unfinished))
  }

  it('goes up in steps, and stays at the last', () => {
    expect(busyAt('steps(10, 50, 100, each 1min)', [59.5, 60.5, 120.5, 500.5])).toEqual([10, 50, 100, 100])
  })

  it('goes down as the clients that leave get their responses', () => {
    expect(busyAt('steps(5, 2 at 10.5s)', [10.75, 11.25])).toEqual([5, 2])
  })

  it('follows a ramp one client at a time, also when it repeats', () => {
    expect(busyAt('ramp(0, 4, 40s, repeat)', [9.5, 10.5, 29.5, 39.5, 41.5, 50.5])).toEqual([0, 1, 2, 3, 0, 1])
  })

  it('sends nothing more for a client that leaves while it thinks', () => {
    const sim = new Simulation({ seed: 'clients' })
    const server = new Station(sim, { name: 'server', work: '1s' })
    const { seen } = new ClosedClients(sim, {
      name: 'clients',
      number: 'steps(1, 0 at 6s)',
      think: '3s',
      calls: server,
    })
    sim.run(100)
    expect(seen.succeeded.count).toBe(1)
  })

  it('overloads a part only while there are enough of them', () => {
    const { resolved } = resolveParameters(model, { 'clients.number': 'steps(5, 200, 5, each 1min)' })
    expect(model.overloads!(resolved)).toContainEqual(
      expect.objectContaining({ part: 'database', from: 60, until: 120 }),
    )
  })

  it.each([
    ['steps(10, 2.5, each 1min)', 'it has 2.5 clients, not a whole number'],
    ['steps(10/s, 20/s, each 1min)', 'expected something like steps(10, 50, 100, each 1min)'],
    ['ramp(0, 0, 1min)', 'it has no number above 0'],
    ['ramp(0, 5M, 1min)', 'at most 1000000 are possible'],
    ['hourly(1, 2)', 'expected an integer >= 1 and <= 10000000 (unit clients); also steps('],
  ])('is refused as %s', (number, message) => {
    expect(() => resolveParameters(model, { 'clients.number': number })).toThrow(message)
  })
})
