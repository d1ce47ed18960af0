/**
 * The interface of the files in `families/`: a maximum-likelihood estimate, a log-likelihood and a distribution
 * function. A family that is added to a list in `choose-law.ts` takes part in the fits.
 * @module
 */
import type { Sample } from './sample.ts'

/** Arguments of a law, in the order in which studies write them. */
export type Arguments = readonly number[]

/** The laws of one name, and how the most likely of them is found. */
export interface Family {
  readonly name: string
  /** How many numbers are estimated: what a criterion that prefers simpler laws counts. */
  readonly estimated: number
  /** The arguments of maximum likelihood; undefined where no law of this name could have given the sample. */
  estimate(sample: Sample): Arguments | undefined
  /** Logarithm of the density of the whole sample. */
  logLikelihood(law: Arguments, sample: Sample): number
  /** Probability of at most x. */
  below(law: Arguments): (x: number) => number
}
