import type { Metric, Metrics } from './metric.ts'
import { aroundPercentile, isPercentile, metricNamed } from './percentiles.ts'
import { suggest, whatItHas } from '../values/suggest.ts'
import { presentNameAmong } from '../values/former-names.ts'

/** A name that is meant as a percentile, however it is written: its part, what stands before and after the number, and the number. */
const attempt =
  /^(.*\.)??(?:[pP](\d+(?:[.,_]\d+)?)(?:th)?|[mM]edian|([a-zA-Z]+?)(?:_p|P)(\d+(?:[.,_]\d+)?))(_?[a-zA-Z][a-zA-Z0-9]*)?$/

/**
 * How to write a percentile that is misspelt or that the metrics do not have, as sentences without the last full stop.
 * @returns undefined for the name of a metric, and for one that is not meant as a percentile
 */
export function percentileAdvice(metrics: Metrics, name: string): string | undefined {
  const found = attempt.exec(name)
  if (found === null || metricNamed(metrics, name) !== undefined) return undefined
  const [, part = '', first, before = '', second, after = ''] = found
  const number = respelt(first ?? second ?? '50')
  const subject = plain(part + before + after)
  const declared = Object.keys(metrics)
  const present = presentNameAmong(name, declared)
  if (present !== undefined) return `"${name}" is called "${present}" here`
  const pooled = declared.filter((one) => isPooled(metrics, one))
  const isSubject = (one: string): boolean => plain(withoutPercentile(one)) === subject
  const single = pooled.some(isSubject) ? undefined : declared.find(isSubject)
  const others =
    pooled.length === 0 ? 'No metric has other percentiles' : `You can choose any percentile in ${pooled.join(', ')}`
  if (single !== undefined)
    return `"${single}" is one number per run, so it has no percentiles to choose from. ${others}`
  const meant =
    pooled.find(isSubject) ??
    pooled.find((one) => plain(withoutPercentile(one)).endsWith(`.${plain(before + after)}`)) ??
    pooled.find((one) => before + after === '' && one.startsWith(part)) ??
    pooled.find((one) => suggest(name, [withPercentile(one, number)]) !== undefined)
  if (meant === undefined) return others
  if (isPercentile(number))
    return `Did you mean "${withPercentile(meant, number)}"? Percentiles are written p50, p95, p99.9 and so on`
  const example = withPercentile(meant, Number(number) < 50 ? '0.1' : '99.9')
  return `A percentile is above 0 and below 100, with at most four decimals, such as ${example}`
}

/** The message for a name that is no metric, without the last full stop. */
export function noSuchMetric(metrics: Metrics, name: string): string {
  const advice =
    /\bgoodput$/.test(name) && !Object.keys(metrics).some((one) => one.endsWith('oodput'))
      ? 'A model with an account of requests has it once slo is set'
      : percentileAdvice(metrics, name)
  return `there is no metric "${name}".${advice === undefined ? whatItHas(name, Object.keys(metrics)) : ` ${advice}`}`
}

/** A line for the reader of a list of metrics that says how to get other percentiles; undefined where there are none. */
export function otherPercentiles(metrics: Metrics): string | undefined {
  const pooled = Object.keys(metrics).find((one) => isPooled(metrics, one))
  if (pooled === undefined) return undefined
  const examples = ['50', '95', '99.9'].map((number) => withPercentile(pooled, number)).filter((one) => one !== pooled)
  return `Other percentiles work wherever ${pooled} does: ${examples.join(', ')} and so on.`
}

/** What to do about a percentile that some results lack, with a leading space; empty for any other name. */
export function howToMeasure(
  measured: readonly (Metric & { readonly name: string; readonly of?: string })[],
  name: string,
): string {
  if (measured.some((one) => one.name === name)) return ''
  const declared = measured.map((one) => [one.of ?? one.name, one] as const)
  const isPercentileOfThem = metricNamed(Object.fromEntries(declared), name) !== undefined
  return isPercentileOfThem ? ` Name ${name} in the study, such as under "measure", and sweep it again.` : ''
}

/** Whether a metric is a percentile of recorded observations, so that other percentiles can be read from them. */
const isPooled = (metrics: Metrics, name: string): boolean =>
  metrics[name]!.quantile !== undefined && aroundPercentile(name) !== undefined

const withPercentile = (declared: string, number: string): string => aroundPercentile(declared)!.join(number)

function withoutPercentile(declared: string): string {
  const [before, after] = aroundPercentile(declared) ?? []
  return before === undefined ? declared : before.slice(0, -1) + after
}

const plain = (name: string): string => name.toLowerCase().replaceAll('_', '')

/** The number that was meant: 99.9 for `99,9`, `99_9`, `99.90` and `999`. */
function respelt(digits: string): string {
  return String(Number(digits.replace(/[,_]/, '.').replace(/^(9\d)(\d+)$/, '$1.$2')))
}
