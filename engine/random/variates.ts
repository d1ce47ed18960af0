import { exp, ln } from './elementary.ts'
import { math } from './math.ts'
import { normalQuantile } from './normal-quantile.ts'

/** What the generators of gamma, Poisson and Zipf variates draw from: the part of a stream that they use. */
export interface RandomSource {
  /** Uniform on [0, 1). */
  uniform01(): number
  normal(mean: number, sd: number): number
}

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

/**
 * Gamma variate with the given shape > 0 and scale 1, by the squeeze-free form of Marsaglia and Tsang; shapes below 1
 * are drawn at shape + 1 and multiplied by u^(1 / shape).
 * @source Marsaglia and Tsang, A simple method for generating gamma variables, ACM TOMS 26 (2000), 363-372.
 */
export function gammaVariate(stream: RandomSource, shape: number): number {
  if (shape < 1) {
    const boosted = gammaVariate(stream, shape + 1)
    return boosted * exp(ln(1 - stream.uniform01()) / shape)
  }
  const d = shape - 1 / 3
  const c = 1 / Math.sqrt(9 * d)
  for (;;) {
    const x = stream.normal(0, 1)
    const root = 1 + c * x
    if (root <= 0) continue
    const v = root * root * root
    if (ln(1 - stream.uniform01()) < 0.5 * x * x + d * (1 - v + ln(v))) return d * v
  }
}

/**
 * Poisson variate for 0 <= mean <= 2^53: inversion by sequential search below mean 10, above it Hörmann's
 * transformed rejection (PTRS), whose cost does not grow with the mean.
 * @source Hörmann, The transformed rejection method for generating Poisson random variables, Insurance: Mathematics
 *   and Economics 12 (1993), 39-45, algorithm PTRS.
 */
export function poissonVariate(stream: RandomSource, mean: number): number {
  return mean < 10 ? bySequentialSearch(stream, mean) : byTransformedRejection(stream, mean)
}

function bySequentialSearch(stream: RandomSource, mean: number): number {
  const u = stream.uniform01()
  let count = 0
  let probability = exp(-mean)
  let cumulative = probability
  // Beyond 1e-18 the terms can no longer move a sum near 1: without this stop a u next to 1 would search for ever.
  while (u >= cumulative && (probability > 1e-18 || count < mean)) {
    count++
    probability *= mean / count
    cumulative += probability
  }
  return count
}

function byTransformedRejection(stream: RandomSource, mean: number): number {
  const logMean = ln(mean)
  const b = 0.931 + 2.53 * Math.sqrt(mean)
  const a = -0.059 + 0.02483 * b
  const inverseAlpha = 1.1239 + 1.1328 / (b - 3.4)
  const vr = 0.9277 - 3.6224 / (b - 2)
  for (;;) {
    const u = stream.uniform01() - 0.5
    const v = 1 - stream.uniform01()
    const us = 0.5 - Math.abs(u)
    const count = Math.floor(((2 * a) / us + b) * u + mean + 0.43)
    if (us >= 0.07 && v <= vr) return count
    if (count < 0 || (us < 0.013 && v > us)) continue
    if (ln((v * inverseAlpha) / (a / (us * us) + b)) <= count * logMean - mean - math.gammaln(count + 1)) return count
  }
}

/**
 * Draws ranks 1..n with P(rank) proportional to rank^-exponent by rejection-inversion: no table, about 1.1 uniforms
 * per variate. With h(x) = x^-exponent and its integral H, u is drawn uniformly over the area under the histogram
 * cover and inverted; a rank is kept if u falls in its bar.
 * @source Hörmann and Derflinger, Rejection-inversion to generate variates from monotone discrete distributions,
 *   ACM TOMACS 6 (1996), 169-184.
 */
export class ZipfSampler {
  readonly n: number
  readonly exponent: number
  private readonly areaLow: number
  private readonly areaHigh: number
  private readonly sureAccept: number

  constructor(n: number, exponent: number) {
    this.n = n
    this.exponent = exponent
    // The first bar is [H(1.5) - 1, H(1.5)]: it needs no rejection.
    this.areaLow = this.integral(1.5) - 1
    this.areaHigh = this.integral(n + 0.5)
    this.sureAccept = 2 - this.inverseIntegral(this.integral(2.5) - this.density(2))
  }

  sample(stream: RandomSource): number {
    for (;;) {
      const u = this.areaHigh - stream.uniform01() * (this.areaHigh - this.areaLow)
      const x = this.inverseIntegral(u)
      const rank = Math.min(this.n, Math.max(1, Math.floor(x + 0.5)))
      if (rank - x <= this.sureAccept || u >= this.integral(rank + 0.5) - this.density(rank)) return rank
    }
  }

  private density(x: number): number {
    return exp(-this.exponent * ln(x))
  }

  /** (x^(1-s) - 1) / (1 - s), continuous through s = 1, where it is ln x. */
  private integral(x: number): number {
    const logarithm = ln(x)
    const t = (1 - this.exponent) * logarithm
    return Math.abs(t) < 1e-300 ? logarithm : (math.expm1(t) / t) * logarithm
  }

  private inverseIntegral(area: number): number {
    const t = (1 - this.exponent) * area
    if (Math.abs(t) < 1e-300) return exp(area)
    // Rounding can take t just below -1, where the integral has no inverse.
    return exp((math.log1p(Math.max(t, -1)) / t) * area)
  }
}
