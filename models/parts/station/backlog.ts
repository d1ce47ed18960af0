/** What a station shows a balancer: the work of a job before it arrives, and the work that is left. */
import type { Law } from '../../../engine/index.ts'
import type { Job } from '../../systems/calls/job.ts'

const texts = new WeakMap<Law, string>()

/** The text of a distribution, by which stations are found to have the same. */
export function textOf(law: Law): string {
  if (!texts.has(law)) texts.set(law, String(law))
  return texts.get(law)!
}

/** The work that a balancer has drawn ahead for a job from this distribution, s. It is used once. */
export function takeAhead({ ahead }: Job, law: Law): number | undefined {
  if (ahead === undefined || ahead.law !== textOf(law)) return undefined
  const { work } = ahead
  ahead.work = undefined
  return work
}

/** The work that is left at a station, which it keeps only for a balancer that may ask. Times are in seconds. */
export class Backlog {
  private readonly station: { readonly clock: { readonly now: number }; readonly slowdown: number }
  /** The jobs that wait, and their work before any slowdown. */
  private waiting = 0
  private queued = 0
  /** The jobs in service, and when their work ends: the first `serving` entries. Ended ones are dropped when another begins. */
  private readonly jobs: object[] = []
  private readonly ends: number[] = []
  private serving = 0

  constructor(station: Backlog['station']) {
    this.station = station
  }

  get work(): number {
    const { clock, slowdown } = this.station
    let work = this.queued * slowdown
    for (let i = 0; i < this.serving; i++) work += Math.max(0, this.ends[i]! - clock.now)
    return work
  }

  /** A job joins the queue. */
  add(work: number): void {
    this.waiting++
    this.queued += work
  }

  /** A job leaves the queue for a server. @param seconds that its work will take */
  begin(job: object, work: number, seconds: number): void {
    const { now } = this.station.clock
    this.remove(work)
    this.stop(job)
    this.jobs[this.serving] = job
    this.ends[this.serving++] = now + seconds
  }

  /** A job in service is cancelled or preempted. */
  stop(job: object): void {
    const { jobs, ends, serving } = this
    const { now } = this.station.clock
    this.serving = 0
    for (let i = 0; i < serving; i++) {
      if (jobs[i] === job || ends[i]! <= now) continue
      jobs[this.serving] = jobs[i]!
      ends[this.serving++] = ends[i]!
    }
  }

  /** A job leaves the queue. An empty one has exactly no work, whatever rounding has left. */
  remove(work: number): void {
    this.queued = --this.waiting === 0 ? 0 : Math.max(0, this.queued - work)
  }
}
