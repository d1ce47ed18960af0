import { describe, expect, it } from 'vitest'
import type { PlainValue } from '../../framework/model/definition.ts'
import { resolveParameters } from '../../framework/model/resolve.ts'
import { simulate } from '../../framework/model/simulate.ts'
import model from './model.ts'
import { pageTime } from './theory.ts'

type Given = Record<string, PlainValue>

const run = (parameters: Given) =>
  simulate(model, { parameters, seed: '1', replication: 0, warmUp: 0, horizon: Infinity }).responses
const modes = ['non-persistent', 'persistent', 'pipelined']

describe('a page', () => {
  it('takes as long as the closed form says, slow start and all', () => {
    for (const mode of modes)
      for (const more of [
        { initialWindow: 2, bandwidth: '20Mbps' },
        { objects: 0 },
        { cached: 1, headSize: 300 },
        { objects: 1 },
      ]) {
        const expected = pageTime(resolveParameters(model, { mode, ...more }).resolved)
        expect(run({ mode, ...more })['pageTime']).toBeCloseTo(expected!, 9)
      }
  })

  it('takes no time and no connection when all of it may be used as it is', () => {
    for (const mode of modes)
      expect(run({ mode, cached: 1, fresh: 1 })).toMatchObject({ pageTime: 0, opened: 0, packets: 0 })
  })

  it('is validated with less than a tenth of the packets when requests are pipelined', () => {
    const packets = (mode: string) => run({ mode, cached: 1 })['packets']!
    expect(packets('pipelined')).toBeLessThan(packets('non-persistent') / 10)
  })

  it('comes later over one connection that persists than over four that do not, far away', () => {
    const far = { rtt: '200ms', bandwidth: '10Mbps' }
    const four = run({ ...far, mode: 'non-persistent', connections: 4 })['pageTime']!
    expect(run({ ...far, mode: 'persistent' })['pageTime']).toBeGreaterThan(four)
  })

  it('takes a connection for each request, or one for all', () => {
    expect(modes.map((mode) => run({ mode })['opened'])).toEqual([43, 1, 1])
  })

  it('asks for what the browser does not have, or may not use as it is', () => {
    // The cache has 20 of 40 files, and may use 5 of them: 15 replies without a body, and 20 with 1000 bytes.
    const things = { objects: 39, htmlSize: 1000, objectSize: 1000, cached: 0.5, fresh: 0.25 }
    const { requests, bytes } = run(things)
    expect([requests, bytes]).toEqual([35, 20_000])
  })

  it('ends the run when it is there', () => {
    const run = { parameters: { objects: 0 }, seed: '1', replication: 0, warmUp: 0, horizon: Infinity }
    expect(simulate(model, run).stop).toBe('stopped')
  })

  it('cannot come faster than its bits, however many connections there are', () => {
    for (const mode of modes) expect(run({ mode, connections: 50, rtt: '1ms' })['pageTime']).toBeGreaterThan(1.328)
  })
})

describe('a server', () => {
  it('works on the next request of a pipeline while it sends the last reply', () => {
    // Sending takes 24 ms an image: what the server adds is its work on the page and on the first image.
    expect(run({ mode: 'pipelined', serverTime: '10ms' })['pageTime']).toBeCloseTo(1.628 + 0.02, 9)
  })

  it('works on one request at a time', () => {
    // The page takes 1.2 s. Requests for its two objects come 0.05 and 0.15 s later, and wait for one another.
    const two = { objects: 2, connections: 2, serverTime: '1s', bandwidth: 'unlimited', initialWindow: 'unlimited' }
    expect(run(two)['pageTime']).toBeCloseTo(1.2 + 0.05 + 2 + 0.05, 9)
  })

  it.each([1, 5])('may take %d s, longer than a client waits before it asks again', (serverTime) => {
    expect(run({ objects: 0, serverTime })['pageTime']).toBeCloseTo(0.2 + 0.32 + serverTime, 9)
  })
})
