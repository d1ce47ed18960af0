import { type Begun, type EndListener, Procedure, type Simulation } from '../../../engine/index.ts'
import type { Job } from './job.ts'
import type { Outcome, Service } from './service.ts'

/** One of several calls. */
export interface Branch {
  readonly to: Service
  /** How often it is made, one after the other; default 1. */
  readonly times?: number
  /** Share of the jobs that make it, from 0 to 1; default all. */
  readonly share?: number
  /** Whether the job succeeds without it. */
  readonly optional?: boolean
}

/** Calls one service after the other, until one fails that the job cannot do without. */
export class InTurn extends Procedure<Outcome> implements EndListener<Outcome> {
  private readonly sim: Simulation
  private readonly job: Job
  private readonly branches: readonly Branch[]
  /** Place of the branch that is called, and how often it has answered. */
  private place = 0
  private answers = 0
  /** The call that lasts. */
  private call: Begun<Outcome> | undefined = undefined

  constructor(sim: Simulation, branches: readonly Branch[], job: Job) {
    super()
    this.sim = sim
    this.branches = branches
    this.job = job
  }

  get scheduler(): Simulation['scheduler'] {
    return this.sim.scheduler
  }

  describe(): string {
    return this.branches.map(({ to }) => `"${to.name}"`).join(', then ')
  }

  protected start(): void {
    this.resume()
  }

  /** Makes the next call, and others at once where they end at once. */
  protected resume(): void {
    const { sim, job, branches } = this
    while (this.place < branches.length) {
      const call = sim.enter(branches[this.place]!.to.call(job), this)
      if (!call.done) {
        this.call = call
        return
      }
      if (!this.goesOn(call.value as Outcome)) return
    }
    this.end(undefined)
  }

  ended(outcome: Outcome): void {
    this.call = undefined
    if (this.goesOn(outcome)) this.resume()
  }

  protected giveUp(): void {
    const { call } = this
    if (call === undefined) return
    call.listener = undefined
    call.cancel()
  }

  /** A call has ended. @returns whether another may be made */
  private goesOn(outcome: Outcome): boolean {
    const { times = 1, optional = false } = this.branches[this.place]!
    if (outcome !== undefined && !optional) {
      this.end(outcome)
      return false
    }
    if (++this.answers >= times) {
      this.place++
      this.answers = 0
    }
    return true
  }
}
