/**
 * Code in a received pack runs with all the rights of its reader, so it is loaded only after consent. Whatever turns a
 * file into running code calls `requireConsent` with its path; commands do not. The place of the file alone decides.
 */
import { existsSync, realpathSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { AnalysisError } from '../errors.ts'
import { checksumsFile, packFile } from './layout.ts'

/** Asks the user, given what there is to know. */
export type Question = (notice: string) => Promise<boolean>

/** A user's program takes `--trust` as the commands do. */
let ask: Question = async () => process.argv.includes('--trust')
/** The user's answer for each pack, by its folder. */
const answers = new Map<string, Promise<boolean>>()

/** Says how the present command gets consent. */
export function askForConsent(question: Question): void {
  ask = question
  answers.clear()
}

/** Gives consent for a pack that the user has just made. */
export const trustPackOf = (path: string): void => void answers.set(packOf(path)!, Promise.resolve(true))

/** The folder of the unpacked pack that a file or folder is in; undefined for the user's own. */
export function packOf(path: string): string | undefined {
  const place = existsSync(path) ? realpathSync(path) : resolve(path)
  if ([packFile, checksumsFile].every((name) => existsSync(join(place, name)))) return place
  return dirname(place) === place ? undefined : packOf(dirname(place))
}

/**
 * To be called before the code in some files is loaded.
 * @throws AnalysisError if one is in a pack, and the user does not consent
 */
export async function requireConsent(files: readonly string[]): Promise<void> {
  for (const [pack, inPack] of Map.groupBy(files, packOf)) {
    if (pack === undefined) continue
    const [first] = inPack.map((file) => relative(pack, existsSync(file) ? realpathSync(file) : file))
    const name = first!.replace(/@\w+$/, '').replaceAll(/\p{Cc}/gu, ' ')
    const notice = `The pack has code of its own, such as ${name}. It runs with all your rights, and is not confined.`
    if (!answers.has(pack)) answers.set(pack, ask(notice))
    if (!(await answers.get(pack)))
      throw new AnalysisError(`${notice} None of it has run. If you trust its author, repeat the command with --trust.`)
  }
}
