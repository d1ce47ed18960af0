/**
 * A new name never takes a user's. A model lists under `newer` the parameters and metrics that came after its first
 * release, and a study may have had such a name for a factor, a variable or a metric of its own.
 * - A newer metric is left out if the study has its name, or that of its key.
 * - A newer parameter that the study sets and an expression uses is the study's own if the design points can be made only
 *   in that way. Otherwise it is the model's. Either way there is a warning, since the guess may be wrong.
 */
import type { FreeFactor } from '../../analysis/record.ts'
import { tellOfFile } from '../../models/framework/parameters/data/input-texts.ts'
import { declaredName } from '../../models/framework/metrics/levels.ts'
import { metricNamed } from '../../models/framework/metrics/percentiles.ts'
import { caught } from '../../models/framework/values/value-problem.ts'
import type { Model } from '../../models/framework/model/definition.ts'
import { wordsIn } from './expression/expression-tokens.ts'
import { withFreeFactors, withoutMetrics } from './factors/free-factors.ts'
import type { TextReader } from './input-reader.ts'
import { mentions } from './metrics/named-percentiles.ts'
import type { Place } from './text/place.ts'
import { makePoints } from './factors/points.ts'
import { factorOf, isUsed, readFreeFactors } from './factors/read-free-factors.ts'
import type { StudyContent } from './schema/schema.ts'
import { StudyError } from './text/study-error.ts'

/** The model of a study with its free factors, and without the newer names that the study has for itself. */
export function withOwnNames(root: Place, content: StudyContent, model: Model, readText: TextReader): Model {
  const free = readFreeFactors(root, content, model)
  const shared = (['vary', 'fix', 'derive'] as const).flatMap((key) =>
    (model.newer ?? [])
      .filter((name) => Object.hasOwn(model.parameters, name) && Object.hasOwn(content[key] ?? {}, name))
      .filter((name) => isUsed(content, name))
      // The values of a variable of `derive` are not known yet, and are taken to be numbers.
      .map((name) => ({ key, factor: factorOf(name, key === 'derive' ? 0 : content[key]![name]) })),
  )
  const fits = (own: readonly FreeFactor[]): boolean => {
    const tried = withFreeFactors(model, [...free, ...own])
    return !(caught(StudyError, () => makePoints(root, content, tried, '1', readText)) instanceof StudyError)
  }
  const all = shared.map(({ factor }) => factor)
  let own = all.length > 0 && !fits([]) && fits(all) ? all : []
  for (const factor of own) {
    const others = own.filter((one) => one !== factor)
    if (fits(others)) own = others
  }
  for (const { key, factor } of shared) {
    const { name } = factor
    const text = own.includes(factor)
      ? `"${name}" is taken as a name of your own, because the model's parameter "${name}" does not fit this use. That parameter keeps its default. Rename yours to make this clear`
      : `"${name}" sets a parameter that the model has gained since its first release. If you mean a name of your own, rename it. If you mean the parameter, derive it from a factor of your own, and use that factor in expressions`
    tellOfFile(root.at(key, name).keyError(text).message)
  }
  const whole = withFreeFactors(model, [...free, ...own])
  return withoutMetrics(whole, displacedMetrics(root, content, whole))
}

/** The newer metrics whose name or key the study has for itself. */
function displacedMetrics(root: Place, content: StudyContent, { newer = [], metrics }: Model): string[] {
  const { vary, derive = {}, metrics: ofStudy = {} } = content
  const defined = Object.entries({ ...derive, ...ofStudy })
  const wordsOf = (given: unknown): string[] =>
    typeof given === 'function'
      ? []
      : wordsIn(String((given as { value?: string }).value ?? given)).map(({ text }) => text)
  // A definition that uses its own name means the model's metric.
  const named = defined.flatMap(([name, given]) =>
    wordsOf(given).includes(name) ? [] : (metricNamed(metrics, name)?.of ?? name),
  )
  const wanted = [...Array.from(mentions(root, content), ([name]) => name), ...Object.values(ofStudy).flatMap(wordsOf)]
  const keys = Object.keys({ ...vary, ...derive, ...ofStudy })
  const hasLostKey = (name: string): boolean =>
    keys.includes(metrics[name]!.by ?? '') && !wanted.some((one) => declaredName(one) === name)
  return newer.filter((name) => Object.hasOwn(metrics, name) && (named.includes(name) || hasLostKey(name)))
}
