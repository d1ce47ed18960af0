/**
 * The settings in which the five main models, TCP connections and Raft are compared with real programs.
 * `npm run bench -- real` runs each program in these settings and writes `measured.ts`; `claims.ts` turns the
 * measurements into claims of the models.
 * Values are in base units, because the programs get them as they stand. What a setting leaves out is the default of
 * the program on one side and of the preset on the other.
 * @module
 */
import type { RunLength, Setting } from '../model/claims/claim.ts'

export interface RealSetting {
  readonly name: string
  /** Whether its measurements were kept out of the development of the model. */
  readonly heldOut: boolean
  readonly parameters: Setting
  /** Default: the model of the program. */
  readonly model?: string
  /** Whether it shows a known limit of the model, which a run or the docs state. It is reported, but is no claim. */
  readonly showsLimit?: boolean
  /** Single metrics that miss their aim, as the docs state. */
  readonly misses?: readonly string[]
}

export interface RealProgram {
  readonly product: string
  readonly model: string
  /** The parameters of every setting. */
  readonly common: Setting
  /** The length and the number of runs of the program. */
  readonly run: RunLength & { readonly replications: number }
  /** The metrics that are judged, each with the largest relative difference that is accepted. */
  readonly limits: Readonly<Record<string, number>>
  readonly settings: readonly RealSetting[]
}

/** The first half of the settings served the development. */
const halves = (developed: Record<string, Setting>, heldOut: Record<string, Setting>): RealSetting[] => [
  ...Object.entries(developed).map(([name, parameters]) => ({ name, parameters, heldOut: false })),
  ...Object.entries(heldOut).map(([name, parameters]) => ({ name, parameters, heldOut: true })),
]

const withMisses = (name: string, misses: readonly string[], settings: RealSetting[]): RealSetting[] =>
  settings.map((setting) => (setting.name === name ? { ...setting, misses } : setting))

/** Marks one setting as showing a limit. */
const withLimit = (name: string, settings: RealSetting[]): RealSetting[] =>
  settings.map((setting) => ({ ...setting, showsLimit: setting.name === name }))

/** A file in pieces of so many KiB. libtorrent's blocks have 16 KiB. */
const file = (pieces: number, kibibytes: number): Setting => ({
  pieces,
  fileSize: pieces * kibibytes * 1024,
  blocksPerPiece: kibibytes / 16,
})
const crowd = (leechers: number, upload: number, seedUpload: number): Setting => ({ leechers, upload, seedUpload })
const slow = (slowUpload: number, slowShare = 0.5): Setting => ({ slowShare, slowUpload, slowDownload: 1e9 })
const mainline = { regularSlots: 4, chokeInterval: 10, optimisticRounds: 3, seedChoking: 'fastest' }

const libtorrent: RealProgram = {
  product: 'libtorrent',
  model: 'p2p/bittorrent',
  common: { like: 'libtorrent', download: 1e9, exactShares: true },
  run: { horizon: 900, replications: 12 },
  limits: { meanDownload: 0.1, contributorTime: 0.1, freeRiderTime: 0.1, typicalTime: 0.1, slowTime: 0.1 },
  settings: halves(
    {
      '4 of 20 ride free, 5 slots': { ...file(160, 64), ...crowd(20, 320e3, 800e3), freeRiderShare: 0.2, ...mainline },
      '10 of 20 are slow, 5 slots': { ...file(160, 64), ...crowd(20, 800e3, 800e3), ...slow(160e3), ...mainline },
      '6 of 24 ride free': { ...file(64, 128), ...crowd(24, 320e3, 800e3), freeRiderShare: 0.25 },
      '10 of 20 are slow': { ...file(40, 256), ...crowd(20, 640e3, 1200e3), ...slow(160e3) },
      '6 of 30 ride free': { ...file(40, 256), ...crowd(30, 400e3, 1200e3), freeRiderShare: 0.2 },
      '8 of 16 are slow': { ...file(128, 64), ...crowd(16, 600e3, 960e3), ...slow(200e3) },
      '12 stay, slow seed': { ...file(256, 32), ...crowd(12, 480e3, 320e3), afterDownload: 'stay' },
      '6 of 18 ride free, 4 slots': {
        ...file(64, 128),
        ...crowd(18, 480e3, 640e3),
        freeRiderShare: 1 / 3,
        regularSlots: 3,
      },
    },
    {
      '5 of 25 ride free': { ...file(96, 64), ...crowd(25, 280e3, 720e3), freeRiderShare: 0.2 },
      '8 of 20 ride free, 6 slots': {
        ...file(56, 128),
        ...crowd(20, 560e3, 1000e3),
        freeRiderShare: 0.4,
        regularSlots: 5,
      },
      '3 of 14 ride free, 5 slots': {
        ...file(144, 64),
        ...crowd(14, 400e3, 880e3),
        freeRiderShare: 3 / 14,
        ...mainline,
      },
      '8 of 32 ride free': { ...file(36, 256), ...crowd(32, 480e3, 1600e3), freeRiderShare: 0.25 },
      '12 of 24 are slow': { ...file(80, 128), ...crowd(24, 720e3, 1400e3), ...slow(180e3) },
      '6 of 12 are slow, 4 slots': { ...file(192, 32), ...crowd(12, 480e3, 640e3), ...slow(120e3), regularSlots: 3 },
      '7 of 28 are slow, 5 slots': { ...file(128, 64), ...crowd(28, 440e3, 960e3), ...slow(110e3, 0.25), ...mainline },
      '9 of 18 are slow, all stay': {
        ...file(48, 256),
        ...crowd(18, 960e3, 1200e3),
        ...slow(240e3),
        afterDownload: 'stay',
      },
    },
  ),
}

const daemon = (poolSize: number, backlog: number, arrivalRate: number, blocking: string): Setting => ({
  poolSize,
  backlog,
  arrivalRate,
  blocking,
})
const once = { connectTimeout: 0.7 }
const closedLoop = (poolSize: number, backlog: number, clients: number, think: number, blocking: string): Setting => ({
  poolSize,
  backlog,
  clients,
  think: `exponential(${think})`,
  blocking,
})

const sockets: RealProgram = {
  product: 'Linux sockets',
  model: 'servers/organisation',
  common: { like: 'linux', organisation: 'pool', cpu: 'deterministic(0)' },
  run: { warmUp: 15, horizon: 615, replications: 8 },
  limits: { rejection: 0.1, p99Latency: 0.25, meanLatency: 0.1 },
  settings: halves(
    {
      '1 thread, backlog 1, one SYN': { ...daemon(1, 1, 4, 'deterministic(0.2)'), ...once },
      '2 threads, backlog 3, one SYN': { ...daemon(2, 3, 10, 'exponential(0.2)'), ...once },
      '1 thread, backlog 2': daemon(1, 2, 4, 'deterministic(0.2)'),
      '2 threads, backlog 1': daemon(2, 1, 8, 'deterministic(0.2)'),
      '30 clients, one SYN': { ...closedLoop(2, 4, 30, 0.1, 'exponential(0.2)'), ...once },
      '20 clients': closedLoop(1, 2, 20, 0.01, 'exponential(0.2)'),
      '30 clients, constant service': closedLoop(1, 2, 30, 0.1, 'deterministic(0.2)'),
      'overload, constant service': daemon(1, 2, 6, 'deterministic(0.2)'),
      '25 clients, time-out of 2.5 s': { ...closedLoop(1, 3, 25, 0.3, 'exponential(0.15)'), connectTimeout: 2.5 },
      '40 clients, constant service, time-out of 10 s': {
        ...closedLoop(2, 2, 40, 0.2, 'deterministic(0.5)'),
        connectTimeout: 10,
      },
      '40 clients': closedLoop(2, 3, 40, 0.05, 'exponential(0.5)'),
    },
    {
      '3 threads, backlog 2, one SYN': { ...daemon(3, 2, 19, 'exponential(0.15)'), ...once },
      '1 thread, backlog 5, one SYN': { ...daemon(1, 5, 11, 'deterministic(0.1)'), ...once },
      '4 threads, backlog 4': daemon(4, 4, 11, 'exponential(0.3)'),
      '1 thread, backlog 3': daemon(1, 3, 7.5, 'exponential(0.1)'),
    },
  ),
}

const pool = (coreThreads: number, threads: number, arrivalRate: number, work: number): Setting => ({
  coreThreads,
  threads,
  arrivalRate,
  blocking: `exponential(${work})`,
})

const java: RealProgram = {
  product: 'Java ThreadPoolExecutor',
  model: 'threads/thread-pool',
  common: { like: 'java', load: 'open', cpu: 'deterministic(0)' },
  run: { warmUp: 20, horizon: 620, replications: 8 },
  limits: { meanLatency: 0.05, liveThreads: 0.05 },
  settings: halves(
    {
      '32 core threads that time out': { ...pool(32, 32, 10, 0.6), keepAlive: 2, coreTimeOut: true },
      'cached pool': { ...pool(0, 1000, 10, 0.6), queueLimit: 0, keepAlive: 2 },
      '2 to 10 threads, queue of 5': { ...pool(2, 10, 10, 0.6), queueLimit: 5, keepAlive: 2 },
      '2 to 4 threads, caller runs': { ...pool(2, 4, 10, 0.4), queueLimit: 4, keepAlive: 2, whenFull: 'caller-runs' },
    },
    {
      '4 to 24 threads, queue of 10': { ...pool(4, 24, 20, 0.4), queueLimit: 10, keepAlive: 1 },
      '3 to 12 threads, no queue': { ...pool(3, 12, 15, 0.5), queueLimit: 0, keepAlive: 5 },
      '12 to 16 threads that time out': { ...pool(12, 16, 8, 0.5), queueLimit: 3, keepAlive: 0.5, coreTimeOut: true },
      '2 to 6 threads, oldest dropped': {
        ...pool(2, 6, 12, 0.5),
        queueLimit: 8,
        keepAlive: 3,
        whenFull: 'drop-oldest',
      },
    },
  ),
}

const failing = (errorShare: number, load: Setting = { arrivalRate: 5 }): Setting => ({
  like: 'grpc',
  ...load,
  latency: 0,
  servers: 'unlimited',
  executionTime: 'deterministic(0.1)',
  errorShare,
})
const serial = (clients: number, think: number): Setting => ({
  load: 'closed',
  clients,
  think: `exponential(${think})`,
})
const hedged = (servers: number, errorShare: number, more: number): Setting => ({
  'clients.rate': 5,
  'hedge.like': 'grpc',
  'hedge.more': more,
  // The servers of the bench finish cancelled calls, so `web.calls` counts every attempt.
  'hedge.cancels': 'nothing',
  'web.copies': servers,
  'web.servers': 'unlimited',
  'web.work': 'exponential(1)',
  faults: `[{kind: fail, part: web, share: ${errorShare}, with: 503, at: 0}]`,
})

const grpc: RealProgram = {
  product: 'gRPC (grpc-js)',
  model: 'rpc/retries',
  common: {},
  run: { warmUp: 20, horizon: 420, replications: 6 },
  limits: { transmissions: 0.03, success: 0.03, throughput: 0.05, 'web.calls': 0.03, 'clients.success': 0.03 },
  settings: halves(
    {
      '30 % errors': failing(0.3),
      '15 % errors, throttle': { ...failing(0.15), maxTokens: 10, tokenRatio: 0.1 },
      '90 % errors, 8 attempts': { ...failing(0.9), attempts: 8 },
      'hedging, 2 servers': hedged(2, 0.5, 3),
      '4 clients, 70 % errors, deadline': {
        ...failing(0.7, serial(4, 0.1)),
        attempts: 5,
        backoffBase: 1,
        backoffCap: 10,
        deadline: 2.2,
      },
    },
    {
      '60 % errors, deadline': { ...failing(0.6), attempts: 5, deadline: 0.65 },
      '20 % errors, throttle': { ...failing(0.2), attempts: 3, maxTokens: 20, tokenRatio: 0.25 },
      '75 % errors, 7 attempts': { ...failing(0.75), attempts: 7 },
      'hedging, 3 servers': hedged(3, 0.6, 6),
      '5 clients, 50 % errors, deadline': { ...failing(0.5, serial(5, 0.2)), backoffBase: 0.4, deadline: 0.9 },
      '3 clients, 60 % errors': { ...failing(0.6, serial(3, 0.3)), attempts: 3 },
    },
  ).map((setting) => ('faults' in setting.parameters ? { ...setting, model: 'parts/hedge' } : setting)),
}

const path = (bandwidth: number, rtt: number, objectBytes: number, transfers: number): Setting => ({
  bandwidth,
  rtt,
  objectBytes,
  transfers,
})

const tcp: RealProgram = {
  product: 'Linux TCP',
  model: 'network/tcp-transfer',
  common: { like: 'linux' },
  run: { horizon: Infinity, replications: 6 },
  limits: { latency: 0.15 },
  settings: halves(
    {
      '1 MB, no loss': path(2e6, 0.2, 1e6, 2),
      '2 MB, queue of 25': { ...path(4e6, 0.1, 2e6, 3), queue: 25 },
      '500 kB, 1 % loss': { ...path(2e6, 0.2, 500e3, 30), loss: 0.01 },
      '500 kB, 3 % loss': { ...path(2e6, 0.2, 500e3, 20), loss: 0.03 },
      'two flows of 1 MB': { ...path(2e6, 0.1, 1e6, 4), queue: 20, flows: 2 },
      '6 MB, 1 % loss': { ...path(10e6, 0.1, 6e6, 14), loss: 0.01 },
    },
    {
      '300 kB, no loss': path(4e6, 0.06, 300e3, 4),
      '1 MB, 0.5 % loss': { ...path(3e6, 0.08, 1e6, 20), loss: 0.005 },
      '400 kB, 2 % loss': { ...path(5e6, 0.05, 400e3, 40), loss: 0.02 },
      '200 kB, 3 % loss': { ...path(1e6, 0.12, 200e3, 40), loss: 0.03 },
      'two flows of 2 MB': { ...path(3e6, 0.06, 2e6, 4), queue: 30, flows: 2 },
      '3 MB, 2 % loss': { ...path(8e6, 0.06, 3e6, 30), loss: 0.02 },
    },
  ),
}

const calls = (arrivalRate: number, requestSize: number, roundTrip: number, packetLoss: number): Setting => ({
  arrivalRate,
  requestSize,
  'network.latency': roundTrip / 2,
  'network.packetLoss': packetLoss,
})

const connection: RealProgram = {
  product: 'Linux TCP connection',
  model: 'bench/calls',
  common: { 'network.transport': 'tcp' },
  run: { warmUp: 3, horizon: 83, replications: 6 },
  limits: { 'call.meanLatency': 0.1, 'call.p99Latency': 0.3 },
  settings: halves(
    {
      '50 calls/s, no loss': calls(50, 100, 0.04, 0),
      '50 calls/s, 1 % loss': calls(50, 100, 0.04, 0.01),
      '50 calls/s, 5 % loss': calls(50, 100, 0.04, 0.05),
      '20 calls/s of 100 kB': calls(20, 100e3, 0.04, 0),
    },
    {
      '10 calls/s, 1 % loss, 100 ms': calls(10, 100, 0.1, 0.01),
      '100 calls/s, 0.5 % loss, 20 ms': calls(100, 100, 0.02, 0.005),
    },
  ),
}

/** So many calls that the congestion window limits them. */
const busy: RealProgram = {
  ...connection,
  run: { warmUp: 5, horizon: 65, replications: 4 },
  settings: withLimit(
    '400 calls/s of 600 B, 0.5 % loss, 60 ms',
    halves(
      {
        '500 calls/s, 1 % loss': calls(500, 100, 0.04, 0.01),
        '200 calls/s, 2 % loss, 100 ms': calls(200, 100, 0.1, 0.02),
        '400 calls/s of 600 B, 0.5 % loss, 60 ms': calls(400, 600, 0.06, 0.005),
      },
      {
        '600 calls/s of 300 B, 1 % loss, 20 ms': calls(600, 300, 0.02, 0.01),
        '150 calls/s of 1 kB, 0.3 % loss, 80 ms': calls(150, 1000, 0.08, 0.003),
      },
    ),
  ),
}

/** Members on a line of sites, each with its own writes and reads. */
const members = (servers: number, linkLatency: number, writeRate: number, readRate: number): Setting => ({
  servers,
  writeRate,
  readRate,
  'network.topology': `line(${servers})`,
  'network.linkLatency': linkLatency,
})
const three = members(3, 0.02, 10, 5)
const five = members(5, 0.01, 5, 3)
const lossy = { 'network.packetLoss': 0.01 }
const ofLeader = (kind: string): Setting => ({
  'network.faults': `[{kind: ${kind}, role: servers, where: leads, every: 3s, for: 3s}]`,
})

const etcd: RealProgram = {
  product: 'etcd',
  model: 'protocols/raft',
  common: { 'network.place': 'in-turn' },
  run: { warmUp: 2, horizon: 80, replications: 4 },
  limits: {
    'write.meanLatencyBySite': 0.1,
    'read.meanLatencyBySite': 0.1,
    'write.p99LatencyBySite': 0.3,
    'read.p99LatencyBySite': 0.3,
    'write.meanOutage': 0.15,
  },
  settings: halves(
    {
      '3 members, no loss': three,
      '3 members, 1 % loss': { ...three, ...lossy },
      '3 members, the leader is killed': { ...three, ...ofLeader('crash') },
      '3 members, the leader pauses': { ...three, ...ofLeader('pause') },
    },
    {
      '5 members, 1 % loss': { ...five, ...lossy },
      '5 members, the leader is killed': { ...five, ...ofLeader('crash') },
    },
  ),
}

/** A round trip of 60 ms. */
const overTcp = { 'network.transport': 'tcp', 'network.latency': 0.03 }
const smallPool = {
  ...overTcp,
  'network.upload': 100e6,
  poolSize: 8,
  backlog: 32,
  blocking: 'deterministic(0.002)',
  requestSize: 100,
}
const oneClient = (replySize: number, think: number, requestsPerConnection: number | 'unlimited'): Setting => ({
  ...smallPool,
  clients: 1,
  replySize,
  think: `deterministic(${think})`,
  requestsPerConnection,
})
const cold = (replySize: number): Setting => oneClient(replySize, 0.5, 1)
/** The think time is shorter than the retransmission time-out, after which the window would shrink. */
const warm = (replySize: number): Setting => oneClient(replySize, 0.1, 'unlimited')
const idle = (replySize: number): Setting => oneClient(replySize, 3, 'unlimited')
const keepsWindow = { 'network.slowStartAfterIdle': false }
/** The one request of a run begins half a second into a partition, and has a round trip of 200 ms. */
const afterLostSyns = (count: number): Setting => ({
  ...oneClient(1000, 20.5, 1),
  requestSize: 100e3,
  'network.latency': 0.1,
  'network.faults': `[{kind: partition, groups: [clients, server], at: 20s, for: ${count}s}]`,
})

const replies: RealProgram = {
  product: 'Linux TCP replies',
  model: 'servers/organisation',
  common: sockets.common,
  run: { warmUp: 10, horizon: 40, replications: 4 },
  limits: { meanLatency: 0.1, p99Latency: 0.25 },
  settings: halves(
    {},
    {
      '10 kB, new connection': cold(10e3),
      '100 kB, new connection': cold(100e3),
      '1 MB, new connection': cold(1e6),
      '10 kB, warm': warm(10e3),
      '100 kB, warm': warm(100e3),
      '1 MB, warm': warm(1e6),
      '10 kB, idle for 3 s': idle(10e3),
      '100 kB, idle for 3 s': idle(100e3),
      '1 MB, idle for 3 s': idle(1e6),
      '100 kB, idle, no slow start after idle': { ...idle(100e3), ...keepsWindow },
      '1 MB, idle, no slow start after idle': { ...idle(1e6), ...keepsWindow },
      'a request of 100 kB after 1 lost SYN': afterLostSyns(1),
      'a request of 100 kB after 2 lost SYNs': afterLostSyns(2),
      '1 MB, new connection, 1 % loss': { ...cold(1e6), ...lossy, clients: 4 },
      'the listener pauses for 2 s': {
        ...smallPool,
        arrivalRate: 50,
        replySize: 1000,
        'network.faults': '[{kind: pause, role: server, at: 15s, for: 2s}]',
      },
    },
  ),
}

const away = (roundTrip: number): Setting => ({ 'network.latency': roundTrip / 2, requestSize: 100, replySize: 100 })

/** The backlog is full so often that many connections are half-open. */
const overflow: RealProgram = {
  ...sockets,
  product: 'Linux backlog',
  limits: { rejection: 0.15, p99Latency: 0.35, meanLatency: 0.15 },
  settings: withMisses(
    '50 clients, backlog 16, time-out of 10 s, 100 ms',
    ['rejection'],
    halves(
      {},
      {
        '14/s, backlog 6, time-out of 6 s': { ...daemon(2, 6, 14, 'exponential(0.2)'), connectTimeout: 6 },
        '60 clients, backlog 8': closedLoop(3, 8, 60, 0.5, 'exponential(0.3)'),
        '20/s, backlog 3, time-out of 3.5 s, 40 ms': {
          ...daemon(1, 3, 20, 'exponential(0.06)'),
          connectTimeout: 3.5,
          ...away(0.04),
        },
        '50 clients, backlog 16, time-out of 10 s, 100 ms': {
          ...closedLoop(2, 16, 50, 0.2, 'deterministic(0.25)'),
          connectTimeout: 10,
          ...away(0.1),
        },
        '14/s, backlog 2, 60 ms': { ...daemon(4, 2, 14, 'exponential(0.24)'), ...away(0.06) },
      },
    ).map((setting) => ('network.latency' in setting.parameters ? { ...setting, model: 'bench/one-host' } : setting)),
  ),
}

const partitioned = (sites: string, at: number, duration: number): Setting => ({
  ...three,
  'network.faults': `[{kind: partition, groups: [${sites}], at: ${at}s, for: ${duration}s}]`,
})

const partition: RealProgram = {
  ...etcd,
  run: { warmUp: 2, horizon: 25, replications: 4 },
  limits: { 'write.meanOutage': 0.15, 'write.successBySite': 0.03 },
  settings: halves(
    {},
    {
      '3 members, all partitioned for 10 s': partitioned('site1, site2, site3', 3, 10),
      'the leader is cut from a follower, no pre-vote': { ...partitioned('site1, site3', 1, 60), preVote: false },
    },
  ),
}

const down = (at: number, duration: number): Setting => ({
  ...overTcp,
  deadline: 30,
  'network.faults': `[{kind: crash, role: server, at: ${at}s, for: ${duration}s}]`,
})
const regular = (think: number): Setting => ({ load: 'closed', clients: 1, think: `deterministic(${think})` })

const restart: RealProgram = {
  product: grpc.product,
  model: grpc.model,
  common: { like: 'grpc', servers: 'unlimited', executionTime: 'deterministic(0.1)' },
  run: { warmUp: 2, horizon: 32, replications: 6 },
  limits: { transmissions: 0.03, success: 0.03, meanLatency: 0.1 },
  settings: withLimit(
    'a restart, 40 calls/s of 2 ms, 20 ms',
    halves(
      {
        'a restart, 1 client': { ...down(4, 5), ...serial(1, 0.1) },
        'a restart, 20 calls/s': { ...down(4, 5), arrivalRate: 20 },
        'a restart during a long call': {
          ...down(8, 3),
          ...regular(1),
          executionTime: 'deterministic(2)',
          deadline: 6,
        },
        'a restart, 40 calls/s of 2 ms, 20 ms': {
          ...down(4, 10),
          arrivalRate: 40,
          executionTime: 'deterministic(0.002)',
          'network.latency': 0.01,
        },
      },
      { 'a restart while the client is idle': { ...down(7, 3), ...regular(5.5) } },
    ),
  ),
}

/** So long that the retransmission time-out reaches the coarse levels of the kernel's timer wheel. */
const silence: RealProgram = {
  ...restart,
  run: { warmUp: 2, horizon: 52, replications: 6 },
  settings: withLimit(
    'a silent crash of 17 s, 10 calls/s, 100 ms',
    halves(
      {},
      {
        'a silent crash of 17 s, 10 calls/s, 100 ms': {
          ...down(4, 17),
          deadline: 60,
          arrivalRate: 10,
          'network.latency': 0.05,
        },
        'a silent crash of 24 s, 25 calls/s of 5 ms, 8 ms': {
          ...down(4, 24),
          deadline: 60,
          arrivalRate: 25,
          executionTime: 'deterministic(0.005)',
          'network.latency': 0.004,
        },
      },
    ),
  ),
}

/** A tenth of the replies cannot cross the uplink of the server within the deadline. */
const someTooLong = (upload: number, small: number, big: number, deadline: number): Setting => ({
  'network.transport': 'tcp',
  'network.latency': 0.005,
  'network.upload': upload,
  arrivalRate: 10,
  executionTime: 'deterministic(0.001)',
  class: 'small 90%, big 10%',
  byClass: JSON.stringify({ small: { replySize: small }, big: { replySize: big } }),
  deadline,
})

const deadline: RealProgram = {
  ...restart,
  run: { warmUp: 2, horizon: 32, replications: 3 },
  limits: { successByClass: 0.03, meanLatencyByClass: 0.1 },
  settings: withLimit(
    'replies of 2 kB and 1 MB, deadline of 0.5 s',
    halves(
      { 'replies of 20 kB and 2 MB, deadline of 0.3 s': someTooLong(10e6, 20e3, 2e6, 0.3) },
      { 'replies of 2 kB and 1 MB, deadline of 0.5 s': someTooLong(4e6, 2e3, 1e6, 0.5) },
    ),
  ),
}

/** The port of the server refuses connections until the warm-up ends. */
const refusing = (seconds: number): Setting => ({
  'retry.like': 'grpc',
  'retry.timeout': 'unlimited',
  'clients.rate': 2,
  'remote.latency': 0,
  'remote.loss': 0,
  'server.work': 'deterministic(0.001)',
  faults: `[{kind: crash, part: server, at: ${32 - seconds}s, for: ${seconds}s}]`,
})

/** The client makes no call from before the outage until this time. */
const idleUntil = (seconds: number): Setting => ({ 'clients.rate': `steps(2/s, 0/s at 1s, 2/s at ${seconds}s)` })

/** A run depends on a few draws of the back-off, so it takes many. */
const reconnect: RealProgram = {
  product: grpc.product,
  model: 'parts/retry',
  common: {},
  run: { warmUp: 32, horizon: 42, replications: 80 },
  limits: { 'clients.success': 0.15 },
  settings: halves(
    { 'the 10 s after an outage of 30 s': refusing(30) },
    {
      'the 10 s after an outage of 10 s': refusing(10),
      'idle throughout an outage of 28 s': {
        ...refusing(28),
        ...idleUntil(32),
        faults: '[{kind: crash, part: server, at: 3s, for: 28s}]',
      },
      'idle until the last 6 s of an outage of 30 s': { ...refusing(30), ...idleUntil(26) },
      'idle throughout an outage of 30 s, 2 servers': { ...refusing(30), ...idleUntil(32), 'server.copies': 2 },
    },
  ).map((setting) => ('server.copies' in setting.parameters ? { ...setting, model: 'bench/balanced' } : setting)),
}

export const realPrograms = {
  libtorrent,
  sockets,
  java,
  grpc,
  tcp,
  connection,
  busy,
  etcd,
  replies,
  overflow,
  partition,
  restart,
  silence,
  deadline,
  reconnect,
}

export type ProgramName = keyof typeof realPrograms
