import { exp } from './elementary.ts'
import { math } from './math.ts'
import { normalQuantile } from './normal-quantile.ts'

/** The standard normal variate of a uniform. 0 would give -Infinity: it stands for the cell [0, 2^-53), represented by its middle. */
export function normalAt(uniform: number): number {
  return normalQuantile(uniform === 0 ? 5.551115123125783e-17 : uniform)
}

/** Standard deviation of the logarithm of a lognormal variate with this coefficient of variation. */
export function sigmaOf(cv: number): number {
  return Math.sqrt(math.log1p(cv * cv))
}

/** The lognormal variate of a uniform. */
export function lognormalAt(mean: number, sigma: number, uniform: number): number {
  return mean * exp(sigma * (normalAt(uniform) - sigma / 2))
}
