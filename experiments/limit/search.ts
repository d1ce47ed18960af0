import type { Parameter, PlainValue } from '../../models/contract/parameter.ts'
import { ValueProblem } from '../../models/contract/value-problem.ts'

/** Which end of a range is searched, and how closely: see `LimitQuestion`. */
interface SearchOptions {
  readonly smallest: boolean
  readonly precision: number
}

/** Doublings, or halvings, from the value to begin with. */
const farthest = 40
/** Number of consecutive steps without effect on a failing objective after which the search gives up. */
const mostInVain = 3

/** What a run has shown at the value that was tried. */
interface Outcome {
  readonly holds: boolean
  /** Whether this value has changed nothing against the one before. */
  readonly isInVain: boolean
  /** Whether no value beyond this one may be tried. */
  readonly isLast: boolean
}

/** A search yields each value to try and receives its outcome. It returns the limit, or why there is none. */
export type Search = Generator<number, number | 'no effect' | 'out of range', Outcome>

/** The bisection of one replication. @param valueAt the value of the parameter that a number stands for */
export function* search(
  parameter: Parameter,
  start: number,
  { smallest, precision }: SearchOptions,
  valueAt: (next: number) => PlainValue,
): Search {
  const isWhole = parameter.kind === 'integer'
  const rounded = (value: number): number => (isWhole ? Math.floor(value) : value)
  /** The largest value that holds and the smallest that does not, or the other way round for a smallest one. */
  let good: number | undefined, bad: number | undefined
  for (let value = start, steps = 1, inVain = 0; ; steps++) {
    const { holds, isInVain, isLast } = yield value
    if (holds) good = value
    else bad = value
    inVain = isInVain ? inVain + 1 : 0
    if (good !== undefined && bad !== undefined) {
      value = rounded((good + bad) / 2)
      const isClose = Math.abs(bad - good) <= precision * Math.abs(good + bad) * 0.5
      // Of whole numbers the last one that holds is meant; else the truth lies anywhere between.
      if (isClose || value === good || value === bad) return isWhole ? good : value
    } else {
      if (!holds && inVain >= mostInVain) return 'no effect'
      if (isLast) return 'out of range'
      const further = rounded(holds === smallest ? value / 2 : value * 2)
      if (steps > farthest || further === value || !accepts(parameter, () => valueAt(further))) return 'out of range'
      value = further
    }
  }
}

function accepts(parameter: Parameter, value: () => PlainValue): boolean {
  try {
    parameter.parse(value())
    return true
  } catch (problem) {
    if (problem instanceof ValueProblem) return false
    throw problem
  }
}
