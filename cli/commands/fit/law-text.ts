import type { Candidate } from '../../../analysis/fit/choose-law.ts'
import type { Sample } from '../../../analysis/fit/sample.ts'
import { law as lawParameter } from '../../../models/definition.ts'

const digits = 4

/**
 * A distribution as studies write it, such as `lognormal(12.31ms, 0.8412)`.
 * @param unit base unit of its values
 */
export function lawText({ family, law }: Candidate, { mean, variance }: Sample, unit: string): string {
  // Where values lie close together, far from 0, the digits that tell them apart come later.
  const later = Math.max(0, Math.floor(Math.log10(Math.abs(mean) / Math.sqrt(variance))))
  const rounded = law.map((argument) => Number(argument.toPrecision(Math.min(15, digits + later))))
  const written = `${family.name}(${rounded.join(', ')})`
  return lawParameter({ default: '1', unit, doc: 'Fitted distribution.' }).format(written)
}
