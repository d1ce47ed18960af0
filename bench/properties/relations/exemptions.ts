// Where a relation does not apply, and why.
import { firstWindow } from '../../../models/framework/network/constants.ts'
import { ofSizes } from './scaling.ts'
import type { Setting, Trial } from './settings.ts'

export type RelationName =
  | 'scaled times'
  | 'scaled sizes'
  | 'constant latency'
  | 'built-in policies'
  | 'order of weights'
  | 'conservation'
  | 'theory'
  | 'no effect'

interface Exemption {
  /** Default: all. */
  readonly models?: readonly string[]
  readonly relations: readonly RelationName[]
  /** The metrics, parameters or statements that it concerns. Default: the whole relation. */
  readonly only?: readonly string[]
  /** The mode that it concerns. Default: all. */
  when?(p: Setting): boolean
  readonly why: string
}

const isOwn = (value: unknown, ...decisions: string[]): boolean => decisions.includes(Object(value).decision)

const exemptions: readonly Exemption[] = [
  {
    relations: ['scaled times'],
    when: (p) => Object.values(p).some((value) => isOwn(value, 'admission', 'backoff', 'timeout')),
    why: 'the policy has times of its own',
  },
  {
    relations: ['scaled times'],
    when: (p) => [p['faults'], p['network.faults']].some((faults) => String(faults).includes('kind')),
    why: 'the check does not scale the times of faults',
  },
  {
    relations: ['scaled times'],
    when: (p) => p['underlay'] === 'transit-stub',
    why: 'the transit-stub network has fixed delays',
  },
  {
    models: ['network/communication-time', 'transactions/commit', 'parts/llm-server'],
    relations: ['scaled times', 'scaled sizes'],
    why: 'it has the measured times and sizes of real hardware',
  },
  {
    models: ['webos/rent-a-server'],
    relations: ['scaled times'],
    why: 'growth is a rate per second, and its metrics are per day and per hour',
  },
  {
    models: ['p2p/chord', 'p2p/kademlia', 'p2p/pastry'],
    relations: ['scaled times'],
    only: ['deadShare', 'deadLeafShare', 'misledShare'],
    why: 'the tables are sampled once a second',
  },
  {
    models: ['p2p/chord'],
    relations: ['built-in policies'],
    when: (p) =>
      p['network.latency'] !== 'none' &&
      p['fingerChoice'] === 'first' &&
      (p['protocol'] === 'running' || p['churnRate'] > 0),
    why: 'on a network, the candidates that a policy is shown cost messages, which the first node of an interval does not',
  },
  {
    models: ['servers/organisation'],
    relations: ['scaled sizes'],
    when: (p) => p['network.latency'] !== 'none' && ofSizes('B') * Number(p['replySize']) > firstWindow,
    why: 'the scaled reply exceeds the first congestion window, which has a fixed size',
  },
  {
    relations: ['scaled sizes'],
    when: (p) => String(p['replySize']).includes('('),
    why: 'a size that is drawn is rounded to whole bytes',
  },
  {
    models: ['p2p/chord'],
    relations: ['no effect'],
    only: ['routing'],
    when: (p) => p['successors'] === 1,
    why: 'it then acts only if a finger is nearer than the successor, which is rare',
  },
  {
    models: ['p2p/bittorrent'],
    relations: ['no effect'],
    only: ['snubAfter', 'pairwiseCredit'],
    when: (p) => isOwn(p['leecherChoking'], 'choking'),
    why: 'a choker may read these, and those of the check do not',
  },
  {
    relations: ['no effect'],
    only: ['clients.size changes nothing'],
    when: (p) => !String(p['clients.size']).startsWith('deterministic'),
    why: 'sizes are drawn from the stream of the keys, so a random size changes the keys of a run, but not their distribution',
  },
  {
    models: ['rpc/retries'],
    relations: ['no effect'],
    only: ['outageServers changes nothing'],
    when: (p) => p['outageServers'] === p['servers'],
    why: 'this value is named because it leaves the outage without effect, which other values do not',
  },
  {
    relations: ['no effect'],
    only: ['like'],
    why: 'a preset only gives other parameters their defaults',
  },
  {
    models: ['p2p/chord'],
    relations: ['no effect'],
    when: (p) => p['nodes'] <= 2,
    why: 'on a ring of one or two nodes, hardly any parameter matters',
  },
  {
    models: ['p2p/bittorrent'],
    relations: ['no effect'],
    only: ['upload', 'fastUpload', 'slowUpload', 'uplinks'],
    when: (p) => p['distribution'] === 'client-server',
    why: 'the uplinks enter lowerBound, if they are its tightest limit',
  },
  {
    models: ['servers/organisation'],
    relations: ['no effect'],
    only: [
      'extraBacklog',
      'synCost',
      'synRetries',
      'lastSynWaits',
      'synTimeout',
      'synLinear',
      'connectTimeout',
      'timerTick',
    ],
    when: (p) =>
      p['like'] === 'linux' && ((p['backlog'] === 'unlimited' && p['backlogCap'] !== 1) || p['synRetries'] > 3),
    why: 'a short run neither fills the backlog of Linux nor reaches its last SYN',
  },
  {
    models: ['p2p/bittorrent'],
    relations: ['no effect'],
    only: ['pieceSelection', 'randomFirst', 'strictPriority', 'smartSeed'],
    when: (p) => p['distribution'] === 'client-server' && p['initialSeeds'] > 1,
    why: 'among several servers the order of the pieces matters only where their blocks overlap, which is rare',
  },
  {
    models: ['threads/thread-pool'],
    relations: ['no effect'],
    only: ['coreTimeOut'],
    when: (p) => p['keepAlive'] > 1,
    why: "Java's keep-alive time of 60 s is longer than a short run",
  },
  {
    models: ['rpc/retries'],
    relations: ['no effect'],
    only: ['lowWaterMark'],
    when: (p) => p['load'] !== 'open',
    why: 'it acts only on a duplicate that a later call has overtaken, which is rare in a short run',
  },
  {
    models: ['p2p/bittorrent'],
    relations: ['scaled times', 'scaled sizes'],
    when: (p) => p['client'] === 'libtorrent',
    why: 'libtorrent has fixed timers and sizes of messages',
  },
  {
    models: ['p2p/bittorrent'],
    relations: ['built-in policies'],
    only: ['leecherChoking', 'seedChoking'],
    when: (p) => p['client'] === 'libtorrent',
    why: "a choker replaces libtorrent's timers too, and the run warns of it",
  },
]

/** Why a relation does not apply to a trial, or to one of its metrics, parameters or statements. */
export function exemption(relation: RelationName, { model, values }: Trial, name?: string): string | undefined {
  return exemptions.find(
    (one) =>
      one.models?.includes(model.name) !== false &&
      one.relations.includes(relation) &&
      (one.only === undefined || (name !== undefined && one.only.includes(name))) &&
      one.when?.(values) !== false,
  )?.why
}
