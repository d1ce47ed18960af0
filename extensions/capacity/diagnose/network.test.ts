import { expect, it } from 'vitest'
import { system } from '../../../models/parts/index.ts'
import { simulate } from '../../../models/framework/model/simulate.ts'
import { Objective } from '../search/objective.ts'
import { diagnose } from './diagnose.ts'

const model = system({
  name: 'test/diagnose',
  title: 'A test',
  parts: {
    clients: { part: 'open-clients', rate: 100, size: '1kB', calls: 'web' },
    web: { part: 'station', work: 'exponential(4ms)' },
  },
  network: {},
})

it.each([
  [{ 'network.latency': '50ms' }, 'clients.p99Latency < 60ms', 'Most of the latency is on the network.'],
  [{ 'network.latency': '0.1ms' }, 'clients.p99Latency < 10ms', 'Calls wait for web.'],
  [
    { 'network.latency': '1ms', 'network.loss': 0.002 },
    'clients.success > 99.99%',
    /^The network loses or cuts off 0\.\d+\s%/,
  ],
  [
    { 'network.latency': '1ms', 'network.clients.upload': '0.5Mbps' },
    'clients.p99Latency < 60ms',
    'The uplink of clients is overloaded.',
  ],
])('on %j, %s is missed because: %s', (given, until, headline) => {
  const run = {
    parameters: { 'network.brokenAfter': '1s', ...given },
    seed: '1',
    replication: 0,
    warmUp: 5,
    horizon: 105,
  }
  const record = { ...run, ...simulate(model, run), parameters: run.parameters }
  expect(diagnose(model, [record as any], new Objective(until, 'none', model)).headline).toMatch(headline)
})
