import * as z from 'zod'
import { oneOf, text } from '../../analysis/schema-parts.ts'
import { either, integer, keys, mapOf, optional, quantity } from './schema-forms.ts'

/** In simulated or wall-clock time; a bare number is in seconds. */
const duration = quantity('a duration, such as 10ms or 2h')
const share = quantity('a fraction, such as 2%')
const count = integer('an integer >= 1')
const fraction = { error: 'a number between 0 and 1, such as 0.95' }
const confidence = z.number(fraction).gt(0, fraction).lt(1, fraction)
const seed = 'some text or a number'
const controls = 'auto, a metric of known mean such as utilisation, or a list of them'

const widths = z.strictObject({
  relative: optional('Target half-width of the confidence interval relative to the estimate, such as 2%.', share),
  absolute: optional(
    'Target half-width of the confidence interval, in the unit of the metric.',
    quantity('a half-width in the unit of the metric'),
  ),
})
const target = either('a target such as 2% or { absolute: 5ms }', z.string(), widths)
const targets = mapOf('a map from metrics to targets, such as { meanWait: 5% }', target)

const replications = keys('a number, or { min: 10, max: 200, until: { meanWait: 5% } }', {
  min: optional('Minimum number of replications per design point (default: 10).', count),
  max: optional('Maximum number of replications per design point (default: 200).', count),
  until: targets.describe('Target half-width of the confidence interval for each metric, such as { meanWait: 5% }.'),
})

const warmUp = keys('a duration, mser-5, or { rule: mser-5, atMost: 20% }', {
  rule: oneOf(['mser-5']),
  atMost: optional('Maximum fraction of the run that may be discarded as warm-up (default: 20%).', share),
})

const limits = keys('a map with time, memory, such as { time: 60s, memory: 1GiB }', {
  time: optional('Wall-clock time limit per run, such as 60s.', duration),
  memory: optional('Memory limit per run, such as 1GiB.', quantity('a size, such as 1GiB')),
})

const series = keys('a map with intervals, replications, such as { intervals: 60, replications: 5 }', {
  intervals: count.describe('Number of equal time intervals in which the metrics are sampled.'),
  replications: optional('Number of replications per design point recorded as time series (default: 5).', count),
})

/** The maps under `run`, by key. */
export const mapsOfRun = { replications, warmUp, limits, series }

export const run = keys('a map with horizon, replications, ...', {
  warmUp: optional(
    'Simulated time at the start of each run that is excluded from the statistics, or mser-5 to detect it.',
    either('a duration such as 10ms or 2h, or mser-5', z.string(), z.number(), warmUp),
  ),
  horizon: optional('Simulated time at which each run ends, such as 2h; Infinity: no limit.', duration),
  replications: optional(
    'Number of independent runs per design point, or a rule that adds runs until a target precision is met.',
    either('an integer >= 1', count, replications),
  ),
  seed: optional('Random seed; the same seed gives the same results.', either(seed, text(seed), z.number())),
  confidence: optional('Confidence level of the intervals (default: 0.95).', confidence),
  intervals: optional(
    'Whether the confidence level holds for each interval (default) or jointly for all intervals of a metric.',
    oneOf(['each', 'simultaneous']),
  ),
  pairs: optional(
    'Antithetic variates: every second replication mirrors the random numbers of the previous one.',
    oneOf(['antithetic']),
  ),
  control: optional(
    'Control variates: metrics with a known mean that reduce the variance of others; auto chooses them.',
    either(controls, text(controls), z.array(text(controls)).min(1, { error: controls })),
  ),
  limits: optional('Time and memory limits per run; a run that exceeds them is stopped.', limits),
  series: optional('Records the first replications as time series too, for timeseries charts.', series),
  budget: optional('Wall-clock time budget for the whole sweep, such as 10min.', duration),
})
