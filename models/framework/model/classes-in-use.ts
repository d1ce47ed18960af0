/** What a model with classes of requests reports, which depends on the names that a study uses. */
import type { Model } from './declaration.ts'

/** Whether a name is that of a metric such as `meanSlowdown`. */
export const isSlowdown = (name: string): boolean => /^(mean|p[\d.]+)Slowdown$/.test(name)

/** A model with `byClass` reports its metrics by class once `class` is set. A slowdown needs a class, and so gets one. */
export function withClassesInUse(model: Model, used: readonly string[]): Model {
  const { parameters, metrics } = model
  if (parameters['byClass']?.classKeys === undefined) return model
  if (!used.includes('class')) {
    const isAsked = used.some(isSlowdown)
    return isAsked
      ? { ...model, parameters: { ...parameters, class: { ...parameters['class']!, default: 'all' } } }
      : model
  }
  const reported = Object.entries(metrics).map(([name, { onRequest: _, ...metric }]) => [
    name,
    metric.by === 'class' ? metric : metrics[name],
  ])
  return { ...model, metrics: Object.fromEntries(reported) }
}
