import { join } from 'node:path'
import { networksFile } from '../../../analysis/chart/map/networks.ts'
import { measuredFile } from '../../../analysis/csv/measured.ts'
import { pathsOfChart, previousFolder } from '../../../analysis/manifest.ts'
import { checkResults, listedOrInputFiles, tableNames } from '../../../analysis/write-guard.ts'
import { asResolved, plainStudyOf, type ResolvedStudy } from '../../study/resolved.ts'

/**
 * Checks the folder of a sweep before any run.
 * @throws AnalysisError if it cannot be written, or a file of the user has the name of one of the results
 */
export function checkRoom(study: ResolvedStudy, out: string): void {
  const { charts, figures = [] } = study.description
  const plain = plainStudyOf(study)
  const drawn = [...charts, ...figures].flatMap(({ id }) => pathsOfChart(id))
  checkResults(out, [
    ...listedOrInputFiles(out, drawn),
    ...tableNames.map((name) => `${previousFolder}/${name}`),
    ...(charts.some(({ kind }) => kind === 'map') ? [networksFile] : []),
    ...(plain?.content.measured === undefined ? [] : [measuredFile]),
  ])
  if (plain !== undefined) return
  for (const variant of study.variants) checkRoom(asResolved(variant.study), join(out, variant.folder))
}
