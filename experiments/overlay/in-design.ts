import { levelAt } from '../../analysis/chart/measured-places.ts'
import type { PlainValue } from '../../analysis/record.ts'
import type { OverlayTarget, Setting } from './overlay-target.ts'

/**
 * The factors of a measured setting, with those that follow from it: factors in lockstep with a given one, and those that a given
 * parameter is derived from.
 * @returns a text such as `web.servers = 8` for a setting at which another parameter differs from that of the study
 */
export function factorsAt({ description, points }: OverlayTarget, setting: Setting): Setting | string {
  const { factors, parameters } = description
  const isFactor = (name: string): boolean => factors.some((factor) => factor.name === name)
  const known: Record<string, PlainValue> = {}
  const levels = new Map<string, PlainValue>()
  for (const factor of factors.filter(({ name }) => Object.hasOwn(setting, name))) {
    known[factor.name] = setting[factor.name]!
    const level = levelAt(factor, setting[factor.name]!)
    if (level !== undefined) levels.set(factor.name, level)
  }
  const others = parameters.filter(({ name }) => Object.hasOwn(setting, name) && !isFactor(name))
  const atLevels = points.filter((point) => [...levels].every(([name, level]) => point[name] === level))
  let matching = atLevels.length > 0 ? atLevels : points
  let isDerived = false
  for (const { name, unit } of others) {
    const value = setting[name]!
    const values = [...new Set(matching.map((point) => point[name]!))]
    const level = levelAt({ unit, levels: values }, value)
    if (level === undefined) return `${name} = ${typeof value === 'number' ? Number(value.toPrecision(4)) : value}`
    isDerived ||= values.length > 1
    matching = matching.filter((point) => point[name] === level)
  }
  const leaders = factors.filter(({ name }) => levels.has(name)).map(({ name, follows }) => follows ?? name)
  for (const { name, follows } of factors) {
    const follow = isDerived || leaders.includes(follows ?? name)
    if (follow && matching.every((point) => point[name] === matching[0]![name])) known[name] ??= matching[0]![name]!
  }
  return known
}
