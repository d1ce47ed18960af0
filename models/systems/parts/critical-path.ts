import type { ProcessBody, Simulation } from '../../../engine/index.ts'
import type { System } from '../../contract/model/description.ts'
import { callsOf } from '../../contract/model/flat-calls.ts'
import { getOrInsert } from '../../contract/values/maps.ts'
import { AbandonableCall } from '../calls/attempt.ts'
import { Copies } from '../calls/copies.ts'
import { hopObservers, withOwnFrame } from '../calls/hops.ts'
import type { Frame, Job } from '../calls/job.ts'
import { poolOf } from '../calls/seen.ts'
import type { Outcome, Service } from '../calls/service.ts'
import { Path, Readdressed } from '../calls/steps.ts'
import { showTo } from './spectator.ts'
import { hashOf, RequestSample, slowestOf, type TimeSpent } from './time-spent.ts'

/** `failed` is all the time in calls that failed or timed out: a part reports its waits only once they are over. */
export const activities = ['work', 'wait', 'throttled', 'failed'] as const

/** Seconds by activity. */
type Times = Record<(typeof activities)[number], number>

/** What a part, the network, a pool or a back-off adds to the mean request, and its share of the latency. */
export interface TimeOnPath extends Times {
  readonly part: string
  readonly share: number
  readonly shareOfSlowest: number
}

const noTimes = (): Times => ({ work: 0, wait: 0, throttled: 0, failed: 0 })

/** A call of a traced request. It ends with its answer, or when its caller stops waiting. */
class Span implements Frame {
  waited = 0
  throttled = 0
  readonly part: string
  private readonly sim: Simulation
  private readonly onlyWaits: boolean
  private readonly calls: Span[] = []
  private readonly since: number
  private until = Infinity
  private hasSucceeded = false

  constructor(sim: Simulation, part: string, onlyWaits: boolean) {
    this.sim = sim
    this.part = part
    this.onlyWaits = onlyWaits
    this.since = sim.now
  }

  *trace<T>(job: Job, call: (job: Job) => ProcessBody<T>): ProcessBody<T> {
    const caller = job.frame as Span | undefined
    const end = (): void => void (this.until = Math.min(this.until, this.sim.now))
    const attempt = job instanceof Readdressed ? job.original : job
    if (attempt instanceof AbandonableCall) attempt.watch(end)
    // Wasted work belongs to no request.
    if (!job.isOver) caller?.calls.push(this)
    job.frame = this
    try {
      const outcome = yield* call(job)
      this.hasSucceeded = outcome === undefined && this.until === Infinity
      return outcome
    } finally {
      end()
      job.frame = caller
    }
  }

  branch<T>(job: Job, call: (job: Job) => ProcessBody<T>): ProcessBody<T> {
    return new Span(this.sim, this.part, true).trace(withOwnFrame(job), call)
  }

  /** Walks back from `end`, always into the call that ended last. Each instant goes to exactly one span. */
  addTo(spent: Map<string, Times>, end: number): void {
    let [cursor, own] = [end, 0]
    const lastFirst = (a: Span, b: Span): number =>
      Math.min(b.until, end) - Math.min(a.until, end) || Number(b.hasSucceeded) - Number(a.hasSucceeded)
    // A call that outlasts a successful caller was not waited for.
    const isWhole = this.hasSucceeded && end === this.until
    for (const call of this.calls.toSorted(lastFirst)) {
      const until = Math.min(call.until, cursor)
      if (until <= call.since || (isWhole && call.until > end)) continue
      call.addTo(spent, until)
      own += cursor - until
      cursor = call.since
    }
    own += cursor - this.since
    if (own === 0) return
    const times = getOrInsert(spent, this.part, noTimes)
    if (this.onlyWaits) times.wait += own
    else if (!isWhole) times.failed += own
    else {
      const waited = Math.min(this.waited, own)
      const throttled = Math.min(this.throttled, waited)
      times.work += own - waited
      times.wait += waited - throttled
      times.throttled += throttled
    }
  }
}

interface TracedRequest {
  readonly hash: number
  readonly latency: number
  readonly spent: ReadonlyMap<string, Times>
}

/** Like `lookAtTime`, but along the critical path of each request, and with the hops between parts. */
export function lookAtCriticalPath(sim: Simulation, from: number, { parts }: System): TimeSpent<TimeOnPath> {
  const sample = new RequestSample<TracedRequest>(from)
  const clients = new Set(Object.keys(parts))
  for (const { to } of Object.values(parts).flatMap(callsOf)) clients.delete(to)

  function* request(job: Job, name: string, next: Service): ProcessBody<Outcome> {
    const [root, since, spent] = [new Span(sim, name, true), sim.now, new Map<string, Times>()]
    const outcome = yield* root.trace(job, (same) => next.call(same))
    if (outcome !== undefined) return outcome
    root.addTo(spent, sim.now)
    sample.add({ hash: hashOf(job.number), latency: sim.now - since, spent })
    return undefined
  }

  function intercept(service: Service, part: string, onlyWaits: boolean): Service {
    const call = service.call.bind(service)
    service.call = (job) => (job.frame === undefined ? call(job) : new Span(sim, part, onlyWaits).trace(job, call))
    return service
  }

  hopObservers.set(sim, (kind, next, name) => {
    if (kind !== 'calls')
      return intercept(next, { network: '(network)', pool: name }[kind as string] ?? `${name} (${kind})`, true)
    if (!clients.has(poolOf(name))) return next
    return new Path(next, (job) => (sample.takes(job) ? request(job, poolOf(name), next) : next.call(job)))
  })
  showTo(sim, {
    parts(made) {
      for (const part of made)
        if (part instanceof Copies) part.forEach((copy: Service) => intercept(copy, part.name, false))
        else if ('call' in part) intercept(part as object as Service, part.name, false)
    },
    // With this, the delay of a fault counts for the part that it strikes.
    fault: () => () => {},
  })
  return sample.summary((requests) => {
    const ofSlowest = meansOf(slowestOf(requests))
    return Array.from(meansOf(requests), ([part, mean]) => ({
      part,
      ...mean,
      shareOfSlowest: ofSlowest.get(part)?.share ?? 0,
    })).toSorted((a, b) => b.share - a.share)
  })
}

function meansOf(requests: readonly TracedRequest[]): Map<string, Times & { share: number }> {
  const total = requests.reduce((sum, { latency }) => sum + latency, 0)
  const means: ReturnType<typeof meansOf> = new Map()
  for (const [part, times] of requests.flatMap(({ spent }) => [...spent])) {
    const mean = getOrInsert(means, part, () => ({ ...noTimes(), share: 0 }))
    for (const key of activities) {
      mean[key] += times[key] / requests.length
      mean.share += times[key] / total
    }
  }
  return means
}
