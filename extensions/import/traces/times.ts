/* A distribution of times as its values at fixed percentiles: measured, corrected, and written in few numbers. */
import { normalQuantile } from '../../../analysis/statistics/normal-quantile.ts'
import { sortedQuantile } from '../../../analysis/statistics/sample-quantile.ts'
import { laws, math } from '../../../engine/index.ts'
import { roundedQuantity } from '../../../models/framework/values/quantity.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/** Seconds at each of `percents`. */
export type Curve = readonly number[]

const percents = [0, 1, ...Array.from({ length: 18 }, (_, i) => 5 * (i + 1)), 93, 95, 97, 98, 99, 99.5, 99.9, 100]

export function curveOf(times: readonly number[]): Curve {
  const sorted = Float64Array.from(times).sort()
  const curve = percents.slice(0, -1).map((percent) => sortedQuantile(sorted, percent / 100))
  // The maximum would weigh too much. This end keeps the mean of the last thousandth.
  const top = sorted.subarray(Math.floor(0.999 * sorted.length))
  return [...curve, Math.max(curve.at(-1)!, (2 * top.reduce((a, b) => a + b)) / top.length - curve.at(-1)!)]
}

const lawOf = (curve: Curve, kept = [...percents.keys()]) =>
  laws.percentiles(kept.map((i) => [percents[i]!, curve[i]!]))

export const meanOf = (curve: Curve): number => lawOf(curve).mean
export const medianOf = (curve: Curve): number => curve[percents.indexOf(50)]!
export const p99Of = (curve: Curve): number => curve[percents.indexOf(99)]!

/** One step towards the delay that gives the `recorded` self times, where the present one gave `simulated`. */
export const corrected = (delay: Curve, recorded: Curve, simulated: Curve, step: number): Curve =>
  delay
    .map((time, i) => Math.min(recorded[i]!, Math.max(0, time + step * (recorded[i]! - simulated[i]!))))
    .sort((a, b) => a - b)

export function scaled(curve: Curve, mean: number): Curve {
  const factor = mean / meanOf(curve) || 0
  return curve.map((time) => factor * time)
}

/** The weighted sum of the absolute logarithms of the ratios, from p5 to p99. */
export function distance(a: Curve, b: Curve): number {
  const weightOf = (percent: number): number =>
    percent === 50 || percent === 99 ? 5 : Number(percent >= 5 && percent < 99)
  return percents.reduce(
    (sum, percent, i) => sum + weightOf(percent) * Math.abs(math.ln((a[i]! + 1e-6) / (b[i]! + 1e-6))),
    0,
  )
}

/** With a mean of 1. */
export function lognormalCurve(cv: number): Curve {
  const sigma = Math.sqrt(math.log1p(cv * cv))
  return percents.map((percent) =>
    math.exp(sigma * (normalQuantile(Math.min(0.9999, Math.max(0.001, percent / 100))) - sigma / 2)),
  )
}

/** With a mean of 1. Its end, at a tail of 0.001 / e², keeps the mean of the last thousandth. */
export const exponentialCurve: Curve = percents.map((percent) => -math.ln(Math.max(1.35e-4, 1 - percent / 100)))

export const timeText = (seconds: number): string => roundedQuantity(Number(seconds.toFixed(7)), 's')

/** A constant, an exponential or lognormal distribution, or a few percentiles, whichever is the first to come close. */
export function lawText(curve: Curve): string {
  const { mean, variance } = lawOf(curve)
  // Well within the tolerances of the check, which are 10 % for p50 and 20 % for p99.
  const isClose = (value: number, i: number): boolean =>
    Math.abs(value - curve[i]!) <= (percents[i] === 50 ? 0.02 : 0.06) * Math.max(curve[i]!, medianOf(curve))
  const fits = (shape: Curve): boolean =>
    percents.every((percent, i) => percent < 5 || percent > 99 || isClose(mean * shape[i]!, i))
  if (mean < 1e-6 || fits(lognormalCurve(0))) return timeText(mean)
  if (fits(exponentialCurve)) return `exponential(${timeText(mean)})`
  const cv = Math.sqrt(variance) / mean
  if (fits(lognormalCurve(cv))) return `lognormal(${timeText(mean)}, ${toDigits(cv, 2)})`
  const isLine = (from: number, to: number): boolean =>
    percents.every(
      (percent, i) =>
        i <= from ||
        i >= to ||
        isClose(
          curve[from]! +
            ((curve[to]! - curve[from]!) * (percent - percents[from]!)) / (percents[to]! - percents[from]!),
          i,
        ),
    )
  const kept = [0]
  while (kept.at(-1)! < percents.length - 1) kept.push(percents.findLastIndex((_, to) => isLine(kept.at(-1)!, to)))
  const scale = mean / lawOf(curve, kept).mean
  return `percentiles(${kept.map((i) => `p${percents[i]} ${timeText(scale * curve[i]!)}`).join(', ')})`
}
