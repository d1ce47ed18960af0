/**
 * A survey is one plain run, without splitting, that records the level: the value that must reach the target of a
 * rare-event question. The rest of this file analyses its excursions. Each lasts from when the level rises above a base
 * value until it is back.
 * @module
 */
import { closeRun } from '../../../models/framework/metrics/run-end.ts'
import type { Built } from '../levels/quantity.ts'
import { SurveySimulation, type Vocabulary, watchParts } from '../levels/vocabulary.ts'
import { meanInterval } from '../../../analysis/statistics/mean-interval.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/** The trajectory of a level in one plain run: its value at the start, and after each change. */
export interface Trajectory {
  readonly times: readonly number[]
  readonly values: readonly number[]
  /** Time at which the run was ended, s. */
  readonly end: number
  /** Including the warm-up. */
  readonly events: number
  /** Whether the model ended by itself. */
  readonly hasEnded: boolean
}

/** What a plain run is to observe. */
export interface SurveyOptions {
  readonly seed: string
  readonly warmUp: number
  readonly bind: (built: Built) => () => number
  /** Asked after each instant, with the values so far. */
  readonly isEnough: (events: number, values: readonly number[]) => boolean
}

/** Makes a plain run, and records the trajectory of a level after the warm-up. */
export function survey({ model, resolved }: Vocabulary, { seed, warmUp, bind, isEnough }: SurveyOptions): Trajectory {
  const sim = new SurveySimulation({ seed: `${seed}/survey` })
  try {
    const builtOf = watchParts(model, sim)
    const level = bind(builtOf(model.build(sim, resolved)))
    let hasEnded = warmUp > 0 && sim.run(warmUp) !== 'horizon'
    if (warmUp > 0) sim.endWarmUp()
    const times: number[] = []
    const values: number[] = []
    for (;;) {
      const value = level()
      if (!Number.isNaN(value) && value !== values.at(-1)) {
        times.push(sim.now)
        values.push(value)
      }
      if (hasEnded || isEnough(sim.executed, values)) break
      hasEnded = sim.runInstant(Infinity) !== undefined
    }
    return { times, values, end: sim.now, events: sim.executed, hasEnded }
  } finally {
    closeRun(sim)
  }
}

/** The excursions of a level from a value, in a plain run. Levels rise here: one that falls has been negated. */
export interface Excursions {
  /** When each began, s. */
  readonly starts: readonly number[]
  /** The highest value of each. */
  readonly peaks: readonly number[]
}

/** The excursions that begin and end within a trajectory. */
export function excursionsFrom(from: number, { times, values }: Pick<Trajectory, 'times' | 'values'>): Excursions {
  const starts: number[] = []
  const peaks: number[] = []
  let start = NaN
  let peak = -Infinity
  for (let i = 1; i < values.length; i++) {
    const value = values[i]!
    if (value > from) {
      if (values[i - 1]! <= from) [start, peak] = [times[i]!, value]
      else if (value > peak) peak = value
    } else if (!Number.isNaN(start)) {
      starts.push(start)
      peaks.push(peak)
      start = NaN
    }
  }
  return { starts, peaks }
}

/** Levels in descending order, each with the number of excursions that reached it. The numbers are about 5 % apart, and at least 50. */
export function tailOf({ peaks }: Excursions): [level: number, count: number][] {
  const sorted = Float64Array.from(peaks).sort().reverse()
  const tail: [number, number][] = []
  for (let count = 50; count <= sorted.length; count = Math.ceil(1.05 * count)) {
    while (sorted[count] === sorted[count - 1]) count++
    tail.push([sorted[count - 1]!, count])
  }
  return tail
}

/** Some of the values of a trajectory, from the lowest to the highest; those that it takes often are among them. */
export function typicalValues(values: readonly number[]): number[] {
  const sorted = Float64Array.from(values).sort()
  const count = 20
  return Array.from({ length: count + 1 }, (_, i) => sorted[Math.floor((i * (sorted.length - 1)) / count)]!)
}

/** The value at rest is preferred, unless another is left this many times as often. */
const mostTimesRarer = 10

/**
 * The value from which excursions are counted: that at rest, such as an empty queue, if the level is often there; else the one that it
 * leaves most often.
 */
export function baseOf(course: Pick<Trajectory, 'times' | 'values'>, rest: number, target: number): number {
  const count = (from: number): number => (from < target ? excursionsFrom(from, course).starts.length : 0)
  const counted = [...new Set(typicalValues(course.values))].map((from) => ({ from, count: count(from) }))
  const best = counted.reduce((a, b) => (b.count > a.count ? b : a))
  if (count(rest) * mostTimesRarer >= best.count) return rest
  const rounded = toDigits(best.from, 2)
  return 2 * count(rounded) >= best.count ? rounded : best.from
}

/** A rate and the relative half-width of its confidence interval. */
export interface Rate {
  /** 1/s. */
  readonly perSecond: number
  readonly relativeHalfWidth: number
}

const batches = 20

/** Excursions per second, with an interval from batch means. */
export function rateOf({ starts }: Excursions, { times, end }: Trajectory, confidence: number): Rate {
  const begin = times[0]!
  const length = (end - times[0]!) / batches
  const counts = Array.from({ length: batches }, () => 0)
  for (const start of starts) counts[Math.min(batches - 1, Math.floor((start - begin) / length))]!++
  const { mean, halfWidth } = meanInterval(counts, confidence)
  return { perSecond: mean / length, relativeHalfWidth: halfWidth / mean }
}

/** With fewer blocks their correlation says little. */
const fewestBlocks = 30
/** Standard errors beyond which a correlation is not taken for chance. */
const significant = 4

/**
 * Over how many excursions the system remembers its state: the largest block size at which the mean heights, or the mean spacings, of
 * neighbouring blocks are correlated. 0 if excursions seem independent.
 */
export function memoryOf({ starts, peaks }: Excursions): number {
  let memory = 0
  for (let series of [peaks, starts.slice(1).map((start, i) => start - starts[i]!)]) {
    for (let size = 1; series.length >= fewestBlocks; size *= 2) {
      if (Math.abs(lagOneCorrelation(series)) > significant / Math.sqrt(series.length)) memory = Math.max(memory, size)
      const finer = series
      series = Array.from({ length: finer.length >> 1 }, (_, i) => finer[2 * i]! + finer[2 * i + 1]!)
    }
  }
  return memory
}

/** NaN for a series that does not vary beyond rounding errors. */
function lagOneCorrelation(series: readonly number[]): number {
  const mean = series.reduce((sum, x) => sum + x, 0) / series.length
  let products = 0
  let squares = 0
  for (const [i, x] of series.entries()) {
    squares += (x - mean) * (x - mean)
    if (i > 0) products += (x - mean) * (series[i - 1]! - mean)
  }
  return squares > 1e-12 * series.length * mean * mean ? products / squares : NaN
}
