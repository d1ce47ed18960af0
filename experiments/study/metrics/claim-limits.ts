import type { StudyClaim } from '../../../analysis/claims/claim.ts'
import { unitIn } from '../../../analysis/format.ts'
import { plannedName } from '../../../analysis/levels.ts'
import type { StudyDescription } from '../../../analysis/record.ts'
import type { SummaryRow } from '../../../analysis/summary.ts'
import { describeQuantity, parseQuantity } from '../../../models/framework/values/quantity.ts'
import { caught, ValueProblem } from '../../../models/framework/values/value-problem.ts'
import { ExpressionProblem } from '../expression/expression-tokens.ts'
import { readTree, type Tree } from '../expression/expression-tree.ts'

/**
 * A warning for each limit of a claim that does not fit its metric, as in `meanWait < 5/s` or `utilisation < 80`.
 * Expressions compare plain numbers, so such a claim gets a verdict that its author did not ask for.
 */
export function limitsInOtherUnits({ expect }: StudyClaim, { metrics, factors }: StudyDescription): string[] {
  const names = [...metrics.map(plannedName), ...factors.map(({ name }) => name)]
  const warnings = ({ token, operands }: Tree): string[] => {
    if (token.value === '&&') return operands.flatMap(warnings)
    const limit = operands.find(({ kind }) => kind === 'value')?.token.text
    const [metric] = operands.find(({ kind }) => kind === 'name' || kind === 'selection')?.token.text.split('[') ?? []
    if (limit === undefined || metric === undefined) return []
    const unit = unitIn(metrics, metric)
    if (unit === '%' && Number(limit) >= 2)
      return [
        `${metric} is a share, so its limit ${limit} means ${100 * Number(limit)} %. If you meant ${limit} per cent, write ${limit}%.`,
      ]
    const base = unit === '%' ? '1' : unit
    const fits = (one: string): boolean => typeof caught(ValueProblem, () => parseQuantity(limit, one)) === 'number'
    const bases = ['1', 's', '1/s', 'B', 'bit/s']
    if (!bases.includes(base) || fits(base) || !bases.some(fits)) return []
    return [`${metric} is compared with ${limit}, which is another kind of quantity. Write ${describeQuantity(base)}.`]
  }
  const tree = caught(ExpressionProblem, () => readTree(expect, names))
  return tree instanceof ExpressionProblem ? [] : warnings(tree)
}

/** A limit that is so many times every estimate suggests milliseconds. */
const implausible = 50

/** A warning for each limit of a time that has no unit, and is far above the estimates. */
export function bareLimits(expect: string, summary: readonly SummaryRow[]): string[] {
  const limits = expect.matchAll(/([\w.]+)(?:\[[^\]]*\])? *[<>]=? *(\d+)(?= *$| +and )/g)
  return [...limits].flatMap(([, name, number]) => {
    const times = summary.filter(({ metric, unit }) => metric === name && unit === 's')
    const isFar =
      times.length > 0 && Number(number) > 1 && times.every(({ estimate }) => estimate * implausible < Number(number))
    return isFar
      ? `The limit of ${name} has no unit, so it is ${number} s. If you meant ${number}ms, write the unit.`
      : []
  })
}
