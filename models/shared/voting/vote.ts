import type { Once, ProcessBody, Simulation } from '../../../engine/index.ts'
import { type Cancels, LeavableCall } from '../../contract/parts/attempt.ts'
import type { Job } from '../../contract/parts/job.ts'
import type { Outcome, Service } from '../../contract/parts/service.ts'

/** What may be of interest beside the result. */
export interface VoteOptions {
  /** Is told of each good answer, of those too that come when all is decided. */
  readonly onGood?: (service: Service, isLate: boolean) => void
  /** Is told when a service has done it that is behind a network, before its answer is on the way, and whether or not it comes. */
  readonly onServed?: (service: Service) => void
  /** Names another service that is asked in place of one that has failed. */
  readonly replace?: (failed: Service) => Service | undefined
}

/** Services that are asked at once: it is decided when enough have answered well, or so many have failed that this cannot be any more. */
export class Vote {
  private readonly sim: Simulation
  private readonly options: VoteOptions
  private readonly decided: Once<Outcome>
  private readonly legs: Leg[] = []
  private lacking: number
  private spare = 0

  /** @param enough good answers; 0: nobody waits for any */
  constructor(sim: Simulation, enough: number, options: VoteOptions = {}) {
    this.sim = sim
    this.lacking = enough
    this.options = options
    this.decided = sim.once('enough answers')
    if (enough === 0) this.decided.settle(undefined)
  }

  /**
   * Asks services, and waits until it is decided.
   * @param services as many as answers are needed, or more
   * @param cancels what becomes of those who have not answered by then
   */
  *ask(services: readonly Service[], job: Job, cancels: Cancels = 'nothing'): ProcessBody<Outcome> {
    this.spare = services.length - this.lacking
    for (const service of services) this.begin(service, job)
    // Whoever cancels this call cancels what it calls.
    let left: Cancels = 'all'
    try {
      const outcome = yield* this.decided
      left = cancels
      return outcome
    } finally {
      for (const leg of this.legs) leg.leave(left)
    }
  }

  hear(leg: Leg, outcome: Outcome): void {
    const { decided, options } = this
    if (outcome === undefined) {
      options.onGood?.(leg.service, decided.triggered)
      if (!decided.triggered && --this.lacking === 0) decided.succeed(undefined)
      return
    }
    const other = options.replace?.(leg.service)
    if (other !== undefined) this.begin(other, leg)
    else if (!decided.triggered && --this.spare < 0) decided.succeed(outcome)
  }

  private begin(service: Service, job: Job): void {
    const leg = new Leg(this.sim, service, job, this)
    const { onServed } = this.options
    if (onServed !== undefined) leg.served = () => onServed(service)
    this.legs.push(leg)
    leg.send(service)
    if (this.decided.triggered) leg.leave('nothing')
  }
}

/** The job as one of the services has it. */
class Leg extends LeavableCall {
  readonly service: Service
  private readonly vote: Vote

  constructor(sim: Simulation, service: Service, job: Job, vote: Vote) {
    super(sim, job, job.attempt, () => vote.hear(this, undefined))
    this.service = service
    this.vote = vote
  }

  override ended(outcome: Outcome): void {
    // A late failure is of interest too: another may be asked in its place.
    if (this.isOver && outcome !== undefined) this.vote.hear(this, outcome)
    else super.ended(outcome)
  }

  override get isOrphaned(): boolean {
    return false
  }

  protected answer(outcome: Outcome): void {
    this.vote.hear(this, outcome)
  }
}
