/** Opens a paper for the commands that read results. It is given as its file or as its folder. */
import { statSync } from 'node:fs'
import { join } from 'node:path'
import type { Paper } from '../../../analysis/paper/paper.ts'
import { refuseNamedOutput } from '../../../analysis/write-guard.ts'
import { packageVersion } from '../../../models/framework/package-root.ts'
import { isPaper, openResults, refuseStudyAsOutput } from './open-results.ts'

export interface OpenPaper extends Paper {
  /** `given` names a study as a command line would: by its file, or else by its results folder. */
  readonly studies: readonly (Paper['studies'][number] & { readonly given: string })[]
}

/**
 * @returns undefined if the argument is no paper
 * @throws if a study of a paper file has not been run as it is now
 */
export async function paperOf(given: string): Promise<OpenPaper | undefined> {
  if (!(await isPaper(given))) return undefined
  const version = packageVersion()
  if (statSync(given).isDirectory()) {
    const paper = (await import('../../../analysis/paper/paper.ts')).readPaper(given)
    if (paper.file !== undefined) refuseNamedOutput(paper.file)
    for (const study of paper.studies) await refuseStudyAsOutput(study)
    return { ...paper, version, studies: paper.studies.map((study) => ({ ...study, given: study.folder })) }
  }
  const { loadWholeStudy } = await import('../../../experiments/study/files/load-study.ts')
  const { checkPanels, readPaperFile } = await import('../../../experiments/study/files/paper-file.ts')
  const file = readPaperFile(given)
  const studies = []
  const described = []
  for (const study of file.studies) {
    // First, because it refuses the study of a pack, whose code would run when it is read.
    studies.push({ ...study, ...(await openResults(study.given)) })
    described.push((await loadWholeStudy(study.given)).description)
  }
  checkPanels(file, described)
  const { name, title, figures } = file
  return { name, title, file: given, figures, studies, version, folder: join('results', name) }
}
