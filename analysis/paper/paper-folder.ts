/** The folder of a paper belongs to one paper file, and has no figure or text of earlier results. */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join, posix } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import * as z from 'zod'
import { deleteResults } from '../atomic-file.ts'
import { figureSchema, type FigureSpec } from '../chart/chart-spec.ts'
import { AnalysisError } from '../errors.ts'
import { pathsOfChart } from '../manifest.ts'
import { holdsPaper, holdsResults, namesIn } from '../own-files.ts'
import { paperFile, paperTexts } from '../pack/layout.ts'
import { checkFolder, exportNames, listedOrInputFiles, realPath } from '../write-guard.ts'

export const paperSchema = 'meanwhile/paper@1'

const stored = z.object({
  schema: z.literal(paperSchema),
  name: z.string(),
  title: z.string(),
  version: z.string(),
  /** The paper file, as a path from the folder. */
  file: z.string().optional(),
  studies: z.array(z.object({ name: z.string().regex(/^(?!\.\.?$)[^/\\]+$/), folder: z.string() })).min(1),
  figures: z.array(figureSchema),
})

/** The content of the `paper.json` in a folder; undefined if it is missing or broken. */
export function storedPaper(folder: string): z.infer<typeof stored> | undefined {
  try {
    return stored.parse(JSON.parse(readFileSync(join(folder, paperFile), 'utf8')))
  } catch {
    return undefined
  }
}

/** A paper, and the folder that it is to be written into. */
interface PaperInFolder {
  readonly name: string
  readonly file?: string | undefined
  readonly folder: string
  readonly figures: readonly FigureSpec[]
}

const remedy = 'Rename the paper, or choose another folder with --out.'

/** @throws AnalysisError if the folder of a paper holds the results of a study, or another paper */
export function refuseOtherPaper({ name, file, folder }: PaperInFolder): void {
  if (holdsResults(folder)) throw new AnalysisError(`${folder} holds the results of a study. ${remedy}`)
  const found = storedPaper(folder)
  if (found === undefined) return
  if (found.name !== name) throw new AnalysisError(`${folder} holds another paper, "${found.name}". ${remedy}`)
  const other = found.file && join(folder, found.file)
  if (other && file && existsSync(other) && realPath(other) !== realPath(file))
    throw new AnalysisError(`${folder} holds the figures of ${other}, another paper with the same name. ${remedy}`)
}

/**
 * Checks the folder of a paper before any run.
 * @param mayReplaceOtherPaper whether the user has agreed to lose another paper that the folder holds
 * @throws AnalysisError if the files of the paper cannot be written into it
 */
export function checkPaperFolder(paper: PaperInFolder, mayReplaceOtherPaper: boolean): void {
  const { folder, figures } = paper
  if (!mayReplaceOtherPaper || !holdsPaper(folder)) refuseOtherPaper(paper)
  const names = [...Object.values(paperTexts), ...figures.flatMap(({ id }) => pathsOfChart(id))]
  checkFolder(folder, [paperFile, ...listedOrInputFiles(folder, names)])
}

/** Whether a file is of one of some figures, in any theme or size. */
const isOfFigures = (name: string, figures: readonly FigureSpec[]): boolean =>
  name.startsWith('charts/') && figures.some(({ id }) => pathsOfChart(id, posix.dirname(name)).includes(name))

/** Deletes the figures that a paper no longer has, or now has with other panels. */
export function deleteDroppedFigures({ folder, figures }: PaperInFolder): void {
  const earlier = storedPaper(folder)?.figures ?? []
  const dropped = earlier.filter(
    ({ id, charts }) => !figures.some((one) => one.id === id && isDeepStrictEqual(one.charts, charts)),
  )
  deleteResults(folder, (name) => isOfFigures(name, dropped))
}

/**
 * The folders of the papers that have a study, by its results folder. A paper is in `results/`, as its studies are,
 * or else has them in its own `studies/`.
 */
export function papersWith(results: string): string[] {
  const real = realPath(results)
  // The name of a bundled study has two levels.
  const above = [dirname(results), join(results, '..', '..')]
  const roots = ['results', ...above.filter((folder) => realPath(folder) === realPath(join(folder, '..', 'results')))]
  const candidates = [above[1]!, ...roots.flatMap((root) => namesIn(root).map((name) => join(root, name)))]
  const papers = candidates.filter(
    (folder) =>
      holdsPaper(folder) && storedPaper(folder)?.studies.some((one) => realPath(join(folder, one.folder)) === real),
  )
  return [...new Map(papers.map((folder) => [realPath(folder), folder])).values()]
}

/**
 * Deletes the files of a paper that show one of its studies, before the results of that study change.
 * @returns their paths from the folder of the paper
 */
export function deleteFilesOfStudy(folder: string, results: string): string[] {
  const { studies, figures } = storedPaper(folder)!
  const study = studies.find((one) => realPath(join(folder, one.folder)) === realPath(results))!
  const showing = figures.filter(({ charts }) => charts.some((panel) => panel.startsWith(`${study.name}/`)))
  const texts = [...Object.values(paperTexts), ...exportNames]
  return deleteResults(folder, (name) => texts.includes(name) || isOfFigures(name, showing))
}
