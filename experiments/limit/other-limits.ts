import type { RunRecord } from '../../analysis/record.ts'
import type { Model } from '../../models/contract/model.ts'
import { tellOverload } from '../../models/contract/parts/tell-overload.ts'
import { resolveParameters } from '../../models/contract/resolve.ts'
import type { SingleRunStudy } from '../study/single-run.ts'

/** Relative change of a metric that may be chance. */
const chance = 0.05

/**
 * Whether a parameter changed neither the metrics nor the predicted load of any part. The metrics alone do not tell:
 * they barely change while capacity is far too low.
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

/** Fraction of rejected calls above which a part is reported. */
const many = 0.01

/** The bottlenecks of a run, a sentence each: parts predicted or seen to be overloaded, else those that reject. */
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
    return refused > many ? [`${part} rejects ${Math.round(100 * refused)} % of its calls.`] : []
  })
}
