import { roundedQuantity } from '../../values/quantity.ts'
import type { SufficientSize } from './measured-size.ts'
import type { Overload, Values } from '../../model/load.ts'
import { usesOwnPolicy } from '../../model/policy/policy.ts'
import { percent, toDigits } from '../../values/numbers.ts'

/**
 * Describes an overloaded part and the size that would be enough, in the same words for every command.
 * @param p of the design point
 * @param where the design points concerned and the one that is described, if there are several
 */
export function describeOverload(
  overload: Overload,
  p: Values,
  where: { readonly points: string; readonly worst: string } = { points: '', worst: '' },
): string {
  const { part, comes: arrivalRate, does: capacity, places: slotsParameter, down, isHidden, isClosed } = overload
  const state = isClosed ? 'saturated' : 'overloaded'
  const is = isHidden ? `would be the next to be ${state}` : `is ${state}`
  const arrive = isClosed
    ? 'would arrive without queueing'
    : overload.sheds
      ? 'would arrive without rejections'
      : 'arrive'
  const currentSize = [slotsParameter, ...(overload.tightest === undefined ? [] : [overload.tightest.parameter])]
    .map(
      (name) => `${name.startsWith(`${part}.`) ? name.slice(part.length + 1) : name}: ${sizeText(name, p[name] ?? 1)}`,
    )
    .join(', ')
  const others =
    down === undefined
      ? ''
      : ` with ${down} of ${String(p[`${part}.copies`])} copies down, a load of ${Math.round((100 * arrivalRate) / capacity)} % on the ${overload.hot ? 'busiest' : 'others'}`
  const hot = overload.hot === undefined ? '' : ` ${describeHotCopy(overload.hot)}`
  return `${part} ${is}${timeOf(overload)}${where.points}: ${roundedQuantity(arrivalRate, '1/s')} ${arrive}${where.worst}, and it handles ${overload.isBestCase ? 'at most ' : ''}${roundedQuantity(capacity, '1/s')} (${currentSize})${others}.${hot} ${describeSufficientSizes([overload], p)}`
}

/** Why one copy is full before the others. */
export const describeHotCopy = ({ cause, share }: NonNullable<Overload['hot']>): string =>
  `${{ key: 'A hot key', zone: 'Local routing', weight: 'A balancer' }[cause]} sends ${percent(share, 2)} of the calls to one copy.`

/** Settings that give some parts enough capacity, as they would be typed. */
export function describeSufficientSizes(parts: readonly SufficientSize[], p: Values): string {
  const settings = parts.map(
    ({ places: slotsParameter, enough, room, others, tightest, down = 0, isForAll = false }) => {
      const part = slotsParameter.slice(0, slotsParameter.search(/(\.pools)?\.[^.]+$/))
      const copies = `${part}.copies`
      const further = Object.entries({ ...others, ...(room !== undefined && { room }) })
      const also = further.map(([name, value]) => `${part}.${name}=${value}`).join(' and ')
      const moreSlots = `${slotsParameter}=${enough}${also === '' ? '' : ` with ${also}`}`
      if (tightest !== undefined) {
        const more = p[copies] === undefined ? `${moreSlots} behind a balancer` : moreSlots
        return tightest.enough === undefined
          ? more
          : `${tightest.parameter}=${sizeText(tightest.parameter, tightest.enough)} or ${more}`
      }
      // A lost zone would take some of the added copies too, and under local routing they may be in the wrong zone.
      if ((down > 0 && 'zones.routing' in p) || p['zones.routing'] === 'local') return moreSlots
      if (isForAll || slotsParameter === copies || p[copies] === undefined) return moreSlots
      return `${moreSlots} or ${copies}=${down + Math.ceil(((Number(p[copies]) - down) * enough) / Number(p[slotsParameter]))}`
    },
  )
  return settings.length === 0 ? '' : `${settings.join(', and ')} would be enough${conditionOf(parts, p)}.`
}

/** What the sizes assume, and may not hold. */
function conditionOf(parts: readonly SufficientSize[], p: Values): string {
  if (parts.some(({ isBestCase }) => isBestCase))
    return ' if every read hit the cache. To count the misses, use meanwhile plan'
  if (usesOwnPolicy(p)) return ' if your policy wasted no capacity. To test that, use meanwhile plan'
  if (Object.keys(p).some((name) => name.endsWith('.preemptionCost') && Number(p[name]) > 0))
    return ' if preemptions were rare. To count them, use meanwhile plan'
  if (Object.keys(p).some((name) => name.endsWith('.blocks') && p[name] === true))
    return ' if no server were blocked by a full station. To count that, use meanwhile plan'
  const ofParts = (key: string): string[] => parts.map(({ places }) => places.replace(/\w+$/, key))
  if (ofParts('partitions').some((name) => Number(p[name]) > 0))
    return ' if all consumers had equal loads, but partitions and keys may be uneven. To test that, use meanwhile plan'
  const visibility = ofParts('visibility').find((name) => Number(p[name]) < Infinity)
  return visibility === undefined
    ? ''
    : ` if every job ended within ${visibility}. To count redeliveries, use meanwhile plan`
}

/** A size as it is typed: a fraction of a CPU in millicores. */
export const sizeText = (parameter: string, value: unknown): string =>
  parameter.endsWith('.cpu') && Number(value) % 1 > 0 ? `${toDigits(1000 * Number(value), 12)}m` : String(value)

function timeOf({ from, until, lasts }: Pick<Overload, 'from' | 'until' | 'lasts'>): string {
  // Rounded to three digits, the two ends of a brief overload could be equal.
  if (from !== undefined && until !== undefined && lasts === undefined && from > 0.98 * until)
    return ` for ${roundedQuantity(until - from, 's')} at about ${roundedQuantity(from, 's')}`
  const begins = from === undefined ? '' : ` from ${roundedQuantity(from, 's')}${until === undefined ? ' on' : ''}`
  const ends = until === undefined ? '' : `${from === undefined ? ' until' : ' to'} ${roundedQuantity(until, 's')}`
  return lasts === undefined
    ? `${begins}${ends}`
    : `${begins}${ends} during peaks, which last ${roundedQuantity(lasts, 's')} on average`
}
