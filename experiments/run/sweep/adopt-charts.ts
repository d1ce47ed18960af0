import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { ChartSpec } from '../../../analysis/chart/chart-spec.ts'
import { declaredStyles } from '../../../analysis/chart/series-styles.ts'
import { writeOrDelete } from '../../../analysis/atomic-file.ts'
import { chartProblem } from '../../../analysis/chart/chart-problem.ts'
import { mapMetric } from '../../../analysis/chart/map/networks.ts'
import { declaredName } from '../../../analysis/levels.ts'
import { distributionsText } from '../../../analysis/csv/distributions.ts'
import { readRecords } from '../../../analysis/csv/files/read-tables.ts'
import { saveMeasurements } from '../../../analysis/csv/files/saved-measurements.ts'
import { theoryText } from '../../../analysis/csv/theory.ts'
import { AnalysisError } from '../../../analysis/errors.ts'
import { fromJson, toJson } from '../../../analysis/json.ts'
import { listedFiles, readManifest, writeManifest } from '../../../analysis/manifest.ts'
import { pointsOf } from '../../study/design/plan.ts'
import { withSavedSketches } from '../store/saved-runs.ts'
import { changesSince } from '../store/study-of-folder.ts'
import { distributionsOf } from './distributions.ts'
import { theoryRows } from './theory-curves.ts'
import { measuredOfSweep } from './measured-of-sweep.ts'
import { saveNetworks } from './save-networks.ts'
import { metricsAt } from '../../../analysis/variants.ts'
import { plainStudyOf, type ResolvedStudy } from '../../study/resolved.ts'
import type { RunRecord, StudyDescription } from '../../../analysis/record.ts'
import { joinedTheory } from './joined-findings.ts'
import { studyByKey } from '../../../analysis/chart/by-key.ts'
import { storeAsRead } from '../../../analysis/stored-text.ts'

/** As a manifest holds them, whatever the order of their keys. */
const areEqual = (a: object, b: object): boolean => isDeepStrictEqual(fromJson(toJson(a)), fromJson(toJson(b)))

/**
 * Gives the results in a folder the charts and figures that their study declares now, without any run. The estimates
 * stay as they are; the tables that exist only for charts are written again.
 * @param into where that is written: the folder, or one with a copy of its tables
 * @returns the ids of the charts and figures that are new or have changed
 * @throws AnalysisError for a chart that needs a factor or metric which the results lack
 */
export async function adoptCharts(study: ResolvedStudy, folder: string, into = folder): Promise<string[]> {
  const before = readManifest(folder)
  const { charts, figures } = study.description
  const { figures: earlier, ...rest } = before.study
  const isSameStudy = changesSince(study, folder).length === 0
  const wording = isSameStudy ? study.description.wording : rest.wording
  const description = { ...rest, charts, ...(figures && { figures }), ...(wording && { wording }) }
  const hasLinks = description.metrics.some(({ name }) => declaredName(name) === mapMetric)
  const problem = charts
    .map((chart) =>
      chart.kind === 'map' && !hasLinks
        ? `Chart "${chart.id}": the results have no ${mapMetric}.`
        : chartProblem(studyByKey(description, chart), chart),
    )
    .find(Boolean)
  if (problem !== undefined) throw new AnalysisError(`${problem} Sweep the study again: its saved runs are reused.`)
  const manifest = { ...before, study: description, charts: charts.map(listedFiles) }
  const plain = plainStudyOf(study)
  if (isSameStudy && plain !== undefined) {
    const { points } = await measuredOfSweep(plain, folder)
    if (points.length > 0) storeAsRead(into)
    saveMeasurements(into, description, points)
  }
  const maps = charts.filter(({ kind }) => kind === 'map').map(({ id }) => id)
  const mapped = isSameStudy && maps.length > 0 ? runsIn(folder, description) : []
  // The coordinates of sites may have changed, although the charts and the runs have not.
  const areMapsNew =
    mapped.length > 0 &&
    saveNetworks(
      into,
      { description, runs: mapped },
      study.variants.map((one) => one.study),
    )
  const isReworded = !areEqual([wording ?? {}], [rest.wording ?? {}])
  if (!isReworded && areEqual([charts, figures ?? []], [rest.charts, earlier ?? []])) return areMapsNew ? maps : []
  storeAsRead(into)
  writeChartTables(isSameStudy ? study : undefined, description, folder, into)
  writeManifest(into, manifest)
  const known = [...rest.charts, ...(earlier ?? [])]
  const isNew = (one: object): boolean => isReworded || !known.some((other) => areEqual(one, other))
  const isRestyled = (one: ChartSpec): boolean =>
    !areEqual(declaredStyles(description, one), declaredStyles(before.study, one))
  const changed = charts
    .filter((one) => isNew(one) || isRestyled(one) || (areMapsNew && one.kind === 'map'))
    .map(({ id }) => id)
  const outdated = (figures ?? []).filter((one) => isNew(one) || one.charts.some((id) => changed.includes(id)))
  return [...changed, ...outdated.map(({ id }) => id)]
}

const runsIn = (folder: string, description: StudyDescription): RunRecord[] =>
  existsSync(join(folder, 'runs.csv')) ? readRecords(join(folder, 'runs.csv'), description) : []

/**
 * Writes the tables that only the charts of a description need: the closed forms between the design points, and the
 * distributions.
 * @param study that of the results; without it, the closed forms stay as they are
 */
export function writeChartTables(
  study: ResolvedStudy | undefined,
  description: StudyDescription,
  folder: string,
  into: string,
): void {
  if (study !== undefined) {
    const plain = plainStudyOf(study)
    const theory =
      plain === undefined
        ? joinedTheory({ ...study, description: { ...study.description, charts: description.charts } })
        : theoryRows(plain.model, description, pointsOf(plain))
    writeOrDelete(join(into, 'theory.csv'), theory.length > 0 ? theoryText(description, theory) : undefined)
  }
  const runs = withSavedSketches(folder, description, runsIn(folder, description))
  const lacksSketches = ({ stop, sketches, parameters }: RunRecord): boolean =>
    stop !== 'error' && sketches === undefined && metricsAt(description, parameters).some(({ quantile }) => quantile)
  if (runs.length === 0 || runs.some(lacksSketches)) return
  const rows = distributionsOf({ description, runs })
  writeOrDelete(join(into, 'distributions.csv'), rows.length > 0 ? distributionsText(description, rows) : undefined)
}
