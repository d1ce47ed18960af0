import type { EventHandle, Once, Simulation } from '../../../engine/index.ts'
import { type Cancels, LeavableCall } from '../../contract/parts/attempt.ts'
import type { Job } from '../../contract/parts/job.ts'
import type { Outcome, Service } from '../../contract/parts/service.ts'

/** A job that is given to one service, and to others while there is no answer. */
export class Race {
  /** Happens with the first good answer, or with a failure when nobody else is asked. */
  readonly over: Once<Outcome>
  /** Who gave it. */
  winner: Service | undefined = undefined
  readonly sim: Simulation
  readonly job: Job
  readonly onLate: () => void
  private readonly calls: Contender[] = []
  private timer: EventHandle | undefined = undefined
  private out = 0

  /** @param onLate called when the slower call ends well too */
  constructor(sim: Simulation, job: Job, onLate: () => void) {
    this.over = sim.once('answer')
    this.sim = sim
    this.job = job
    this.onLate = onLate
  }

  ask(service: Service): void {
    this.out++
    const call = new Contender(this, service, this.calls.length + 1)
    this.calls.push(call)
    call.send(service)
  }

  /** Calls another service every `seconds` without a reply, until none is left. */
  askLater(seconds: number, another: () => Service | undefined): void {
    this.timer = this.sim.timeOut(seconds, () => {
      this.timer = undefined
      const service = another()
      if (service === undefined) return
      this.askLater(seconds, another)
      this.ask(service)
    })
  }

  ended(service: Service, outcome: Outcome): void {
    this.out--
    // A failure says nothing of the other.
    if (this.over.triggered || (outcome !== undefined && this.out > 0)) return
    this.endTimer()
    if (outcome === undefined) this.winner = service
    this.over.succeed(outcome)
  }

  /** Abandons the calls that are still in flight. */
  leave(cancels: Cancels): void {
    this.endTimer()
    for (const call of this.calls) call.leave(cancels)
  }

  private endTimer(): void {
    if (this.timer !== undefined) this.sim.cancel(this.timer)
    this.timer = undefined
  }
}

class Contender extends LeavableCall {
  private readonly race: Race
  private readonly service: Service

  constructor(race: Race, service: Service, attempt: number) {
    super(race.sim, race.job, attempt, race.onLate)
    this.race = race
    this.service = service
  }

  protected answer(outcome: Outcome): void {
    this.race.ended(this.service, outcome)
  }
}
