import type { Study } from '../../experiments/study/study.ts'
import type { Overload } from '../../models/contract/model/load.ts'
import { resolveParameters } from '../../models/contract/model/resolve.ts'
import { figure, quantity } from '../words/amounts.ts'
import type { Reason } from './reason-types.ts'
import { capitalPart } from './the-part.ts'

/**
 * The overloads that follow from a setting alone, a sentence each.
 * @param reason what is told already
 */
export function overloadsInWords(
  { model, points, description }: Study,
  { told = [], tellsPeak, part: peaking }: Partial<Reason> = {},
): string[] {
  const all = model.overloads?.(resolveParameters(model, points[0]!).resolved, description.horizon) ?? []
  const retries = Object.entries(model.system?.parts ?? {}).some(
    ([name, { part }]) => part === 'retry' && points[0]![`${name}.attempts`] !== 1,
  )
  return all
    .filter((one) => (when(one) === '' ? !told.includes(one.part) : !(tellsPeak && one.part === peaking)))
    .map((overload) => {
      const { part, comes, does, isHidden, isClosed } = overload
      const state = isClosed ? 'saturated' : 'overloaded'
      const is = isHidden ? `would be the next to be ${state}` : `is ${state}`
      const arrive = isClosed || isHidden ? 'would arrive' : 'arrive'
      const calls = retries ? 'first attempts' : 'calls'
      return `${capitalPart(part)} ${is}${when(overload)}: ${figure(comes)} ${calls} per second ${arrive}, and it handles ${figure(does)}.`
    })
}

/** ` from 10 s to 20 s`; empty for an overload that lasts. */
export function when({ from, until, lasts }: Pick<Overload, 'from' | 'until' | 'lasts'>): string {
  const begins = from === undefined ? '' : ` from ${quantity(from, 's')}${until === undefined ? ' on' : ''}`
  const ends = until === undefined ? '' : `${from === undefined ? ' until' : ' to'} ${quantity(until, 's')}`
  return `${begins}${ends}${lasts === undefined ? '' : ' during peaks'}`
}
