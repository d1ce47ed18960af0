import type { RandomStream } from '../../../engine/index.ts'
import type { Hidden, Sampler } from './draws.ts'
import { FedStream } from './generator.ts'

/** The samplers that do not map one uniform to a variate in rising order. */
const notInverted: ReadonlySet<Sampler> = new Set(['gamma', 'erlang', 'hyperexponential'])

const MOST_TRIES = 1000

/**
 * A sampler for a hidden variate, conditional on its exceeding `least`. Its values do not depend on the present one.
 * @returns a function that gives undefined where rejection sampling has found no value
 */
export function redrawOf({ draw, least }: Hidden, random: RandomStream): () => number | undefined {
  const { first, second } = draw
  const { sampler } = draw.site
  const sample = (stream: RandomStream): number => stream[sampler](first, second)
  if (least === -Infinity) return () => sample(random)
  if (sampler === 'exponential') return () => least + sample(random)
  if (notInverted.has(sampler)) {
    return () => {
      for (let i = 0; i < MOST_TRIES; i++) {
        const value = sample(random)
        if (value > least) return value
      }
      return undefined
    }
  }
  let uniform = 0
  const inverse = new FedStream('', '', { uniform01: () => uniform })
  // Bisection for the largest uniform whose variate is too small.
  let low = 0
  for (let step = 0.5; step > 1e-16; step /= 2) {
    uniform = low + step
    if (sample(inverse) <= least) low = uniform
  }
  return () => {
    uniform = Math.min(low + (1 - low) * random.uniform01(), 1 - Number.EPSILON / 2)
    return sample(inverse)
  }
}
