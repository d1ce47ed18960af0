import { math } from '../../../engine/index.ts'
import { whereKnown } from '../../algorithms/formulas/where-known.ts'
import { type Communication, pathOf } from './parameters.ts'

/** The closed forms of the metrics. */
export const formulas = whereKnown({
  responseTime,
  communicationTime,
  requestTime,
  queueingTime: (p: Communication) => closedNetwork(p).server - p.service.mean,
  serviceTime: (p: Communication) => (p.operation === 'call' ? p.service.mean : NaN),
  communicationShare: (p: Communication) => communicationTime(p) / responseTime(p),
  /** Little's law over the cycle of a client. */
  throughput: (p: Communication) => p.clients / (responseTime(p) + p.think.mean),
  broadcastTime,
})

const unknown = { bus: NaN, server: NaN }

/**
 * Time from sending a message to its last bit at the far end of a path that is idle, s.
 * Whole messages take H (M / B + d). Packets: the message on the first link and one packet more on each other. Cut
 * through: the message once and its head on each other link. Every packet carries a header.
 * @param bytes size of the message, >= 0
 * @source Kermani and Kleinrock, Virtual Cut-Through, Computer Networks 3 (1979), section 3
 */
function oneWay(p: Communication, bytes: number): number {
  const { bandwidth, latency, hops, mtu } = pathOf(p)
  const { headerBytes, head } = p
  const time = (onWire: number): number => (onWire * 8) / bandwidth
  const whole = time(bytes + headerBytes)
  if (p.switching === 'message') return hops * (whole + latency)
  if (p.switching === 'cut-through') return whole + (hops - 1) * Math.min(whole, time(head)) + hops * latency
  const payload = mtu - headerBytes
  const packets = Math.max(1, Math.ceil(bytes / payload))
  const longest = packets === 1 ? whole : time(mtu)
  return time(bytes + packets * headerBytes) + (hops - 1) * longest + hops * latency
}

/**
 * Mean time that a call spends on the network, s. With its own links a client waits only for transmission and
 * propagation; on a bus it also queues behind others, and the time follows from mean value analysis.
 */
function communicationTime(p: Communication): number {
  if (p.operation !== 'call') return NaN
  return isShared(p) ? closedNetwork(p).bus : meanOneWay(p, p.request) + meanOneWay(p, p.reply)
}

/** Mean time from sending a request to its last bit at the server, s; on a bus half the total, by symmetry. */
function requestTime(p: Communication): number {
  if (p.operation !== 'call') return NaN
  return isShared(p) ? communicationTime(p) / 2 : meanOneWay(p, p.request)
}

/** Mean over the sizes, where the time of the mean is the mean of the times. */
function meanOneWay(p: Communication, mean: number): number {
  const linear =
    p.switching === 'message' || (pathOf(p).hops === 1 && (p.headerBytes === 0 || p.switching !== 'packets'))
  return p.sizes === 'constant' || mean === 0 || linear ? oneWay(p, mean) : NaN
}

/** Mean time from sending a request to the last bit of the reply, s. */
function responseTime(p: Communication): number {
  return communicationTime(p) + closedNetwork(p).server
}

/**
 * Mean times of a call at the bus and at the server, s, by mean value analysis. Exact if each queueing station has the
 * same exponential service time for all visits; a station without a queue may have any distribution. With a bus alone
 * this is the machine-repair model.
 * @source Reiser and Lavenberg, Journal of the ACM 27 (1980); Kleinrock, Queueing Systems vol. 1 (1975), section 3.8
 */
function closedNetwork(p: Communication): { bus: number; server: number } {
  if (p.operation !== 'call') return unknown
  const { bandwidth, latency } = pathOf(p)
  const queuesAtServer = p.servers < p.clients
  if (queuesAtServer && (p.servers > 1 || p.service.name !== 'exponential')) return unknown
  const shared = isShared(p)
  const alike = p.sizes === 'exponential' && p.request === p.reply
  if (shared && !(alike && p.switching === 'message' && p.headerBytes === 0)) return unknown
  const ways = shared ? 2 * latency : communicationTime(p)
  const demand = shared ? (2 * p.request * 8) / bandwidth : 0
  let bus = 0
  let server = 0
  let atBus = 0
  let atServer = 0
  for (let n = 1; n <= p.clients; n++) {
    bus = demand * (1 + atBus)
    server = p.service.mean * (queuesAtServer ? 1 + atServer : 1)
    const rate = n / (p.think.mean + ways + bus + server)
    atBus = rate * bus
    atServer = rate * server
  }
  return { bus: bus + ways, server }
}

function isShared({ medium, clients }: Communication): boolean {
  return medium === 'bus' && clients > 1
}

/**
 * Time at which the last of P processors has received a broadcast, s. Optimal: every informed processor starts a message
 * every max(g, o), which takes L + 2 o; the informed processors are counted, not simulated.
 * @source Culler et al., LogP: Towards a Realistic Model of Parallel Computation, PPoPP 1993, section 4.1.1
 */
function broadcastTime(p: Communication): number {
  if (p.operation !== 'broadcast') return NaN
  const { processors, logpLatency, overhead, gap } = p
  const way = logpLatency + 2 * overhead
  const pace = Math.max(gap, overhead)
  if (processors === 1) return 0
  switch (p.tree) {
    case 'flat':
      return (processors - 2) * pace + way
    case 'chain':
      return (processors - 1) * way
    case 'binomial':
      return lastOfBinomial(processors, way, pace)
    case 'optimal':
      return lastOfOptimal(processors, way, pace)
  }
}

/** Each round doubles the informed set: x is reached in the round of its highest bit, from x without that bit. */
function lastOfBinomial(processors: number, way: number, pace: number): number {
  let last = 0
  for (let x = 1; x < processors; x++) {
    let ones = 0
    let bits = 0
    for (let rest = x; rest > 0; rest >>= 1, bits++) ones += rest & 1
    last = Math.max(last, ones * way + (bits - ones) * pace)
  }
  return last
}

/**
 * A processor informed at t informs others at t + way, t + way + pace, ...: binomial(i + j - 1, j) processors are
 * informed at time i way + j pace.
 */
function lastOfOptimal(processors: number, way: number, pace: number): number {
  if (pace === 0 || way === 0) return way
  // Upper bound: rounds of max(way, pace) that double the informed set, or a chain.
  const limit = Math.min(Math.ceil(math.ln(processors) / math.ln(2)) * Math.max(way, pace), (processors - 1) * way)
  const arrivals: { time: number; count: number }[] = []
  for (let i = 1; i * way <= limit * (1 + 1e-9); i++) {
    let count = 1
    for (let j = 0; i * way + j * pace <= limit * (1 + 1e-9); j++) {
      arrivals.push({ time: i * way + j * pace, count })
      count = (count * (i + j)) / (j + 1)
    }
  }
  arrivals.sort((a, b) => a.time - b.time)
  let known = 1
  for (const { time, count } of arrivals) if ((known += count) >= processors) return time
  return limit
}
