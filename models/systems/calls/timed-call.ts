import { type Calling, TimedCaller } from './attempt.ts'
import type { Job } from './job.ts'
import type { Outcome, Service } from './service.ts'

/** One call of a service, with a time-out: `const outcome = yield* new TimedCall(...).wait`. */
export class TimedCall extends TimedCaller {
  private readonly service: Service
  private readonly deadline: number

  /** @param deadline until when it waits for the answer, from `sim.deadline` @param before attempts of the job that have failed */
  constructor(host: Calling, service: Service, job: Job, deadline: number, before = 0) {
    super(host, job)
    this.service = service
    this.deadline = deadline
    this.attempts = job.attempt + before
  }

  describe(): string {
    return `an answer of "${this.service.name}"`
  }

  protected start(): void {
    this.callUntil(this.service, this.deadline)
  }

  protected resume(): void {}

  protected answered(outcome: Outcome): void {
    this.end(outcome)
  }
}
