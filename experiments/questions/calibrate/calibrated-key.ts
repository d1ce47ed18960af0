import type { Verdict } from '../../../analysis/judge.ts'
import { roundedQuantity } from '../../../models/contract/values/quantity.ts'
import { resolveParameters } from '../../../models/contract/model/resolve.ts'
import { utilisationsAt } from '../../study/calibrated.ts'
import type { Calibrated } from '../../study/calibrated-schema.ts'
import { valuesAt } from '../../study/setting.ts'
import type { Problem } from './simulator.ts'
import { only } from './subject.ts'
import { latencyRange, type Load, showsCapacity, thinkOf } from './targets.ts'
import type { Values } from './unknowns.ts'

const fits = { holds: 'fits', fails: 'does not fit', undecided: 'undecided' } as const

const percentage = (share: number, digits: number): string => `${Number((100 * share).toPrecision(digits))}%`

/**
 * The key `calibrated` for the given study. If its clients are not of the measured kind, the loads are converted by Little's law.
 * @param setting every parameter of the calibrated model, at the highest load
 * @param error at the loads that were left out
 */
export function calibratedKey(
  { subject, loads }: Problem,
  setting: Values,
  verdict: Verdict,
  error: number | undefined,
): Calibrated {
  const { study, load } = subject.given
  const { model } = study
  const isConverted = load !== subject.load
  const isClosed = subject.isClosed !== isConverted
  const values = valuesAt(study, only({ [`${subject.prefix}pace`]: 1, ...setting }, Object.keys(model.parameters)))
  const think = thinkOf({ study: { ...study, points: [values] }, prefix: subject.prefix })
  const levelOf = ({ level, rate, latency }: Load): number =>
    !isConverted ? level : isClosed ? Math.ceil(rate * (latency + think)) || 1 : rate
  const levels = loads.map(levelOf).toSorted((a, b) => a - b)
  const range = [levels[0]!, levels.at(-1)!]
  const latency = latencyRange(loads).map((time) => roundedQuantity(time, 's'))
  const atHighest = resolveParameters(model, { ...values, [load]: range[1] }).resolved
  const utilisation = Object.entries(showsCapacity(loads) ? {} : utilisationsAt(model, atHighest))
  return {
    load,
    range: range.map((level) => (isClosed ? level : roundedQuantity(level, '1/s'))),
    ...(isClosed && Object.hasOwn(values, `${subject.prefix}think`) && { think: roundedQuantity(think, 's') }),
    ...(latency.length > 0 && { latency }),
    fit: fits[verdict],
    ...(Number.isFinite(error) && { error: percentage(error!, 2) }),
    showsCapacity: showsCapacity(loads),
    ...(utilisation.length > 0 && {
      utilisation: Object.fromEntries(utilisation.map(([part, share]) => [part, percentage(share, 3)])),
    }),
  }
}
