/** The metrics of one variant, where its study names those of all. */
import { observedName } from '../../../analysis/chart/text.ts'
import { aroundPercentile, metricNamed } from '../../../models/framework/metrics/percentiles.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { percentileOf } from '../charts/chart-values.ts'
import { wordsIn } from '../expression/expression-tokens.ts'
import { mentions } from '../metrics/named-percentiles.ts'
import type { Place } from '../text/place.ts'
import type { StudyContent } from '../schema/schema.ts'

type Entry = readonly [name: string, definition: NonNullable<StudyContent['metrics']>[string]]

/**
 * Completes the common names under `metrics`, and keeps under `measure` what the variant has.
 * `latency: clients.latency` gives `meanLatency` and `p99Latency`. With a common name of one percentile come the others
 * that the study names.
 * @throws {StudyError} if that leaves nothing to measure
 */
export function withCommonNames(root: Place, content: StudyContent, model: Model): StudyContent {
  const isMetric = (name: unknown): boolean => metricNamed(model.metrics, String(name)) !== undefined
  const given = Object.entries(content.metrics ?? {}).flatMap((entry) => ofObservations(entry, model) ?? [entry])
  const renamed = given.filter(([, definition]) => isMetric(definition))
  const named = [
    ...Array.from(mentions(root, content), ([name]) => name),
    ...given.flatMap(([, one]) => wordsIn(typeof one === 'string' ? one : one.value).map(({ text }) => text)),
  ]
  const further = renamed.flatMap(([common, localName]) =>
    named.flatMap((name): Entry[] => {
      const around = aroundPercentile(name)
      const ofOwn = aroundPercentile(localName as string)
      if (!around || !ofOwn || isMetric(name) || observedName(name) !== observedName(common)) return []
      return [[name, ofOwn.join(name.slice(around[0].length, name.length - around[1].length))]]
    }),
  )
  // Common names come first, so that the shared metrics can use them. A model may have the common name already.
  const metrics = Object.fromEntries(
    [...renamed, ...further, ...given].filter(([name, definition]) => name !== definition),
  )
  const measure = content.measure?.filter(
    (name) => isMetric(name) || Object.hasOwn({ ...metrics, ...content.derive }, name),
  )
  if (measure?.length === 0)
    throw root
      .at('measure')
      .error(
        'it has none of these metrics; add one of its own metrics, or give such a metric the common name under its "metrics"',
      )
  return { ...content, metrics, ...(measure && { measure }) }
}

/** The mean and the declared percentile of some observations, by their common name; undefined for any other definition. */
function ofObservations([common, localName]: Entry, { metrics, parameters }: Model): Entry[] | undefined {
  if (typeof localName !== 'string' || Object.hasOwn({ ...metrics, ...parameters }, localName)) return undefined
  const percentile = percentileOf(
    Object.entries(metrics).map(([name, metric]) => ({ ...metric, name })),
    localName,
  )
  if (percentile === undefined) return undefined
  const prefixed = (prefix: string, name: string): string =>
    name.replace(/\w(?=[^.]*$)/, (first) => prefix + first.toUpperCase())
  const number = Number((100 * metrics[percentile]!.quantile!).toFixed(4))
  const entries = [
    [prefixed('mean', common), prefixed('mean', localName)],
    [prefixed(`p${number}`, common), percentile],
  ] as const
  return entries.filter(([, name]) => Object.hasOwn(metrics, name))
}
