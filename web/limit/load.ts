import type { Study } from '../../experiments/study/study.ts'
import { timesPattern } from '../../models/contract/arrivals/arrival-pattern.ts'
import { withoutEffect } from '../../models/contract/parameters/dependencies.ts'
import type { PlainValue } from '../../models/contract/parameters/parameter.ts'
import type { Setting } from '../setting/setting.ts'
import { parameterLabel } from '../words.ts'
import { figure } from '../words/amounts.ts'
import { withSmall } from '../words/labels.ts'
import { thePart } from './the-part.ts'

/** A parameter that sets the load on a system, such as an arrival rate, which the search for the limit can raise. */
export interface Load {
  readonly parameter: string
  /** Its present value. For a pattern of arrivals it is 1: the search varies a factor on the whole pattern. */
  readonly now: number
  readonly kind: 'rate' | 'factor' | 'pattern' | 'count'
  /** What stands behind a number of it: `requests per second`. */
  readonly words: string
}

/** The loads of a setting, one for each part of clients; first the one that its study varies. */
export function loadsOf({ study, content }: Setting): Load[] {
  const { model, points } = study
  const values = points[0]!
  const varied = Object.keys(content.vary ?? {})
  if (model.system === undefined) return loadOfModel(study)
  const clients = clientsOf(study)
  return clients
    .flatMap((part): Load[] => {
      const from = clients.length > 1 ? ` from ${thePart(part)}` : ''
      const [rate, pace, number] = [`${part}.rate`, `${part}.pace`, `${part}.number`]
      const of = (parameter: string, kind: Load['kind'], words: string): Load[] => [
        { parameter, now: kind === 'pattern' ? 1 : Number(values[parameter]), kind, words },
      ]
      if (number in values) return Number(values[number]) > 0 ? of(number, 'count', `clients${from}`) : []
      if (values[rate] === 'none') return of(`${part}.agents`, 'count', `agents${from}`)
      if (!(rate in values) || values[pace] === 0) return []
      const what = { sessions: 'sessions', agents: 'tasks' }[model.system!.parts[part]!.part] ?? 'requests'
      // With a pace, the rate alone is not what arrives.
      if (varied.includes(pace) || (values[pace] ?? 1) !== 1) return of(pace, 'factor', `times the usual load${from}`)
      return typeof values[rate] === 'string'
        ? of(rate, 'pattern', `times the present load${from}`)
        : of(rate, 'rate', `${what} per second${from}`)
    })
    .toSorted((a, b) => Number(varied.includes(b.parameter)) - Number(varied.includes(a.parameter)))
}

/** The parts of a system at which requests begin. Only these have the metric `unfinished`. */
export const clientsOf = ({ model }: Pick<Study, 'model'>): string[] =>
  Object.keys(model.system?.parts ?? {}).filter((part) => `${part}.unfinished` in model.metrics)

/** The load of a model without parts, where it has one of the usual names and the setting uses it. */
function loadOfModel({ model, points }: Study): Load[] {
  const values = points[0]!
  const isClosed = 'load' in values ? values['load'] === 'closed' : Number(values['clients']) > 0
  const parameter = (isClosed ? ['clients'] : ['arrivalRate', 'rate', 'load']).find((name) => name in values)
  if (parameter === undefined || withoutEffect(model, values).includes(parameter)) return []
  const { kind, unit } = model.parameters[parameter]!
  const now = values[parameter]
  if (typeof now === 'string' && kind === 'real' && unit === '1/s')
    return [{ parameter, now: 1, kind: 'pattern', words: 'times the present load' }]
  if (typeof now !== 'number' || now <= 0) return []
  if (isClosed) return [{ parameter, now, kind: 'count', words: 'clients' }]
  if (unit === '1/s') return [{ parameter, now, kind: 'rate', words: 'arrivals per second' }]
  return [{ parameter, now, kind: 'factor', words: `(${withSmall(parameterLabel(model, parameter))})` }]
}

/** The value of the parameter that a number of a load stands for. */
export const valueOfLoad = ({ points }: Study, { parameter, kind }: Load, number: number): PlainValue =>
  kind === 'pattern' ? timesPattern(number, points[0]![parameter] as string) : number

/** What stands behind a number of a load: `clients`, but `client` behind 1. */
export const wordsBehind = ({ words }: Load, number: number): string =>
  number === 1 ? words.replace(/^(client|agent|request|session|task|arrival)s/, '$1') : words

/** `93 requests per second`. */
export const loadInWords = (load: Load, number: number): string =>
  `${figure(number, load.kind === 'count' ? 15 : 3)} ${wordsBehind(load, number)}`
