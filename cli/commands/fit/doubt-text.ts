import type { Doubt } from '../../../analysis/fit/warnings.ts'
import { percent } from '../../../analysis/methods/words.ts'

/**
 * What speaks against a law, in words, and what to do about it.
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
      return `${doubt.count} values are few: many laws fit them, and the parameters are rough. Some hundred tell more.`
    case 'coarse':
      return `The values are rounded to ${shown(doubt.step)}, which is coarse for them: record more digits.`
    case 'trend': {
      const course = doubt.correlation > 0 ? 'grow' : 'shrink'
      const figure = doubt.correlation.toFixed(2)
      return `The values ${course} over time (rank correlation ${figure}), so that one law is wrong for most of it. Take a part in which they are steady.`
    }
    case 'dependence': {
      const course = doubt.correlation > 0 ? 'are alike' : 'alternate'
      const figure = doubt.correlation.toFixed(2)
      return `Neighbouring values ${course} (rank correlation ${figure}); those drawn from a law are independent, and queue otherwise. ${asRecorded} keeps their order.`
    }
    case 'frequent':
      return `${percent(doubt.share, 2)} of the values are ${shown(doubt.value)}: a time-out, a limit or a default? Leave them out with ${without(doubt.value)}, and model them apart.`
    case 'outlier':
      return `One value, ${shown(doubt.value)}, makes ${percent(doubt.share, 2)} of the variance: a pause of the machine? ${without(doubt.value)} leaves it out, if the study is to be without such.`
    case 'odd': {
      const { count, least, most } = doubt
      const which = least === most ? shown(least) : `from ${shown(least)} to ${shown(most)}`
      const [values, they] = count === 1 ? ['One value', 'it is'] : [`${count} values`, 'they are']
      return `${values}, ${which}, would alone decide which law is taken, so ${they} left out of it: a failure, or a default?`
    }
    case 'groups': {
      const [low, high] = doubt.around.map(shown)
      return `There are two groups: ${percent(doubt.share, 2)} around ${low}, the others around ${high}. If you know what makes them, fit each by itself, with --below and --above.`
    }
  }
}
