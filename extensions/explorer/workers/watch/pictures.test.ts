import { expect, it } from 'vitest'
import type { Model } from '../../../../models/framework/model/definition.ts'
import swarm from '../../../../models/p2p/bittorrent/model.ts'
import chord from '../../../../models/p2p/chord/model.ts'
import rpc from '../../../../models/rpc/retries/model.ts'
import server from '../../../../models/servers/organisation/model.ts'
import { type Run, simulate } from '../../../../models/framework/model/simulate.ts'
import pool from '../../../../models/threads/thread-pool/model.ts'
import { WatchedRun } from './watched-run.ts'

function watch(model: object, parameters: Run['parameters'], horizon = 1) {
  const spec = { parameters, seed: '7', replication: 0, warmUp: 0, horizon, id: '', study: '', model: '', point: '' }
  const run = new WatchedRun(model as Model, spec)
  const frames = [0.2, 0.5, 1].map((x) => run.frame(run.go({ time: x * horizon }, undefined, Infinity), { from: 0 }))
  return { spec, run, frame: frames.at(-1)! }
}

it.each([
  [pool, {}, 1],
  [server, { organisation: 'iterative', arrivalRate: 300, backlog: 20 }, 1],
  [server, { organisation: 'staged', clients: 20, requestsPerConnection: 3 }, 1],
  [rpc, { semantics: 'exactly-once', hedgeAfter: '5ms' }, 1],
  [chord, { nodes: 64, keys: 0, churnRate: 20 }, 1],
  [swarm, { leechers: 4, pieces: 40 }, 200],
])('an observer changes neither fingerprint nor results: %#', (model, parameters, horizon) => {
  const { spec, run } = watch(model, parameters, horizon)
  const { fingerprint, responses } = simulate(model as unknown as Model, spec)
  expect(run['result']).toMatchObject({ fingerprint, responses })
})

it('an iterative server shows one connection in service, however many wait', () => {
  const { rows } = watch(server, { organisation: 'iterative', arrivalRate: 300, backlog: 30 }).frame.rows[0]!
  expect(rows.filter((row) => row.at(-1)!.what !== 'waits')).toHaveLength(1)
})

it('a call whose replies are lost shows each attempt', () => {
  const { steps, outcome } = watch(rpc, { requestLoss: 0, replyLoss: 1, attempts: 2 }).frame.sequence!
  const attempt = ['request', 'runs', 'reply!', 'time-out!']
  expect(steps.map(({ label, failed }) => label + (failed ? '!' : ''))).toEqual([...attempt, ...attempt])
  expect(outcome).toBe('failed, executed 2 times')
})

it('the fingers on an even ring double in length, and a lookup leaves by one', () => {
  const { origin, table, hops } = watch(chord, { nodes: 16, keys: 0, placement: 'even' }).frame.lookup!
  expect(table.entries.map(([x]) => (16 * (x - origin[0] + 1)) % 16)).toEqual([1, 2, 4, 8])
  expect(table.entries).toContainEqual(hops[0]![1])
})
