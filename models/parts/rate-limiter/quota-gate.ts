import type { ProcessBody, Simulation } from '../../../engine/index.ts'
import type { Job } from '../../systems/calls/job.ts'
import type { Failure, Outcome, Service } from '../../systems/calls/service.ts'
import type { Settings } from './parameters.ts'
import { PerKey } from './per-key.ts'
import { QuotaQueue } from './quota-queue.ts'
import {
  type Charge,
  estimate,
  oneRequest,
  Quota,
  quotaLimits,
  quotaParameters,
  settled,
  type Shortage,
} from './quota.ts'
import type { QuotaSeen } from './seen.ts'

/** The calls of one class of requests, as the limiter counts them. */
export interface Caller {
  readonly p: Settings
  /** How long they wait, s. */
  readonly wait: number
}

/** The limiter to which a gate belongs. */
export interface Host<C extends Caller> {
  readonly sim: Simulation
  readonly next: Service
  /** Calls that it holds back. */
  waiting: number
  pass(callers: C, wait: number): void
  /** @param retryAfter time until the call would pass, s */
  refuse(callers: C, retryAfter: number): Failure
}

/** Applies a quota to calls, or one to each key: charges an estimate at admission, and settles it when the call has ended. */
export class QuotaGate<C extends Caller> {
  private readonly host: Host<C>
  private readonly p: Settings
  private readonly seen: QuotaSeen
  private readonly quotas: PerKey<Quota>
  private readonly queues = new WeakMap<Quota, QuotaQueue>()

  constructor(host: Host<C>, p: Settings, seen: QuotaSeen) {
    this.host = host
    this.p = p
    this.seen = seen
    this.quotas = new PerKey(p.perKey, () => new Quota(p))
    if (!p.perKey) seen.quotas++
  }

  *call(job: Job, callers: C): ProcessBody<Outcome> {
    const { host, p } = this
    const { sim } = host
    const since = sim.now
    const quota = this.quotas.of(job.key, since)
    const charge = estimate(job.tokens, p)
    let shortage = quota.shortage(charge, since, callers.p.shedAbove) ?? this.queues.get(quota)?.shortage
    if (shortage === undefined) quota.take(charge, since)
    else if (callers.wait > 0 && shortage.time < Infinity) shortage = yield* this.wait(job, callers, quota, charge)
    if (shortage !== undefined) return this.refuse(job, callers, quota, charge, shortage)
    host.pass(callers, sim.now - since)
    if (job.tokens !== undefined) job.tokens.quota = { limits: quota.allowances(sim.now) }
    let isServed = false
    quota.open++
    try {
      const outcome = yield* host.next.call(job)
      isServed = outcome === undefined
      return outcome
    } finally {
      quota.open--
      this.settle(quota, settled(job.tokens, isServed, charge, p), charge)
    }
  }

  private *wait(job: Job, callers: C, quota: Quota, charge: Charge): ProcessBody<Shortage | undefined> {
    const { host } = this
    const since = host.sim.now
    const queue = this.queues.get(quota) ?? new QuotaQueue(host.sim, quota)
    this.queues.set(quota, queue)
    host.waiting++
    quota.open++
    try {
      const shortage = yield* queue.wait(charge, this.p.discipline === 'priority' ? job.priority : 0, callers.wait)
      if (job.frame !== undefined) job.frame.waited += host.sim.now - since
      return shortage
    } finally {
      host.waiting--
      quota.open--
    }
  }

  private refuse(job: Job, callers: C, quota: Quota, charge: Charge, { limit, time }: Shortage): Failure {
    const { host, seen } = this
    const { now } = host.sim
    seen.over[limit].increment()
    if (time === Infinity) seen.tooLarge.increment()
    if (this.p.countsRefused && quota.shortage(oneRequest, now, 1, 'requests') === undefined) {
      quota.take(oneRequest, now)
      this.count(oneRequest)
    }
    if (job.tokens !== undefined)
      job.tokens.quota = { limits: quota.allowances(now), exceeded: limit, requested: charge[limit] }
    const own = quota.shortage(charge, now, callers.p.shedAbove)?.time ?? 0
    const first = this.queues.get(quota)?.dueAt ?? now
    return host.refuse(callers, Math.max(own, first - now))
  }

  private settle(quota: Quota, charge: Charge, paid: Charge): void {
    quota.take(charge, this.host.sim.now, paid)
    this.seen.tokens.increment(charge.tokens)
    this.count(charge)
    this.queues.get(quota)?.advance()
  }

  private count(charge: Charge): void {
    for (const limit of quotaLimits)
      this.seen.used[limit].increment((60 * charge[limit]) / this.p[quotaParameters[limit]])
  }
}
