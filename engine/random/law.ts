import { requireNumber } from '../errors.ts'
import type { RandomStream } from './stream.ts'

/**
 * A probability distribution with fixed parameters, in the unit of its arguments: `laws.exponential(0.01)` yields
 * seconds if 0.01 is in seconds. Immutable, with no randomness of its own: every variate comes from the given stream.
 * Any object with these members will do; negative or NaN variates are rejected where they are used as times.
 */
export interface Law {
  /** Name of the family, such as `exponential`. */
  readonly name: string
  /** Exact mean; Infinity if it does not exist. */
  readonly mean: number
  /** Exact variance; Infinity if it does not exist. */
  readonly variance: number
  /** Draws one variate. */
  sample(stream: RandomStream): number
  /**
   * Canonical text in base units, such as `exponential(0.01)`: equal texts mean equal laws, and `parseLaw` reads it. The
   * engine prints it but does not depend on it: a custom law may keep the default `toString`.
   */
  toString(): string
}

/** What a factory says of its law beside name and arguments. */
type Moments = Pick<Law, 'mean' | 'variance' | 'sample'>

/**
 * Builds a law of numbers.
 * @param given its arguments by name, in order
 * @throws RangeError that names the law, what was given and what was expected, unless `valid`
 */
export function makeLaw(
  name: string,
  given: Readonly<Record<string, number>>,
  valid: boolean,
  expected: string,
  moments: Moments,
): Law {
  for (const [argument, value] of Object.entries(given))
    requireNumber(true, `Distribution ${name}`, argument, value, expected)
  if (!valid) {
    const values = Object.entries(given).map(([argument, value]) => `${argument} = ${value}`)
    throw new RangeError(`Distribution ${name}(${values.join(', ')}): expected ${expected}.`)
  }
  return frozenLaw(name, () => Object.values(given), moments)
}

/**
 * All laws share one shape, so that `law.sample(stream)` stays fast however many families a model uses.
 * @param text makes the arguments as they stand between the parentheses of the canonical text: of many values only when asked for
 */
export function frozenLaw(name: string, text: () => readonly unknown[], { mean, variance, sample }: Moments): Law {
  return Object.freeze({ name, mean, variance, sample, toString: () => `${name}(${text().join(', ')})` })
}
