import { roundedQuantity } from '../../../models/contract/values/quantity.ts'
import { resolveParameters } from '../../../models/contract/model/resolve.ts'
import { meanTime } from '../../../models/contract/values/durations.ts'
import { Place } from '../../study/place.ts'
import type { Study } from '../../study/study.ts'
import { pathOf } from './idle-rules.ts'
import type { LintRule } from './rule.ts'

/** A latency of a network from this value on, s, and a load this many times the capacity, suggest milliseconds. */
const implausible = { latency: 1, load: 10 }

const why = 'A time without a unit is in seconds, a thousand times as long as in milliseconds.'

/** The times in a study that have no unit, and are implausible as seconds or overload their part. */
function found(study: Study): { path: string[]; text: string }[] {
  const { model, points, description } = study
  const suspects = Object.keys(model.parameters).flatMap((name) => {
    if (model.parameters[name]!.unit !== 's') return []
    const paths = [pathOf(study, name), name.split('.')].filter((path) => path.length > 0)
    const path = paths.find((one) => isBare(new Place(study.source, one).value))
    return path === undefined ? [] : { name, path }
  })
  const resolved = suspects.length === 0 ? [] : points.map((point) => resolveParameters(model, point).resolved)
  return suspects.flatMap(({ name, path }) => {
    const [owner] = name.split('.')
    const seconds = resolved
      .filter((p) =>
        owner === 'network' && model.system === undefined
          ? meanTime((p[name] ?? 0) as number) >= implausible.latency
          : name.endsWith('.work') &&
            model
              .overloads?.(p, description.horizon)
              .some(({ part, comes, does }) => part === owner && comes > implausible.load * does),
      )
      .map((p) => meanTime(p[name] as number))[0]
    if (seconds === undefined) return []
    const meant = roundedQuantity(seconds / 1000, 's')
    return {
      path,
      text: `${name} has no unit, so it is ${Number(seconds.toPrecision(3))} s. If you meant ${meant}, write the unit.`,
    }
  })
}

/** Whether a value, or one of a list, is a number or a distribution of numbers without a unit. */
function isBare(value: unknown): boolean {
  if (Array.isArray(value)) return value.some(isBare)
  return typeof value === 'number' || (typeof value === 'string' && /^(?:[a-z-]+\()?[\d.,\s]+\)?$/.test(value))
}

export const noUnit: LintRule = {
  code: 'no-unit',
  severity: 'warning',
  why,
  find({ study }, report) {
    for (const { path, text } of found(study)) report(path, text)
  },
}

/** The same for a single run of a study. */
export const noUnitInRun = (study: Study | undefined): string[] =>
  study === undefined || study.content.accept?.[noUnit.code] !== undefined ? [] : found(study).map(({ text }) => text)
