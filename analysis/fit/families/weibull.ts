import exp from '@stdlib/math-base-special-exp'
import expm1 from '@stdlib/math-base-special-expm1'
import ln from '@stdlib/math-base-special-ln'
import type { Family } from '../family.ts'
import { maximise } from '../maximise.ts'

/** Mean of (x / e^reference)^shape, from the logarithms of x. */
function meanPower(logs: Float64Array, shape: number, reference: number): number {
  let sum = 0
  for (const log of logs) sum += exp(shape * (log - reference))
  return sum / logs.length
}

/** Fits the Weibull distribution (shape, scale) by maximum likelihood. `below` is the distribution function. */
export const weibull: Family = {
  name: 'weibull',
  estimated: 2,
  estimate({ values, logs, meanLog }) {
    if (logs === undefined || !(values.at(-1)! > values[0]!)) return undefined
    // The best scale follows from the shape, so only the shape is searched for. Values are divided by the largest so
    // that their powers cannot overflow.
    const largest = logs.at(-1)!
    const logScale = (shape: number): number => largest + ln(meanPower(logs, shape, largest)) / shape
    const [logShape = 0] = maximise(([at = 0]) => at + exp(at) * (meanLog - logScale(exp(at))) - meanLog, [0], 0.2)
    return [exp(logShape), exp(logScale(exp(logShape)))]
  },
  logLikelihood([shape = NaN, scale = NaN], { logs, meanLog }) {
    if (logs === undefined) return -Infinity
    const away = ln(scale)
    return logs.length * (ln(shape) + shape * (meanLog - away) - meanLog - meanPower(logs, shape, away))
  },
  below:
    ([shape = NaN, scale = NaN]) =>
    (x) =>
      x > 0 ? -expm1(-exp(shape * (ln(x) - ln(scale)))) : 0,
}
