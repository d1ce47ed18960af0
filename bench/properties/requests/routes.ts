// Seven ways to state the same queue to the simulator.
import { arrivals, type Once, Resource, type Simulation } from '../../../engine/index.ts'
import { Aborted, Node, nodes, TimedOut } from '../../../models/framework/protocols/index.ts'
import { defineModel } from '../../../models/framework/index.ts'
import { CLASSES, drawWork, exponential, type Queue } from './questions.ts'
import type { QueueTruth } from './truth.ts'

export type Transport = 'datagrams' | 'tcp'

export interface Statement {
  readonly study: object
  /** The model's names for them. It may report the share of failures in place of `success`. */
  readonly metrics: Readonly<Record<keyof QueueTruth, string>>
  readonly reportsFailures?: boolean
  /** The factor on all times of the queue. */
  readonly stretch?: number
}

/** Each gives undefined for a queue that it cannot state. */
export const queueRoutes = { queueing, pool, organisation, rpc, system, protocol, process: processes }

/** The default runs of `queueing/*` are 25 to 45 times as long as the others. */
const QUEUEING_STRETCH = 20
const SERVER_METRICS = { mean: 'meanLatency', p99: 'p99Latency', throughput: 'throughput', success: 'rejection' }
const USER_MODEL = {
  title: 'A queue',
  source: 'our own',
  parameters: {},
  run: { warmUp: 20, horizon: 220, replications: 10 },
}

const limit = (value: number) => (value === Infinity ? 'unlimited' : value)
const thinkOf = (queue: Queue) => `exponential(${queue.think}s)`
const clientMetrics = (prefix = '') => ({
  mean: `${prefix}meanLatency`,
  p99: `${prefix}p99Latency`,
  throughput: `${prefix}throughput`,
  success: `${prefix}success`,
})

function workOf({ meanWork, cv }: Queue, stretch = 1): string {
  const mean = `${meanWork * stretch}s`
  if (cv === 0) return `deterministic(${mean})`
  return cv === 1 ? `exponential(${mean})` : `lognormal(${mean}, ${cv})`
}

/** The routes that can state classes and bursts. */
export const withWorkloads = ['pool', 'organisation', 'rpc']

function rateOf({ rate, burstTime }: Queue): number | string {
  return burstTime === undefined ? rate : `bursts(${rate / 2}/s, ${1.5 * rate}/s, ${burstTime}s, ${burstTime}s)`
}

/** The work of a main model, under its key. */
function workUnder(key: string, queue: Queue): object {
  if (!queue.hasClasses) return { [key]: workOf(queue) }
  const classes = Object.entries(CLASSES)
  return {
    class: classes.map(([name, { share }]) => `${name} ${100 * share}%`).join(', '),
    ...Object.fromEntries(
      classes.map(([name, { mean }]) => [`${name}.${key}`, `exponential(${mean * queue.meanWork}s)`]),
    ),
  }
}

function queueing(queue: Queue): Statement | undefined {
  const { servers, queueLimit } = queue
  if (queue.clients > 0 || queue.latency > 0 || queue.timeout < Infinity) return undefined
  const stretch = QUEUEING_STRETCH
  const service = workOf(queue, stretch)
  const by = (model: string, fix: object): Statement => ({
    study: { model: `queueing/${model}`, fix: { arrivalRate: queue.rate / stretch, ...fix } },
    metrics: { mean: 'meanTimeInSystem', p99: 'p99TimeInSystem', throughput: 'throughput', success: 'blocking' },
    reportsFailures: true,
    stretch,
  })
  if (queueLimit === Infinity && queue.cv === 1)
    return by('mmc', { servers, serviceRate: 1 / queue.meanWork / stretch })
  if (queueLimit === Infinity && servers === 1) return by('mg1', { service })
  return by('mmck', { servers, service, queueLimit: limit(queueLimit) })
}

function pool(queue: Queue): Statement | undefined {
  const { servers, clients, queueLimit } = queue
  if (queue.latency > 0 || queue.timeout < Infinity) return undefined
  const load = clients > 0 ? { clients, think: thinkOf(queue) } : { load: 'open', arrivalRate: rateOf(queue) }
  const server = {
    threads: servers,
    cores: servers,
    ...workUnder('cpu', queue),
    blocking: 0,
    queueLimit: limit(queueLimit),
  }
  const study = { model: 'threads/thread-pool', fix: { ...load, ...server } }
  return { study, metrics: SERVER_METRICS, reportsFailures: true }
}

function organisation(queue: Queue, transport: Transport): Statement | undefined {
  const { servers, clients, queueLimit, latency } = queue
  if (queue.timeout < Infinity) return undefined
  const load = clients > 0 ? { clients, think: thinkOf(queue) } : { arrivalRate: rateOf(queue) }
  const server = {
    poolSize: servers,
    cores: servers,
    ...workUnder('cpu', queue),
    blocking: 0,
    backlog: limit(queueLimit),
  }
  // Each request has a connection of its own, whose handshake is a second round trip.
  const network = latency > 0 && { network: { latency: transport === 'tcp' ? latency / 2 : latency, transport } }
  const study = { model: 'servers/organisation', fix: { ...load, ...server }, ...network }
  return { study, metrics: SERVER_METRICS, reportsFailures: true }
}

function rpc(queue: Queue, transport: Transport): Statement | undefined {
  const { servers, clients, latency, loss } = queue
  if (queue.queueLimit < Infinity) return undefined
  const load = clients > 0 ? { load: 'closed', clients, think: thinkOf(queue) } : { arrivalRate: rateOf(queue) }
  const call = { semantics: 'maybe', timeout: limit(queue.timeout) }
  const link = transport === 'datagrams' && { latency, bandwidth: 'unlimited', requestLoss: loss, replyLoss: loss }
  const network = transport === 'tcp' && { network: { latency, transport } }
  const fix = { ...load, ...call, ...link, servers, ...workUnder('executionTime', queue) }
  const study = { model: 'rpc/retries', fix, ...network }
  return { study, metrics: clientMetrics() }
}

function system(queue: Queue): Statement {
  const { servers, clients, rate, latency, loss, timeout } = queue
  const load =
    clients > 0 ? { part: 'closed-clients', number: clients, think: thinkOf(queue) } : { part: 'open-clients', rate }
  // The caller must learn of a loss by its time-out, not by a broken connection.
  const losses = loss > 0 && { loss, brokenAfter: Math.max(60, timeout + 1) }
  const callee = latency > 0 || loss > 0 ? 'link' : 'server'
  const parts = {
    clients: { ...load, calls: timeout < Infinity ? 'retry' : callee },
    ...(timeout < Infinity && { retry: { part: 'retry', attempts: 1, timeout, calls: callee } }),
    ...(callee === 'link' && { link: { part: 'remote', latency, ...losses, calls: 'server' } }),
    server: { part: 'station', servers, work: workOf(queue), queueLimit: limit(queue.queueLimit) },
  }
  return { study: { system: parts }, metrics: clientMetrics('clients.') }
}

function protocol(queue: Queue, transport: Transport): Statement {
  const { servers, clients, latency, loss } = queue
  const model = defineModel({
    ...USER_MODEL,
    name: 'my/protocol',
    network: { roles: { client: Math.max(1, clients), server: 1 } },
    operations: { ask: 'A request.' },
    build(sim, _, network) {
      const stream = sim.stream('work')
      const random = () => stream.uniform01()
      const fitsProcessor = servers === 1 && queue.queueLimit === Infinity
      const visit = fitsProcessor ? undefined : station(sim, queue, random)
      class Server extends Node {
        *serve() {
          if (visit) return yield* visit()
          yield* this.work(drawWork(random, queue))
          return true
        }
      }
      const [server] = nodes(network, 'server', Server)
      class Client extends Node {
        *#ask() {
          const isServed = yield* this.call(server!, 'serve')
          if (!isServed) throw new Aborted()
        }
        override *start() {
          if (clients > 0) yield* this.#closedLoop()
          else this.arrivals(queue.rate, () => this.operation('ask', this.#ask()))
        }
        *#closedLoop() {
          for (;;) {
            yield* sim.delay(exponential(random, queue.think))
            try {
              yield* this.operation('ask', this.#ask())
            } catch (error) {
              if (!(error instanceof TimedOut || error instanceof Aborted)) throw error
            }
          }
        }
      }
      nodes(network, 'client', Client)
    },
  })
  const network = { latency, loss, timeout: limit(queue.timeout), transport }
  return { study: { model, network }, metrics: clientMetrics('ask.') }
}

function processes(queue: Queue): Statement {
  const { clients, rate, latency, loss, timeout } = queue
  const model = defineModel({
    ...USER_MODEL,
    name: 'my/process',
    metrics: {
      meanLatency: { unit: 's', doc: 'Mean latency.' },
      p99Latency: { unit: 's', quantile: 0.99, doc: '99th percentile of the latency.' },
      throughput: { unit: '1/s', doc: 'Rate of successful requests.' },
      success: { unit: '1', kind: 'success', doc: 'Share of requests that succeed.' },
    },
    build(sim) {
      const stream = sim.stream('work')
      const random = () => stream.uniform01()
      const visit = station(sim, queue, random)
      const meanLatency = sim.tally('latency')
      const p99Latency = sim.quantiles('latencies')
      const throughput = sim.counter('successes')
      const success = sim.tally('success')
      function* roundTrip(reply?: Once<boolean>) {
        if (random() < loss) return false
        if (latency > 0) yield* sim.delay(latency)
        const isServed = yield* visit()
        if (latency > 0) yield* sim.delay(latency)
        if (random() >= loss) reply?.succeed(isServed)
        return isServed
      }
      function* roundTripWithTimeout() {
        const reply = sim.once<boolean>()
        sim.spawn(roundTrip(reply))
        return (yield* sim.within(timeout, reply)) === true
      }
      function* ask() {
        const start = sim.now
        const succeeded = yield* timeout < Infinity ? roundTripWithTimeout() : roundTrip()
        success.record(Number(succeeded))
        if (!succeeded) return
        meanLatency.record(sim.now - start)
        p99Latency.record(sim.now - start)
        throughput.increment()
      }
      function* closedLoop() {
        for (;;) {
          yield* sim.delay(exponential(random, queue.think))
          yield* ask()
        }
      }
      for (let i = 0; i < clients; i++) sim.spawn(closedLoop())
      if (clients === 0) arrivals(sim, { rate, stream: sim.stream('arrivals') }, () => sim.spawn(ask()))
      return () => ({ meanLatency, p99Latency, throughput, success })
    },
  })
  return { study: { model }, metrics: clientMetrics() }
}

/** The servers as a resource. A visit returns whether it was served. */
function station(sim: Simulation, queue: Queue, random: () => number) {
  const servers = new Resource(sim, { name: 'servers', capacity: queue.servers })
  return function* visit() {
    if (servers.inUse + servers.queueLength >= queue.servers + queue.queueLimit) return false
    yield* servers.serve(drawWork(random, queue))
    return true
  }
}
