import type { Column } from '../../../../models/contract/data/input-texts.ts'
import { getOrInsert } from '../../../../models/contract/values/maps.ts'
import type { Measurements } from '../measured-load.ts'
import { MeasurementError } from '../measurement-error.ts'
import { wordsOf } from './column-roles.ts'

/** Names of columns that say what was tested. */
const setting =
  /\b(?:workers|servers?|replicas|instances|pods|nodes|cores|size|endpoint|url|path|scenario|system|version|config|configuration|variant)$/

/**
 * A table whose rows of one load are repetitions, with a note if it has such rows.
 * @throws MeasurementError where they are of different systems or requests, which a mean would mix
 */
export function withRepetitions(table: Measurements, columns: readonly Column[]): Measurements {
  const settings = columns.filter(({ name }) => setting.test(wordsOf(name)))
  const firsts = new Map<string, string>()
  let repeated: string | undefined
  for (const { rate, clients, place } of table.loads) {
    const first = getOrInsert(firsts, `${rate} ${clients}`, () => place)
    if (first === place) continue
    const other = settings.find((column) => textAt(column, first) !== textAt(column, place))
    if (other !== undefined)
      throw new MeasurementError(
        place,
        `the same load as ${first}, with another "${other.name}"; keep the rows of one of them`,
      )
    repeated ??= `${place} repeats the load of ${first}; such rows are averaged.`
  }
  return repeated === undefined ? table : { ...table, notes: [...table.notes, repeated] }
}

function textAt({ cells }: Column, place: string): string | undefined {
  return cells.find(({ line }) => place.endsWith(`:${line}`))?.text
}
