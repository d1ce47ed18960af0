import type { Settings } from '../../analysis/command-line.ts'
import type { Study } from '../study/study.ts'
import type { Cost } from './cost.ts'
import type { Objective } from './objective.ts'
import type { Space } from './space.ts'

/** A search for the cheapest design, checked and ready to run once. */
export interface CheapestQuestion {
  /** It has no design points. */
  readonly study: Study
  readonly set: Settings
  readonly cost: Cost
  readonly objective: Objective
  /** One for each combination of the factors that the cost does not depend on. */
  readonly spaces: readonly Space[]
  /** Probability that all decisions of all searches are right. */
  readonly confidence: number
  readonly atMost: number
}

/** Replications of a design before it is given as the answer: with fewer, a rare bad run is too easily missed. */
export const fewestForAnswer = 10
