import type { RunRecord, StudyDescription, TheoryValue } from '../../../analysis/record.ts'
import { type PointNote, summarise, type SummaryRow } from '../../../analysis/summary.ts'
import type { SeriesRow } from '../../../analysis/csv/series.ts'
import type { TheoryRow } from '../../../analysis/csv/theory.ts'
import { pointsOf } from '../../study/design/plan.ts'
import { theoryValues } from '../../study/design/theory.ts'
import type { PlannedStudy } from '../../study/study.ts'
import { theoryRows } from './theory-grid.ts'

/** What the runs of a study found out, before any of it is a file. */
export interface Findings {
  /** With the warm-up that was found, where it was looked for. */
  readonly description: StudyDescription
  /** In the order of the design, replications inside. */
  readonly runs: readonly RunRecord[]
  readonly summary: readonly SummaryRow[]
  /** The closed forms between the design points; of a system, its exact values at them too. */
  readonly theory: readonly TheoryRow[]
  /** Metrics over time; absent where the study does not ask for them, and while its runs are being done. */
  readonly series?: readonly SeriesRow[]
}

/** What some runs of a study have found out, be they all or those that are there so far. */
export function findingsOf(
  study: PlannedStudy,
  runs: readonly RunRecord[],
  known: { description?: StudyDescription; notes?: readonly PointNote[]; theory?: readonly TheoryValue[] } = {},
): Findings {
  const { description = study.description, notes = [] } = known
  const points = pointsOf(study)
  const { theory = theoryValues(study.model, points, description.control) } = known
  const summary = summarise(description, runs, theory, notes)
  return { description, runs, summary, theory: theoryRows(study.model, description, points) }
}
