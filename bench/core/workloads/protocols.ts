// A group of its own, so that `models/` can still be compared with a revision that has no protocols.
import chord from '../../../models/protocols/chord/model.ts'
import raft from '../../../models/protocols/raft/model.ts'
import { runsOf } from './runs.ts'
import type { Workload } from './workload.ts'

const parameters = { 'network.faults': '[{kind: churn, up: exponential(1h), down: 1min}]' }
const overTcp = { 'network.transport': 'tcp', 'network.jitter': 'exponential(2ms)', 'network.loss': 0.01 }

export const workloads: readonly Workload[] = [
  { ...runsOf(chord, 25.6 * 100, 'lookups', { parameters, horizon: 100 }), name: chord.name },
  { ...runsOf(raft, 45 * 10, 'operations', { parameters: overTcp, horizon: 10 }), name: raft.name },
]
