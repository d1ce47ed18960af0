import { many, percent } from '../../../analysis/methods/words.ts'
import type { Search } from '../../../experiments/questions/cheapest/search.ts'
import type { Trial } from '../../../experiments/questions/cheapest/trial.ts'
import type { Figure } from '../../../experiments/questions/cheapest/sequential-test.ts'
import type { Assignment } from '../../../experiments/study/design.ts'
import { roundedQuantity } from '../../../models/contract/values/quantity.ts'
import type { Model } from '../../../models/definition.ts'

/** `web.copies=4 database.servers=3`, as `--set` takes it. */
export const settingsText = ({ parameters }: Model, values: Assignment): string =>
  Object.entries(values)
    .map(([name, value]) => `${name}=${parameters[name]!.format(value)}`)
    .join(' ')

export const designText = (model: Model, { space }: Search, { design }: Trial): string =>
  settingsText(model, space.levelsOf(design))

/** `114.6ms [109.8ms, 119.4ms]`. */
export function figureText({ estimate, low, high, unit }: Figure): string {
  const isShare = unit === '1' && estimate >= 0 && estimate <= 1
  const written = (value: number): string =>
    isShare ? percent(value, estimate > 0.99 ? 5 : 3) : roundedQuantity(value, unit, 4)
  if (!Number.isFinite(estimate)) return Number.isNaN(estimate) ? '-' : 'infinite'
  return low < high ? `${written(estimate)} [${written(low)}, ${written(high)}]` : written(estimate)
}

/** `clients.p99Latency is 114.6ms [109.8ms, 119.4ms] in 10 runs`. */
export function figuresText(trial: Trial): string {
  const figures = trial.figures().map((figure) => `${figure.metric} is ${figureText(figure)}`)
  return `${figures.join(', ')} in ${many(trial.runs.length, 'run')}`
}

/** Why a design is not the answer, without a full stop. */
export function whyNot(model: Model, search: Search, trial: Trial): string {
  const { verdict, reason = '', overload, runs } = trial
  const sentence = reason.replace(/\.(\s.*)?$/s, '')
  if (verdict === 'refused') return `not allowed: ${sentence}`
  if (verdict === 'error') return `a run failed: ${sentence}`
  if (overload !== undefined && (verdict === 'overloaded' || runs.length === 0)) {
    const [part, load] = Object.entries(overload.loads).reduce((a, b) => (b[1] > a[1] ? b : a))
    return `${part === '' ? '' : `${part} is `}overloaded: the load is ${percent(load, 3)} of the capacity`
  }
  if (verdict === 'overloaded') return `no steady state in ${many(runs.length, 'run')}: ${sentence}`
  if (verdict === 'misses') return figuresText(trial)
  if (verdict !== 'open') return `${verdict}: ${[figuresText(trial), reason].filter((text) => text !== '').join('; ')}`
  const above = search.failureAbove(trial)
  return above === undefined
    ? 'not decided'
    : `even with ${designText(model, search, above)}, ${whyNot(model, search, above)}`
}
