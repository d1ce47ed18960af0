/** The private inputs of the runs in a pack: those that the user has named go beside the results, and no others. */
import { basename, isAbsolute, join, posix } from 'node:path'
import { strToU8 } from 'fflate'
import { commandLine, settingWords } from '../../../analysis/command-line.ts'
import { readManifest } from '../../../analysis/manifest.ts'
import type { Files } from '../../../analysis/pack/archive.ts'
import type { PackedStudy } from '../../../analysis/pack/make-pack.ts'
import { textOfValue } from '../../../models/framework/parameters/data/input-texts.ts'
import { hiddenIn, isHidden } from '../../inputs/hidden-values.ts'
import { inputsFolder, leftOutFile, savedProgram } from '../../run/store/input-files.ts'
import { privateInputsOf } from '../../run/store/private-inputs.ts'
import { isLevel, type PrivateItem, type Sharing } from '../../run/store/sharing.ts'
import type { ResolvedStudy } from '../../study/resolved.ts'
import type { StudySources } from './study-sources.ts'

const valuesOf = (items: readonly PrivateItem[]): string[] => items.flatMap(({ input }) => input?.value ?? [])

/** @param place of the study's results in the pack */
export function packedInputs(
  { study: whole, name: studyInPack }: StudySources,
  place: string,
  sharing: Sharing,
): Pick<PackedStudy, 'withheld' | 'set'> & { readonly files: Files } {
  const included = valuesOf(sharing.included).filter(isHidden)
  const withheld = valuesOf(sharing.withheld)
  // A reader works at the top of the pack, which may be above the study.
  const fromTop = (path: string): string =>
    isAbsolute(path) ? basename(path) : posix.join(posix.dirname(studyInPack), path)
  const files = new Map<string, Uint8Array>()
  for (const { study, folder } of whole.variants) {
    const add = (name: string, text: string): void =>
      void files.set(posix.join(place, folder, inputsFolder, name), strToU8(text))
    const inputs = privateInputsOf(study.points, study.model.program)
    for (const { value } of inputs) if (included.includes(value)) add(value, textOfValue(value)!)
    // The program of a system has the paths of its hidden files.
    const leftOut = inputs.filter(({ value }) => withheld.includes(value) && !isHidden(value))
    const paths = Object.fromEntries(leftOut.map(({ value, path }) => [value, fromTop(path!)]))
    if (leftOut.length > 0) add(leftOutFile, `${JSON.stringify(paths)}\n`)
  }
  const set = Object.entries(whole.description.set ?? {}).map(([name, value]) => [
    name,
    included.includes(value) ? textOfValue(value)! : value,
  ])
  return { files, withheld, set: Object.fromEntries(set) }
}

/** @throws if the results of a study lack one of its hidden values: an earlier release has saved the value itself, or a weak hash */
export function refuseOpenValues(whole: ResolvedStudy, results: string): void {
  for (const { study, folder } of whole.variants) {
    const { model, points } = study
    const place = join(results, folder)
    const hidden = hiddenIn(`${programText(model.program)} ${JSON.stringify(points[0])}`)
    if (hidden.length === 0) continue
    const saved = `${programText(savedProgram(place, model.name))} ${JSON.stringify(readManifest(place))}`
    if (hidden.every((value) => saved.includes(value) || isLevel(value, study))) continue
    const sweep = ['meanwhile', 'sweep', whole.file, ...settingWords(whole.description.set), '--out', results]
    throw new Error(
      `${results} does not hide the variables and files of its code as a pack has to. First sweep it again: ${commandLine(sweep)}`,
    )
  }
}

const programText = (program = ''): string => textOfValue(program) ?? ''
