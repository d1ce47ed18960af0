import { join } from 'node:path'
import { deleteResults } from '../../../analysis/atomic-file.ts'
import { commandLine, type Settings, settingWords } from '../../../analysis/command-line.ts'
import { resultsOf } from '../../../analysis/manifest.ts'
import { holdsPaper } from '../../../analysis/own-files.ts'
import { paperTexts, studiesFolder } from '../../../analysis/pack/layout.ts'
import { checkPaperFolder } from '../../../analysis/paper/paper-folder.ts'
import { drawPaper, writeTexts } from '../../../analysis/paper/paper.ts'
import { buildId } from '../../../experiments/inputs/build-id.ts'
import { checkRoom } from '../../../experiments/run/sweep/check-room.ts'
import { studyToSweep } from '../../../experiments/study/files/study-to-sweep.ts'
import { checkPanels, readPaperFile } from '../../../experiments/study/files/paper-file.ts'
import { packageVersion } from '../../../models/framework/package-root.ts'
import { withHiddenVariables } from '../../../experiments/inputs/hidden-values.ts'
import { interruptible } from '../../terminal/interrupt.ts'
import { exitCodes, print, stop, warn } from '../../terminal/terminal.ts'
import { type ExecutorChoice, withIncluded } from '../../options/executor-options.ts'

/** The options that a paper sets for the sweep of one of its studies. */
interface OptionsOfStudy extends Pick<ExecutorChoice, 'included'> {
  readonly out: string
  readonly command: string
  readonly paper: string
}

/**
 * Checks all studies of a paper, sweeps one after the other, and then writes its figures and texts.
 * @param sweepOne tells whether the study has all its results
 */
export async function sweepPaper(
  given: string,
  set: Settings,
  choice: ExecutorChoice & { readonly plan?: boolean },
  sweepOne: (study: string, options: OptionsOfStudy) => Promise<boolean>,
): Promise<void> {
  const { out, fresh = false, plan = false } = choice
  const file = readPaperFile(given)
  const { name, title, figures } = file
  const folder = out ?? join('results', name)
  const listed = []
  const loaded = []
  for (const one of file.studies) {
    const study = await studyToSweep(one.given, { set, out: out && join(out, studiesFolder, one.name) })
    checkRoom(study, study.out)
    loaded.push(study)
    listed.push({ ...one, folder: study.out, description: study.description })
  }
  checkPanels(
    file,
    listed.map(({ description }) => description),
  )
  checkPaperFolder({ name, file: given, folder, figures }, fresh && out !== undefined)
  const { included } = plan ? choice : await withIncluded(choice, loaded)
  if (fresh && !plan && holdsPaper(folder)) deleteResults(folder, () => true)
  let isComplete = true
  for (const study of listed) {
    // Other commands find the file of a study by the command in its manifest.
    const options = [...settingWords(withHiddenVariables(set)), ...(out === undefined ? [] : ['--out', study.folder])]
    const command = commandLine(['meanwhile', 'sweep', study.given, ...options])
    isComplete = (await sweepOne(study.given, { out: study.folder, command, paper: folder, included })) && isComplete
    if (process.exitCode === exitCodes.interrupted) return
    print('')
  }
  if (!isComplete) return
  const studies = listed.map((study) => ({ name: study.name, ...resultsOf(study.folder) }))
  const paper = { name, title, file: given, folder, figures, studies, version: packageVersion() }
  const warnings = writeTexts(paper)
  const drawn = await interruptible((signal) => drawPaper(paper, { build: buildId(), signal }))
  if (drawn.length < figures.length) return stop('Stopped; run the same command to draw the other figures.')
  for (const { id } of figures) print(`Figure:  ${folder}/charts/${id}.{svg,pdf,png,tex,txt}`)
  print(`Text:    ${folder}/{${Object.values(paperTexts).join()}}`)
  for (const text of [...drawn.flatMap((one) => one.warnings), ...warnings]) warn(text)
}
