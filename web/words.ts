import { inWords } from '../analysis/chart/text.ts'
import type { PlainValue } from '../models/contract/parameter.ts'
import type { Model } from '../models/definition.ts'

/** `Load balancer` for the part `loadBalancer`. */
export const partLabel = (name: string): string => inWords(name)

/** `Requests per second` for `clients.rate`. */
export const parameterLabel = (_model: Model, name: string): string => inWords(name)

/** `Success rate` for `clients.success`, without a unit. */
export const metricLabel = (_model: Model, name: string): string => inWords(name)

/** `3 attempts` for `retry.attempts` at 3. */
export const valueInWords = (model: Model, name: string, value: PlainValue): string =>
  `${parameterLabel(model, name)} ${String(value)}`

/** Whether a metric is a share, which is shown in per cent. */
export const isShare = (model: Model, name: string): boolean =>
  model.metrics[name]?.unit === '1' && /success|utilisation/i.test(name)
