import type { Fit } from '../../../analysis/fit/fit-laws.ts'
import { referenceText } from '../../../models/framework/parameters/data/data-column.ts'
import type { Candidate } from '../../../analysis/fit/choose-law.ts'
import type { Sample } from '../../../analysis/fit/sample.ts'
import { law as lawParameter } from '../../../models/framework/model/definition.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/** Where the values are, as studies name a column of a file. */
export interface ColumnSource {
  readonly file: string
  readonly column: string | undefined
  /** What the user says that the file does not. */
  readonly given: string | undefined
  /** Base unit of the values. */
  readonly unit: string
  /** Whether the values are arrival times, so that the distribution is of interarrival times. */
  readonly areArrivals: boolean
  /** Whether it has so many empty cells that a study must say what they mean. */
  readonly hasGaps: boolean
}

/** The recorded values themselves, instead of a distribution. */
export function fromFile(way: 'empirical' | 'trace', { file, column, given, unit, hasGaps }: ColumnSource): string {
  return `${way}(${referenceText({ path: file, name: column, unit: given }, unit)}${hasGaps ? ' or skip' : ''})`
}

/** The study line that sets this distribution: most models call the parameter `size` or, for times, `service`. */
export function lawLine(law: string, { unit }: ColumnSource): string {
  return `fix: { ${unit === 'B' ? 'size' : 'service'}: ${/[(,]/.test(law) ? JSON.stringify(law) : law} }`
}

/** The study line: the distribution, or the file if none fits. Arrivals become a rate or a trace. */
export function studyLine(
  { verdict, candidates: [best], doubts }: Fit,
  law: string,
  rate: string,
  place: ColumnSource,
): string {
  if (place.areArrivals) {
    const isSteady = !doubts.some(({ kind }) => kind === 'trend' || kind === 'dependence')
    const isPoisson = isSteady && verdict !== 'none' && best!.family.name === 'exponential'
    return isPoisson ? `fix: { arrivalRate: ${rate} }` : recordedArrivals(place)
  }
  return lawLine(verdict === 'none' ? fromFile('empirical', place) : law, place)
}

/** Customers at the recorded times. */
export function recordedArrivals(place: ColumnSource): string {
  return `fix: { arrivalRate: ${JSON.stringify(fromFile('trace', place))} }`
}

const digits = 4

/**
 * A distribution as studies write it, such as `lognormal(12.31ms, 0.8412)`.
 * @param unit base unit of its values
 */
export function lawText({ family, law }: Candidate, { mean, variance }: Sample, unit: string): string {
  // Where values lie close together, far from 0, the digits that tell them apart come later.
  const later = Math.max(0, Math.floor(Math.log10(Math.abs(mean) / Math.sqrt(variance))))
  const rounded = law.map((argument) => toDigits(argument, Math.min(15, digits + later)))
  const written = `${family.name}(${rounded.join(', ')})`
  return lawParameter({ default: '1', unit, doc: 'Fitted distribution.' }).format(written)
}
