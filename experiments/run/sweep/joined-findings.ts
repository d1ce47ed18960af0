/** The findings of a study, joined from the findings of its variants. It touches no file. */
import { yNames } from '../../../analysis/chart/check-chart.ts'
import type { TheoryRow } from '../../../analysis/csv/theory.ts'
import type { StudyDescription } from '../../../analysis/record.ts'
import {
  joinedDescription,
  joinedLevels,
  joinedPoint,
  joinedRows,
  joinedRuns,
  joinedSummary,
  namesOf,
} from '../../../analysis/variants.ts'
import { pointsOf } from '../../study/design/plan.ts'
import { plainStudyOf, type ResolvedStudy } from '../../study/resolved.ts'
import type { Findings } from './findings.ts'
import { theoryRows } from './theory-curves.ts'
import { shownMetrics } from '../../../analysis/chart/by-key.ts'

/** @param found in the order of the variants */
export function joinedFindings(study: ResolvedStudy, found: readonly Findings[]): Findings {
  if (plainStudyOf(study) !== undefined) return found[0]!
  const variants = study.variants.map((variant, i) => ({ ...variant, study: found[i]!.description }))
  const joined = joinedDescription(study.description, variants)
  const description = { ...joined, ...ofPoints(joined, found) }
  const series = variants.flatMap((variant, i) =>
    (found[i]!.series ?? []).map((row) => {
      const where = { point: joinedPoint(variant, row.point), factors: joinedLevels(description, variant, row.factors) }
      return { ...row, ...where }
    }),
  )
  return {
    description,
    runs: variants.flatMap((variant, i) => joinedRuns(description, variant, found[i]!.runs)),
    summary: variants.flatMap((variant, i) => joinedSummary(description, variant, found[i]!.summary)),
    theory: joinedTheory({ ...study, description }),
    ...(series.length > 0 && { series }),
  }
}

/** The windows and the doubts of the variants, by design point. */
function ofPoints({ variants = [] }: StudyDescription, found: readonly Findings[]): Partial<StudyDescription> {
  const each = variants.map((variant, i) => {
    const { warmUp, horizon, windows, doubts = [], doubtedPoints } = variant.study
    const points = [...new Set(found[i]!.runs.map(({ point }) => point))]
    const idOf = (point: string): string => joinedPoint(variant, point)
    return {
      windows: points.map((point) => [idOf(point), windows?.[point] ?? { warmUp, horizon }] as const),
      doubted: doubts.map(
        (doubt) => [`Variant ${variant.name}: ${doubt}`, (doubtedPoints?.[doubt] ?? points).map(idOf)] as const,
      ),
    }
  })
  const doubted = each.flatMap((one) => one.doubted)
  return {
    windows: Object.fromEntries(each.flatMap(({ windows }) => windows)),
    ...(doubted.length > 0 && { doubts: doubted.map(([text]) => text), doubtedPoints: Object.fromEntries(doubted) }),
  }
}

/** The rows of `theory.csv`. Each variant is asked for the metrics that the charts show under their common names. */
export function joinedTheory({ description, variants }: ResolvedStudy): TheoryRow[] {
  return variants.flatMap(({ study }, i) => {
    const variant = description.variants![i]!
    const variantMetrics = variant.study.metrics.map(({ name }) => name)
    const charts = description.charts.map((chart) => ({
      ...chart,
      y: [
        ...yNames(chart),
        ...variantMetrics.filter((name) =>
          namesOf(variant, name).some((one) => shownMetrics(description, chart).includes(one)),
        ),
      ],
    }))
    return joinedRows(description, variant, theoryRows(study.model, { ...variant.study, charts }, pointsOf(study)))
  })
}
