import type { EventHandle, Once, Simulation } from '../../../engine/index.ts'
import { type Cancels, AbandonableCall } from '../../framework/systems/calls/attempt.ts'
import type { Job } from '../../framework/systems/calls/job.ts'
import type { Outcome, Service } from '../../framework/systems/calls/service.ts'
import { type FailureKinds, isAmong } from '../../algorithms/retry/failures.ts'
import type { Throttle } from '../../algorithms/retry/throttle.ts'

/** The settings that all races of one hedge share. */
export interface Rules {
  readonly sim: Simulation
  /** Time without a reply before the next call, s. */
  readonly after: number
  /** The failures after which the race continues; undefined: all. */
  readonly retryOn: FailureKinds | undefined
  readonly throttle: Throttle | undefined
  /** Called when a slower call also succeeds. */
  readonly onLate: () => void
}

/** The calls of one job: first to one service, then to others until one succeeds. */
export class Race {
  /** Triggered by the first success, by a failure that is not retried, or when all calls have failed. */
  readonly over: Once<Outcome>
  /** The service that succeeded first. */
  winner: Service | undefined = undefined
  readonly rules: Rules
  readonly job: Job
  private readonly nextService: (afterFailure: boolean) => Service | undefined
  private readonly calls: Contender[] = []
  private timer: EventHandle | undefined = undefined
  private inFlight = 0

  /** @param nextService gives the service for the next call; undefined if there is none */
  constructor(rules: Rules, job: Job, nextService: (afterFailure: boolean) => Service | undefined) {
    this.over = rules.sim.once('answer')
    this.rules = rules
    this.job = job
    this.nextService = nextService
  }

  /** Makes the first call, and starts the timer for the first hedged one. */
  begin(service: Service): void {
    this.send(service)
    this.startTimer()
  }

  /** Takes the outcome of one call. A retryable failure starts the next call at once, if one is allowed. */
  ended(service: Service, outcome: Outcome): void {
    this.inFlight--
    if (this.over.triggered) return
    const { retryOn, throttle } = this.rules
    if (outcome === undefined) {
      throttle?.succeeded()
      this.winner = service
    } else if (retryOn === undefined || isAmong(outcome, retryOn)) {
      throttle?.failed()
      // The other calls may still succeed.
      if (this.sendNext(true) || this.inFlight > 0) return
    }
    this.endTimer()
    this.over.succeed(outcome)
  }

  /** Abandons the calls that are still in flight. */
  abandon(cancels: Cancels): void {
    this.endTimer()
    for (const call of this.calls) call.abandon(cancels)
  }

  private send(service: Service): void {
    this.inFlight++
    const call = new Contender(this, service, this.calls.length + 1)
    this.calls.push(call)
    call.send(service)
  }

  /** @returns whether a call was made; the delay of the next one counts from it */
  private sendNext(afterFailure: boolean): boolean {
    const service = this.rules.throttle?.allows === false ? undefined : this.nextService(afterFailure)
    if (service === undefined) return false
    this.endTimer()
    this.startTimer()
    this.send(service)
    return true
  }

  private startTimer(): void {
    const { sim, after } = this.rules
    if (after === Infinity) return
    const expire = (): void => {
      const { machine } = this.job
      if (machine?.isPaused === true) return machine.whenRunning(() => this.timer === timer && expire())
      this.timer = undefined
      this.sendNext(false)
    }
    const timer = sim.timeOut(after, expire)
    this.timer = timer
  }

  private endTimer(): void {
    if (this.timer !== undefined) this.rules.sim.cancel(this.timer)
    this.timer = undefined
  }
}

/** One call of a race. */
class Contender extends AbandonableCall {
  private readonly race: Race
  private readonly service: Service

  constructor(race: Race, service: Service, attempt: number) {
    super(race.rules.sim, race.job, attempt, race.rules.onLate)
    this.race = race
    this.service = service
  }

  override get outer(): Job {
    return this.race.job
  }

  protected answer(outcome: Outcome): void {
    this.race.ended(this.service, outcome)
  }
}
