import { sources } from '../../framework/network/stated.ts'
import { choice, count, duration, durations, type Resolved } from '../../framework/model/definition.ts'
import {
  defaultTimeout,
  lookupParameters,
  messageParameters,
  runningDependencies,
  runningParameters,
} from '../../algorithms/overlay/parameters.ts'

export const parameters = {
  nodes: count(1024, 'nodes', 'Number of nodes in the network, N.', { max: 4_000_000 }),
  bucketSize: count(20, 'contacts', 'Maximum number of contacts in a k-bucket and in a reply, k.', { max: 64 }),
  style: choice(
    ['iterative', 'recursive'],
    'Lookup style: the origin queries each hop (iterative), or each hop forwards and the last one replies (recursive).',
  ),
  parallel: count(
    3,
    'requests',
    'Number of concurrent requests of an iterative lookup while it finds closer nodes, alpha.',
    { max: 64 },
  ),
  until: choice(
    ['closest', 'all k'],
    'When an iterative lookup ends: once the closest known live node has replied, or all k closest (as before a store).',
  ),
  ...lookupParameters,
  timeout: duration(
    defaultTimeout,
    'Time-out after which a request to a dead node is abandoned. On a network it is at least three round trips.',
  ),
  refreshPeriod: durations(
    'constant(1h)',
    'Time between refreshes: a node looks up a random id in each bucket that has had no lookup since the last refresh.',
  ),
  refreshUntil: choice(
    ['closest', 'all k'],
    'When a bucket refresh ends: once the closest node has replied, or all k closest. A self-lookup always uses all k.',
  ),
  ...runningParameters,
  ...messageParameters,
}

export type Kademlia = Resolved<typeof parameters>

const sendsMessages = [{ protocol: 'running' }, ...sources.map((name) => ({ [name]: { not: 'none' } }))]

/** Parameters that have an effect only for certain values of others. */
export const dependsOn = {
  parallel: { style: 'iterative' },
  until: { style: 'iterative' },
  latency: { underlay: 'pairs' },
  refreshPeriod: { protocol: 'running' },
  refreshUntil: { protocol: 'running' },
  deadline: { style: 'recursive' },
  departure: { protocol: 'running' },
  ...runningDependencies,
  timeout: [{ failedFraction: { not: 0 } }, ...sendsMessages],
  headerBytes: sendsMessages,
  entryBytes: sendsMessages,
}
