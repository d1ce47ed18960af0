import { shownUnit } from '../../analysis/chart/units.ts'
import { withCapital } from '../../analysis/chart/text.ts'
import { behind } from '../numbers.ts'
import { partLabel } from '../words.ts'

/** A number of a sentence: `1,760`, `0.09`. */
export const figure = (value: number, digits = 3): string =>
  value.toLocaleString('en-GB', { maximumSignificantDigits: digits })

/** A share in per cent, which reads 0 % and 100 % only if it is that to a tenth of a per cent. */
export function share(value: number): string {
  if (value > 0 && value < 0.0005) return 'less than 0.1\u00A0%'
  const isAtAnEnd = value < 0.01 || value > 0.98
  return `${Number((100 * value).toFixed(isAtAnEnd ? 1 : 0))}\u00A0%`
}

/** A value with the unit in which it is short. */
export function amount(value: number, unit: string): string {
  const shown = shownUnit(unit, [value])
  return figure(value * shown.factor) + behind(shown.unit).replace(' ', '\u00A0')
}

/** `1 server`, `12 servers`. @param plural ends in s, as the units of counts do */
export const count = (value: number, plural: string): string =>
  `${figure(value, Number.isInteger(value) ? 15 : 2)} ${value === 1 ? plural.replace(/ies$/, 'y').replace(/s$/, '') : plural}`

/** A mean and its interval, both rounded to two digits of the interval. */
export function withInterval(mean: number, halfWidth: number): string {
  if (!(halfWidth > 1e-9 * mean)) return `about ${figure(mean)}`
  const decimals = Math.min(12, Math.max(0, 1 - Math.floor(Math.log10(halfWidth))))
  const digits = { minimumFractionDigits: decimals, maximumFractionDigits: decimals }
  return [mean, halfWidth].map((value) => value.toLocaleString('en-GB', digits)).join('\u00A0±\u00A0')
}

/** Nouns that take an article; other names of parts are proper names, and singular like these. */
const nouns =
  /(^| )(autoscaler|backend|balancer|batcher|breaker|broker|browser|bulkhead|cache|catalogue|check|database|fallback|gateway|limiter|network|pod|pool|proxy|queue|reader|retry|router|scanner|search|server|service|shard|station|store|topic|worker)$/i

const plurals = /(^| )(connections|pods|replicas|servers|shards|threads|workers)$/i

/** A part within a sentence, always singular: `the database`, `the pool of web servers`, `Redis`. */
export function thePart(name: string): string {
  const label = partLabel(name)
  if (plurals.test(label)) return `the pool of ${withSmall(label)}`
  return nouns.test(label) ? `the ${withSmall(label)}` : label
}

/** A part at the beginning of a sentence. */
export const capitalPart = (name: string): string => withCapital(thePart(name))

/** A label within a sentence; an abbreviation keeps its capitals. */
export const withSmall = (label: string): string => label.replace(/^[A-Z](?![A-Z])/, (first) => first.toLowerCase())
