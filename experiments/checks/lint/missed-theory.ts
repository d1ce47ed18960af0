import { hasFlag } from '../../../analysis/flags.ts'
import { largest } from '../../../models/framework/values/extremes.ts'
import { boundIn } from '../../../analysis/few-events.ts'
import { formatEstimate, unitIn } from '../../../analysis/format.ts'
import { shortRows } from '../../../analysis/longer-runs.ts'
import { many } from '../../../analysis/words.ts'
import type { StudyDescription } from '../../../analysis/record.ts'
import { studentQuantile } from '../../../analysis/statistics/student-t.ts'
import type { SummaryRow } from '../../../analysis/summary.ts'
import type { Formulas } from '../../../models/framework/solver/answer.ts'
import { answerText } from '../../study/design/formula-words.ts'
import { formulasAt } from '../../study/design/formulas.ts'
import { hasFormulas } from '../../study/design/has-formulas.ts'
import { pointId } from '../../study/design/run-id.ts'
import { addedSince } from '../../run/store/id-rule.ts'
import type { PlannedStudy } from '../../study/planned.ts'
import { statesWindow } from '../../study/run-settings/default-windows.ts'
import { fewOf, type LintRule, pointText, runPath } from './rule.ts'

/** Probability of a false alarm, over all estimates of a study together. */
const byChance = 0.01
/** Relative distance within which an estimate agrees with its closed form: many formulas omit small effects. */
const near = 0.05

/** The value that a formula gives, and the ends of its stated error. */
type Expected = Pick<Formulas['values'][string], 'value' | 'low' | 'high'>

/** Finds the closed form of an estimate. */
function closedForms(summary: readonly SummaryRow[]): (row: SummaryRow) => Expected | undefined {
  const key = ({ point, metric }: SummaryRow): string => `${point} ${metric}`
  const forms = summary.filter(({ method }) => method === 'theory')
  const expected = new Map(
    forms.map((row) => [key(row), { value: row.estimate, low: row.estimate, high: row.estimate }]),
  )
  return (row) => expected.get(key(row))
}

/** Estimates that are farther from their closed form than chance takes them. */
export const missedTheory = (summary: readonly SummaryRow[]): SummaryRow[] => missed(summary, closedForms(summary))

/** Relative distance that rounding explains. */
const rounding = 1e-9

/**
 * What to conclude from the closed forms of a study; empty if it has none. A count of the intervals that miss would
 * mislead: design points share their random numbers, and so miss together.
 * @param reason why the study expects a difference
 */
export function theoryVerdict(summary: readonly SummaryRow[], reason?: string): string {
  const formOf = closedForms(summary)
  const compared = summary.filter((row) => row.low <= row.high && formOf(row) !== undefined)
  if (compared.length === 0) return ''
  const distance = (row: SummaryRow): number => Math.abs(row.estimate / formOf(row)!.value - 1)
  // Runs without chance have no interval to miss. Those that saw no event have a bound in its place.
  const constant = compared.filter((row) => row.low === row.high && boundIn(row.flags) === undefined)
  const off = [...missed(summary, formOf, rounding), ...constant.filter((row) => distance(row) > rounding)]
  const far = off.filter((row) => distance(row) > near)
  if (far.length > 0) {
    const cause = reason ?? 'the runs are too short, or the formula is an approximation'
    return `Theory differs from ${far.length} of ${many(compared.length, 'estimate')}: ${cause}.`
  }
  const agrees = `Theory agrees with the ${many(compared.length, 'estimate')} that it covers, within chance`
  if (off.length === 0) return `${agrees}.`
  const percent = Math.ceil(1000 * largest(off.map(distance)) - rounding) / 10
  return `${agrees} or ${percent} %. So small a difference can come from an approximate formula or from few, short runs.`
}

/** @param within relative distance that counts as agreement */
function missed(
  summary: readonly SummaryRow[],
  expected: (row: SummaryRow) => Expected | undefined,
  within = near,
): SummaryRow[] {
  const compared = summary.filter(
    (row) =>
      row.method !== 'theory' &&
      row.low < row.high &&
      // These intervals are too narrow to judge by.
      !hasFlag(row.flags, 'FEWTAIL', 'FEW-EVENTS') &&
      Number.isFinite(expected(row)?.value ?? NaN),
  )
  return compared.filter((row) => {
    const { low, high, estimate, confidence, replications } = row
    const stated = expected(row)!
    const nearest = Math.min(stated.high, Math.max(stated.low, estimate))
    const isNear = Math.abs(stated.value - estimate) <= within * Math.abs(stated.value)
    if ((nearest >= low && nearest <= high) || isNear) return false
    const reach = (probability: number): number => studentQuantile(1 - probability / 2, replications - 1)
    // Widen the interval so that all compared intervals hold simultaneously (Bonferroni).
    const wider = reach(byChance / compared.length) / reach(1 - confidence)
    return Math.abs(nearest - estimate) > wider * (nearest < low ? estimate - low : high - estimate)
  })
}

/** The rows of the design points that get no advice on their length. Such advice on a stated window is for all of them. */
function withoutShort({ rules }: PlannedStudy, summary: readonly SummaryRow[]): readonly SummaryRow[] {
  const short = shortRows(summary)
  return short.size > 0 && statesWindow(rules.stated) ? [] : summary.filter(({ point }) => !short.has(point))
}

/**
 * A warning of the estimates of a system that are farther from their formula than chance and its stated error take them.
 * @param made the study as it was when the results were made; those of other parts or values are not judged
 */
export function missedFormulas(
  study: PlannedStudy,
  summary: readonly SummaryRow[],
  made: StudyDescription = study.description,
): string | undefined {
  const isSame = JSON.stringify(made.parts) === JSON.stringify(study.description.parts)
  if (!hasFormulas(study.model) || made.real === true || !isSame) return undefined
  const added = made === study.description ? made.added : addedSince(study.model, made)
  const points = new Map(study.points.map((parameters) => [pointId(parameters, added), parameters]))
  // `formulasAt` reads the names of all metrics, so it is called once for a design point, and not for each of its rows.
  const solved = new Map<string, Formulas | undefined>()
  const formulasOf = ({ point }: SummaryRow): Formulas | undefined => {
    if (!solved.has(point) && points.has(point)) solved.set(point, formulasAt(study, points.get(point)!))
    return solved.get(point)
  }
  const valueOf = (row: SummaryRow): Formulas['values'][string] | undefined => formulasOf(row)?.values[row.metric]
  const rows = missed(withoutShort(study, summary), valueOf)
  const [first] = rows
  if (first === undefined) return undefined
  const { metric } = first
  const unit = unitIn(made.metrics, metric)
  const where = study.points.length === 1 ? '' : ` at ${pointText(study, points.get(first.point)!)}`
  const others = fewOf([...new Set(rows.slice(1).map((row) => row.metric))])
  const more = rows.length === 1 ? '' : ` The same holds for ${many(rows.length - 1, 'other estimate')} (${others}).`
  const cause = rows.every((row) => valueOf(row)!.isExact)
    ? 'The runs have not reached steady state: use a longer warm-up and horizon.'
    : 'Use a longer warm-up and horizon; if the difference stays, the approximation does not fit this system, so trust the simulation.'
  return `${metric} is ${formatEstimate(first, unit)}${where}, and by formula ${answerText(formulasOf(first), metric, unit)}.${more} ${cause}`
}

export const missedTheoryRule: LintRule = {
  code: 'missed-theory',
  severity: 'warning',
  why: 'A mean far from the closed-form value comes from a mistake in the model or the formula, or from runs that end before steady state; more replications do not remove it.',
  find({ study, results }, report) {
    if (results === undefined) return
    if (hasFormulas(study.model)) {
      const text = missedFormulas(study, results.summary, results.description)
      if (text !== undefined) return report(runPath(study, 'horizon'), text)
    }
    const rows = missedTheory(withoutShort(study, results.summary))
    const points = new Set(rows.map(({ point }) => point)).size
    const metrics = fewOf([...new Set(rows.map(({ metric }) => metric))])
    // Bundled models and the formulas of systems are validated, which leaves only the length of the runs.
    const isOwn = study.model.program !== undefined && study.model.system === undefined
    const cause = isOwn
      ? 'Nothing shows that the runs are too short, so the model or the formula is wrong, or the formula is an approximation.'
      : 'The runs are too short: use a longer horizon, unless the formula is an approximation.'
    const text = `The closed form of ${metrics} lies outside the interval at ${many(points, 'point')}. ${cause}`
    if (points > 0) report(isOwn ? [] : runPath(study, 'horizon'), text)
  },
}
