import type { RandomStream } from '../../../engine/index.ts'
import type { Hidden, Replacement, Sampler } from './draws.ts'
import { FedStream } from './generator.ts'

/**
 * A hidden variate, with its distribution conditional on the past. A variate is hidden if the past shows only that it
 * exceeds `least`, like the delay of a pending event. A clone of a simulated path draws it again.
 */
export interface Redraw {
  readonly hidden: Hidden
  /** Whether `sample` is the quantile function; otherwise it ignores its argument. */
  readonly isInverted: boolean
  /** A new value, which does not depend on the present one; undefined where rejection sampling has found none. */
  readonly sample: (uniform: number) => number | undefined
}

/** The samplers that do not map one uniform to a variate in rising order. */
const notInverted: ReadonlySet<Sampler> = new Set(['gamma', 'erlang', 'hyperexponential'])

const MOST_TRIES = 1000
const BELOW_ONE = 1 - Number.EPSILON / 2

/**
 * Makes the samplers of hidden variates.
 * @param random for rejection sampling
 */
export function redrawer(random: RandomStream): (hidden: Hidden) => Redraw {
  let fed = 0
  const inverse = new FedStream('', '', { uniform01: () => fed })
  const quantile = ({ draw }: Hidden, uniform: number): number => {
    fed = Math.min(uniform, BELOW_ONE)
    return inverse[draw.site.sampler](draw.first, draw.second)
  }
  return (hidden) => {
    const { draw, least } = hidden
    const { sampler } = draw.site
    if (notInverted.has(sampler)) return { hidden, isInverted: false, sample: () => byRejection(hidden, random) }
    if (least === -Infinity) return { hidden, isInverted: true, sample: (uniform) => quantile(hidden, uniform) }
    if (sampler === 'exponential')
      return { hidden, isInverted: true, sample: (uniform) => least + quantile(hidden, uniform) }
    // Bisection for the probability of a variate that is too small.
    let low = 0
    for (let step = 0.5; step > 1e-16; step /= 2) if (quantile(hidden, low + step) <= least) low += step
    return { hidden, isInverted: true, sample: (uniform) => quantile(hidden, low + (1 - low) * uniform) }
  }
}

function byRejection({ draw, least }: Hidden, random: RandomStream): number | undefined {
  for (let i = 0; i < MOST_TRIES; i++) {
    const value = random[draw.site.sampler](draw.first, draw.second)
    if (value > least) return value
  }
  return undefined
}

/**
 * The replacements of a path with new values for some variates, and the variates for which none was found.
 * @param uniformOf gives the uniform for the redraw at a position
 */
export function propose(
  before: readonly Replacement[],
  redraws: readonly Redraw[],
  uniformOf: (position: number) => number,
): { readonly replacements: Replacement[]; readonly missing: Redraw[] } {
  const replacements: Replacement[] = []
  const missing: Redraw[] = []
  let next = 0
  redraws.forEach((redraw, position) => {
    const { index } = redraw.hidden.draw
    const value = redraw.sample(uniformOf(position))
    if (value === undefined) return void missing.push(redraw)
    for (; next < before.length && before[next]!.index <= index; next++)
      if (before[next]!.index < index) replacements.push(before[next]!)
    replacements.push({ index, value })
  })
  for (; next < before.length; next++) replacements.push(before[next]!)
  return { replacements, missing }
}
