// A group of its own, so that `systems/` can still be compared with a revision that has no policies.
import { balancing, definePolicy } from '../../../models/framework/policies/index.ts'
import { system } from '../../../models/parts/index.ts'
import { runsOf } from './runs.ts'
import type { Workload } from './workload.ts'

/** Join-Idle-Queue with one dispatcher: a job goes to the server that has been idle longest, or else to a random one. */
const joinIdleQueue = definePolicy(balancing, {
  start({ random }) {
    const idle: number[] = []
    return {
      choose: (servers) => (idle.length > 0 ? servers[idle.shift()!]! : random.pick(servers)),
      ended(server) {
        if (server.inside === 0) idle.push(server.id)
      },
    }
  },
})

const policy = system({
  name: 'policies/balancing',
  title: "A user's balancing policy",
  parts: {
    clients: { part: 'open-clients', rate: '900/s', calls: 'balancer' },
    balancer: { part: 'balancer', policy: joinIdleQueue, calls: 'web' },
    web: { part: 'station', copies: 10, work: 'exponential(10ms)' },
  },
})

export const workloads: readonly Workload[] = [
  { ...runsOf(policy, 900 * 20, 'requests', { horizon: 20 }), name: policy.name },
]
