/**
 * Results keep no hidden value (experiments/inputs/hidden-values.ts), only the path of the study that has it. From there the
 * commands that repeat their runs take it again.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import { packOf } from '../../../analysis/pack/consent.ts'
import { variantsFolder } from '../../../analysis/variants.ts'
import { textOfValue } from '../../../models/framework/parameters/data/input-texts.ts'
import { hide, originOfHidden } from '../../inputs/hidden-values.ts'
import { folderOfStudy } from './saved-study.ts'

/** Its path in a results folder. */
export const originsFile = 'inputs/env-origins.json'

/** The content of that file for some hidden values; undefined if no study of theirs is known. */
export function originsText(results: string, hidden: readonly string[]): string | undefined {
  const origins = hidden.flatMap((value) => {
    const file = originOfHidden.get(value)
    return file === undefined ? [] : [[value, relative(results, file).replaceAll('\\', '/')]]
  })
  return origins.length === 0 ? undefined : `${JSON.stringify(Object.fromEntries(origins))}\n`
}

/** The study files that have those hidden values of some results that are not at hand. */
function studiesWithMissing(results: string): Set<string> {
  if (!existsSync(join(results, originsFile))) return new Set()
  const origins = JSON.parse(readFileSync(join(results, originsFile), 'utf8')) as Record<string, string>
  const missing = Object.entries(origins).filter(([value]) => textOfValue(value) === undefined)
  return new Set(missing.map(([, path]) => resolve(results, path)))
}

/** A program of release 2.0 names a variable for each hidden file. This reads those files, beside their study or here. */
export function recallFileVariables(results: string, program: string): void {
  const folders = ['.', ...Array.from(studiesWithMissing(results), folderOfStudy)]
  for (const [, path, name] of program.matchAll(/^ *"([^"]+)": "(_*FILE_\w+_BASE64)"/gm))
    for (const file of folders.map((folder) => resolve(folder, path!)).filter(existsSync))
      hide(name!, readFileSync(file, 'base64'))
}

/** The studies that are being read for their values. One may be saved in the results that name it. */
const reading = new Set<string>()

/** Reads the studies that have the hidden values of some results, as far as they are still there. */
export async function recallHidden(results: string, load: (study: string) => Promise<unknown>): Promise<void> {
  // No pack has origins. One that claims to could ask for the values of the reader's own studies.
  if (packOf(results) !== undefined) return
  const variants = existsSync(join(results, variantsFolder)) ? readdirSync(join(results, variantsFolder)) : []
  for (const name of variants) await recallHidden(join(results, variantsFolder, name), load)
  for (const file of studiesWithMissing(results)) {
    if (reading.has(file)) continue
    reading.add(file)
    // Whoever needs a value says that it is missing.
    await load(file).catch(() => undefined)
    reading.delete(file)
  }
}
