import { resolveParameters } from '../../models/contract/resolve.ts'
import { pointFilter } from './conditions.ts'
import type { Assignment } from './design.ts'
import { Place } from './place.ts'
import { explaining } from './study-error.ts'
import type { Study } from './study.ts'
import { noParameter } from './values.ts'

/**
 * A study with some parameters at one value each, be they fixed, varied or derived in it. Design points that become equal are one.
 * Only its factors and points are changed, so it can be described, but not swept.
 * @param settings values as text, with or without units
 * @throws for an unknown parameter, or a value that it does not take
 */
export function pinned(study: Study, settings: Readonly<Record<string, string>>): Study {
  const { model, description, content } = study
  const names = Object.keys(settings)
  if (names.length === 0) return study
  const set = Object.fromEntries(names.map((name) => [name, valueOf(study, name, settings[name]!)]))
  const factors = description.factors.filter(({ name }) => !names.includes(name))
  const of = (point: Assignment, keys: readonly string[]): Assignment =>
    Object.fromEntries(keys.map((key) => [key, point[key]!]))
  const fixed = of(study.points[0]!, Object.keys(content.fix ?? {}))
  const filter = pointFilter(new Place(study.source), content, model, fixed)
  const varied = factors.map(({ name }) => name)
  const rows = new Map(study.points.map((point) => of(point, varied)).map((row) => [JSON.stringify(row), row]))
  const points = [...rows.values()].map(
    (row) => resolveParameters(model, { ...fixed, ...row, ...filter.derived({ ...row, ...set }), ...set }).values,
  )
  return { ...study, description: { ...description, factors }, points }
}

function valueOf({ model }: Study, name: string, text: string): Assignment[string] {
  const where = `--set ${name}=${text}`
  if (!Object.hasOwn(model.parameters, name)) throw new Error(`${where}: ${noParameter(name, model)}`)
  return explaining(
    () => model.parameters[name]!.parse(text),
    ({ expected }) => new Error(`${where}: expected ${expected}.`),
  )
}
