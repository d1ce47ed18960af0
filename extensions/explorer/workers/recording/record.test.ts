import { describe, expect, it } from 'vitest'
import type { Simulation } from '../../../../engine/index.ts'
import type { System } from '../../../../models/framework/model/description.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import { system } from '../../../../models/parts/index.ts'
import { simulate, simulateInStretches } from '../../../../models/framework/model/simulate.ts'
import { intervalEnds, record } from './record.ts'
import type { Recording, Series } from './recording.ts'

const run = { parameters: {}, seed: '7', replication: 0, warmUp: 0, horizon: 10 }
const spec = { ...run, id: '', study: '', model: 'test/system', point: '' }

const modelOf = (parts: System['parts'], faults?: System['faults']): Model =>
  system({ name: spec.model, title: 'System', parts, ...(faults && { faults }) }) as Model

const clients = (calls: string, rate = '100/s') => ({ part: 'open-clients', rate, calls })
const station = (work: string, servers = 1) => ({ part: 'station', servers, work })

/** The mean over a run, or from one tenth of it to another. */
function mean(series: Series, first = 0, last = 10): number {
  const some = series.slice((series.length * first) / 10, (series.length * last) / 10)
  return some.reduce((sum, value) => sum + value, 0) / some.length
}

const wireOf = ({ wires }: Recording, from: string, to: string) =>
  wires.find((wire) => wire.from === from && wire.to === to)!

const diamond = modelOf({
  clients: clients('retry'),
  retry: { part: 'retry', timeout: '200ms', calls: 'web' },
  web: { ...station('1ms', 50), calls: ['users', 'orders'], together: true },
  users: { ...station('exponential(5ms)', 8), calls: 'database' },
  orders: { ...station('exponential(5ms)', 8), calls: { to: 'database', times: 2 } },
  database: station('exponential(1ms)'),
})

describe('a recording', () => {
  it('leaves the run as it is, faults and calls in parallel included', () => {
    const model = modelOf(diamond.system!.parts, [
      { kind: 'slow', part: 'database', by: 9, at: '2s', for: '2s' },
      { kind: 'fail', part: 'users', at: '6s', for: '1s' },
    ])
    const sims: Simulation[] = []
    const noted: Model = { ...model, build: (sim, p) => (sims.push(sim), model.build(sim, p)) }
    record(noted, spec)
    // Without its responses, which a recording does not read.
    const plain = simulateInStretches(noted, run, {})
    plain.next()
    sims[1]!.run(run.horizon)
    expect(sims[0]!.fingerprint).toBe(sims[1]!.fingerprint)
  })

  it('has the batch of an LLM server and the tasks of agents that the run measures', () => {
    const model = modelOf({
      agents: { part: 'agents', agents: 6, turns: 2, outputTokens: 10, calls: 'llm' },
      llm: { part: 'llm-server', maxSequences: 2, queueLimit: 1 },
    })
    const { parts, tasks } = record(model, spec)
    const { responses } = simulate(model, run)
    const [llm] = parts['llm']!
    expect(mean(llm!.batch)).toBeCloseTo(responses['llm.batchSize']!, 3)
    expect(mean(llm!.busy)).toBeCloseTo(responses['llm.utilisation']!, 3)
    expect(mean(llm!.queue)).toBeCloseTo(responses['llm.queueLength']!, 3)
    const { working, finished, failed } = tasks['agents']!
    expect(failed.at(-1)).toBeGreaterThan(0)
    expect(failed.at(-1)).toBe(responses['agents.failedTasks'])
    expect(finished.at(-1)).toBeCloseTo(responses['agents.taskRate']! * run.horizon)
    expect(working.at(-1)).toBe(responses['agents.unfinishedTasks'])
  })

  it('has the utilisation, the queue and the throughput that the run measures', () => {
    const recording = record(diamond, spec)
    const { responses } = simulate(diamond, run)
    const [database] = recording.parts['database']!
    expect(mean(database!.busy)).toBeCloseTo(responses['database.utilisation']!, 3)
    expect(mean(database!.queue)).toBeCloseTo(responses['database.queueLength']!, 3)
    expect(mean(wireOf(recording, 'clients', 'retry').answers)).toBeCloseTo(responses['clients.throughput']!, 3)
  })

  it('tells the callers of a part apart, also when they work on one job in parallel', () => {
    const recording = record(diamond, spec)
    const [users, orders] = ['users', 'orders'].map((from) => mean(wireOf(recording, from, 'database').calls))
    // Only the jobs that are under way at the end make a difference.
    expect(orders! / users!).toBeCloseTo(2, 1)
  })

  it('tells apart clients, and a queue, that call the same part', () => {
    const parts = {
      readers: clients('database', '200/s'),
      writers: { part: 'closed-clients', number: 1, think: '100ms', calls: ['queue', 'database'] },
      queue: { part: 'queue', starts: 100, calls: 'database' },
      database: station('0.1ms', 100),
    }
    const model = modelOf(parts)
    const recording = record(model, spec)
    const { responses } = simulate(model, run)
    const answers = ['readers', 'writers', 'queue'].map((from) => mean(wireOf(recording, from, 'database').answers))
    for (const [i, metric] of ['readers.throughput', 'writers.throughput', 'queue.done'].entries())
      expect(answers[i]).toBeCloseTo(responses[metric]!, 3)
  })

  it('shows repeated attempts, late answers and wasted servers once every call times out', () => {
    const retry = { part: 'retry', attempts: 2, timeout: '100ms', backoff: 'none', calls: 'database' }
    const recording = record(modelOf({ clients: clients('retry'), retry, database: station('20ms') }), spec)
    const { calls, repeated, answers, late } = wireOf(recording, 'retry', 'database')
    expect(mean(repeated, 5) / mean(calls, 5)).toBeCloseTo(0.5, 1)
    expect([mean(answers, 5), mean(late, 5), mean(recording.parts['database']![0]!.wasted, 5)]).toEqual([0, 50, 1])
  })

  it('has a fault on its copy for as long as it lasts, and the calls that it makes fail', () => {
    const balancer = { part: 'balancer', policy: 'round-robin', calls: 'web' }
    const parts = { clients: clients('balancer'), balancer, web: { ...station('1ms'), copies: 2 } }
    const recording = record(modelOf(parts, [{ kind: 'fail', part: 'web.2', at: '2s', for: '3s' }]), spec)
    expect(recording.faults).toEqual([{ part: 'web', copies: [2], kind: 'fail', size: 1, from: 2, until: 5 }])
    const { calls, failures } = wireOf(recording, 'balancer', 'web')
    expect(mean(failures, 2, 5) / mean(calls, 2, 5)).toBeCloseTo(0.5, 1)
    expect(recording.parts['web']!.map(({ failed }) => mean(failed) > 0)).toEqual([false, true])
  })

  it('has the copies that an autoscaler adds, from when they take calls', () => {
    const parts = {
      clients: clients('balancer'),
      balancer: { part: 'balancer', calls: 'web' },
      web: { ...station('15ms'), copies: 1 },
      autoscaler: { part: 'autoscaler', scales: 'web', coolDown: '2s', startUp: '3s' },
    }
    const { present } = record(modelOf(parts), spec).parts['web']![1]!
    expect([mean(present, 0, 5), mean(present, 5, 6)]).toEqual([0, 1])
  })
})

it('ends intervals at round times, and one with the warm-up', () => {
  expect(intervalEnds(0, 150, 200)).toEqual(Array.from({ length: 150 }, (_, i) => i + 1))
  expect(intervalEnds(0.25, 0.65, 10)).toEqual([0.1, 0.2, 0.25, 0.3, 0.4, 0.5, 0.6, 0.65])
})
