import { requireNumber, SimulationError } from '../../errors.ts'
import type { Law } from '../../random/law.ts'
import { lognormalAt, sigmaOf } from '../../random/lognormal.ts'
import type { RandomStream } from '../../random/stream.ts'
import { coordinates } from './coordinates.ts'
import { matrix } from './matrix.ts'
import { transitStubClasses } from './transit-stub-classes.ts'
import { type LatencyModel, requireSeconds } from './latency-model.ts'
import { PairDraws, type PairDrawsOptions } from './pair-draws.ts'

/**
 * Latency models for networks too large to have their links simulated, by name.
 *
 * @example
 * const latency = latencies.coordinates(placesInSquare(1_000_000, 100, sim.stream('places')), { secondsPerUnit: 0.001 })
 * const network = new LatencyNetwork(sim, { hosts: 1_000_000, latency, upload: 10e6, download: 100e6 })
 */
export const latencies = { constant, uniform, lognormal, perMessage, coordinates, transitStubClasses, matrix } as const

/** The same latency between all hosts, seconds. */
function constant(seconds: number): LatencyModel {
  requireSeconds('constant', 'seconds', seconds)
  return { hosts: Infinity, latency: () => seconds }
}

/**
 * Each pair has a latency of its own, uniform between two bounds. Nothing is stored: it is a hash of the pair.
 * @param low seconds, >= 0
 * @param high seconds, >= low
 * @param stream two numbers are drawn from it as the seed of all pairs
 */
function uniform(low: number, high: number, stream: RandomStream, options?: PairDrawsOptions): LatencyModel {
  requireSeconds('uniform', 'low', low)
  requireSeconds('uniform', 'high', high)
  if (low > high)
    throw new SimulationError(`Latency model "uniform", low = ${low}, high = ${high}: expected low <= high.`)
  const pairs = new PairDraws(stream, options)
  return { hosts: Infinity, latency: (from, to) => low + (high - low) * pairs.uniform01(from, to) }
}

/**
 * Each pair has a latency of its own, lognormal. Nothing is stored: it is a hash of the pair.
 * @param mean seconds, > 0
 * @param cv coefficient of variation (sd / mean), >= 0; measured round-trip times of overlays have 0.5 to 1
 * @param stream two numbers are drawn from it as the seed of all pairs
 */
function lognormal(mean: number, cv: number, stream: RandomStream, options?: PairDrawsOptions): LatencyModel {
  const owner = 'Latency model "lognormal"'
  requireNumber(true, owner, 'mean', mean, 'a finite number of seconds > 0')
  requireNumber(true, owner, 'cv', cv, 'a finite number >= 0')
  if (!(mean > 0 && mean < Infinity && cv >= 0 && cv < Infinity)) {
    throw new SimulationError(
      `${owner}, mean = ${mean}, cv = ${cv}: expected a finite mean > 0 (seconds) and a finite cv >= 0.`,
    )
  }
  const pairs = new PairDraws(stream, options)
  const sigma = sigmaOf(cv)
  return { hosts: Infinity, latency: (from, to) => lognormalAt(mean, sigma, pairs.uniform01(from, to)) }
}

/**
 * A latency drawn again for every message, so that messages may overtake each other.
 * @param law seconds; must not give negative numbers
 */
function perMessage(law: Law, stream: RandomStream): LatencyModel {
  return { hosts: Infinity, latency: () => law.sample(stream) }
}
