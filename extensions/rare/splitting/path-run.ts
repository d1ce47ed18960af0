import type { EventListKind } from '../../../engine/index.ts'
import { closeRun } from '../../../models/framework/metrics/run-end.ts'
import { resolveAgain } from '../../../models/framework/model/resolve.ts'
import { RunFailed } from '../../../models/framework/model/simulate.ts'
import type { Replacement } from './draws.ts'
import type { Gauge, RareQuestion } from './question.ts'
import { type Sites, SplitSimulation } from './split-simulation.ts'

/** All that determines a trajectory. */
export interface Path {
  /** The seed of the simulation, for what a model derives from `sim.seed` itself. */
  readonly name: string
  /** The seed of the generator from each step on; the first, from before the model is built. */
  readonly seeds: readonly { readonly step: number; readonly seed: number }[]
  /** The variates that were redrawn at its splits, by ascending index. */
  readonly replacements: readonly Replacement[]
}

/**
 * A simulation that follows a path, one instant at each step. Splitting cannot copy a simulation, so it replays the
 * path to get back to a state. The level measures how close the state is to the rare event.
 */
export class PathRun {
  readonly sim: SplitSimulation
  steps = 0
  /** The level now, and the highest so far. */
  present = -Infinity
  level = -Infinity
  /** Whether the run has ended, or the stop condition has become true after being false. */
  isOver = false
  private readonly question: RareQuestion
  private readonly path: Path
  private readonly gauge: Gauge
  private seeded = 1
  private isWarm: boolean
  /** Whether the stop condition has been false. */
  private hasLeft = false

  /** @param question with the canonical values of all parameters, which `resolveAgain` need not check again */
  constructor(question: RareQuestion, sites: Sites, path: Path, eventList: EventListKind) {
    const sim = new SplitSimulation(path.name, sites, path.replacements, eventList)
    const { resolved } = resolveAgain(question.model, question.parameters)
    this.sim = sim
    this.question = question
    this.path = path
    this.isWarm = question.warmUp === 0
    sim.generator.reseed(path.seeds[0]!.seed)
    try {
      question.begins?.(sim)
      this.gauge = question.observe(sim, this.build(resolved))
      if (this.isWarm) this.read()
    } catch (error) {
      this.close()
      throw error
    }
  }

  /** Equal for two runs that have had the same events, levels and distributions so far. */
  get signature(): number {
    return this.sim.signature.short
  }

  /** Runs the next instant with the path's seed for that step and, unless still in the warm-up, reads the level. */
  step(): void {
    const { sim, question } = this
    const { seeds } = this.path
    while (this.seeded < seeds.length && seeds[this.seeded]!.step === this.steps)
      sim.generator.reseed(seeds[this.seeded++]!.seed)
    this.steps++
    sim.draws.nextInstant()
    let stop
    try {
      stop = sim.runInstant(this.isWarm ? question.horizon : question.warmUp)
    } catch (error) {
      throw this.failure(error)
    }
    sim.signature.add(sim.now, sim.executed)
    if (this.isWarm) this.isOver = stop !== undefined
    else if (stop === undefined) return
    else if (stop === 'horizon') sim.endWarmUp()
    else throw this.failure(`it ended by itself within the warm-up of ${question.warmUp} s. Shorten the warm-up.`)
    this.isWarm = true
    this.read()
  }

  close(): void {
    closeRun(this.sim)
  }

  private build(resolved: ReturnType<typeof resolveAgain>['resolved']): ReturnType<RareQuestion['model']['build']> {
    try {
      return this.question.model.build(this.sim, resolved)
    } catch (error) {
      throw this.failure(error)
    }
  }

  private read(): void {
    const { gauge } = this
    const level = gauge.level()
    this.present = Number.isNaN(level) ? -Infinity : level
    if (level > this.level) this.level = level
    if (gauge.stops?.() !== true) this.hasLeft = true
    else if (this.hasLeft) this.isOver = true
    this.sim.signature.add(this.present, (this.hasLeft ? 1 : 0) + (this.isOver ? 2 : 0))
  }

  private failure(cause: unknown): RunFailed {
    return new RunFailed(`Model "${this.question.model.name}" (path "${this.path.name}") at t=${this.sim.now} s`, cause)
  }
}
