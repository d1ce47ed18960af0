// Derives one study from another, as plain content of a study file: one setting alone, its curve over time, or the
// whole sweep. Parameters are set under `fix`, varied as factors under `vary`, and computed under `derive`.

import type { PlainValue } from '../../../../models/framework/parameters/parameter.ts'
import type { Content } from '../catalogue.ts'

/** Keys that say what is simulated; all others say what is done with it. */
const subject = [
  'title',
  'question',
  'description',
  'model',
  'zones',
  'defaults',
  'system',
  'network',
  'faults',
  'fix',
  'calibrated',
  'imported',
] as const

const subjectOf = (content: Content): Content =>
  Object.fromEntries(subject.filter((key) => content[key] !== undefined).map((key) => [key, content[key]])) as Content

/** Replications and window, without what is for sweeps alone. */
function runOf({ run = {} }: Content): Content['run'] {
  const kept = ['warmUp', 'horizon', 'atLeast', 'terminating', 'replications', 'seed', 'confidence', 'pairs'].filter(
    (key) => run[key] !== undefined,
  )
  return Object.fromEntries(kept.map((key) => [key, run[key]]))
}

/**
 * The study of one setting: no factor, no chart. What is not set is still derived.
 * @param measure its metrics, where they are not those of the model
 */
export function oneSetting(content: Content, measure?: readonly string[]): Content {
  const open = Object.entries(content['derive'] ?? {}).filter(([name]) => !Object.hasOwn(content.fix ?? {}, name))
  const derive = open.length > 0 && { derive: Object.fromEntries(open) }
  return { ...subjectOf(content), ...derive, run: runOf(content)!, ...(measure && { measure }) }
}

/** The same with another value of a parameter; one that was varied is fixed from then on. */
export function withValue(content: Content, name: string, value: PlainValue): Content {
  return { ...content, fix: { ...content.fix, [name]: value } }
}

/** Intervals of a curve over time, and how many runs it is the mean of. */
export const overTime = { intervals: 60, replications: 5 }

/** The study that shows how a metric comes about in time, from the very start. */
export function timeOf(
  content: Content,
  metric: string,
  curves?: { readonly factor: string; readonly levels: readonly PlainValue[] },
): Content {
  const fix = Object.fromEntries(Object.entries(content.fix ?? {}).filter(([name]) => name !== curves?.factor))
  const chart = { id: 'chart', kind: 'timeseries', x: 'time', y: metric, ...(curves && { by: curves.factor }) }
  return {
    ...subjectOf(content),
    fix,
    ...(curves && { vary: { [curves.factor]: curves.levels } }),
    run: { ...runOf(content), series: overTime },
    measure: [metric],
    charts: [chart],
  }
}

/** The study as it was written, with what was set since: factors stay factors, and derived values derived. */
export function asWritten(content: Content): Content {
  const varied = [...Object.keys(content.vary ?? {}), ...Object.keys(content['derive'] ?? {})]
  const fix = Object.fromEntries(Object.entries(content.fix ?? {}).filter(([name]) => !varied.includes(name)))
  return { ...content, fix }
}
