import type { Assignment } from '../../../experiments/study/factors/design.ts'
import type { Study } from '../../../experiments/study/study.ts'
import { figure } from '../../../analysis/chart/amounts.ts'
import { keyOf } from '../../../models/parts/setting-of.ts'
import type { Measured } from './measured.ts'

/** A parameter that sets the load on a system, such as an arrival rate, which the search for the limit can raise. */
export interface Load {
  readonly parameter: string
  /** Its present value. For a pattern of arrivals it is 1: the search varies a factor on the whole pattern. */
  readonly now: number
  readonly kind: 'rate' | 'factor' | 'pattern' | 'count'
  /** What stands behind a number of it: `requests per second`. */
  readonly words: string
}

/**
 * One load for each part of clients; first those among the `varied` parameters.
 * @param name of a part in a sentence
 */
export function loadsOfSystem(
  model: Study['model'],
  values: Assignment,
  varied: readonly string[],
  name: (part: string) => string,
): Load[] {
  const clients = clientsOf({ model })
  return clients
    .flatMap((part): Load[] => {
      const from = clients.length > 1 ? ` from ${name(part)}` : ''
      const rate = keyOf(part, 'open-clients.rate')
      const pace = keyOf(part, 'open-clients.pace')
      const number = keyOf(part, 'closed-clients.number')
      const of = (parameter: string, kind: Load['kind'], words: string): Load[] => [
        { parameter, now: kind === 'pattern' ? 1 : Number(values[parameter]), kind, words },
      ]
      if (number in values) return Number(values[number]) > 0 ? of(number, 'count', `clients${from}`) : []
      if (values[rate] === 'none') return of(keyOf(part, 'agents.agents'), 'count', `agents${from}`)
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

/** What stands behind a number of a load: `clients`, but `client` behind 1. */
export const wordsBehind = ({ words }: Load, number: number): string =>
  number === 1 ? words.replace(/^(client|agent|request|session|task|arrival)s/, '$1') : words

/** `93 requests per second`. */
export const loadInWords = (load: Load, number: number): string =>
  `${figure(number, load.kind === 'count' ? 15 : 3)} ${wordsBehind(load, number)}`

/** The mean number of requests in a system, by Little's law. */
export const requestsInside = (seen: Measured): number =>
  clientsOf(seen).reduce((sum, part) => sum + seen.metric(part, 'throughput') * seen.metric(part, 'meanLatency'), 0)
