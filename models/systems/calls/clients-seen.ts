import type { Counter, EndListener, Quantiles, Simulation, Tally } from '../../../engine/index.ts'
import { brokenInvariant } from '../../contract/model/audit.ts'
import { Job } from './job.ts'
import { Occupied, type Outcome } from './service.ts'

/** The metrics of clients of any kind. */
export const clientMetrics = {
  meanLatency: { unit: 's', doc: 'Mean latency of successful requests, from sending to receiving the response.' },
  p99Latency: { unit: 's', doc: '99th percentile of the latency of successful requests.', quantile: 0.99 },
  success: { unit: '1', kind: 'success', doc: 'Fraction of finished requests that succeeded.', best: 'largest' },
  throughput: { unit: '1/s', doc: 'Successful requests per second.', best: 'largest' },
  unfinished: { unit: 'requests', best: 'none', doc: 'Number of requests still in flight at the end of the run.' },
} as const

/** Symptoms of trouble, for clients of any kind. */
export const clientSigns = {
  success: { below: 0.95, says: 'requests fail' },
  meanLatency: { timesUsual: 3, says: 'latency is high' },
} as const

/** Statistics of the requests of clients, each counted when it ends. */
export class ClientsSeen extends Occupied {
  readonly p99Latency: Quantiles
  readonly succeeded: Counter
  /** The same for each class of requests, but for `unfinished`; undefined unless there are several. */
  readonly byClass: ReadonlyMap<string, ClientsSeen> | undefined
  private readonly sim: Simulation
  private readonly latency: Tally
  private readonly ended: Counter

  constructor(sim: Simulation, name: string, classes: readonly string[] = []) {
    super()
    this.sim = sim
    this.latency = sim.tally(`${name}.latency`)
    this.p99Latency = sim.quantiles(`${name}.latency`)
    this.ended = sim.counter(`${name}.ended`)
    this.succeeded = sim.counter(`${name}.succeeded`)
    this.byClass =
      classes.length < 2 ? undefined : new Map(classes.map((one) => [one, new ClientsSeen(sim, `${name}.${one}`)]))
  }

  /** A request has ended. @param kind its class */
  end(enteredAt: number, outcome: Outcome, kind = ''): void {
    this.inside--
    this.count(enteredAt, outcome)
    this.byClass?.get(kind)?.count(enteredAt, outcome)
  }

  private count(enteredAt: number, outcome: Outcome): void {
    this.ended.increment()
    if (outcome !== undefined) return
    const latency = this.sim.now - enteredAt
    this.succeeded.increment()
    this.latency.record(latency)
    this.p99Latency.record(latency)
  }

  /** The clients raise `inside` when they send a request, and `end` lowers it. */
  get unfinished(): number {
    return this.inside
  }

  get meanLatency(): number {
    return this.latency.mean
  }

  get success(): number {
    return this.succeeded.count / this.ended.count
  }

  get throughput(): number {
    return this.succeeded.rate
  }
}

/** A job that reports its end to its clients. */
export class Request extends Job implements EndListener<Outcome> {
  readonly clients: ClientsSeen
  private hasEnded = false

  constructor(number: number, enteredAt: number, clients: ClientsSeen) {
    super(number, enteredAt)
    this.clients = clients
  }

  ended(outcome: Outcome): void {
    if (this.hasEnded) throw brokenInvariant(`Request ${this.number} has ended twice`)
    this.hasEnded = true
    this.clients.end(this.enteredAt, outcome, this.kind)
  }
}
