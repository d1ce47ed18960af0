import { expect, it } from 'vitest'
import { system } from '../../../parts/index.ts'
import { simulate } from '../../model/simulate.ts'
import type { FaultList } from '../../parameters/faults/part-faults.ts'
import type { PartOf } from '../../model/description.ts'
import { lookAtTime, type TimeOfPart, type TimeSpent } from './time-spent.ts'

function timesOf(parts: Record<string, PartOf>, faults?: FaultList): (TimeOfPart & { rounded: number[] })[] {
  let looker: TimeSpent | undefined
  const run = { parameters: {}, seed: 'time', replication: 0, warmUp: 10, horizon: 1010 }
  const begins = (sim: Parameters<typeof lookAtTime>[0]) => void (looker = lookAtTime(sim, 10))
  const model = system({ name: 'test/time', title: 'Time', parts, ...(faults && { faults }) })
  const plain = simulate(model, run)
  // Whoever looks changes nothing.
  expect(simulate(model, run, { begins }).fingerprint).toBe(plain.fingerprint)
  const round = (value: number): number => Number(value.toFixed(3))
  return looker!.table().map((row) => ({ ...row, rounded: [row.visits, row.wait, row.work, row.share].map(round) }))
}

const clients: PartOf = { part: 'open-clients', rate: 0.01, calls: 'api' }

it('is told by part, without what each calls', () => {
  const times = timesOf({
    clients,
    api: { part: 'station', servers: 9, work: 1, calls: [{ to: 'disk', times: 2 }, 'log'] },
    disk: { part: 'station', servers: 9, work: 3 },
    log: { part: 'station', servers: 9, work: 1 },
  })
  expect(Object.fromEntries(times.map(({ part, rounded }) => [part, rounded]))).toEqual({
    disk: [2, 0, 6, 0.75],
    api: [1, 0, 1, 0.125],
    log: [1, 0, 1, 0.125],
  })
})

it('leaves out health checks', () => {
  const times = timesOf({
    clients,
    api: { part: 'station', servers: 9, work: 1, calls: 'pick' },
    pick: { part: 'balancer', calls: 'disk' },
    disk: { part: 'station', copies: 2, servers: 9, work: 0.25 },
    check: { part: 'health-check', watches: 'disk', tells: 'pick' },
  })
  expect(Object.fromEntries(times.map(({ part, rounded }) => [part, rounded]))).toMatchObject({
    api: [1, 0, 1, 0.8],
    disk: [1, 0, 0.25, 0.2],
  })
})

it('is shared by calls that are made at once', () => {
  const times = timesOf({
    clients,
    api: { part: 'station', servers: 9, work: 1, calls: ['disk', 'log'], together: true },
    disk: { part: 'station', servers: 9, work: 3 },
    log: { part: 'station', servers: 9, work: 1 },
  })
  expect(Object.fromEntries(times.map(({ part, rounded }) => [part, rounded]))).toEqual({
    disk: [1, 0, 2.25, 0.563],
    api: [1, 0, 1, 0.25],
    log: [1, 0, 0.75, 0.188],
  })
})

it('counts pauses, and attempts that were given up, as time of who made them', () => {
  const times = timesOf({
    clients: { ...clients, calls: 'retry' },
    retry: { part: 'retry', attempts: 2, timeout: 2, backoff: 'fixed', backoffBase: 1, jitter: 'none', calls: 'api' },
    api: { part: 'station', servers: 9, work: 'trace(5, 1)' },
  })
  const [retry, api] = ['retry', 'api'].map((name) => times.find(({ part }) => part === name)!)
  expect(retry!.rounded.slice(0, 3)).toEqual([1, 0, 3])
  expect(api!.rounded.slice(0, 3)).toEqual([1, 0, 1])
})

it('leaves out wasted work', () => {
  const times = timesOf({
    clients: { ...clients, keys: 'zipf(9, 0)', writes: 1, calls: 'cache' },
    cache: { part: 'cache', size: 1, writes: 'back', calls: 'database' },
    database: { part: 'station', work: 1 },
  })
  expect(Object.fromEntries(times.map(({ part, visits }) => [part, visits]))).toEqual({ cache: 1, database: 0 })
})

it('parts waits from work, and shows what makes the slowest slow', () => {
  const [web, database] = timesOf({
    clients: { part: 'open-clients', rate: 5, calls: 'web' },
    web: { part: 'station', work: 'exponential(0.16)', calls: 'database' },
    database: { part: 'station', servers: 9, work: 0.001, holds: false },
  })
  expect([web!.part, database!.part]).toEqual(['web', 'database'])
  // M/M/1 at 80 % load: it waits four times as long as it is served.
  expect(web!.wait / web!.work).toBeGreaterThan(2)
  expect(web!.shareOfSlowest).toBeGreaterThan(web!.share)
})

it('rests on an even share of the requests where these are many', () => {
  // Work takes three times as long in the second half of the run, so that its mean over all of them is twice the shorter.
  const [web] = timesOf(
    { clients: { ...clients, rate: 50, calls: 'web' }, web: { part: 'station', servers: 9, work: 1e-3 } },
    [{ kind: 'slow', part: 'web', by: 3, at: 510, for: 500 }],
  )
  // How many of the 50 000 requests fall into each half is off by 0.5 %.
  expect(web!.work).toBeCloseTo(2e-3, 4)
})

it.each([{}, { inFlight: 9 }])('credits each job with the calls of its batch, under %o', (limits) => {
  const [disk, api] = timesOf({
    clients: { part: 'closed-clients', number: 4, think: 0, calls: 'api' },
    api: { part: 'batcher', size: 9, wait: 1, ...limits, calls: 'disk' },
    disk: { part: 'station', work: 4 },
  })
  expect([disk!.rounded, api!.rounded]).toEqual([
    [1, 0, 4, 0.8],
    [1, 1, 0, 0.2],
  ])
})

it('gives no time to a cache whose reads wait for a shared fetch', () => {
  const [first] = timesOf({
    clients: { ...clients, rate: 2 },
    api: { part: 'cache', timeToLive: 1, sharesFetch: true, calls: 'disk' },
    disk: { part: 'station', work: 4 },
  })
  expect([first!.part, first!.rounded[3]]).toEqual(['disk', 1])
})

it('counts the time at a paused part as waiting', () => {
  const [api] = timesOf({ clients: { ...clients, rate: 1 }, api: { part: 'station', servers: 999, work: 0.001 } }, [
    { kind: 'pause', part: 'api', at: 100, for: 100 },
  ])
  // A tenth of the requests wait for half of the pause.
  expect(api!.wait).toBeGreaterThan(3)
  expect(api!.work).toBeCloseTo(0.001, 6)
})
