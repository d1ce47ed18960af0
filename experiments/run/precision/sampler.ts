import type { RunRecord } from '../../../analysis/record.ts'
import type { PointNote } from '../../../analysis/summary.ts'
import { type RunSpec, specOf } from '../../study/design/plan.ts'
import { chooseWarmUp, type WarmUpChoice } from './choose-warm-up.ts'
import { pilotSpecs } from './pilot-runs.ts'
import { whileThereIsTime } from './budget.ts'
import type { Allocation, Sampling } from './sampling.ts'
import { untilPrecise } from './until-precise.ts'

/** Chooses the next runs as a pure function of the records so far, so every executor and resume gives the same. */
export interface Sampler {
  /**
   * Runs of the present stage that have no record yet; none when the study is finished. The next stage is decided when
   * this one is complete, and never sooner, so that the order in which runs finish does not matter.
   * @param records every record there is, of whatever runs, failed ones included
   */
  more(records: readonly RunRecord[]): readonly RunSpec[]
}

/** A study's sampler: warm-up pilot runs if needed, then replications by count, precision target or time budget. */
export class StudySampler implements Sampler {
  readonly #sampling: Sampling
  readonly #allocation: Allocation
  readonly #pilots: readonly RunSpec[]
  /** The warm-up of the runs and what was found out on the way; undefined before the pilot runs are complete. */
  choice: WarmUpChoice | undefined
  /** Replications of each design point that are complete or under way: what is decided stays decided. */
  #counts: number[]
  /** Of each design point as many as were ever asked for: each has a hash in it. */
  readonly #specs: RunSpec[][]

  /** @throws when a warm-up is to be found in runs without a finite horizon */
  constructor(sampling: Sampling) {
    this.#sampling = sampling
    const { settings, points, warmUp } = sampling
    // A further percentile has the warm-up of its declared one, so that asking for it keeps the saved runs.
    const { percentiles: _, ...declared } = settings
    this.#pilots = warmUp.rule === 'fixed' ? [] : pilotSpecs(declared, points)
    if (warmUp.rule === 'fixed') this.choice = { warmUp: warmUp.time, notes: [] }
    this.#counts = points.map(() => 0)
    this.#specs = points.map(() => [])
    this.#allocation = allocationFor(sampling, () => this.choice?.notes ?? [])
  }

  more(records: readonly RunRecord[]): readonly RunSpec[] {
    const byId = new Map(records.map((record) => [record.id, record]))
    const pilots = this.#pilots.filter(({ id }) => !byId.has(id))
    if (pilots.length > 0) return pilots
    this.choice ??= chooseWarmUp(
      this.#sampling,
      this.#pilots.map(({ id }) => byId.get(id)!),
    )
    for (;;) {
      const missing = this.chosen().filter(({ id }) => !byId.has(id))
      if (missing.length > 0) return missing
      const next = this.#allocation(this.#counts, (point, replications) =>
        this.#specsOf(point, replications).map(({ id }) => byId.get(id)!),
      )
      if (this.#sampling.settings.pairs !== undefined)
        next.forEach((count, point) => (next[point] = count + (count % 2)))
      if (next.every((count, point) => count === this.#counts[point])) return []
      this.#counts = next
    }
  }

  /** The runs that the result is made of, as far as they are decided, in the order of the plan; no pilot runs. */
  chosen(): RunSpec[] {
    return this.#counts.flatMap((count, point) => this.#specsOf(point, count))
  }

  /** Replications of each design point by its id: what `Sampling.allocation` repeats. */
  get allocation(): Record<string, number> {
    return Object.fromEntries(this.#sampling.points.map(({ id }, point) => [id, this.#counts[point]!]))
  }

  #specsOf(point: number, replications: number): RunSpec[] {
    const { settings, points } = this.#sampling
    const settled = { ...settings, warmUp: this.choice?.warmUp ?? settings.warmUp }
    const specs = this.#specs[point]!
    while (specs.length < replications) specs.push(specOf(settled, points[point]!, specs.length))
    return specs.slice(0, replications)
  }
}

function allocationFor(sampling: Sampling, notes: () => readonly PointNote[]): Allocation {
  const { allocation, allocate, points, replications, timeIsOver } = sampling
  if (allocate !== undefined) return allocate(sampling, notes)
  if (allocation !== undefined) return () => points.map(({ id }) => allocation[id] ?? 0)
  if (timeIsOver !== undefined) return whileThereIsTime(sampling, notes, timeIsOver)
  if (replications.min === replications.max) return () => points.map(() => replications.min)
  return untilPrecise(sampling, notes)
}
