import type { ProcessBody, Simulation } from '../../../engine/index.ts'
import type { Calling } from '../../systems/calls/attempt.ts'
import type { Job } from '../../systems/calls/job.ts'
import { type Failure, failure, type Outcome, type Reason } from '../../systems/calls/service.ts'
import { unsent } from '../../shared/retry/failures.ts'
import { Connections, type Passage } from './connections.ts'
import { type Detector, RecentFailures } from './ejection.ts'
import { Exchange } from './exchange.ts'
import { Outliers } from './outliers.ts'
import type { Settings } from './parameters.ts'
import { observeLatency } from './peak-ewma.ts'
import type { Rotation } from './rotation.ts'
import type { Seen } from './seen.ts'
import type { Server } from './server.ts'

/** Makes the calls of a balancer that follows them: it counts connections, times out, fails over, and learns from the outcomes. */
export class Proxy implements Calling {
  readonly sim: Simulation
  readonly late: Failure
  readonly cancels = 'nothing'
  readonly connections: Connections
  readonly detector: Detector | undefined
  private readonly p: Settings
  private readonly rotation: Rotation
  private readonly seen: Seen
  private readonly down: Failure
  private readonly full: Failure

  /** @param name of the balancer */
  constructor(sim: Simulation, name: string, p: Settings, rotation: Rotation, seen: Seen) {
    this.sim = sim
    this.p = p
    this.rotation = rotation
    this.seen = seen
    this.late = failure(name, 'timed-out')
    this.down = failure(name, 'down')
    this.full = failure(name, 'refused')
    this.detector = detectorOf(sim, p, rotation, seen)
    this.connections = new Connections(sim, p, rotation, this.detector, seen)
    if (p.wait > 0) sim.inspected({ inspect: ({ censored }) => this.connections.report(censored, name) })
  }

  /** Nobody counts work that succeeds after a time-out of the balancer. */
  readonly onLate = (): void => {};

  *forward(job: Job): ProcessBody<Outcome> {
    const { p, seen, connections } = this
    const passage: Passage = { job, failed: [], server: undefined, turn: undefined }
    const { failed } = passage
    let outcome: Outcome
    seen.arrived.increment()
    if (job.dropped) return this.full
    try {
      for (;;) {
        const isFull = !connections.open(passage)
        if (isFull && p.wait > 0) yield* this.queue(passage)
        const { server } = passage
        if (server === undefined) return outcome ?? this.reject(isFull)
        if (server === failed.at(-1) && p.pause > 0) yield* this.sim.delay(p.pause)
        if (job.dropped) return outcome ?? this.full
        // A copy that was removed while the job waited would never serve it.
        if ((isFull || failed.length > 0) && !this.rotation.servers.includes(server)) {
          connections.close(passage)
          continue
        }
        if (failed.length > 0) seen.repeated.increment()
        outcome = yield* this.attempt(passage, server)
        failed.push(server)
        if (failed.length >= p.attempts || !this.triesAgain(job, outcome, server)) return outcome
      }
    } finally {
      connections.close(passage)
    }
  }

  private *queue(passage: Passage): ProcessBody {
    const isFirst = passage.failed.length === 0
    if (isFirst) this.seen.queued.increment()
    try {
      yield* this.connections.queue(passage)
    } finally {
      if (isFirst) this.seen.dequeued.increment()
    }
  }

  private reject(isFull: boolean): Failure {
    this.seen.turnedAway.increment()
    return isFull ? this.full : this.down
  }

  private *attempt(passage: Passage, server: Server): ProcessBody<Outcome> {
    const { sim, p } = this
    const { job, failed } = passage
    const since = sim.now
    const settle = (outcome: Outcome): void => {
      if (passage.server === undefined) return
      if (p.policy === 'peak-ewma') observeLatency(server, sim.now - since, sim.now, p.decay)
      const hasFailed = outcome !== undefined && p.ejectOn.includes(this.reasonOf(outcome, server))
      // Work that its caller has cancelled says nothing about the server.
      if (!job.dropped) this.detector?.ended(server, hasFailed)
      this.connections.close(passage)
    }
    const exchange = new Exchange(this, server.service, job, sim.deadline(p.timeout), failed.length)
    const outcome = yield* exchange.follow(() => p.countsCallerTimeouts && settle(this.late)).wait
    settle(outcome)
    return outcome
  }

  /** A server reports the failure of a part behind it with an error response. */
  private reasonOf(outcome: Failure, server: Server): Reason {
    return outcome === this.late || outcome.part === server.name ? outcome.reason : 'failed'
  }

  private triesAgain(job: Job, outcome: Outcome, server: Server): boolean {
    if (outcome === undefined || job.isOver) return false
    const reason = this.reasonOf(outcome, server)
    return this.p.retryOn.includes(reason) && (!job.write || this.p.retriesWrites || unsent.includes(reason))
  }
}

function detectorOf(sim: Simulation, p: Settings, rotation: Rotation, { out }: Seen): Detector | undefined {
  if (p.maxFails === Infinity && p.deviations === Infinity) return undefined
  if (p.detection === 'recent') return new RecentFailures(sim, p, rotation, out)
  const outliers = new Outliers(sim, p, rotation, out)
  sim.spawn(outliers.sweeps(), { daemon: true })
  return outliers
}
