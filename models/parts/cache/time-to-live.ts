import type { Duration, Simulation } from '../../../engine/index.ts'
import { durationProblem } from '../../contract/values/durations.ts'
import { expecting, ValueProblem } from '../../contract/values/value-problem.ts'
import { duration, durations, type Parameter } from '../../definition.ts'

const doc = 'Time to live (TTL) of a key after it is fetched or written: fixed, or drawn each time from a distribution.'
const fixed = duration('unlimited', doc, { above: 0 })
const drawn = durations('1s', doc)
const expects = `${fixed.expects}, or a distribution such as uniform(50s, 70s)`

const isLaw = (value: unknown): value is string => typeof value === 'string' && value.includes('(')

/** A duration that may also be a distribution. A fixed one is stored as a number, like any other duration. */
export const timeToLive: Parameter<Duration> = {
  ...fixed,
  expects,
  parse(input) {
    if (!isLaw(input)) return expecting(input, expects, () => fixed.parse(input))
    const value = drawn.parse(input)
    const law = drawn.resolve(value)
    if (law.mean > 0 && durationProblem({ law }) === undefined) return value
    throw new ValueProblem(input, 'a distribution of positive durations with a finite mean, such as uniform(50s, 70s)')
  },
  resolve: (value) => (isLaw(value) ? drawn : fixed).resolve(value),
  format: (value) => (isLaw(value) ? drawn : fixed).format(value),
}

/** Draws times to live, s. @param stream its name; a fixed time uses none */
export function samplerOf(time: Duration, sim: Simulation, stream: string): () => number {
  if (typeof time === 'number') return () => time
  const draws = sim.stream(stream)
  return () => Math.max(0, time.sample(draws))
}
