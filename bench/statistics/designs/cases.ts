import { erlangWait } from '../../../models/framework/formulas/erlang.ts'

type Levels = Readonly<Record<string, number>>

/** A test problem for `meanwhile best --minimise`: find the cheapest parameter values that meet `until`. */
export interface DesignCase {
  readonly name: string
  /** The text of a study file. */
  readonly study: string
  readonly minimise: string
  readonly until: string
  /** The true value of the objective's metric over its threshold, where a closed form gives it. */
  readonly truth?: (levels: Levels) => number
  /** Present where there are too many designs for a full search. */
  readonly isTooLarge?: true
}

const shop = `
system:
  clients:  { part: open-clients, rate: 200/s, calls: retry }
  retry:    { part: retry, attempts: 3, timeout: 500ms, calls: balancer }
  balancer: { part: balancer, policy: least-loaded, calls: web }
  web:      { part: station, copies: 4, servers: 2, work: exponential(20ms), calls: database }
  database: { part: station, servers: 8, work: "erlang(4, 10ms)" }
run: { warmUp: 5s, horizon: 35s }`

const wait = (rate: number, time: number, servers: number): number => erlangWait(rate, time, servers) ?? Infinity

/**
 * Stations in a row, each M/M/c by Jackson's theorem.
 * @param times mean service times by name, s
 */
function tandem(times: Levels, range: string, threshold: number): Pick<DesignCase, 'study' | 'until' | 'truth'> {
  const names = Object.keys(times)
  const stations = names.map((name) => `  ${name}: { part: station, work: exponential(${times[name]}s) }`)
  const timeAt = (levels: Levels, name: string): number =>
    times[name]! + wait(50, times[name]!, levels[`${name}.servers`]!)
  return {
    study: [
      'system:',
      '  clients: { part: open-clients, rate: 50/s, calls: front }',
      `  front: { part: station, servers: unlimited, work: 0s, calls: [${names.join(', ')}] }`,
      stations.join('\n'),
      `vary: { ${names.map((name) => `${name}.servers: ${range}`).join(', ')} }`,
      'run: { warmUp: 5s, horizon: 65s }',
    ].join('\n'),
    until: `clients.meanLatency <= ${threshold}s`,
    truth: (levels) => names.reduce((sum, name) => sum + timeAt(levels, name), 0) / threshold,
  }
}

export const cases: readonly DesignCase[] = [
  {
    name: 'shop, default ranges',
    study: shop,
    minimise: '2 * web.copies + database.servers',
    until: 'clients.p99Latency <= 200ms',
  },
  {
    name: 'shop, three factors, two constraints',
    study: `${shop}\nvary: { web.copies: 1..8, web.servers: 1..8, database.servers: 1..8 }`,
    minimise: 'web.copies * (2 + web.servers) + 3 * database.servers',
    until: 'clients.p99Latency <= 150ms and clients.success >= 99.9%',
  },
  {
    name: 'closed system',
    study: `
system:
  users:    { part: closed-clients, number: 100, think: exponential(1s), calls: app }
  app:      { part: station, work: exponential(40ms), calls: database }
  database: { part: station, work: "lognormal(25ms, 1)" }
vary: { app.servers: 1..24, database.servers: 1..12 }
run: { warmUp: 5s, horizon: 45s }`,
    minimise: 'app.servers + 4 * database.servers',
    until: 'users.meanLatency <= 90ms',
  },
  {
    name: 'thread pool (a model)',
    study: `
model: threads/thread-pool
title: Cores and threads
fix: { load: open, arrivalRate: 150/s, cpu: exponential(10ms), blocking: exponential(30ms) }
vary: { cores: 1..12, threads: 1..32 }
run: { warmUp: 2s, horizon: 22s }`,
    minimise: '8 * cores + threads',
    until: 'p99Latency <= 200ms',
  },
  {
    name: 'not monotone: threads overwhelm a database',
    study: `
system:
  users:    { part: closed-clients, number: 60, think: exponential(200ms), calls: web }
  web:      { part: station, work: exponential(20ms), calls: database }
  database: { part: station, work: exponential(10ms), crowding: 25% }
vary: { web.servers: 1..32, database.servers: 1..12 }
run: { warmUp: 3s, horizon: 18s }`,
    minimise: 'web.servers + 10 * database.servers',
    until: 'users.throughput >= 160/s',
  },
  {
    name: 'Erlang C, number and speed of servers',
    study: `
model: queueing/mmc
title: Servers
fix: { arrivalRate: 20/s }
vary: { servers: 1..40, serviceRate: 1..4 step 0.25 }
run: { warmUp: 20s, horizon: 420s }`,
    minimise: 'servers * (1 + serviceRate ** 2)',
    until: 'meanWait <= 100ms',
    truth: ({ servers, serviceRate }) => wait(20, 1 / serviceRate!, servers!) / 0.1,
  },
  {
    name: 'Erlang C, one factor',
    study: 'model: queueing/mmc\ntitle: Servers\nfix: { arrivalRate: 20/s }\nrun: { warmUp: 20s, horizon: 420s }',
    minimise: 'servers',
    until: 'meanWait <= 100ms',
    truth: ({ servers }) => wait(20, 1, servers!) / 0.1,
  },
  {
    name: 'three stations',
    minimise: 'a.servers + 2 * b.servers + 3 * c.servers',
    ...tandem({ a: 0.07, b: 0.05, c: 0.03 }, '1..10', 0.2),
  },
  {
    name: 'five stations',
    minimise: 'a.servers + 2 * b.servers + 3 * c.servers + 4 * d.servers + 5 * e.servers',
    isTooLarge: true,
    ...tandem({ a: 0.25, b: 0.15, c: 0.11, d: 0.07, e: 0.05 }, '1..50', 0.8),
  },
]
