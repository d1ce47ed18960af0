import { describe, expect, it } from 'vitest'
import type { PlainValue } from '../../../../models/framework/parameters/parameter.ts'
import { count, defineModel, type Model } from '../../../../models/framework/model/definition.ts'
import { Node, nodes } from '../../../../models/framework/protocols/index.ts'
import bittorrent from '../../../../models/p2p/bittorrent/model.ts'
import paxos from '../../../../models/protocols/multi-paxos/model.ts'
import retries from '../../../../models/rpc/retries/model.ts'
import { simulate } from '../../../../models/framework/model/simulate.ts'
import type { RunSpec } from '../../../../experiments/study/design/plan.ts'
import { messageText } from '../protocol.ts'
import { WatchedRun } from '../watch/watched-run.ts'
import { fieldsOf } from './fields.ts'
import { WatchedNetwork } from './network-watcher.ts'
import type { NetworkFrame, View } from './types.ts'

/** Every 100 ms from then on, the client asks the first server, which works for 30 ms. A message takes 10 ms. */
const declared = defineModel({
  name: 'test/echo',
  title: 'Echo',
  source: 'a test',
  parameters: { servers: count(1, 'servers', 'Number of servers.') },
  network: { roles: { client: 1, servers: 'servers' }, defaults: { latency: '10ms' } },
  operations: { ask: 'A call.' },
  run: { warmUp: 0, horizon: 2, replications: 1 },
  build(_sim, _p, network) {
    class Server extends Node {
      asked = 0;
      *ask() {
        this.asked++
        yield* this.work(0.03)
      }
    }
    class Client extends Node {
      override start() {
        this.every(0.1, () => this.operation('ask', this.call(servers[0]!, 'ask')))
      }
    }
    const servers = nodes(network, 'servers', Server)
    nodes(network, 'client', Client)
  },
})
const echo = declared as Model

type Settings = Readonly<Record<string, PlainValue>>

const specOf = (model: Model, parameters: Settings, warmUp = 0, horizon = 1.99): RunSpec => ({
  parameters,
  seed: '7',
  replication: 0,
  warmUp,
  horizon,
  id: '',
  study: '',
  model: model.name,
  point: '',
})

/** Gives the frame of a view, once it is there and the whole run is surveyed. */
function watching(model: Model, spec: RunSpec): [(view: Partial<View>) => NetworkFrame, WatchedNetwork] {
  const network = new WatchedNetwork(model, spec)
  const look = (view: Partial<View>): NetworkFrame => {
    for (;;) {
      const frame = network.frame({ time: 0, interval: 0.2, ...view })
      if (frame.isThere && frame.survey!.isDone) return frame
    }
  }
  return [look, network]
}

const echoing = (parameters: Settings = {}) => watching(echo, specOf(echo, parameters))[0]
const line = { 'network.topology': 'line(2)', 'network.linkLatency': '10ms', 'network.place': 'in-turn' }
const failing = {
  'network.topology': 'fat-tree(4)',
  'network.linkLatency': '50us',
  'network.linkBandwidth': '100Mbps',
  'network.upload': '50Mbps',
  'network.routes': 'equal-cost',
}

describe('the network of a run in the explorer', () => {
  it.each<[string, Model, Settings]>([
    [
      'latency',
      paxos as Model,
      { writeRate: 200, 'network.faults': '[{kind: crash, role: servers, pick: 1, at: 1s}]' },
    ],
    ['flows', paxos as Model, { writeRate: 200, ...failing }],
    ['packets', paxos as Model, { writeRate: 50, ...failing, 'network.level': 'packets' }],
    [
      'a failed link',
      echo,
      { ...line, 'network.faults': '[{kind: link, between: [site1, site2], at: 1s, for: 0.3s}]' },
    ],
    ['callbacks', retries as Model, { 'network.latency': '5ms', 'network.loss': 0.1 }],
  ])('leaves the fingerprint as it is, whatever is read: %s', (_, model, parameters) => {
    const spec = specOf(model, parameters, 0.5)
    const [look, { cursor }] = watching(model, spec)
    for (let i = 0; i <= 20; i++) look({ time: i / 10, host: i % 2 })
    const { fingerprint, events, responses } = simulate(model, spec)
    cursor.run.sim.addResponses(responses)
    expect([cursor.run.sim.executed, cursor.run.sim.fingerprint]).toEqual([events, fingerprint])
  })

  it('has the fields of a node after all events up to a time, also when it goes back', () => {
    const look = echoing()
    const asked = (time: number): unknown => look({ time, host: 1 }).snapshot!.fields
    expect([asked(0.515), asked(0.105), asked(0.11)]).toEqual([5, 0, 1].map((n) => [['asked', String(n)]]))
  })

  it('measures the recent load of a processor and of the links', () => {
    // A message of 100 B takes 20 ms at 40 kbit/s, and 10 ms at 80 kbit/s. Its headers add 40 %, at the time when it is sent:
    // for the first of the three requests, that is just before the window.
    const links = { 'network.linkBandwidth': '80kbps', 'network.client.upload': '40kbps', 'network.level': 'flows' }
    const look = echoing({ ...line, ...links })
    const { since, busiest, counts } = look({ time: 1.299 }).snapshot!
    expect([since, counts.messages]).toEqual([expect.closeTo(1, 9), 5])
    expect(busiest.map(({ name, utilisation }) => [name, Number((utilisation * 0.299).toFixed(6))])).toEqual([
      ['the processor of servers', 0.09],
      ['the uplink of client', 0.076],
      ['the link from site2 to site1', 0.042],
      ['the link from site1 to site2', 0.038],
    ])
  })

  it('shows a failed link and its drops only while it is down', () => {
    const look = echoing({ ...line, 'network.faults': '[{kind: link, between: [site1, site2], at: 0.75s, for: 0.5s}]' })
    const [during, after] = [1.15, 1.9].map((time) => look({ time }).snapshot!)
    expect(during).toMatchObject({ counts: { linksDown: 1 }, links: [{ isUp: false }, { isUp: false }] })
    expect(during!.drops).toEqual([['no route', expect.any(Number)]])
    expect(after).toMatchObject({ counts: { linksDown: 0 }, links: [{ isUp: true }, { isUp: true }], drops: [] })
  })

  it('divides the latency of an operation', () => {
    const look = echoing()
    const { operations } = look({}).survey!
    expect(operations).toMatchObject([{ name: 'ask', ended: 19, failed: 0 }])
    expect(look({ operation: operations[0]!.listed[0]!.id }).snapshot!.diagram.shares).toEqual([
      { name: 'work on the processor of servers', time: expect.closeTo(0.03, 9) },
      { name: 'distance', time: expect.closeTo(0.02, 9) },
    ])
  })

  it('lists failed operations first, and says how late their replies were', () => {
    const { operations, timeOuts } = echoing({ 'network.timeout': '45ms' })({}).survey!
    expect(operations[0]!.listed[0]).toMatchObject({ kind: 'failed', start: 0.1, end: expect.closeTo(0.145, 9) })
    expect(timeOuts).toEqual([
      { name: 'ask', count: 19, late: 19, allowed: expect.closeTo(0.045, 9), needed: expect.closeTo(0.05, 9) },
    ])
  })

  it('lists an operation that hangs', () => {
    const look = echoing({ 'network.timeout': 'unlimited', 'network.loss': 1 })
    const [open] = look({}).survey!.operations[0]!.listed
    expect(open).toMatchObject({ kind: 'open', start: 0.1, end: 1.99 })
    expect(look({ operation: open!.id }).snapshot!.diagram.messages).toMatchObject([{ fate: 'lost' }])
  })

  it('steps from message to message, and to a cause', () => {
    const look = echoing()
    const request = look({ time: 0.5, move: 'next' }).found!
    expect(request).toMatchObject({ id: 9, name: 'ask', sender: 'client', ended: expect.closeTo(0.51, 9) })
    const reply = look({ time: request.ended, message: 9, move: 'next' }).found!
    expect(reply).toMatchObject({ id: 10, ended: expect.closeTo(0.55, 9) })
    expect(look({ time: reply.ended, message: 10, move: 'cause' }).found).toEqual(request)
    expect(look({ time: request.ended, message: 9, move: 'previous' }).found!.id).toBe(8)
    expect(look({ time: request.ended, message: 9, move: 'cause' }).found).toBeUndefined()
    expect(look({ time: 1.98, move: 'next' }).found).toBeUndefined()
  })

  it('visits every message once, also of those that arrive together', () => {
    const [look] = watching(paxos as Model, specOf(paxos as Model, { 'network.messageCost': 0 }, 0, 0.02))
    const ids: number[] = []
    let { found } = look({ move: 'next' })
    for (; found !== undefined; { found } = look({ time: found.ended, message: found.id, move: 'next' }))
      ids.push(found.id)
    // All take equally long, so they arrive in the order of their ids.
    expect(ids.length).toBeGreaterThan(20)
    expect(ids).toEqual(ids.map((_, i) => i + 1))
  })

  it('sends small frames of 100 000 hosts', () => {
    const spec = specOf(echo, { servers: 100_000 })
    const frame = watching(echo, spec)[0]({ time: 1, host: 77_777 })
    expect(frame.snapshot!.hosts.map(({ name }) => name)).toEqual(['servers[0]', 'servers[77776]'])
    expect(messageText(frame).length).toBeLessThan(10_000)
    expect(messageText(new WatchedRun(echo, spec).frame(true, { from: 0 })).length).toBeLessThan(10_000)
  })

  it('has the traffic of a model that sends no messages', () => {
    const swarm = { leechers: 4, fileSize: '1MB', pieces: 8, ...line, 'network.linkBandwidth': '1Mbps' }
    const [look] = watching(bittorrent as Model, specOf(bittorrent as Model, swarm, 0, 3600))
    const { snapshot, survey } = look({ time: 3600, interval: 3600.5 })
    expect(survey!.messages).toBe(0)
    expect(snapshot!.links.some(({ utilisation }) => utilisation > 0)).toBe(true)
  })
})

describe('the fields of a node', () => {
  it('are read without calling a getter, and are short even if they are large or hold themselves', () => {
    const ring: Record<string, unknown>[] = []
    ring.push({ ring })
    const node = {
      log: Array.from({ length: 1e5 }, (_, i) => i),
      ring,
      disk: { term: 3, votes: new Map([['<b>', 1]]) },
      get trap(): never {
        throw new Error('called')
      },
    }
    expect(fieldsOf(node)).toEqual([
      ['disk.term', '3'],
      ['log', '100000 items: […, 99998, 99999]'],
      ['ring', '[{ring: […]}]'],
      ['disk.votes', '{"<b>": 1}'],
    ])
  })
})
