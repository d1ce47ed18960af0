import { metricNamed } from '../../models/contract/metrics/percentiles.ts'
import type { Model } from '../../models/definition.ts'
import { ExpressionProblem } from './expression/expression.ts'
import { readObjective } from './read-objective.ts'
import { choices, type Place } from './place.ts'
import type { StudyContent } from './schema.ts'
import { readValues } from './values.ts'

type Lesson = NonNullable<StudyContent['lesson']>

/** @throws {StudyError} if a lesson names a parameter, metric or part that its model does not have */
export function checkLesson(place: Place, { set, picture, objective }: Lesson, model: Model): void {
  if (picture !== undefined) checkPicture(place.at('picture'), picture, model)
  try {
    if (objective !== undefined) readObjective(objective, model)
  } catch (problem) {
    const { cause, message } = problem as Error
    const at = place.at('objective')
    if (!(cause instanceof ExpressionProblem)) throw at.error(message)
    const advice = message.slice(message.lastIndexOf('; expected'), -1)
    throw at.error(`${at.name}: ${cause.message}${advice}`, cause.offset)
  }
  readValues(place.at('set'), set, model)
}

function checkPicture(place: Place, picture: NonNullable<Lesson['picture']>, model: Model): void {
  const given = Object.keys(picture).sort().join(' and ')
  if (!['overTime', 'bars', 'copies and show'].includes(given))
    throw place.error(`${place.name} has ${given || 'no key'}; expected overTime, bars, or copies and show`)
  for (const key of ['overTime', 'bars'] as const)
    for (const [i, name] of (picture[key] ?? []).entries()) {
      if (metricNamed(model.metrics, name) !== undefined) continue
      const problem = `model "${model.name}" has no metric "${name}".${choices(name, Object.keys(model.metrics))}`
      throw place.at(key, i).error(problem)
    }
  const { copies } = picture
  if (copies === undefined) return
  const parts = Object.entries(model.system?.parts ?? {})
  const copied = parts.filter(([, part]) => part.copies !== undefined).map(([name]) => name)
  if (copied.includes(copies)) return
  const others = copied.length === 0 ? ' No part has copies' : choices(copies, copied, 'Parts with copies:')
  throw place.at('copies').error(`there is no part "${copies}" with copies.${others}`)
}
