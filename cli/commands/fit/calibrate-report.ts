import { groupBy } from '../../../analysis/group-by.ts'
import { many, percent } from '../../../analysis/methods/words.ts'
import { type Calibration, type Comparison, errorOf } from '../../../experiments/questions/calibrate/calibrate.ts'
import { writtenValues } from '../../../experiments/questions/calibrate/calibrated-study.ts'
import { loadText } from '../../../experiments/questions/calibrate/doubts.ts'
import type { Estimate } from '../../../experiments/questions/calibrate/intervals.ts'
import { noCapacityText } from '../../../experiments/study/calibrated.ts'
import { roundedQuantity } from '../../../models/contract/values/quantity.ts'
import { right, table } from '../../terminal/table.ts'

/** @param isStarter whether the study was made for the measurements */
export function calibrationText(found: Calibration, isStarter: boolean): string {
  const { calibrated, undetermined } = found
  const isVague = undetermined.some(({ unknowns }) => unknowns.includes('web.servers'))
  const doubts = undetermined.map(({ text }) => text)
  if (isStarter && isVague) doubts.push('If you know the number of workers or threads, add --servers N.')
  const first = [`${verdicts[calibrated.fit]} ${headline(found)}`]
  if (!calibrated.showsCapacity) first.push(noCapacityText(calibrated, 'higher loads or fewer servers'))
  return [first.join('\n'), estimatesTable(found), ...doubts, comparisonTable(found)].join('\n\n')
}

const verdicts = {
  fits: 'The model fits.',
  'does not fit': 'The model does not fit.',
  undecided: 'It is undecided whether the model fits.',
}

function headline({ leftOut, problem: { subject } }: Calibration): string {
  if (leftOut === undefined)
    return 'Only one load was measured, so the model could not be checked at another: measure at several loads.'
  const { meanError, worst } = leftOut
  const at = `${worst.metric} at ${loadText(subject, worst.load)}`
  if (meanError === Infinity) return `Error at loads left out of the fit: unknown, because there is no value of ${at}.`
  return `Error at loads left out of the fit: ${percent(meanError, 2)} on average, at worst ${signed(errorOf(worst, worst.predicted!))} (${at}).`
}

function estimatesTable(found: Calibration): string {
  const written = writtenValues(found)
  const rows = found.estimates.map((estimate, i) => {
    const { kind, parameter } = found.problem.unknowns[i]!
    const shown = (value: number): string => roundedQuantity(value, estimate.unit, kind === 'integer' ? 15 : 3)
    const law = kind === 'mean' || kind === 'cv' ? written[parameter]! : ''
    return [estimate.name, shown(estimate.start), shown(estimate.value), intervalText(estimate, shown), law]
  })
  const law = rows.some((row) => row[4] !== '') ? 'distribution' : ''
  return table(['unknown', right('start'), right('found'), '95 % interval', law], rows)
}

function intervalText({ low, high }: Estimate, shown: (value: number) => string): string {
  if (low === null) return high === null ? 'not determined' : `at most ${shown(high)}`
  if (high === null) return `at least ${shown(low)}`
  return low === high ? `exactly ${shown(low)}` : `${shown(low)} to ${shown(high)}`
}

function comparisonTable({ comparisons, leftOut, problem: { subject, loads }, runs, reused }: Calibration): string {
  const metrics = [...new Set(comparisons.map(({ metric }) => metric))]
  const cell = (one: Comparison | undefined): string =>
    one === undefined
      ? '-'
      : `${roundedQuantity(one.measured, one.unit)} ${signed(errorOf(one, one.predicted ?? one.simulated)).padStart(7)}`
  const rows = [...groupBy(comparisons, ({ load, place }) => `${load} ${place}`).values()].map((group) => [
    loadText(subject, group[0]!.load),
    ...metrics.map((name) => cell(group.find(({ metric }) => metric === name))),
  ])
  const heads = metrics.map((name) => right(name.startsWith(subject.prefix) ? name.slice(subject.prefix.length) : name))
  const what = leftOut === undefined ? 'the error of the fit' : 'the error of a fit to the other loads'
  const earlier = reused === 0 ? '' : `, ${reused} of them reused`
  return `Measured values, each with ${what} (${many(loads.length, 'load')}, ${runs} runs${earlier}):\n${table([right('load'), ...heads], rows)}`
}

function signed(error: number): string {
  if (!Number.isFinite(error)) return 'n/a'
  return `${error < 0 ? '-' : '+'}${Math.abs(100 * error).toFixed(Math.abs(error) < 0.0995 ? 1 : 0)} %`
}

/** Numbers are in base units; one that does not exist is null. `calibrated` and `values` are as in a study. */
export function calibrationJson(found: Calibration): string {
  const { leftOut = null, estimates, undetermined, comparisons, calibrated, warnings, notes, runs, reused } = found
  const { load } = found.problem.subject
  const values = writtenValues(found)
  const all = { calibrated, leftOut, estimates, values, undetermined, load, comparisons, warnings, notes, runs, reused }
  return JSON.stringify(all, undefined, 2)
}
