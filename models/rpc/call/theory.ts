import { type Law, math } from '../../../engine/index.ts'
import { isExponential } from '../../framework/values/durations.ts'
import { terminalThroughput } from '../../algorithms/formulas/terminals.ts'
import { whereKnown } from '../../algorithms/formulas/where-known.ts'
import { costsOf } from './costs.ts'
import type { Settings } from './parameters.ts'

/** The closed forms of the metrics, each undefined where no exact one is known. */
export const formulas = whereKnown({
  throughput,
  meanCall,
  firstCall,
  callerBlocked: (p: Settings) => {
    // A caller makes a round of calls after each think time.
    const round = p.mode === 'future' ? p.slots : 1
    return ((p.callers / throughput(p)) * round - p.think.mean) / round
  },
  payloadRate: (p: Settings) => throughput(p) * ((p.argumentWords + p.resultWords) * p.wordSize * 8),
  wireTime: (p: Settings) => {
    const alone = p.callers === 1 && (p.mode === 'synchronous' || p.slots === 1)
    const { requestWire, replyWire } = costsOf(p)
    return alone || requestWire + replyWire === 0 ? requestWire + replyWire : NaN
  },
  lookups: lookupsPerCall,
  clientBusy: (p: Settings) => {
    const { marshalArguments, copy, unmarshalResults } = costsOf(p)
    const work = p.clientStub.mean + p.serialWork.mean + p.clientReturn.mean
    return throughput(p) * (work + marshalArguments + copy + unmarshalResults)
  },
  serverBusy: (p: Settings) => throughput(p) * serverWork(p),
})

/**
 * Latency of a call that never waits for a CPU, a wire or another thread, s: the sum of its components.
 * @source Birrell and Nelson, ACM TOCS 2(1), 1984, table I; Schroeder and Burrows, ACM TOCS 8(1), 1990, section 3.
 */
function unloadedCall(p: Settings): number {
  const { marshalArguments, copy, requestWire, replyWire, unmarshalResults } = costsOf(p)
  const client = p.clientStub.mean + marshalArguments + copy + p.serialWork.mean
  return client + requestWire + replyWire + 2 * p.latency + serverWork(p) + p.clientReturn.mean + unmarshalResults
}

function serverWork(p: Settings): number {
  return p.serverStub.mean + costsOf(p).serverData + p.procedure.mean
}

/** Round trip of one portmapper look-up, s. */
function lookupTrip(p: Settings): number {
  return 2 * (costsOf(p).emptyWire + p.latency) + p.lookupTime
}

/** The first call of a single caller looks up the port: one extra round trip. Exact only for constant times. */
function firstCall(p: Settings): number {
  if (p.callers > 1 || !isConstantCall(p) || p.serverMoves > 0 || (p.mode !== 'synchronous' && p.slots > 1)) return NaN
  return unloadedCall(p) + (p.binding === 'portmapper' ? lookupTrip(p) : 0)
}

/**
 * Look-ups per call of a single synchronous caller. The port is stale if the server has moved between the arrivals of two
 * requests, and again if it moves between a look-up and the arrival of the request after it: 1 - E[exp(-m gap)] each.
 */
function lookupsPerCall(p: Settings): number {
  if (p.binding === 'static') return 0
  if (p.serverMoves === 0) return p.cached ? 0 : p.mode === 'synchronous' && p.callers === 1 ? 1 : NaN
  if (p.mode !== 'synchronous' || p.callers > 1) return NaN
  const { requestWire, emptyWire } = costsOf(p)
  const current = math.exp(-p.serverMoves * (emptyWire + requestWire + 2 * p.latency))
  // Beyond this, the server moves so fast that fewer than one look-up in a million is still valid.
  if (current < 1e-6) return NaN
  if (!p.cached) return 1 / current
  const laws = [p.think, p.clientStub, p.serialWork, p.serverStub, p.procedure, p.clientReturn]
  const rest = unloadedCall(p) + p.think.mean - laws.reduce((sum, { mean }) => sum + mean, 0)
  const still = laws.reduce((product, law) => product * laplace(law, p.serverMoves), math.exp(-p.serverMoves * rest))
  return (1 - still) / current
}

/** E[exp(-s X)] where it is elementary. */
function laplace(law: Law, s: number): number {
  if (law.variance === 0) return math.exp(-s * law.mean)
  return isExponential(law) ? 1 / (1 + s * law.mean) : NaN
}

function meanCall(p: Settings): number {
  // With one call at a time there is no contention.
  if (p.mode !== 'synchronous') return p.slots === 1 && p.callers === 1 && isStatic(p) ? unloadedCall(p) : NaN
  if (p.callers > 1) return p.callers / throughput(p) - p.think.mean
  const lookups = lookupsPerCall(p)
  const { requestWire, emptyWire } = costsOf(p)
  const rejections = p.cached ? lookups : Math.max(0, lookups - 1)
  const rejected = requestWire + emptyWire + 2 * p.latency
  return unloadedCall(p) + (p.binding === 'static' ? 0 : lookups * lookupTrip(p) + rejections * rejected)
}

function throughput(p: Settings): number {
  if (p.mode === 'synchronous') return p.callers > 1 ? severalCallers(p) : 1 / (p.think.mean + meanCall(p))
  if (p.callers > 1 || !isStatic(p) || !isConstantCall(p) || p.think.variance > 0) return NaN
  // The stub and the outstanding calls must not compete for CPUs, nor requests with replies.
  if (p.clientCpus <= p.slots || (p.medium === 'shared' && p.slots > 1 && costsOf(p).emptyWire > 0)) return NaN
  return p.mode === 'future' ? p.slots / roundOfFutures(p) : windowThroughput(p)
}

/**
 * Calls per second of one asynchronous caller whose times are all constant: limited by itself, by the slowest station or
 * by its window, X = min(1 / (Z + stub), 1 / slowest, w / (r + S)).
 * @source Maximum cycle mean of an event graph: Baccelli, Cohen, Olsder, Quadrat, Synchronization and Linearity (1992),
 * section 2.5.
 */
function windowThroughput(p: Settings): number {
  const { requestWire } = costsOf(p)
  const own = p.think.mean + stub(p) + (p.buffering === 'user' ? p.serialWork.mean + requestWire : 0)
  return Math.min(1 / own, 1 / slowestStation(p), p.slots / unloadedCall(p))
}

/** Duration of a batch of futures, s: until the last call returns or the overlapped computation ends. */
function roundOfFutures(p: Settings): number {
  // Calls that overtake one another at several processors would need a schedule of their own.
  if (p.serverCpus > 1 && p.serverCpus < p.slots) return NaN
  const calls = unloadedCall(p) + (p.slots - 1) * Math.max(stub(p), slowestStation(p))
  return Math.max(p.slots * stub(p) + p.think.mean, calls)
}

/** Time that the caller itself spends issuing a call, s. */
function stub(p: Settings): number {
  const { marshalArguments, copy } = costsOf(p)
  return p.clientStub.mean + marshalArguments + copy
}

/** Service time per call at the bottleneck station, s. */
function slowestStation(p: Settings): number {
  const { requestWire, replyWire } = costsOf(p)
  return Math.max(p.serialWork.mean, requestWire, replyWire, serverWork(p) / p.serverCpus)
}

/**
 * Throughput of several synchronous callers that contend for one station with exponential service: a closed terminal
 * system. Without contention, the sum of their rates; NaN with contention at more than one station.
 * @source Machine repair: Kleinrock, Queueing Systems vol. 1 (1975), section 3.8.
 */
function severalCallers(p: Settings): number {
  if (!isStatic(p)) return NaN
  const { callers } = p
  const cycle = p.think.mean + unloadedCall(p)
  const serial = p.serialWork.mean > 0
  const atServer = callers > p.serverCpus && serverWork(p) > 0
  if (meetElsewhere(p) || (serial && atServer)) return NaN
  const terminals = (law: Law, servers: number): number =>
    isExponential(law)
      ? terminalThroughput({ population: callers, delay: cycle - law.mean, service: law.mean, servers })
      : NaN
  if (serial) return terminals(p.serialWork, 1)
  if (!atServer) return callers / cycle
  return costsOf(p).serverData === 0 && p.serverStub.mean === 0 ? terminals(p.procedure, p.serverCpus) : NaN
}

/** Whether several callers queue for the wires or for the processors of the client. */
function meetElsewhere(p: Settings): boolean {
  const { requestWire, replyWire, marshalArguments, unmarshalResults } = costsOf(p)
  const work = p.clientStub.mean + p.clientReturn.mean + p.serialWork.mean + marshalArguments + unmarshalResults
  return requestWire + replyWire > 0 || (p.callers > p.clientCpus && work > 0)
}

/** Whether calls need no look-up of the port in the long run. */
function isStatic(p: Settings): boolean {
  return p.binding === 'static' || (p.cached && p.serverMoves === 0)
}

function isConstantCall(p: Settings): boolean {
  return [p.clientStub, p.serialWork, p.serverStub, p.procedure, p.clientReturn].every(({ variance }) => variance === 0)
}
