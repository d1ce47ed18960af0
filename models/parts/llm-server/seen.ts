import type { ClosingReport, Counter, Simulation, TimeWeighted } from '../../../engine/index.ts'
import { largest, smallest } from '../../framework/values/extremes.ts'
import type { Responses } from '../../framework/model/declaration.ts'
import { requestMetrics, RequestSeen } from './request-seen.ts'
import type { Scheduler } from './scheduler.ts'

export const metrics = {
  ...requestMetrics,
  tooLong: {
    unit: '1',
    kind: 'share',
    best: 'smallest',
    doc: 'Fraction of requests that failed because they can never fit the context or the KV cache.',
  },
  utilisation: {
    unit: '1',
    kind: 'utilisation',
    best: 'none',
    doc: 'Time-average fraction in use of the tightest limit: sequences, tokens of a step, or KV cache; 1 while a limit keeps requests waiting.',
  },
  busiest: {
    unit: '1',
    kind: 'utilisation',
    best: 'none',
    doc: 'Utilisation of the busiest copy (instance) of the server.',
  },
  batchSize: {
    unit: 'sequences',
    best: 'none',
    doc: 'Time-average number of running requests in one copy of the server.',
  },
  queueLength: {
    unit: 'requests',
    best: 'smallest',
    doc: 'Time-average number of waiting requests, preempted ones included.',
  },
  cacheUsage: {
    unit: '1',
    kind: 'share',
    best: 'none',
    doc: 'Time-average fraction of the KV cache that running requests hold.',
  },
} as const

/** The state of one copy over time. */
export class Levels {
  /** 1 until it has been removed and has finished its requests. */
  readonly present: TimeWeighted
  /** The fraction in use of its tightest limit, which is reported as `utilisation`. */
  readonly load: TimeWeighted
  readonly running: TimeWeighted
  readonly waiting: TimeWeighted
  readonly cacheUsage: TimeWeighted

  constructor(sim: Simulation, name: string) {
    this.present = sim.timeWeighted(`${name}.present`, 1)
    this.load = sim.timeWeighted(`${name}.load`)
    this.running = sim.timeWeighted(`${name}.running`)
    this.waiting = sim.timeWeighted(`${name}.waiting`)
    this.cacheUsage = sim.timeWeighted(`${name}.cacheUsage`)
  }
}

/** The statistics of an LLM server, or of all its copies together. */
export class ServerSeen extends RequestSeen implements Responses<typeof metrics> {
  /** Each copy adds itself to this list and its scheduler to the next. */
  readonly members: Levels[] = []
  readonly queues: Pick<Scheduler, 'queued'>[] = []
  /** Requests that can never fit the context or the KV cache. */
  readonly unfit: Counter
  private readonly sim: Simulation
  private since: number

  constructor(sim: Simulation, name: string) {
    super(sim, name)
    this.sim = sim
    this.since = sim.now
    sim.onWarmUpEnd(() => (this.since = sim.now))
    this.unfit = sim.counter(`${name}.tooLong`)
    sim.inspected(this)
  }

  /** Reports the requests that are still waiting at the end of the run. */
  inspect({ censored }: ClosingReport): void {
    const since = this.queues.flatMap(({ queued }) => queued.map(({ queuedAt }) => queuedAt))
    if (since.length === 0) return
    const { name: statistic, count: observed } = this.wait.tally
    censored.push({ statistic, waiting: since.length, observed, longest: this.sim.now - smallest(since) })
  }

  get tooLong(): number {
    return this.unfit.count / this.ended.count
  }

  get utilisation(): number {
    return this.integral('load') / this.integral('present')
  }

  get busiest(): number {
    const seen = this.members.filter(({ present }) => present.averagedIntegral > 0)
    return seen.length === 0
      ? NaN
      : largest(seen.map(({ load, present }) => load.averagedIntegral / present.averagedIntegral))
  }

  get batchSize(): number {
    return this.integral('running') / this.integral('present')
  }

  get queueLength(): number {
    return this.integral('waiting') / (this.sim.now - this.since)
  }

  get cacheUsage(): number {
    return this.integral('cacheUsage') / this.integral('present')
  }

  private integral(level: keyof Levels): number {
    return this.members.reduce((sum, member) => sum + member[level].averagedIntegral, 0)
  }
}
