import type { Model } from '../../../models/contract/model/declaration.ts'
import type { Overload } from '../../../models/contract/model/load.ts'
import { tellOverload } from '../../../models/systems/capacity/tell-overload.ts'
import { resolveParameters } from '../../../models/contract/model/resolve.ts'
import type { Objective } from '../cheapest/objective.ts'
import type { SequentialTest } from '../cheapest/sequential-test.ts'

/** Relative change of a metric that may be chance. */
const chance = 0.05

/**
 * Whether a parameter changed neither the metrics nor the predicted load of any part. The metrics alone do not tell:
 * they barely change while capacity is far too low.
 */
export function changesNothing(
  model: Model,
  before: SequentialTest,
  after: SequentialTest,
  objective: Objective,
): boolean {
  const loads = (test: SequentialTest): string =>
    JSON.stringify([
      test.overload?.loads,
      overloadsOf(model, test, objective).map(({ part, comes, does }) => [part, comes / does]),
    ])
  const [a = 0, b = 0] = [before, after].map((test) => 1 + objective.excessOf(test.means()))
  const later = after.figures()
  const isInside = before.figures().every(({ low, high }, i) => low <= later[i]!.estimate && later[i]!.estimate <= high)
  const isSame = isInside || a === b || Math.abs(a - b) <= chance * Math.min(a, b)
  const isUnexplained = model.system === undefined && after.verdict === 'overloaded' && after.overload === undefined
  return isSame && !isUnexplained && loads(before) === loads(after)
}

function overloadsOf(model: Model, { point, window }: SequentialTest, objective: Objective): Overload[] {
  const all = model.overloads?.(resolveParameters(model, point!.parameters).resolved, window.horizon) ?? []
  return all.filter(({ part }) => objective.concerns(part))
}

/** Fraction of rejected calls above which a part is reported. */
const many = 0.01

/** The bottlenecks of a setting, a sentence each: parts predicted or seen to be overloaded, else those that reject. */
export function otherLimits(model: Model, test: SequentialTest, objective: Objective): string[] {
  const known = overloadsOf(model, test, objective)
  if (known.length > 0) return known.map((one) => tellOverload(one, test.point!.parameters))
  const { responses = {}, remarks = [] } = test.runs[0] ?? {}
  const seen = remarks.filter(
    ({ kind, subject }) => (kind === 'censored' || kind === 'overloaded') && objective.concerns(subject),
  )
  if (seen.length > 0) return seen.map(({ text }) => text)
  return Object.keys(model.system?.parts ?? {}).flatMap((part) => {
    const refused = responses[`${part}.refused`] ?? 0
    return refused > many && objective.concerns(part)
      ? [`${part} rejects ${Math.round(100 * refused)} % of its calls.`]
      : []
  })
}
