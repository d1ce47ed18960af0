import type { Simulation } from '../../../engine/index.ts'
import type { Job } from '../../contract/parts/job.ts'
import type { Failure, Outcome, Service } from '../../contract/parts/service.ts'
import { TimedCaller } from '../../contract/parts/attempt.ts'

const nobody = (): void => {}

/** Asks a service once, and waits for the answer until a deadline. */
export class Check extends TimedCaller {
  private readonly service: Service
  private readonly deadline: number

  /** @param late what it returns when there is no answer by then */
  constructor(sim: Simulation, service: Service, job: Job, deadline: number, late: Failure) {
    super({ sim, late, cancels: 'all', onLate: nobody }, job)
    this.service = service
    this.deadline = deadline
  }

  protected answered(outcome: Outcome): void {
    this.end(outcome)
  }

  describe(): string {
    return `an answer of "${this.service.name}"`
  }

  protected start(): void {
    this.attempts++
    this.callUntil(this.service, this.deadline)
  }

  protected resume(): void {}
}
