import { withCapital } from '../../../analysis/chart/text.ts'
import { displayUnit } from '../../../analysis/format.ts'
import type { Study } from '../../../experiments/study/study.ts'
import type { PlainValue } from '../../../models/framework/parameters/parameter.ts'
import { metricNamed } from '../../../models/framework/metrics/percentiles.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { perCent, quantity } from './words/amounts.ts'
import { followersOf, twinsOf } from './words/followers.ts'
import { type Label, labelOf, listed, withAbout, withSmall } from './words/labels.ts'
import { nameInWords } from '../../../experiments/study/labels/of-names.ts'
import { phraseOf } from './words/values.ts'
import { declaredName } from '../../../analysis/levels.ts'

export { choiceInWords } from '../../../experiments/study/labels/of-names.ts'

const labelText = ({ words, about }: Label): string => withAbout(words, about)

/** `Load balancer` for the part `loadBalancer`. */
export const partLabel = (name: string): string => withCapital(nameInWords(name))

/** `Requests per second` for `clients.rate`, and `Requests per second (readers)` where there are writers too. */
export const parameterLabel = (model: Model, name: string): string => labelText(labelOf(model, 'parameters', name))

/** The words on a control of a parameter, with all else that the study changes with it: `Load (also sets arrival rate)`. */
export function controlLabel({ model, content }: Study, name: string, words = parameterLabel(model, name)): string {
  const others = followersOf(content.derive, name)
    .filter((one) => one in model.parameters && !twinsOf(model, name).includes(one))
    .map((one) => withSmall(parameterLabel(model, one)))
  return others.length === 0 ? words : `${words} (also sets ${listed(others)})`
}

/** `Success rate` for `clients.success`, without a unit. */
export const metricLabel = (model: Model, name: string): string => labelText(labelOf(model, 'metrics', name))

/** `3 attempts` for `retry.attempts` at 3, for use within a sentence. */
export function valueInWords(model: Model, name: string, value: PlainValue): string {
  const parameter = model.parameters[name]
  if (parameter === undefined) return `${nameInWords(name)} ${String(value)}`
  return phraseOf(name, parameter, labelOf(model, 'parameters', name), value)
}

/** Whether a metric is a share, which is shown in per cent. Other ratios, such as a slowdown, have the same unit and are none. */
export function isShare(model: Model, name: string): boolean {
  return displayUnit(metricNamed(model.metrics, declaredName(name))) === '%'
}

/** A value of a metric; a dash where nothing was observed. */
export function metricText(model: Model, metric: string, value: number | null, digits = 3): string {
  if (value === null) return '–'
  return isShare(model, metric)
    ? perCent(value)
    : quantity(value, metricNamed(model.metrics, declaredName(metric))?.unit ?? '', digits)
}
