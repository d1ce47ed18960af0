/** Finds the fields that a study names, such as `faults.errors.share`, and adds them to its model: see `model/fields.ts`. */
import { absentField, findField, withFields } from '../../models/framework/model/fields.ts'
import { caught, ValueProblem } from '../../models/framework/values/value-problem.ts'
import type { Model, Parameter, PlainValue } from '../../models/framework/model/definition.ts'
import { isUsed } from './factors/read-free-factors.ts'
import type { TextReader } from './input-reader.ts'
import { isMap, type Place } from './text/place.ts'
import { readEach, StudyError } from './text/study-error.ts'
import { UNCHANGED } from '../../models/framework/parameters/field.ts'
import { isSlowdown, withClassesInUse } from '../../models/framework/model/classes-in-use.ts'

/** The maps of a study whose keys are parameters. */
const maps = [['fix'], ['vary'], ['derive'], ['opening'], ['lesson', 'set']]

const items = (list: Place): Place[] => (Array.isArray(list.value) ? list.value.map((_, i) => list.at(i)) : [])

/**
 * The model with the fields that a study sets or reads, or that a command will set.
 * @param readText finds the file of a design
 * @throws {StudyError} for a key that looks like a field and is none
 */
export function withFieldsOfStudy(root: Place, declared: Model, readText: TextReader): Model {
  const { settings = {}, named = [] } = root.source
  const keys = maps.flatMap((path) => {
    const map = root.at(...path)
    return isMap(map.value) ? Object.keys(map.value).map((key) => map.at(key)) : []
  })
  const set = [...keys.map(({ key }) => key), ...Object.keys(settings), ...named]
  const model = withClassesInUse(declared, namesOfClasses(root, set))
  const levelsOf = (name: string): PlainValue[] => {
    const parameter = model.parameters[name]!
    const set = settings[name] === undefined ? undefined : caught(ValueProblem, () => parameter.parse(settings[name]))
    const read = (places: readonly Place[]): PlainValue[] =>
      places.flatMap((place) => (place.value === undefined ? [] : place.readAs(parameter)))
    return [
      ...(set === undefined || set instanceof ValueProblem ? [] : [set]),
      ...read([root.at('fix', name), ...items(root.at('vary', name))]),
      ...read(items(root.at('also')).map((point) => point.at(name))),
      parameter.default,
    ]
  }
  const fields = new Map<string, Parameter>()
  const add = (name: string, refusal?: (problem: string) => Error): void => {
    const found = isOwnName(root, name) ? undefined : findField(model, name, levelsOf)
    if (typeof found === 'object') fields.set(name, found)
    else if (found === undefined || refusal === undefined) return
    else if ((settings[name] ?? root.at('fix', name).value) === UNCHANGED) fields.set(name, absentField)
    else throw refusal(`${name}: ${found}`)
  }
  readEach(keys, (place) => add(place.key, (problem) => place.keyError(problem)))
  for (const name of [...Object.keys(settings), ...named])
    add(name, (problem) => new StudyError(`${problem}.`, root.source.file))
  for (const name of namesRead(root, readText)) add(name)
  // Sorted, so that the columns do not depend on where a field is named.
  return withFields(model, new Map([...fields].toSorted(([a], [b]) => (a < b ? -1 : 1))))
}

/** The names that make a model report by class: `class` itself, and slowdowns wherever the study names them. */
function namesOfClasses(root: Place, set: readonly string[]): string[] {
  const shown = JSON.stringify(
    ['derive', 'where', 'metrics', 'measure', 'charts', 'claims'].map((key) => root.at(key).value),
  )
  return [...set.filter((name) => name === 'class'), ...[...set, ...shown.split(/[^\w.]/)].filter(isSlowdown)]
}

/** Whether the charts of a study may decide which fields its model has: they name a slowdown or a derived value. */
export function chartsShapeModel(root: Place): boolean {
  const words = JSON.stringify(root.at('charts').value ?? []).split(/[^\w.]/)
  return words.some((word) => isSlowdown(word) || (!word.includes('.') && root.at('derive', word).value !== undefined))
}

/** Whether a name such as `slo` is a factor or a variable of the study's own. A model has a field only where a study asks for it. */
function isOwnName(root: Place, name: string): boolean {
  if (name.includes('.')) return false
  const shown = JSON.stringify(['measure', 'metrics', 'charts', 'claims'].map((key) => root.at(key).value))
  const isShownVariable = root.at('derive', name).value !== undefined && shown.split(/\W/).includes(name)
  return isShownVariable || isUsed({ derive: root.at('derive').value ?? {}, where: root.at('where').value }, name)
}

/** The dotted words in the expressions of a study, and in the header of its design file. */
export function namesRead(root: Place, readText: TextReader): string[] {
  const file = [root.at('design').value, root.at('design', 'file').value].find((one) => /\.\w+$/.test(String(one)))
  const header = typeof file === 'string' ? readText(file)?.match(/^[^#\n].*/m)?.[0] : undefined
  const expressions = JSON.stringify(
    ['derive', 'where', 'metrics'].map((key) => root.at(key).value),
    (_, value: unknown) => (typeof value === 'function' ? String(value) : value),
  )
  return [...(expressions.match(/\w+(\.\w+)+/g) ?? []), ...(header?.match(/[\w.-]+/g) ?? [])]
}
