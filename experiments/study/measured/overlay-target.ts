import { ofPart } from '../../../analysis/chart/text.ts'
import type { PlainValue, StudyDescription } from '../../../analysis/record.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { parseQuantity } from '../../../models/framework/values/quantity.ts'
import { caught, ValueProblem } from '../../../models/framework/values/value-problem.ts'
import { ofOnlyServer } from '../../inputs/measurements/tables/column-roles.ts'
import { keyOf } from '../../../models/parts/setting-of.ts'

/** Values of parameters, by their full names. */
export type Setting = Readonly<Record<string, PlainValue>>

/** The study in whose charts measurements of a real system are drawn. This file maps their names to its own. */
export interface OverlayTarget {
  readonly description: StudyDescription
  /** Every parameter at each design point. */
  readonly points: readonly Setting[]
  /** Absent where there are only results. */
  readonly model?: Pick<Model, 'parameters'>
  /** Into how many windows the time series divide the horizon; absent where no chart shows one. */
  readonly windows?: number | undefined
}

/** The full names that `given` can stand for: itself, or else those with a part before it, as `web.work` for `work`. */
export function namesFor(given: string, names: readonly string[]): string[] {
  return names.includes(given) ? [given] : names.filter((name) => ofPart(name)[1] === given)
}

/** Whether a parameter has several values in the study. */
export function varies({ points }: OverlayTarget, name: string): boolean {
  return points.some((point) => point[name] !== points[0]![name])
}

const clientKinds: readonly string[] = ['open-clients', 'closed-clients', 'sessions']

/**
 * The clients that a load tester stands for: the only ones, or those whose load varies. Undefined for a model without
 * parts, or if the choice is ambiguous.
 */
function clientsOf(target: OverlayTarget): string | undefined {
  const all = (target.description.parts ?? []).filter(({ kind }) => clientKinds.includes(kind)).map(({ name }) => name)
  const varied = all.filter((part) => ['rate', 'number', 'pace'].some((key) => varies(target, `${part}.${key}`)))
  return all.length === 1 ? all[0] : varied.length === 1 ? varied[0] : undefined
}

/** The parameters that are the offered rate, its multiplier and the number of users, where the study has them. */
export function loadParameters(target: OverlayTarget): Record<'rate' | 'pace' | 'clients', string | undefined> {
  const { parameters, parts } = target.description
  const first = (...names: string[]): string | undefined =>
    names.find((name) => parameters.some((parameter) => parameter.name === name))
  if (parts === undefined) {
    const rate = first('arrivalRate', 'requestRate', 'rate')
    return { rate, pace: undefined, clients: first('clients', 'terminals', 'population') }
  }
  const part = clientsOf(target) ?? ''
  // The rate of sessions is not that of their requests.
  const isOpen = parts.some(({ name, kind }) => name === part && kind === 'open-clients')
  return {
    rate: isOpen ? first(keyOf(part, 'open-clients.rate')) : undefined,
    pace: isOpen ? first(keyOf(part, 'open-clients.pace')) : undefined,
    clients: first(keyOf(part, 'closed-clients.number')),
  }
}

/** What the study calls a metric of a load tester, such as `p99Latency`; undefined when it does not measure it. */
export function metricFor(target: OverlayTarget, name: string): string | undefined {
  const names = target.description.metrics.map((metric) => metric.name)
  const synonyms = ['Response', 'TimeInSystem', 'Delay'].map((word) => name.replace(/Latency$/, word))
  return [`${clientsOf(target)}.${name}`, ofOnlyServer(name, names) ?? name, ...synonyms].find((one) =>
    names.includes(one),
  )
}

/**
 * The value of a parameter as it is written in a file.
 * @throws {ValueProblem} when it is none
 */
export function valueOf({ description, model, points }: OverlayTarget, name: string, given: PlainValue): PlainValue {
  const same = points.find((point) => String(point[name]).toLowerCase() === String(given).toLowerCase())
  if (same !== undefined) return same[name]!
  const { unit } = description.parameters.find((parameter) => parameter.name === name)!
  const parameter = model?.parameters[name]
  if (parameter !== undefined) return parameter.parse(given)
  if (typeof given !== 'string') return given
  const number = caught(ValueProblem, () => parseQuantity(given, unit))
  if (!(number instanceof ValueProblem)) return number
  if (points.every((point) => typeof point[name] === 'number')) throw number
  return given
}
