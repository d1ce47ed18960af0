import type { EndListener, Law, RandomStream, Simulation } from '../../../engine/index.ts'
import type { ClientsSeen } from '../../contract/parts/clients-seen.ts'
import { Job } from '../../contract/parts/job.ts'
import type { Outcome, Service } from '../../contract/parts/service.ts'
import { durations, type Resolved } from '../../definition.ts'
import { askingParameters, describer } from './asking.ts'

/** Parameters of closed-loop clients. */
export const thinkingParameters = {
  think: durations('exponential(1s)', 'Think time between a response and the next request, Z.'),
  ...askingParameters,
}

type Thinking = Resolved<typeof thinkingParameters>

/** Closed-loop clients: each has one request outstanding and thinks after every response, successful or not. */
export class ThinkingClients {
  readonly sim: Simulation
  readonly next: Service
  readonly seen: ClientsSeen
  readonly describe: (job: Job) => void
  /** Divisor of think times, effective from the next response. */
  pace = 1
  private readonly law: Law
  private readonly stream: RandomStream
  private sent = 0

  constructor(sim: Simulation, name: string, next: Service, seen: ClientsSeen, p: Thinking) {
    this.sim = sim
    this.next = next
    this.seen = seen
    this.describe = describer(sim, name, p)
    this.law = p.think
    this.stream = sim.stream(`${name}.think`)
  }

  /**
   * Starts one client.
   * @param requests that it makes before it leaves; Infinity: it stays
   * @param thinks whether it also thinks before its first request
   */
  enter(requests: number, thinks: boolean, onLeave?: (enteredAt: number) => void): void {
    new Client(this, requests, onLeave).begin(thinks ? this.think() : 0)
  }

  think(): number {
    return this.law.sample(this.stream) / this.pace
  }

  number(): number {
    return this.sent++
  }
}

class Client implements EndListener<Outcome> {
  private readonly all: ThinkingClients
  private readonly enteredAt: number
  private readonly onLeave: ((enteredAt: number) => void) | undefined
  private left: number
  private askedAt = 0

  constructor(all: ThinkingClients, requests: number, onLeave: ((enteredAt: number) => void) | undefined) {
    this.all = all
    this.enteredAt = all.sim.now
    this.left = requests
    this.onLeave = onLeave
  }

  begin(delay: number): void {
    this.all.sim.schedule(delay, this.ask)
  }

  ended(outcome: Outcome): void {
    const { all } = this
    all.seen.end(this.askedAt, outcome)
    if (--this.left > 0) all.sim.schedule(all.think(), this.ask)
    else this.onLeave?.(this.enteredAt)
  }

  private readonly ask = (): void => {
    const { all } = this
    const { sim } = all
    const job = new Job(all.number(), sim.now)
    all.describe(job)
    all.seen.inside++
    this.askedAt = sim.now
    sim.begin(all.next.call(job), this)
  }
}
