/** The private inputs of the runs in a pack: those that the user has named go beside the results, and no others. */
import { join, posix } from 'node:path'
import { strToU8 } from 'fflate'
import { commandLine, settingWords } from '../../../analysis/command-line.ts'
import { readManifest } from '../../../analysis/manifest.ts'
import type { Files } from '../../../analysis/pack/archive.ts'
import type { PackedStudy } from '../../../analysis/pack/make-pack.ts'
import { textOfValue } from '../../../models/framework/parameters/data/input-texts.ts'
import { hiddenIn, isHidden } from '../../inputs/hidden-values.ts'
import { inputsFolder, savedProgram } from '../../run/store/input-files.ts'
import { privateInputsOf } from '../../run/store/private-inputs.ts'
import { isLevel, type PrivateItem, type Sharing } from '../../run/store/sharing.ts'
import type { ResolvedStudy } from '../../study/resolved.ts'

const valuesOf = (items: readonly PrivateItem[]): string[] => items.flatMap(({ input }) => input?.value ?? [])

/** @param place of the study's results in the pack */
export function packedInputs(
  whole: ResolvedStudy,
  place: string,
  sharing: Sharing,
): Pick<PackedStudy, 'withheld' | 'set'> & { readonly files: Files } {
  const included = valuesOf(sharing.included).filter(isHidden)
  const files = whole.variants.flatMap(({ study, folder }) =>
    privateInputsOf(study.points, study.model.program)
      .filter(({ value }) => included.includes(value))
      .map(({ value }) => [posix.join(place, folder, inputsFolder, value), strToU8(textOfValue(value)!)] as const),
  )
  const set = Object.entries(whole.description.set ?? {}).map(([name, value]) => [
    name,
    included.includes(value) ? textOfValue(value)! : value,
  ])
  return { files: new Map(files), withheld: valuesOf(sharing.withheld), set: Object.fromEntries(set) }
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
