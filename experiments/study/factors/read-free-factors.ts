import { columnsAfterMetrics, columnsBeforeParameters } from '../../../analysis/csv/run-row.ts'
import type { FreeFactor } from '../../../analysis/record.ts'
import { tellOfFile } from '../../../models/framework/parameters/data/input-texts.ts'
import { parseQuantity } from '../../../models/framework/values/quantity.ts'
import { caught, ValueProblem } from '../../../models/framework/values/value-problem.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { wordsIn } from '../expression/expression-tokens.ts'
import { rangeEnds } from './factors.ts'
import type { Place } from '../text/place.ts'
import type { StudyContent } from '../schema/schema.ts'

/** The keys of a study that give values to free factors, and that use them. */
interface Written {
  readonly fix?: object | undefined
  readonly derive?: unknown
  readonly where?: unknown
}

/** Columns that the tables of every study have. */
export const reservedColumns: readonly string[] = [
  ...columnsBeforeParameters,
  ...columnsAfterMetrics,
  ...'metric unit value estimate ci_low ci_high confidence method replications flags time'.split(' '),
]

/**
 * The free factors of a study: see `free-factors.ts`. Their types and units are those of their values.
 * @throws {StudyError} for one that has the name of another column
 */
export function readFreeFactors(root: Place, content: StudyContent, model: Model): FreeFactor[] {
  return (['vary', 'fix'] as const).flatMap((key) =>
    Object.entries(content[key] ?? {}).flatMap(([name, given]) => {
      if (Object.hasOwn(model.parameters, name) || !/^[a-z]\w*$/i.test(name) || !isUsed(content, name)) return []
      if (Object.hasOwn(model.metrics, name)) throw clash(root.at(key, name), 'factor', model)
      if (reservedColumns.includes(name))
        throw root.at(key, name).keyError(`the results have a column "${name}" already; give your factor another name`)
      const factor = factorOf(name, given)
      tellOfNearMiss(root.at(key, name), factor, content, model)
      return factor
    }),
  )
}

/** The error for a name of the study's own, which its model has for a parameter or metric. */
export function clash(place: Place, what: string, { name, parameters }: Model): Error {
  const kind = Object.hasOwn(parameters, place.key) ? 'parameter' : 'metric'
  return place.keyError(
    `your ${what} "${place.key}" has the name of the ${kind} "${place.key}" of model "${name}"; give yours another name`,
  )
}

/**
 * A free factor `server` beside a parameter `servers` that the study leaves alone is most likely a slip, unless only
 * the parameter takes words.
 */
function tellOfNearMiss(
  { source, path, key }: Place,
  { choices }: FreeFactor,
  { vary, fix, derive }: StudyContent,
  model: Model,
): void {
  const stem = (name: string): string => name.toLowerCase().replace(/^.*\./, '').replace(/s$/, '')
  const alike = Object.keys(model.parameters).filter(
    (name) => stem(name) === stem(key) && (choices !== undefined || model.parameters[name]!.kind !== 'choice'),
  )
  if (alike.length === 0 || alike.some((name) => Object.hasOwn({ ...vary, ...fix, ...derive }, name))) return
  const { line } = source.place(path) ?? { line: 1 }
  tellOfFile(
    `${source.file}:${line}: "${key}" is no parameter, so it affects only the expressions that name it. Did you mean "${alike[0]}"?`,
  )
}

/** @param given what stands under `vary` or `fix` */
function factorOf(name: string, given: unknown): FreeFactor {
  const levels: readonly unknown[] = rangeEnds(given) ?? [given].flat()
  const [first] = levels
  if (typeof first === 'boolean') return { name, unit: '', default: first }
  const texts = levels.map(String)
  const numberIn = (unit: string, text = '0'): unknown => caught(ValueProblem, () => parseQuantity(text, unit))
  const units = ['1', 's', '1/s', 'B', 'bit/s']
  const unit = units.find((one) => texts.every((text) => typeof numberIn(one, text) === 'number'))
  if (unit !== undefined) return { name, unit, default: Number(numberIn(unit, texts[0])) }
  return { name, unit: '', default: texts[0]!, choices: [...new Set(texts)] }
}

/** Whether `derive` or `where` has a name. A function in a module reads it as a property, such as `p.load`. */
export function isUsed({ derive = {}, where = '' }: Written, name: string): boolean {
  return [...Object.values(derive as object), where].some((given: unknown) =>
    typeof given === 'function'
      ? String(given).split(/\W/).includes(name)
      : wordsIn(String(given)).some(({ text }) => text === name),
  )
}

/** A study that was made of another one, without the fixed values of those free factors that it no longer uses. */
export function withoutUnused<C extends Written>(content: C, free: readonly FreeFactor[] = []): C {
  const unused = free.map(({ name }) => name).filter((name) => !isUsed(content, name))
  if (unused.length === 0) return content
  const kept = Object.entries(content.fix ?? {}).filter(([name]) => !unused.includes(name))
  return { ...content, fix: Object.fromEntries(kept) }
}
