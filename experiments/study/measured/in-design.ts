import { levelAt, some } from '../../../analysis/chart/measured-places.ts'
import type { MeasuredPoint } from '../../../analysis/csv/measured.ts'
import { many } from '../../../analysis/methods/words.ts'
import type { PlainValue } from '../../../analysis/record.ts'
import type { ObservedFile } from './observation.ts'
import type { OverlayTarget, Setting } from './overlay-target.ts'

/** More points than this from one file would cover the curves. */
const mostPoints = 10_000

/**
 * The observations of a file that were made at settings of the study, by its factors.
 * @param at values of parameters, which override those in the file
 * @throws RangeError when there are too many, or all were made at other settings
 */
export function inDesign(
  target: OverlayTarget,
  { source, observations, notes }: ObservedFile,
  at: Setting,
): { points: Omit<MeasuredPoint, 'label' | 'file'>[]; notes: string[] } {
  if (observations.length > mostPoints)
    throw new RangeError(
      `${source} has ${observations.length} points; a chart takes ${mostPoints}. Average them, or keep fewer.`,
    )
  const elsewhere: string[] = []
  const points = observations.flatMap(({ setting, ...observation }) => {
    const factors = factorsAt(target, { ...setting, ...at })
    if (typeof factors !== 'string') return [{ factors, ...observation }]
    elsewhere.push(factors)
    return []
  })
  const left = `${many(elsewhere.length, 'measurement')} at settings that the study does not simulate: ${some(elsewhere)}`
  if (points.length === 0 && elsewhere.length > 0)
    throw new RangeError(`${source} has only ${left}. Vary that parameter, or give its value under "at".`)
  const all = [...notes, ...(elsewhere.length > 0 ? [`Left out ${left}.`] : [])]
  return {
    points,
    notes: all.map((note) => (note.includes(source.split(/, | and /)[0]!) ? note : `${source}: ${note}`)),
  }
}

/**
 * The factors of a measured setting, with those that follow from it: factors in lockstep with a given one, and those that a given
 * parameter is derived from.
 * @returns a text such as `web.servers = 8` for a setting at which another parameter differs from that of the study
 */
function factorsAt({ description, points }: OverlayTarget, setting: Setting): Setting | string {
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
