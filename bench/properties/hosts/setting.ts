// The network and the faults of a case. The check chooses every site and time itself, so it knows them without asking a run.
import type { RandomStream } from '../../../engine/index.ts'

export const levels = ['latency', 'flows', 'packets'] as const
const sites = ['site1', 'site2', 'site3']

export type FaultKind = 'crash' | 'pause' | 'slow' | 'partition' | 'link' | 'delay'

export interface Fault {
  readonly kind: FaultKind
  readonly at: number
  readonly until: number
  /** The hosts that crash, pause or slow down, by names such as `server[0]`. */
  readonly hosts: readonly string[]
  /** Whether they answer calls with resets while they are down. */
  readonly resets?: boolean
  /** Its entry in a study. */
  readonly written: object
}

export interface Setting {
  readonly level: (typeof levels)[number]
  readonly transport: 'datagrams' | 'tcp'
  /** Upload bandwidth of every host, bit/s. Downlinks and the links between sites have no limit. */
  readonly upload: number
  readonly linkLatency: number
  readonly accessLatency: number
  /** By role, the site of each host. */
  readonly place: Readonly<Record<string, readonly string[]>>
  readonly faults: readonly Fault[]
  /** When nothing should be left of them, s. They end by 1.8 s, and TCP goes on within 2 s more. */
  readonly settled: number
}

/** A run goes on for 3 s in which operations are counted, and for 0.5 s in which the last of them end. */
export const lastCounted = ({ settled }: Setting): number => settled + 3
export const horizonOf = (setting: Setting): number => lastCounted(setting) + 0.5

export const range = (length: number): number[] => Array.from({ length }, (_, i) => i)

/**
 * A ring of three sites, without faults.
 * @param roles the number of hosts of each
 * @param traffic the most that a host sends in calm, B/s. It takes a tenth to a fifth of the uplink
 */
export function randomSetting(random: RandomStream, roles: Record<string, number>, traffic: number): Setting {
  const place = Object.entries(roles).map(([role, count]) => [role, range(count).map(() => random.pick(sites))])
  return {
    level: random.pick(levels),
    upload: 8 * traffic * random.integer(5, 10),
    linkLatency: random.uniform(0.005, 0.02),
    accessLatency: random.uniform(0.001, 0.005),
    place: Object.fromEntries(place),
    transport: random.pick(['datagrams', 'tcp'] as const),
    faults: [],
    settled: 4.5,
  }
}

/** What a subject takes. */
export interface Faultable {
  readonly kinds: readonly FaultKind[]
  /** The roles that faults strike. */
  readonly roles: readonly string[]
  readonly isSystem?: boolean
  /** Whether its hosts send resets while they are down. */
  readonly resets?: boolean
  /** A getter that is true of the first node of each role. */
  readonly where?: string
}

/** Adds one or two faults of different kinds, which may overlap. Every other case has a crash, if the subject takes one. */
export function withFaults(random: RandomStream, setting: Setting, subject: Faultable): Setting {
  const first = subject.kinds.includes('crash') && random.bernoulli(0.5) ? 'crash' : random.pick(subject.kinds)
  const kinds = new Set(random.bernoulli(0.5) ? [first] : [first, random.pick(subject.kinds)])
  const faults = [...kinds].map((kind) => randomFault(random, kind, setting, subject))
  return { ...setting, faults: faults.map((fault) => withoutDeadNodes(fault, faults)) }
}

/** A host that is down has no node, so `where` does not choose it. */
function withoutDeadNodes(fault: Fault, all: readonly Fault[]): Fault {
  if (!('where' in fault.written)) return fault
  const crashes = all.filter(({ kind, at, until }) => kind === 'crash' && at < fault.at && fault.at < until)
  return { ...fault, hosts: fault.hosts.filter((host) => !crashes.some(({ hosts }) => hosts.includes(host))) }
}

function randomFault(random: RandomStream, kind: FaultKind, setting: Setting, subject: Faultable): Fault {
  const at = random.uniform(0.5, 1)
  const length = random.uniform(0.1, 0.8)
  const role = random.pick(subject.roles)
  const { indices, choice } = randomHosts(random, role, setting.place[role]!, subject)
  const site = random.pick(setting.place[role]!)
  const silent = subject.isSystem === true && random.bernoulli(0.3)
  const fields = {
    crash: { ...choice, ...(silent && { silent }) },
    pause: choice,
    slow: { ...choice, by: 3 },
    partition: random.bernoulli(0.7) ? { groups: [site, 'rest'] } : { role, sites: [site] },
    link: { between: sites.filter((other) => other !== site) },
    delay: { sites: [site], by: 0.1 },
  }
  return {
    kind,
    at,
    until: at + length,
    hosts: ['crash', 'pause', 'slow'].includes(kind) ? indices.map((index) => `${role}[${index}]`) : [],
    resets: kind === 'crash' && subject.resets === true && !silent,
    written: { kind, ...fields[kind], at, for: length },
  }
}

/** Some hosts of a role, and one of the ways in which a study chooses them. */
function randomHosts(
  random: RandomStream,
  role: string,
  placed: readonly string[],
  { isSystem, where }: Faultable,
): { indices: number[]; choice: object } {
  const all = range(placed.length)
  const index = random.pick(all)
  const atSite = all.filter((other) => placed[other] === placed[index])
  return random.pick([
    { indices: [index], choice: { role, hosts: [index] } },
    { indices: atSite, choice: { role, sites: [placed[index]] } },
    { indices: atSite, choice: { role, sites: [placed[index]], pick: '100%' } },
    ...(isSystem ? [{ indices: [index], choice: { part: `${role}.${index + 1}` } }] : []),
    ...(where === undefined ? [] : [{ indices: [0], choice: { role, where } }]),
  ])
}

/** The keys `network` and `faults` of a study. Queues are so long that only faults drop messages. */
export function keysOf({ faults, settled: _settled, ...network }: Setting, more: object = {}): object {
  return {
    network: { topology: 'ring(3)', ...network, ...(network.level === 'packets' && { queue: 100_000 }), ...more },
    ...(faults.length > 0 && { faults: faults.map(({ written }) => written) }),
  }
}

export const roleOf = (host: string): string => host.slice(0, host.indexOf('['))
export const indexOf = (host: string): number => Number(host.slice(host.indexOf('[') + 1, -1))

/** The least latency between two hosts, s. No fault shortens it. */
export function distance({ place, accessLatency, linkLatency }: Setting, from: string, to: string): number {
  const [a, b] = [from, to].map((host) => place[roleOf(host)]![indexOf(host)])
  return 2 * accessLatency + (a === b ? 0 : linkLatency)
}
