// A random load, its work and a fault, as a study of each main model and of two systems. No study states a window.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { RandomStream } from '../../../engine/index.ts'
import { range } from '../hosts/setting.ts'

export const stoppingLoads = ['log', 'batch', 'stops'] as const
const loads = [...stoppingLoads, 'log', 'constant', 'closed', 'cycle', 'spike'] as const

/** The mean rate of requests, 1/s. It is low, so that a default window has few of them. */
export const rate = 2

/** Times are in seconds. */
export interface Setting {
  readonly load: (typeof loads)[number]
  /** The length of a load that stops, and the period of what repeats. */
  readonly span: number
  /** When the peak and the fault begin, as a share of the span. */
  readonly phase: number
  /** The arrivals of a log, as shares of the span. */
  readonly arrivals: readonly number[]
  readonly requestsPerVisit: number
  readonly think: number
  readonly servers: number
  /** The mean service time. */
  readonly work: number
  readonly isWorkRandom: boolean
  readonly fault?: { readonly kind: 'pause' | 'partition' | 'crash'; readonly lasts: 'once' | 'recurs' | 'for ever' }
  /** Chooses among the modes of a subject. */
  readonly isVariant: boolean
  /** If present, each request also spends this time at a station without a limit. */
  readonly delay?: number
  /** If present, a log gives the service time of each request. */
  readonly works?: readonly number[]
  /** Further parts of a system, which have nothing to do with the others. */
  readonly bystanders?: object
}

export const stops = ({ load }: Setting): boolean => stoppingLoads.some((stopping) => stopping === load)
export const isLogged = ({ load }: Setting): boolean => load === 'log' || load === 'batch'

export function randomSetting(random: RandomStream): Setting {
  const load = random.pick(loads)
  const span = 20 * random.integer(2, 10)
  const servers = random.pick([1, 2, 4])
  const offered = random.pick([0.2, 0.4, 0.6, ...(stoppingLoads.some((stopping) => stopping === load) ? [1.5] : [])])
  const requestsPerVisit = load === 'closed' ? 1 : random.pick([1, 1, 4])
  const kind = random.pick(['pause', 'partition', 'crash'] as const)
  const lasts = random.pick(['once', 'recurs', 'for ever'] as const)
  const times = range((rate * span) / requestsPerVisit).map(() => random.uniform(0, 1))
  return {
    load,
    span,
    phase: random.integer(1, 7) / 10,
    arrivals: times.toSorted((a, b) => a - b).map((time, i) => (load === 'batch' || i === 0 ? 0 : time)),
    requestsPerVisit,
    think: random.pick([1, 15]),
    servers,
    work: (offered * servers) / rate,
    isWorkRandom: random.bernoulli(0.5),
    ...(random.bernoulli(0.4) && { fault: { kind, lasts } }),
    isVariant: random.bernoulli(0.5),
  }
}

/** The values of a setting as a study writes them. */
interface Written {
  readonly arrivalRate: string
  readonly work: string | number
  /** The parameters of the clients of a main model. */
  readonly workload: object
  /** The key `faults`, if the setting has a fault. */
  faultsAt(target: object, later?: number): object
}

export interface Study {
  readonly model?: string
  readonly fix?: Readonly<Record<string, unknown>>
  readonly system?: object
  readonly run?: object
}

export interface Subject {
  readonly name: string
  study(setting: Setting, written: Written): Study
  /** Whether the model has such a load and such a fault. */
  accepts?(setting: Setting): boolean
  /** The name of its `RequestAccount`, and the metrics of that account. */
  readonly account: string
  readonly throughput?: string
  readonly success?: string
  readonly utilisation?: string
  /** Set if it has no servers, and requests have no service time. */
  readonly isPeerToPeer?: true
  /** All times are multiplied by this. */
  readonly timeScale?: number
}

/** @param file where a log is written, without its extension */
export function studyOf(
  { study, timeScale = 1 }: Subject,
  setting: Setting,
  file: [folder: string, name: string],
): Study {
  const { load, phase, requestsPerVisit, think, fault, works } = setting
  const span = setting.span * timeScale
  const visits = rate / requestsPerVisit / timeScale
  const log = `${join(...file)}.csv`
  const rows = setting.arrivals.map((time, i) => `${(time * span).toFixed(3)},${works?.[i] ?? setting.work}`)
  if (isLogged(setting)) writeFileSync(log, ['time (s),work (s)', ...rows].join('\n'))
  const at = Math.round(phase * span)
  const length = span / 10
  const peak = `${visits / 2}/s, ${5.5 * visits}/s at ${at}s, ${visits / 2}/s at ${at + length}s`
  const patterns = {
    stops: `steps(${visits}/s, 0/s at ${span}s)`,
    spike: `steps(${peak})`,
    cycle: `steps(${peak}, repeat at ${span}s)`,
  }
  const arrivalRate = isLogged(setting) ? `trace('${log}' time)` : (Reflect.get(patterns, load) ?? `${visits}/s`)
  const timing = { once: { for: length }, recurs: { for: length, every: span - length }, 'for ever': {} }
  const open = { load: 'open', arrivalRate, ...(requestsPerVisit > 1 && { requestsPerVisit, think }) }
  return study(setting, {
    arrivalRate,
    work: works ? `trace('${log}' work)` : setting.isWorkRandom ? `exponential(${setting.work}s)` : setting.work,
    workload: load === 'closed' ? { load, clients: rate * think, think: `exponential(${think}s)` } : open,
    faultsAt: (target, later = 0) =>
      fault ? { faults: [{ kind: fault.kind, ...target, at: at + later, ...timing[fault.lasts] }] } : {},
  })
}

const ofMainModel = { throughput: 'throughput', success: 'success' }
const onNetwork = (faults: object): object => ('faults' in faults ? { network: { latency: 0.01 }, ...faults } : {})
const fitsPeers = ({ load, requestsPerVisit, fault }: Setting): boolean =>
  load !== 'closed' && requestsPerVisit === 1 && fault?.kind !== 'pause'

const pool: Subject = {
  ...ofMainModel,
  name: 'pool',
  account: 'requests',
  utilisation: 'coreUtilisation',
  accepts: ({ fault }) => fault === undefined,
  study: ({ servers, delay }, { workload, work }) => ({
    model: 'threads/thread-pool',
    fix: { ...workload, cores: servers, threads: delay === undefined ? servers : 1e4, cpu: work, blocking: delay ?? 0 },
  }),
}

const server: Subject = {
  ...ofMainModel,
  name: 'servers',
  account: 'requests',
  utilisation: 'coreUtilisation',
  study({ servers, delay, isVariant }, { workload, work, faultsAt }) {
    const threads = isVariant || delay !== undefined ? { organisation: 'thread-per-request' } : { poolSize: servers }
    const fix = { ...workload, ...threads, cores: servers, cpu: work, blocking: delay ?? 0 }
    return { model: 'servers/organisation', fix, ...onNetwork(faultsAt({ role: 'server' })) }
  },
}

/** The variant loses requests, whose calls then wait for a time-out that is longer than the window. */
const rpc: Subject = {
  ...ofMainModel,
  name: 'rpc',
  account: 'calls',
  study({ servers, delay = 0, isVariant, fault }, { workload, work, faultsAt }) {
    const line = { requestLoss: isVariant ? 0.1 : 0, replyLoss: 0, latency: delay / 2, bandwidth: 'unlimited' }
    const call = { semantics: 'maybe', timeout: isVariant ? 1000 : fault ? 30 : 'unlimited' }
    const fix = { ...workload, ...call, ...(!fault && line), servers, executionTime: work }
    return { model: 'rpc/retries', fix, ...onNetwork(faultsAt({ role: 'server' })) }
  },
}

/** A ring at rest takes a load pattern. Under a constant load, the variant has churn. */
const chord: Subject = {
  ...ofMainModel,
  name: 'chord',
  account: 'lookups',
  isPeerToPeer: true,
  accepts: fitsPeers,
  study({ load, delay = 0, isVariant, fault }, { arrivalRate, work, faultsAt }) {
    const churn = {
      protocol: 'running',
      lifetime: 'exponential(600s)',
      downtime: 'exponential(60s)',
      lookupInterval: 4,
    }
    const lookups = load === 'constant' && isVariant ? churn : { arrivalRate }
    const ring = { nodes: 8, keys: 80, ...(load === 'constant' && { lookups: 400 }) }
    const fix = { ...ring, ...lookups, ...(!fault && { latency: delay || work }) }
    return { model: 'p2p/chord', fix, ...onNetwork(faultsAt({ role: 'nodes', hosts: [1, 2] })) }
  },
}

/** The seed alone has the capacity of the servers of a setting. */
const swarm: Subject = {
  name: 'bittorrent',
  account: 'leechers',
  isPeerToPeer: true,
  timeScale: 200,
  // Without a seed, an endless load leaves thousands of peers that keep asking the tracker: 10 s of CPU time for a run.
  accepts: (setting) =>
    fitsPeers(setting) && (stops(setting) || !setting.isVariant || setting.fault?.lasts !== 'for ever'),
  study({ load, work, servers, isVariant, arrivals }, { arrivalRate, faultsAt }) {
    const crowd =
      load === 'batch' && isVariant ? { leechers: arrivals.length / 4 } : { arrivals: 'poisson', arrivalRate }
    const file = { fileSize: 1e6, pieces: 4, transferUnit: 'piece', seedUpload: (8e6 * servers) / (200 * work) }
    const ofSwarm = { chokeInterval: 300, trackerList: 3, minNeighbours: 2, maxNeighbours: 4 }
    const fix = { ...crowd, ...file, ...(isVariant ? ofSwarm : { distribution: 'client-server' }) }
    return { model: 'p2p/bittorrent', fix, ...onNetwork(faultsAt({ role: 'seeds' })) }
  },
}

/** Clients, a station for the delay, and `next`, which leads to the station `web`. A fault moves with the delay. */
function systemWith(setting: Setting, { arrivalRate, work, faultsAt }: Written, next: string, parts: object): Study {
  const { load, requestsPerVisit, think, servers, delay } = setting
  const open = requestsPerVisit > 1 ? { part: 'sessions', requests: requestsPerVisit, think } : { part: 'open-clients' }
  const closed = { part: 'closed-clients', number: rate * think, think: `exponential(${think}s)` }
  const system = {
    clients: { ...(load === 'closed' ? closed : { ...open, rate: arrivalRate }), calls: delay ? 'wire' : next },
    ...(delay && { wire: { part: 'station', servers: 'unlimited', work: delay, calls: next } }),
    ...parts,
    web: { part: 'station', servers, work },
    ...setting.bystanders,
  }
  return { system, ...faultsAt({ part: 'web' }, delay) }
}

const system: Subject = {
  name: 'system',
  account: 'clients',
  throughput: 'clients.throughput',
  success: 'clients.success',
  utilisation: 'web.utilisation',
  study: (setting, written) =>
    setting.isVariant
      ? systemWith(setting, written, 'balancer', { balancer: { part: 'balancer', calls: 'web' } })
      : systemWith(setting, written, 'web', {}),
}

const messages: Subject = {
  name: 'messages',
  account: 'queue',
  throughput: 'queue.done',
  utilisation: 'web.utilisation',
  study(setting, written) {
    const queue = { part: 'queue', consumers: setting.servers, pause: 60, ...(setting.isVariant && { deliveries: 2 }) }
    return systemWith(setting, written, 'queue', { queue: { ...queue, calls: 'web' } })
  },
}

export const subjects: readonly Subject[] = [pool, server, rpc, chord, swarm, system, messages]
