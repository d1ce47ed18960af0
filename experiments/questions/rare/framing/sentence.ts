import { shownDuration, shownLevel } from '../levels/shown.ts'
import type { Framed } from './frame.ts'

/**
 * The question that a probability answers, in full.
 * @param names words in place of the values, for a question that stands for several
 */
export function sentenceOf(
  { framing, subject, period, hasCounts, unsteady }: Framed,
  names: { readonly from?: string; readonly to?: string } = {},
): string {
  const { level, target, falls, warmUp, within, before, excursion } = framing
  const shown = (value: number): string => shownLevel(value, subject.unit)
  const reach = `${falls ? 'fall to' : 'reach'} ${names.to ?? shown(target)}`
  const meaning = subject.doc === level ? '' : ` ${level} is ${subject.doc}.`
  const counts = hasCounts
    ? ' Its counters begin at 0 with each excursion; with --warm-up 0 they count over the whole time.'
    : ''
  if (period !== undefined)
    return `In the steady state, how likely is ${level} to ${reach} at least once within ${shownDuration(period)}?${meaning}${counts}`
  if (excursion !== undefined) {
    const from = names.from ?? shown(excursion.from)
    const when = excursion.skipped === 0 ? 'The first time that' : 'Each time that'
    return `${when} ${level} ${falls ? 'falls below' : 'rises above'} ${from}, how likely is it to ${reach} before it is back at ${from}?${meaning}`
  }
  const start = warmUp === 0 ? 'From the start of a run' : `After a warm-up of ${shownDuration(warmUp)}`
  const ends = [
    ...(within === undefined ? [] : [`within ${shownDuration(within)}`]),
    ...(before === undefined ? [] : [`before "${before}" becomes true`]),
  ]
  const reason = unsteady === undefined ? '' : ` The question is about one run, because ${unsteady}.`
  return `${start}, how likely is ${level} to ${reach} ${ends.join(' and ') || 'before the run ends'}?${meaning}${reason}`
}
