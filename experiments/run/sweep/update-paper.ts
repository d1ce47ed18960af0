import { existsSync } from 'node:fs'
import { join, posix } from 'node:path'
import { AnalysisError } from '../../../analysis/errors.ts'
import { exportNames, realPath } from '../../../analysis/write-guard.ts'
import { list } from '../../../analysis/words.ts'
import { packageVersion } from '../../../models/framework/package-root.ts'
import { buildId } from '../../inputs/build-id.ts'

/**
 * Writes the texts and draws the figures of a paper again, after a sweep of one of its studies.
 * @param deleted the files of the paper that showed the earlier results
 * @param paperOfCaller the folder of a paper that the caller of the sweep draws itself
 * @returns warnings
 */
export async function updatePaper(
  folder: string,
  deleted: readonly string[],
  paperOfCaller: string | undefined,
  signal: AbortSignal | undefined,
): Promise<string[]> {
  if (paperOfCaller !== undefined && realPath(paperOfCaller) === realPath(folder))
    return lossWarning(
      folder,
      deleted.filter((name) => isInOtherLook(name) || exportNames.includes(name)),
    )
  const { drawPaper, readPaper, writeTexts } = await import('../../../analysis/paper/paper.ts')
  const problems = new Set<string>()
  for (const write of [writeTexts, drawPaper]) {
    try {
      await write({ ...readPaper(folder), version: packageVersion() }, { build: buildId(), signal })
    } catch (problem) {
      if (!(problem instanceof AnalysisError)) throw problem
      problems.add(`the paper in ${folder} has this study, and could not be updated: ${problem.message}`)
    }
  }
  return [
    ...problems,
    ...lossWarning(
      folder,
      deleted.filter((name) => !existsSync(join(folder, name))),
    ),
  ]
}

/** Whether a file is of a figure in another theme or size. */
const isInOtherLook = (name: string): boolean => posix.dirname(name).startsWith('charts/')

function lossWarning(folder: string, lost: readonly string[]): string[] {
  if (lost.length === 0) return []
  const places = new Set(lost.map((name) => (isInOtherLook(name) ? posix.dirname(name) : name)))
  return [`${folder} had ${list([...places].sort())} of the earlier results, now deleted. Repeat chart or report.`]
}
