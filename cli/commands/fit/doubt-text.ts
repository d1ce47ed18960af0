import type { Doubt } from '../../../analysis/fit/warnings.ts'
import { percent } from '../../../analysis/methods/words.ts'

/**
 * A warning about a fitted distribution, with its remedy.
 * @param shown a value with its unit
 * @param without the option that leaves out a value at an end
 * @param asRecorded how a study takes the values in their order
 */
export function doubtText(
  doubt: Doubt,
  shown: (value: number) => string,
  without: (value: number) => string,
  asRecorded: string,
): string {
  switch (doubt.kind) {
    case 'few':
      return `Only ${doubt.count} values: many distributions fit, and the parameters are imprecise. Use a few hundred.`
    case 'coarse':
      return `The values are rounded to ${shown(doubt.step)}, which is too coarse: record more digits.`
    case 'trend': {
      const course = doubt.correlation > 0 ? 'grow' : 'shrink'
      const figure = doubt.correlation.toFixed(2)
      return `The values ${course} over time (rank correlation ${figure}), so no single distribution describes them. Fit a stationary period.`
    }
    case 'dependence': {
      const course = doubt.correlation > 0 ? 'are correlated' : 'alternate'
      const figure = doubt.correlation.toFixed(2)
      return `Consecutive values ${course} (rank correlation ${figure}); independent samples from a distribution give different queueing behaviour. ${asRecorded} preserves their order.`
    }
    case 'frequent':
      return `${percent(doubt.share, 2)} of the values are ${shown(doubt.value)}: a time-out, a limit or a default? Exclude them with ${without(doubt.value)} and model them separately.`
    case 'outlier':
      return `One value, ${shown(doubt.value)}, accounts for ${percent(doubt.share, 2)} of the variance: a machine pause? ${without(doubt.value)} excludes it.`
    case 'odd': {
      const { count, least, most } = doubt
      const which = least === most ? shown(least) : `from ${shown(least)} to ${shown(most)}`
      const [values, they] = count === 1 ? ['One value', 'it is'] : [`${count} values`, 'they are']
      return `${values}, ${which}, would dominate the choice of distribution, so ${they} excluded from that choice: a failure, or a default?`
    }
    case 'groups': {
      const [low, high] = doubt.around.map(shown)
      return `The values are bimodal: ${percent(doubt.share, 2)} around ${low}, the rest around ${high}. If you know the cause, fit each group separately with --below and --above.`
    }
  }
}
