import { isExponential } from '../../contract/durations.ts'
import { erlangWait } from '../../contract/formulas/erlang.ts'
import type { Model } from '../../contract/model.ts'
import { timesBehind } from '../../contract/parts/flow.ts'
import { flowsOf } from '../../contract/parts/flows-of-model.ts'
import type { Values } from '../../contract/parts/load.ts'
import { traffic } from '../../contract/parts/traffic.ts'
import type { Law } from '../../../engine/index.ts'
import type { FormulaOptions, Formulas, FormulaValue } from './answer.ts'

/**
 * The long-run metrics of a system by formula; undefined for a model that is not a system of parts.
 * @param p resolved parameters, as `build` receives them
 */
export function solveSystem(model: Model, p: Values, _options: FormulaOptions = {}): Formulas | undefined {
  if (model.system === undefined) return undefined
  const graph = flowsOf(model, p)
  const none = { values: {}, bounds: {}, assumptions: [], withoutFormula: [], overloaded: [] }
  const known = ['part', 'calls', 'rate', 'servers', 'work', 'holds']
  const others = [...graph.values()].filter(({ name, kind, flow, given, to }) => {
    if (p['faults'] !== undefined || Object.keys(given).some((key) => !known.includes(key))) return true
    if (kind.name === 'open-clients') return flow.pattern?.isPoisson !== true
    return kind.name !== 'station' || !isExponential(p[`${name}.work`] as Law) || (flow.holds! && to.length > 0)
  })
  const withoutFormula = others.map(({ name }) => ({ part: name, text: 'it is no part of a Jackson network' }))
  if (others.length > 0) return { ...none, withoutFormula }
  const demands = traffic(graph, p)()
  const overloaded = demands.flatMap(({ part, rate, capacity }) =>
    rate < capacity ? [] : { part, load: rate / capacity },
  )
  if (overloaded.length > 0) return { ...none, overloaded }
  const waits = new Map(
    demands.map(({ part, rate, held, places }) => [part, places < Infinity ? erlangWait(rate, held, places)! : 0]),
  )
  const behind = timesBehind(graph, (part) => waits.get(part)!)
  const values: Record<string, FormulaValue> = {}
  const set = (name: string, value: number, isControl = false): void => {
    values[name] = { value, low: value, high: value, isExact: true, method: 'Jackson network', isControl }
  }
  for (const { part, rate, capacity } of demands)
    if (graph.get(part)!.kind.name === 'station') {
      if (capacity < Infinity) set(`${part}.utilisation`, rate / capacity, true)
      set(`${part}.meanWait`, waits.get(part)!)
    } else {
      set(`${part}.throughput`, rate, true)
      set(`${part}.meanLatency`, behind.get(part)!)
    }
  return { ...none, values }
}
