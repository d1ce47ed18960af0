import type { RunRecord } from '../../analysis/record.ts'
import type { Model } from '../../models/contract/model.ts'
import { tellOverload } from '../../models/contract/parts/tell-overload.ts'
import { resolveParameters } from '../../models/contract/resolve.ts'
import type { SingleRunStudy } from '../study/single-run.ts'

/** Relative change of a metric that may be chance. */
const chance = 0.05

/**
 * Whether two runs with other values of a parameter show that it has no effect: neither on some metrics, nor on what is known beforehand of
 * how much comes to each part and how much it can do. Far below what is needed the metrics alone hardly change.
 */
export function changesNothing(model: Model, metrics: readonly string[], before: RunRecord, after: RunRecord): boolean {
  const isSame = metrics.every((name) => {
    const [a, b] = [before.responses[name] ?? NaN, after.responses[name] ?? NaN]
    return Object.is(a, b) || Math.abs(a - b) <= chance * Math.max(Math.abs(a), Math.abs(b))
  })
  if (!isSame) return false
  if (model.overloads === undefined)
    return !(after.remarks ?? []).some(({ kind }) => kind === 'unstable' || kind === 'censored')
  return loads(model, before) === loads(model, after)
}

function loads(model: Model, { parameters }: RunRecord): string {
  const overloads = model.overloads!(resolveParameters(model, parameters).resolved)
  return JSON.stringify(overloads.map(({ part, comes, does }) => [part, comes / does]))
}

/** Share of its calls from which on it is told that a part refuses them. */
const many = 0.01

/**
 * What keeps a run from more, a sentence each: parts that are known to be overloaded, those that the run has shown, or those that refuse calls
 * because they are meant to.
 */
export function otherLimits(
  { model, description }: SingleRunStudy,
  { parameters, responses, remarks = [] }: RunRecord,
): string[] {
  const known = model.overloads?.(resolveParameters(model, parameters).resolved, description.horizon) ?? []
  if (known.length > 0) return known.map((one) => tellOverload(one, parameters))
  const seen = remarks.filter(({ kind }) => kind === 'censored' || kind === 'overloaded').map(({ text }) => text)
  if (seen.length > 0) return seen
  return Object.keys(model.system?.parts ?? {}).flatMap((part) => {
    const refused = responses[`${part}.refused`] ?? 0
    return refused > many ? [`${part} refuses ${Math.round(100 * refused)} % of its calls.`] : []
  })
}
