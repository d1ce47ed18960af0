import { asNumber } from '../../../analysis/csv/cell-values.ts'
import type { Model, Parameter, PlainValue } from '../../../models/framework/model/definition.ts'
import { tellOfFile } from '../../../models/framework/parameters/data/input-texts.ts'
import { withDefaults } from '../../../models/framework/parameters/defaults.ts'
import { didYouMean } from '../../../models/framework/values/suggest.ts'
import { caught, show, ValueProblem } from '../../../models/framework/values/value-problem.ts'
import { ExpressionProblem, parseExpression } from '../expression/expression.ts'
import type { Assignment } from './design.ts'
import type { Place } from '../text/place.ts'
import type { ModuleFunction, StudyContent } from '../schema/schema.ts'
import { explaining } from '../text/study-error.ts'

/**
 * Applies two keys of a study to a row of its design, which is one combination of factor levels: `derive` computes
 * further values from the row, and `where` decides whether it is run.
 */
export interface PointFilter {
  /** Whether the row meets `where`. */
  keeps(row: Assignment): boolean
  /** The parameters that `fix`, the row and `derive` set. One that is in the row is not derived. */
  given(row: Assignment): Assignment
  /** All parameters, and the variables of `derive`. */
  scopeOf(row: Assignment): Assignment
}

/**
 * Compiles `derive` and `where`.
 * @param fixed the parameters with one value
 * @throws {StudyError} for an expression that cannot be read; its functions throw it for one that fails at a row
 */
export function pointFilter(study: Place, content: StudyContent, model: Model, fixed: Assignment): PointFilter {
  const { derive = {}, where, vary = {} } = content
  const parameters = Object.keys(model.parameters)
  const names = parameters.filter((name) => !Object.hasOwn(derive, name))
  const steps = Object.keys(derive).map((name) => {
    const place = study.at('derive', name)
    checkName(place, model)
    if (!parameters.includes(name)) warnIfUnused(place, parameters)
    for (const [key, map] of Object.entries({ fix: fixed, vary }))
      if (Object.hasOwn(map, name))
        throw place.keyError(`"${name}" is derived here and also given under "${key}"; remove one of the two`)
    const compute = compile(place, names)
    names.push(name)
    return { name, place, compute }
  })
  const condition = where === undefined ? undefined : compile(study.at('where'), names)
  const set = Object.keys(derive).filter((name) => parameters.includes(name))

  const scopeOf = (row: Assignment): Assignment => {
    const scope = withDefaults(model.parameters, { ...fixed, ...row })
    for (const { name, place, compute } of steps) {
      if (Object.hasOwn(row, name)) continue
      const value = compute(scope, row)
      scope[name] = explaining(
        () => (set.includes(name) ? derivedValue(model.parameters[name]!, value) : value),
        ({ expected }) => place.error(`derive.${name} is ${show(value)}${at(row)}; expected ${expected}`),
      )
    }
    return scope
  }
  return {
    scopeOf,
    keeps(row) {
      const value = condition === undefined || condition(scopeOf(row), row)
      if (typeof value === 'boolean') return value
      throw study.at('where').error(`where is ${show(value)}${at(row)}; expected true or false, such as load < 1`)
    },
    given(row) {
      const scope = set.length === 0 ? {} : scopeOf(row)
      return { ...fixed, ...row, ...Object.fromEntries(set.map((name) => [name, scope[name]!])) }
    },
  }
}

/** A parameter that takes only numbers gets the number of a constant distribution. */
function derivedValue(parameter: Parameter, value: PlainValue): PlainValue {
  const parsed = caught(ValueProblem, () => parameter.parse(value))
  return parsed instanceof ValueProblem ? parameter.parse(asNumber(value)) : parsed
}

/** What is derived is a parameter, or has a name that expressions can use. */
function checkName(place: Place, model: Model): void {
  const name = place.key
  if (Object.hasOwn(model.parameters, name) || /^[a-z]\w*$/i.test(name)) return
  if (!name.includes('.'))
    throw place.keyError(`derive: "${name}" cannot be used in an expression; expected a name of letters and digits`)
  const meant = didYouMean(name, Object.keys(model.parameters))
  throw place.keyError(
    `derive: model "${model.name}" has no parameter "${name}".${meant} Your own variable names cannot contain a dot`,
  )
}

/** A variable that nothing in the study names is most likely a misspelt parameter. */
function warnIfUnused(place: Place, parameters: readonly string[]): void {
  const { key, source } = place
  const text = JSON.stringify(source.content, (_, value: unknown) =>
    typeof value === 'function' ? String(value) : value,
  )
  if (text.split(RegExp(`\\b${key}\\b`)).length > 2) return
  const remedy = didYouMean(key, parameters) || ' Use it in an expression, or remove it.'
  tellOfFile(
    place.keyError(`derive: "${key}" has no effect: it is no parameter, and no expression uses it.${remedy}`).message,
  )
}

/** The expression or function at a place, as a function that says at which row it fails. */
function compile(place: Place, names: readonly string[]): (scope: Assignment, row: Assignment) => PlainValue {
  const guard = <T>(compute: () => T, row: Assignment = {}): T => {
    try {
      return compute()
    } catch (problem) {
      const offset = problem instanceof ExpressionProblem ? problem.offset : 0
      throw place.error(`${place.name}: ${(problem as Error).message}${at(row)}`, offset)
    }
  }
  const given = place.value as PlainValue | ModuleFunction
  const expression = typeof given === 'function' ? { evaluate: given } : guard(() => parseExpression(`${given}`, names))
  return (scope, row) => guard(() => expression.evaluate(scope), row)
}

function at(row: Assignment): string {
  const words = Object.entries(row).map(([name, level]) => `${name}=${level}`)
  return words.length === 0 ? '' : ` at ${words.join(', ')}`
}
