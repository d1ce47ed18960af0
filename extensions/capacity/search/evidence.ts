import { meanInterval } from '../../../analysis/statistics/mean-interval.ts'
import { moments } from '../../../analysis/statistics/moments.ts'
import { math } from '../../../engine/index.ts'
import { byFormula } from './forecast.ts'
import type { MetricValues } from './objective.ts'
import type { SearchQuestion } from './question.ts'
import { fewestForAnswer, SequentialTest, type Steps } from './sequential-test.ts'
import type { Design, Space } from './space.ts'

/**
 * The test of one design: one level of each searched parameter. Its verdict depends on its own runs only, which are
 * judged at several looks (interim analyses). By Bonferroni's inequality all intervals, of every metric at every look
 * at every design, hold together with the stated probability, whichever designs the search picks and although they
 * share their random numbers.
 */
export class Trial extends SequentialTest {
  readonly design: Design
  readonly cost: number

  constructor(question: SearchQuestion, space: Space, design: Design) {
    super(question, space.parametersOf(design), space.shareOf(design) / question.spaces.length)
    this.design = design
    this.cost = space.costOf(design)
  }
}

/**
 * The excess of a design is by how much it misses the objective, relative to the threshold. One of this size is too
 * small to cast doubt on a formula, or on the assumption that more is no worse.
 */
export const negligibleExcess = 0.05

/** An excess beyond this counts as no steady state. */
const maxExcess = 1e4

/** Relative excesses on a scale on which a difference means the same near the threshold and far from it. */
const signedLog = (excess: number): number => Math.sign(excess) * math.ln(1 + Math.min(maxExcess, Math.abs(excess)))

/** What is known of the designs of one search, and what can be guessed of them cheaply. A guess chooses designs, and never decides one. */
export class Evidence {
  /** By design, in the order in which they were first examined. */
  readonly trials = new Map<string, Trial>()
  readonly #question: SearchQuestion
  readonly #space: Space
  readonly #formulas = new Map<Trial, MetricValues | undefined>()
  /** Designs that have once seemed to meet the objective. */
  readonly #hopeful = new Set<Trial>()
  /** False once runs have contradicted the formulas, or have shown no backlog where the traffic equations find an overload. */
  #trustsFormulas = true
  #trustsLoads = true

  constructor(question: SearchQuestion, space: Space) {
    this.#question = question
    this.#space = space
  }

  /** The trial of a design. The first call creates it, without any runs. */
  at(design: Design): Trial {
    const key = design.join()
    if (!this.trials.has(key)) this.trials.set(key, new Trial(this.#question, this.#space, design))
    return this.trials.get(key)!
  }

  /** Whether the analysis finds a design overloaded, and no run says otherwise. */
  seemsOverloaded({ overload, verdict, runs }: Trial): boolean {
    return overload !== undefined && (verdict === 'overloaded' || (this.#trustsLoads && runs.length === 0))
  }

  /** By how much a design seems to miss the objective, relative to the threshold; at most 0 if it seems to meet it. Usually costs at most one run. */
  *guess(trial: Trial): Steps<number> {
    if (trial.runs.length === 0 && !this.seemsOverloaded(trial) && this.#formulaFor(trial) === undefined)
      yield* trial.run(1)
    // A single run may have no request of a rare class.
    if (trial.runs.length > 0 && Object.values(trial.means() ?? {}).some(Number.isNaN))
      yield* trial.run(fewestForAnswer)
    const excess = this.excess(trial)
    if (excess <= 0) this.#hopeful.add(trial)
    if (trial.runs.length > 0 && trial.overload !== undefined && trial.verdict !== 'overloaded')
      this.#trustsLoads = false
    const expected = trial.looked && this.#formulas.get(trial)
    if (expected !== undefined) {
      const byTheory = this.#question.objective.excessOf(expected)
      if (byTheory > 0 !== excess > 0 && Math.abs(byTheory - excess) > 4 * negligibleExcess)
        this.#trustsFormulas = false
    }
    return excess
  }

  /** The guess from what is known already. */
  excess(trial: Trial): number {
    return this.#question.objective.excessOf(this.#valuesOf(trial))
  }

  /** The excess in some of the replications of a design. */
  excessIn(trial: Trial, from: number, to: number): number {
    return this.#question.objective.excessOf(trial.means(from, to))
  }

  /** The standard deviation of the excess over the first runs of a design; 0 where it has none. */
  spreadOf(trial: Trial): number {
    const excesses = trial.runs.slice(0, fewestForAnswer).map((_, i) => this.excessIn(trial, i, i + 1))
    return Math.sqrt(moments(excesses.filter(Number.isFinite)).variance) || 0
  }

  /** Designs that seem to meet the objective, the cheapest first. */
  hopeful(): Trial[] {
    for (const trial of this.#hopeful)
      if (this.excess(trial) > 0 || trial.verdict === 'undecided') this.#hopeful.delete(trial)
    return [...this.#hopeful].sort((a, b) => a.cost - b.cost)
  }

  /**
   * Whether a design is worse than another in the constraint that it misses. A suspicion from the guesses is tested on paired
   * replications, which share their random numbers.
   */
  *isWorse(larger: Trial, smaller: Trial): Steps<boolean> {
    const { objective } = this.#question
    const gap = (a: MetricValues | undefined, b: MetricValues | undefined): number => {
      if (a === undefined) return signedLog(Infinity) - signedLog(objective.excessOf(b))
      if (Object.values(a).some(Number.isNaN)) return 0
      const excesses = objective.excesses(a)
      const missed = objective.deciding(excesses)
      return signedLog(excesses[missed]!) - signedLog(b === undefined ? Infinity : objective.excesses(b)[missed]!)
    }
    const paired = Math.min(larger.runs.length, smaller.runs.length)
    const seen = (trial: Trial): MetricValues | undefined =>
      paired > 0 ? trial.means(0, paired) : this.#valuesOf(trial)
    if (!smaller.canRun || gap(seen(larger), seen(smaller)) <= negligibleExcess) return false
    if (larger.overload?.isCertain === true) return true
    for (const count of [3, 6]) {
      yield* larger.run(count)
      yield* smaller.run(count)
      if (!larger.canRun || !smaller.canRun) return false
      const gaps = Array.from({ length: count }, (_, i) => gap(larger.means(i, i + 1), smaller.means(i, i + 1)))
      const { mean, halfWidth } = meanInterval(gaps, 0.95)
      if (mean <= negligibleExcess || mean > halfWidth) return mean > negligibleExcess
    }
    return false
  }

  /** Undefined where it seems to have no steady state, or cannot be run. */
  #valuesOf(trial: Trial): MetricValues | undefined {
    if (!trial.canRun || trial.verdict === 'overloaded' || this.seemsOverloaded(trial)) return undefined
    if (trial.runs.length === 0) return this.#formulaFor(trial)
    return trial.looked?.values ?? trial.means(0, trial.runs.length)
  }

  #formulaFor(trial: Trial): MetricValues | undefined {
    if (!this.#trustsFormulas || !trial.canRun) return undefined
    const { study, objective } = this.#question
    if (!this.#formulas.has(trial)) {
      const values = byFormula(study.model, trial.point!.parameters, objective)
      this.#formulas.set(trial, Object.values(values).some(Number.isNaN) ? undefined : values)
    }
    return this.#formulas.get(trial)
  }
}
