import type { Model } from '../../models/definition.ts'
import type { Content } from '../catalogue.ts'

/** The content with the values at which its page opens under `fix`. */
export async function openingOf(content: Content): Promise<Content> {
  return content
}

/** The one to three parameters that matter most. */
export function mainParameters(content: Content, model: Model): string[] {
  const named = [...Object.keys(content.vary ?? {}), ...Object.keys(content.lesson?.set ?? {})]
  return [...new Set(named.length > 0 ? named : Object.keys(model.parameters))].slice(0, 3)
}

/** At most six metrics for the table of estimates. */
export function mainMetrics(content: Content, model: Model): string[] {
  return (content.measure ?? Object.keys(model.metrics)).slice(0, 6)
}
