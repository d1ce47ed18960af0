import { posix } from 'node:path'
import { AnalysisError } from '../../../analysis/errors.ts'
import { exportNames, realPath } from '../../../analysis/write-guard.ts'
import { list } from '../../../analysis/words.ts'
import { packageVersion } from '../../../models/framework/package-root.ts'
import { buildId } from '../../inputs/build-id.ts'

/**
 * Draws the figures and writes the texts of a paper again, after a sweep of one of its studies.
 * @param deleted the files of the paper that showed the earlier results
 * @param drawnLater the folder of a paper that the caller of the sweep draws itself
 * @returns warnings
 */
export async function updatePaper(
  folder: string,
  deleted: readonly string[],
  drawnLater: string | undefined,
  signal: AbortSignal | undefined,
): Promise<string[]> {
  const looks = deleted.map((name) => posix.dirname(name)).filter((place) => place.startsWith('charts/'))
  const lost = [...new Set(looks), ...deleted.filter((name) => exportNames.includes(name))]
  const warnings =
    lost.length === 0
      ? []
      : [`${folder} had ${list(lost)} of the earlier results, now deleted. Repeat chart or report.`]
  if (drawnLater !== undefined && realPath(drawnLater) === realPath(folder)) return warnings
  const { drawPaper, readPaper, writeTexts } = await import('../../../analysis/paper/paper.ts')
  try {
    const paper = { ...readPaper(folder), version: packageVersion() }
    await drawPaper(paper, { build: buildId(), signal })
    writeTexts(paper)
  } catch (problem) {
    if (!(problem instanceof AnalysisError)) throw problem
    warnings.push(`the paper in ${folder} has this study, and could not be updated: ${problem.message}`)
  }
  return warnings
}
