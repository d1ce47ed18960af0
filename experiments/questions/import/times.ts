/* A distribution of times as its values at fixed percentiles: measured, corrected, and written in few numbers. */
import { normalQuantile } from '../../../analysis/statistics/normal-quantile.ts'
import { sortedQuantile } from '../../../analysis/statistics/sample-quantile.ts'
import { laws, math } from '../../../engine/index.ts'
import { roundedQuantity } from '../../../models/contract/values/quantity.ts'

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

/** One damped step towards the times without queueing that give the `recorded` ones, where the present ones gave `simulated`. */
export const corrected = (curve: Curve, recorded: Curve, simulated: Curve): Curve =>
  curve
    .map((time, i) => time * math.pow(Math.min(2, Math.max(0.5, recorded[i]! / simulated[i]! || 1)), 0.7))
    .sort((a, b) => a - b)

export const timeText = (seconds: number): string => roundedQuantity(Number(seconds.toFixed(7)), 's')

/** A constant, a lognormal distribution or a few percentiles, whichever is the first to come close. @param mean to which it is scaled, s */
export function lawText(curve: Curve, mean: number): string {
  const law = lawOf(curve)
  const isClose = (value: number, i: number): boolean =>
    Math.abs(value - curve[i]!) <= (percents[i] === 50 ? 0.02 : 0.06) * Math.max(curve[i]!, medianOf(curve))
  const fits = (at: (p: number) => number): boolean =>
    percents.every((percent, i) => percent < 5 || percent > 99 || isClose(at(percent / 100), i))
  if (mean < 1e-6 || fits(() => law.mean)) return timeText(mean)
  const cv = Math.sqrt(law.variance) / law.mean
  const sigma = Math.sqrt(math.log1p(cv * cv))
  if (fits((p) => law.mean * math.exp(sigma * (normalQuantile(p) - sigma / 2))))
    return `lognormal(${timeText(mean)}, ${Number(cv.toPrecision(2))})`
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
