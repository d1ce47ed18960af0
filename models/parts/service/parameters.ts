import type { Resolved } from '../../framework/model/declaration.ts'
import type { Dependencies } from '../../framework/parameters/dependencies.ts'
import type { Parameters } from '../../framework/parameters/parameter.ts'
import { times } from '../../framework/parameters/quantities.ts'
import { count, duration, policy } from '../../framework/model/definition.ts'
import { prefixedDefaults } from '../../framework/parameters/defaults.ts'
import { type Presets, withPresets } from '../../framework/systems/parts/presets.ts'
import * as balancer from '../balancer/parameters.ts'
import { presets as balancerPresets } from '../balancer/presets.ts'
import * as retry from '../retry/parameters.ts'
import { presets as retryPresets } from '../retry/presets.ts'
import { cpuParameters } from '../station/extension.ts'
import { admissionParameter } from '../../framework/policies/admission.ts'
import { discipline } from '../../framework/policies/discipline.ts'

/** The parameters of a service without its client, pools and endpoints. */
export const ownParameters = {
  work: times('exponential(10ms)', 'CPU time of a request, excluding calls to other parts.'),
  ...cpuParameters,
  threads: count('unlimited', 'threads', 'Requests that a copy handles at once, including those that wait for calls.'),
  queueLimit: count(
    'unlimited',
    'requests',
    'Maximum number of requests that wait for a thread of a copy; further ones are rejected.',
    { min: 0 },
  ),
  discipline: policy(discipline, 'Queue discipline: the order in which waiting requests get a thread.', [
    'fifo',
    'lifo',
    'priority',
    'shortest-first',
  ]),
  admission: admissionParameter,
  notReadyAfter: duration(
    '30s',
    'Time from the crash or partition of a copy until callers stop using it, as after failed readiness probes.',
    { unlimited: true },
  ),
}

export const poolSize = count(
  'unlimited',
  'connections',
  'Connections that each copy has to this part; further calls wait.',
)

/** The keys of a balancer that a client has. Its time-outs and retries are those of a retry. */
const balancingKeys = [
  'policy',
  'smooth',
  'inStep',
  'distinctSamples',
  'replicas',
  'slowStart',
  'connectTimeout',
  'countsCallerTimeouts',
  'maxFails',
  'ejectOn',
  'detection',
  'ejectionTime',
  'maxEjectionTime',
  'interval',
  'deviations',
  'maxEjected',
  'alwaysEjectsOne',
  'panicBelow',
  'failsOpen',
] as const

type BalancingKey = (typeof balancingKeys)[number]

const ofBalancing = <T extends { readonly [K in BalancingKey]?: unknown }>(all: T): Pick<T, BalancingKey> =>
  Object.fromEntries(balancingKeys.flatMap((key) => (key in all ? [[key, all[key]]] : []))) as Pick<T, BalancingKey>

export const balancing = ofBalancing(balancer.ownParameters)

/** Each preset of a retry, with the balancing of the same product. */
const presets: Presets = Object.fromEntries(
  Object.entries(retryPresets).map(([name, preset]) => [
    name,
    { ...preset, sets: { ...preset.sets, ...ofBalancing(balancerPresets[name]?.sets ?? {}) } },
  ]),
)

/** The keys under `client`. */
export const clientParameters = withPresets(
  {
    latency: times('0s', 'One-way network delay of each call, in addition to that between zones.'),
    ...retry.ownParameters,
    attempts: { ...retry.ownParameters.attempts, default: 1 },
    ...balancing,
    policy: { ...balancing.policy, default: 'round-robin' },
  },
  presets,
)

export type ClientSettings = Resolved<typeof clientParameters>

/** The entries of a map under dotted names. */
export const prefixed = <T, U = T>(
  group: string,
  all: Readonly<Record<string, T>>,
  change = (value: T) => value as unknown as U,
): Record<string, U> =>
  Object.fromEntries(Object.entries(all).map(([key, value]) => [`${group}.${key}`, change(value)]))

/** The keys under `client` as parameters of their service. */
export const ofClient: Parameters = prefixed('client', clientParameters as Parameters, (parameter) => ({
  ...parameter,
  ...(parameter.defaultBy && { defaultBy: prefixedDefaults(parameter.defaultBy, 'client.') }),
}))

// This one depends on keys that a client does not have.
const { countsCallerTimeouts: _, ...balancingDependsOn } = ofBalancing(balancer.dependsOn)

export const clientDependsOn: Dependencies = prefixed(
  'client',
  { ...retry.dependsOn, ...balancingDependsOn } as Dependencies,
  (settings = []) => [settings].flat().map((setting) => prefixed('client', setting)),
)
