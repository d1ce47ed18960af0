import { shownUnit } from '../../analysis/chart/units.ts'
import type { Model } from '../../models/definition.ts'
import { behind } from '../numbers.ts'
import { isShare } from '../words.ts'

/** `1,350`, `39.8`, `0.0412`. */
export const figure = (value: number, digits = 3): string =>
  value.toLocaleString(
    'en',
    Math.abs(value) >= 100 ? { maximumFractionDigits: 0 } : { maximumSignificantDigits: digits },
  )

/** A share in per cent, never rounded to all or to none. */
export function perCent(share: number): string {
  const value = share * 100
  if (value > 99.9 && value < 100 - 1e-6) return '99.9 %'
  return `${value > 99 && value < 100 ? Number(value.toFixed(1)) : figure(value, value < 10 ? 1 : 2)} %`
}

/** A value with the unit in which it is short: `40 ms`, `120/s`. */
export function quantity(value: number, unit: string, digits = 3): string {
  const shown = shownUnit(unit, [value])
  return figure(value * shown.factor, digits) + behind(shown.unit)
}

/** A value of a metric; a dash where nothing was observed. */
export function metricText(model: Model, metric: string, value: number | null, digits = 3): string {
  if (value === null) return '–'
  return isShare(model, metric) ? perCent(value) : quantity(value, model.metrics[metric]!.unit, digits)
}

const day = 86_400
const year = 365 * day

/** A time in a run: in seconds where the run is short, otherwise as `5 min 10 s` or `2 h 5 min`, and in days or years. */
export function timeText(time: number, horizon: number): string {
  if (horizon <= 300 || time < 59.5) {
    const decimals = Math.min(9, Math.max(0, 3 - Math.floor(Math.log10(horizon))))
    return `${Number(time.toFixed(decimals))} s`
  }
  if (horizon > 3 * year) return `${figure(time / year)} y`
  if (horizon > 3 * day) return `${figure(time / day)} d`
  const [count, large, small] = time < 3599.5 ? [Math.round(time), 'min', 's'] : [Math.round(time / 60), 'h', 'min']
  return `${Math.floor(count / 60)} ${large}${count % 60 === 0 ? '' : ` ${count % 60} ${small}`}`
}
