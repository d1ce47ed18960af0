import type { ProcessBody, Simulation } from '../../../../engine/index.ts'
import { showTo } from '../../model/spectator.ts'
import { Copies } from '../calls/copies.ts'
import { intercept } from '../calls/interceptors.ts'
import type { Frame, Job } from '../calls/job.ts'
import type { Outcome, Service } from '../calls/service.ts'
import { sharedFrames } from '../calls/shared-work.ts'

/** Where the time of requests went, by part. */
export interface TimeOfPart {
  readonly part: string
  /** Calls for each request. */
  readonly visits: number
  /** Seconds of the mean request that it waited there, or was worked on, without what the part called. */
  readonly wait: number
  readonly work: number
  /** Share of the latency, of all requests and of the slowest 1 %. */
  readonly share: number
  readonly shareOfSlowest: number
}

/**
 * Most requests in the sample: enough for a few dozen slow ones. Under overload each holds kilobytes while it waits.
 */
const maxTraced = 4096

/** 2^32. */
const hashRange = 0x1_0000_0000

/** Hashes the number of a request into [0, 2^32), so that the sample does not depend on patterns in their order. */
export const hashOf = (number: number): number => Math.imul(number + 1, 0x9e3779b1) >>> 0

/** A call in progress, and the time spent in the calls that it has made. */
class TracedCall implements Frame {
  waited = 0
  /** Undefined until one of its calls has ended, and after it has been passed on to the caller. */
  spent: Spent | undefined = undefined
  /** Set on the outermost call of a request once it has succeeded. Calls that end later add their times to it. */
  ended: TracedRequest | undefined = undefined
  /** When the calls that it has made began and ended, s. */
  readonly calls: (readonly [since: number, until: number])[] = []
  private readonly since: number

  constructor(since: number) {
    this.since = since
  }

  /** A job that joins shared work under way gets the same part of each of its times. */
  waitedFor({ calls, spent }: TracedCall): void {
    const own = calls.map(([since, until]) => [Math.max(since, this.since), Math.max(until, this.since)] as const)
    const part = covered(own) / covered(calls)
    if (!(part > 0)) return
    for (const call of own) this.calls.push(call)
    this.spent ??= new Map()
    for (const [index, times] of spent ?? [])
      add(this.spent, index, { visits: times.visits, waits: part * times.waits, own: part * times.own })
  }
}

/** What has been spent in one part. */
type PartTimes = Record<'visits' | 'waits' | 'own', number>

/** What a call has spent, by the index of each part that it has reached. */
type Spent = Map<number, PartTimes>

/** A request that has succeeded, with what it has spent in each part. */
interface TracedRequest extends Readonly<Record<keyof PartTimes, Float64Array>> {
  readonly latency: number
  /** See `hashOf`. */
  readonly hash: number
}

/** What has been seen of the requests of a run. */
export interface TimeSpent<Row = TimeOfPart> {
  /** What the table rests on: requests that succeeded and were followed, and whether these are all that succeeded. */
  readonly basis: { readonly requests: number; readonly isAll: boolean }
  /** By part, the one with the largest share first. */
  table(): Row[]
}

/** The successful requests of a run: all of them or, if they are many, a sample by hash, which uses no random number. */
export class RequestSample<Traced extends { readonly hash: number }> {
  private readonly from: number
  private requests: Traced[] = []
  /** Requests with a lower hash are traced. Halved whenever there are too many. */
  private threshold = hashRange
  /** Roughly how many traced requests have begun. */
  private begun = 0

  /** @param from when requests begin to count, s */
  constructor(from: number) {
    this.from = from
  }

  /** Whether to trace a request. One that is not traced at its first call never is, nor is a health check. */
  takes({ number, enteredAt, isProbe }: Job): boolean {
    if (isProbe || hashOf(number) >= this.threshold || enteredAt < this.from) return false
    if (++this.begun <= maxTraced) return true
    this.threshold /= 2
    this.begun /= 2
    this.requests = this.requests.filter(({ hash }) => hash < this.threshold)
    return hashOf(number) < this.threshold
  }

  add(request: Traced): void {
    if (request.hash < this.threshold) this.requests.push(request)
  }

  summary<Row>(rowsOf: (requests: readonly Traced[]) => Row[]): TimeSpent<Row> {
    const basis = () => ({ requests: this.requests.length, isAll: this.threshold === hashRange })
    return {
      get basis() {
        return basis()
      },
      table: () => rowsOf(this.requests),
    }
  }
}

/** The slowest 1 % of some requests. */
export const slowestOf = <T extends { readonly latency: number }>(requests: readonly T[]): T[] =>
  requests.toSorted((a, b) => b.latency - a.latency).slice(0, Math.ceil(requests.length / 100))

/** Seconds in which at least one of some calls lasted. */
function covered(calls: readonly (readonly [since: number, until: number])[]): number {
  let sum = 0
  let end = -Infinity
  for (const [since, until] of calls.toSorted(([a], [b]) => a - b)) {
    sum += Math.max(0, until - Math.max(since, end))
    end = Math.max(end, until)
  }
  return sum
}

/**
 * Traces a sample of requests through the parts of a system.
 * It wraps the `call` of each part, so runs without it pay nothing. Call it before the system is built.
 * @param from when requests begin to count, s
 */
export function lookAtTime(sim: Simulation, from: number): TimeSpent {
  let names: readonly string[] = []
  const sample = new RequestSample<TracedRequest>(from)

  function* trace(job: Job, index: number, call: Service['call']): ProcessBody<Outcome> {
    const caller = job.frame as TracedCall | undefined
    const since = sim.now
    const frame = new TracedCall(since)
    job.frame = frame
    const outcome = yield* call(job)
    const latency = sim.now - since
    const spent = takeSpent(frame, index, latency)
    job.frame = caller
    // Wasted work belongs to no request.
    if (job.isOver) return outcome
    const hash = hashOf(job.number)
    if (caller !== undefined) {
      caller.calls.push([since, sim.now])
      if (caller.ended === undefined) caller.spent = merged(caller.spent, spent)
      else addToRequest(caller.ended, spent)
    } else if (outcome === undefined && since >= from) {
      const zeros = (): Float64Array => new Float64Array(names.length)
      frame.ended = { visits: zeros(), waits: zeros(), own: zeros(), latency, hash }
      addToRequest(frame.ended, spent)
      sample.add(frame.ended)
    }
    return outcome
  }

  function follow(part: Service, index: number): void {
    const isTraced = (job: Job): boolean => job.frame !== undefined || sample.takes(job)
    intercept(part, 'observer', (call) => (job) => (isTraced(job) ? trace(job, index, call) : call(job)))
  }

  sharedFrames.set(sim, () => new TracedCall(sim.now))
  showTo(sim, {
    parts(parts) {
      const called = parts.filter((part) => 'call' in (part instanceof Copies ? part.members[0] : part)) as (
        | Copies
        | Service
      )[]
      names = called.map(({ name }) => name)
      for (const [index, part] of called.entries()) {
        if (part instanceof Copies) part.forEach((copy: Service) => follow(copy, index))
        else follow(part, index)
      }
    },
  })
  return sample.summary((requests) => tableOf(names, requests))
}

/**
 * All that a call has spent, in its own part and behind it.
 * @param lasted with the calls that it has made, s
 */
function takeSpent(frame: TracedCall, index: number, lasted: number): Spent {
  const { spent = new Map<number, PartTimes>(), calls, waited } = frame
  frame.spent = undefined
  // Parallel calls overlap, so scale their times down to the time that they covered.
  const inCalls = covered(calls)
  const sum = calls.reduce((total, [start, stop]) => total + stop - start, 0)
  if (sum > inCalls)
    for (const times of spent.values()) {
      times.waits *= inCalls / sum
      times.own *= inCalls / sum
    }
  // Code can wait for its event loop while another of its calls is open.
  add(spent, index, { visits: 1, waits: Math.min(waited, lasted - inCalls), own: lasted - inCalls })
  return spent
}

function add(spent: Spent, index: number, more: PartTimes): void {
  const times = spent.get(index)
  if (times === undefined) return void spent.set(index, more)
  times.visits += more.visits
  times.waits += more.waits
  times.own += more.own
}

/** The sum of both, which it uses up. The smaller is added to the larger, so that a call in a long chain costs no more than in a short one. */
function merged(one: Spent | undefined, other: Spent): Spent {
  if (one === undefined) return other
  if (one.size < other.size) return merged(other, one)
  for (const [index, times] of other) add(one, index, times)
  return one
}

function addToRequest(request: TracedRequest, spent: Spent): void {
  for (const [index, { visits, waits, own }] of spent) {
    request.visits[index]! += visits
    request.waits[index]! += waits
    request.own[index]! += own
  }
}

function tableOf(names: readonly string[], requests: readonly TracedRequest[]): TimeOfPart[] {
  const slowest = slowestOf(requests)
  const mean = (of: readonly TracedRequest[], what: (one: TracedRequest) => number): number =>
    of.reduce((sum, one) => sum + what(one), 0) / of.length
  const latency = mean(requests, (one) => one.latency)
  const slow = mean(slowest, (one) => one.latency)
  const rows = names.map((part, i) => {
    const ofAll = (key: keyof PartTimes): number => mean(requests, (one) => one[key][i]!)
    const ownTime = ofAll('own')
    const wait = Math.min(ownTime, ofAll('waits'))
    const shareOfSlowest = mean(slowest, (one) => one.own[i]!) / slow
    return { part, visits: ofAll('visits'), wait, work: ownTime - wait, share: ownTime / latency, shareOfSlowest }
  })
  return rows.toSorted((a, b) => b.share - a.share)
}
