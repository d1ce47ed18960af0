import * as z from '../../analysis/zod.ts'
import { oneOf, text } from '../../analysis/schema-parts.ts'
import { either, integer, keys, mapOf, optional, quantity } from './schema-forms.ts'

/** In simulated or wall-clock time; a bare number is in seconds. */
const duration = quantity('a duration, such as 10ms or 2h')
const share = quantity('a share, such as 2%')
const count = integer('an integer >= 1')
const fraction = { error: 'a number between 0 and 1, such as 0.95' }
const confidence = z.number(fraction).gt(0, fraction).lt(1, fraction)
const seed = 'some text or a number'
const controls = 'a metric of known mean, or a list of them, such as utilisation'

const widths = z.strictObject({
  relative: optional('Half-width over the estimate, such as 2%.', share),
  absolute: optional('Half-width in the unit of the metric.', quantity('a half-width in the unit of the metric')),
})
const target = either('a target such as 2% or { absolute: 5ms }', z.string(), widths)
const targets = mapOf('a map from metrics to targets, such as { meanWait: 5% }', target)

const replications = keys('a number, or { min: 10, max: 200, until: { meanWait: 5% } }', {
  min: optional('Fewest replications; 10 unless given.', count),
  max: optional('Most replications; 200 unless given.', count),
  until: targets.describe('How narrow the intervals are to be, by metric.'),
})

const warmUp = keys('a duration, mser-5, or { rule: mser-5, atMost: 20% }', {
  rule: oneOf(['mser-5']),
  atMost: optional('Largest share of the horizon that may be cut; 20% unless given.', share),
})

const limits = keys('a map with time, memory, such as { time: 60s, memory: 1GiB }', {
  time: optional('Wall-clock time of one run, such as 60s.', duration),
  memory: optional('Memory of one run, such as 1GiB.', quantity('a size, such as 1GiB')),
})

const series = keys('a map with intervals, replications, such as { intervals: 60, replications: 5 }', {
  intervals: count.describe('Equal intervals of the run in which the metrics are observed.'),
  replications: optional('Replications of each design point made this way; 5 unless given.', count),
})

/** The maps under `run`, by key. */
export const mapsOfRun = { replications, warmUp, limits, series }

export const run = keys('a map with horizon, replications, ...', {
  warmUp: optional(
    'Deleted start of each run: a duration, or mser-5 to find it from the data.',
    either('a duration such as 10ms or 2h, or mser-5', z.string(), z.number(), warmUp),
  ),
  horizon: optional('End time of the clock, such as 2h; Infinity: until the model ends by itself.', duration),
  replications: optional(
    'Independent repetitions of each design point, or a rule that stops when the intervals are narrow enough.',
    either('an integer >= 1', count, replications),
  ),
  seed: optional('Random seed.', either(seed, text(seed), z.number())),
  confidence: optional('Confidence of the intervals; 0.95 unless given.', confidence),
  intervals: optional(
    'Whether each interval holds by itself, or all of a metric together; each unless given.',
    oneOf(['each', 'simultaneous']),
  ),
  pairs: optional(
    'Every second replication mirrors the random numbers of the one before, for narrower intervals.',
    oneOf(['antithetic']),
  ),
  control: optional(
    'Metrics of known mean, which the model declares, by which the means of the others are corrected.',
    either(controls, text(controls), z.array(text(controls)).min(1, { error: controls })),
  ),
  limits: optional('What one run may use before it is stopped.', limits),
  series: optional('Makes the first replications once more as time series, for charts of kind timeseries.', series),
  budget: optional('Wall-clock time that the whole sweep may take, such as 10min.', duration),
})
