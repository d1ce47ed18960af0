import type { ProcessBody, Signal, Simulation } from '../../../engine/index.ts'
import type { Copies } from '../../systems/calls/copies.ts'
import type { Job } from '../../systems/calls/job.ts'
import { Occupied, type Outcome, type Service } from '../../systems/calls/service.ts'

/** Takes the jobs that find no copy: they wait until one has started. */
export class Starter extends Occupied implements Service {
  readonly name: string
  private readonly sim: Simulation
  private readonly copies: Copies
  private readonly start: () => void
  private readonly up: Signal

  /** @param start is called for each job that comes: one may be starting already */
  constructor(sim: Simulation, copies: Copies, start: () => void) {
    super()
    this.sim = sim
    this.name = copies.name
    this.copies = copies
    this.start = start
    this.up = sim.signal(`${copies.name} is up`)
  }

  *call(job: Job): ProcessBody<Outcome> {
    const since = this.sim.now
    this.inside++
    try {
      while (this.copies.members.length === 0) {
        this.start()
        yield* this.up
      }
    } finally {
      this.inside--
    }
    if (job.frame !== undefined) job.frame.waited += this.sim.now - since
    return yield* this.copies.members[job.number % this.copies.members.length]!.call(job)
  }

  copyIsUp(): void {
    this.up.fire()
  }
}
