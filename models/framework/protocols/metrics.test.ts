import { describe, expect, it } from 'vitest'
import { defineModel, type Metrics, type ModelNetwork, real, type RunResult } from '../index.ts'
import { usualMetrics } from '../metrics/metric.ts'
import { type Keys, rounded, runProtocol } from '../testing/run-protocol.ts'
import { Node, nodes } from './index.ts'

class Server extends Node {
  *serve() {
    yield* this.work(0.08)
  }
  leads = false
}

/** Each client begins a job at every whole second. With a latency of 10 ms it takes 100 ms. */
function build(network: ModelNetwork) {
  class Client extends Node {
    override start() {
      this.every(1, () => this.operation('job', this.call(server!, 'serve').timeout(0.9)))
    }
  }
  const [server] = nodes(network, 'server', Server)
  nodes(network, 'clients', Client)
}

const run = (keys: Keys, clients = 1, warmUp = 0) => runProtocol({ clients, server: 1 }, build, keys, warmUp)

/** The same protocol with metrics of its own, which are all 7, and with parameters. */
const withOwn = (metrics: Metrics, parameters: string[] = []) =>
  defineModel({
    name: 'test/own',
    title: 'Own names',
    source: 'our own',
    parameters: Object.fromEntries(parameters.map((name) => [name, real({ default: 1, unit: '1', doc: 'Ours.' })])),
    metrics,
    network: { roles: { clients: 1, server: 1 } },
    operations: { job: 'A job.' },
    run: { warmUp: 0, horizon: 10, replications: 1 },
    build(_sim, _p, network) {
      build(network)
      return () => Object.fromEntries(Object.keys(metrics).map((name) => [name, 7]))
    },
  })

describe('the mean outage', () => {
  const outage = (faults: string, warmUp = 0) => {
    const mean = run({ faults: `[${faults}]` }, 1, warmUp).responses['job.meanOutage']
    return mean === null ? null : rounded(mean!)
  }
  const crash = '{kind: crash, role: server, at: 1.5s, for: 2s}'

  it.each([
    [crash, 2.6],
    ['{kind: partition, groups: [server, rest], at: 1.5s, for: 1s}', 1.6],
    ['{kind: pause, role: server, at: 1.5s, for: 1s}', 1.09],
    ['{kind: slow, role: server, by: 2, at: 1.5s}', 0.68],
  ])('after %s is %d s', (fault, expected) => {
    expect(outage(fault)).toBe(expected)
  })

  it('does not end with an operation that began before the fault', () => {
    expect(outage('{kind: slow, role: server, by: 2, at: 1.05s, for: 0.5s}')).toBe(1.05)
  })

  it('counts the faults of one instant once, and overlapping ones each', () => {
    const pauses = '{kind: pause, role: server, at: 1.5s, for: 0.1s}, {kind: pause, role: server, at: 2.5s, for: 0.1s}'
    expect(outage(`${crash}, ${pauses}`)).toBe(2.1)
  })

  it('has no value without a fault that strikes, or if it has ended in the warm-up', () => {
    expect(outage('')).toBeNull()
    expect(outage('{kind: crash, role: server, where: leads, at: 1.5s}')).toBeNull()
    expect(outage(crash, 5)).toBeNull()
    expect(outage(crash, 3)).toBe(2.6)
  })

  it('begins with a crash by the model', () => {
    const { responses } = runProtocol({ clients: 1, server: 1 }, (network, sim) => {
      const { machines } = network
      build(network)
      sim.schedule(1.5, () => machines.crash(network.host('server')))
      sim.schedule(2.5, () => machines.restart(network.host('server')))
    })
    expect(responses['job.meanOutage']).toBeCloseTo(1.6, 9)
  })

  it('is a lower bound if it has not ended', () => {
    const { responses, remarks } = run({ faults: '[{kind: crash, role: server, at: 6.5s}]' })
    expect(responses['job.meanOutage']).toBe(3.5)
    expect(remarks).toContainEqual(
      expect.objectContaining({ kind: 'unrecovered', subject: 'job.meanOutage', onRequest: true }),
    )
  })

  it('is reported only on request, and its name is refused to the model', () => {
    expect(usualMetrics(withOwn({}).metrics)).not.toContain('job.meanOutage')
    const clash = '"job.meanOutage" is a name of the model and of its network or operations'
    expect(() => withOwn({ 'job.meanOutage': { unit: '1', doc: 'Ours.' } })).toThrow(clash)
    expect(() => withOwn({}, ['job.meanOutage'])).toThrow(clash)
  })
})

describe('the metrics by site', () => {
  const onRing = {
    latency: 'none',
    topology: 'ring(5)',
    linkLatency: '10ms',
    'server.place': 'site1',
    'clients.place': '[site2, site3]',
  }
  const bySite = ({ responses }: RunResult, metric: string) =>
    Object.entries(responses).flatMap(([name, value]) =>
      name.startsWith(`job.${metric}BySite[`) ? [[name.slice(-6, -1), value && rounded(value)]] : [],
    )

  it('belong to the site at which the operation began', () => {
    const result = run(onRing, 2)
    // The job from site3 waits 70 ms for the one from site2.
    const latencies = [
      ['site2', 0.1],
      ['site3', 0.19],
    ]
    expect(bySite(result, 'meanLatency')).toEqual(latencies)
    expect(bySite(result, 'p99Latency')).toEqual(latencies)
  })

  it('show which site a fault has cut off', () => {
    const result = run({ ...onRing, faults: '[{kind: partition, groups: [site3, rest], at: 3.5s}]' }, 2)
    expect(Object.fromEntries(bySite(result, 'success'))).toEqual({ site2: 1, site3: rounded(3 / 9) })
  })

  it('have no values without sites, or with too many', () => {
    expect(bySite(run({}), 'success')).toEqual([])
    const many = { latency: 'none', topology: 'ring(201)', linkLatency: '1ms', place: 'in-turn' }
    expect(bySite(run(many, 201), 'success')).toEqual([])
  })

  it('are reported only on request, and not where the model has another use for site', () => {
    const bySiteIn = (metrics: string[]) => metrics.filter((name) => name.endsWith('BySite'))
    const ours = { unit: 's', doc: 'Ours.' }
    expect(bySiteIn(usualMetrics(withOwn({}).metrics))).toEqual([])
    expect(bySiteIn(Object.keys(withOwn({ site: ours }).metrics))).toEqual([])
    expect(bySiteIn(Object.keys(withOwn({}, ['site']).metrics))).toEqual([])
    expect(() => withOwn({ 'job.successBySite': ours })).toThrow('"job.successBySite" is a name of the model')
  })
})
