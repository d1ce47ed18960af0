import { existsSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { readManifest } from '../../../analysis/manifest.ts'
import { folderName } from '../../../experiments/study/variants/overlay.ts'

/** The words of a command line, as a shell takes them. */
const words = /(?:'[^']*'|\\.|[^\s'\\])+/g

/** The path of the study file in a command, if it has one. */
export function studyFileIn(command: string): string | undefined {
  const plain = (command.match(words) ?? []).map((word) => word.replace(/'([^']*)'|\\(.)/g, '$1$2'))
  return plain.find((word) => /\.(ya?ml|[cm]?[jt]s)$/.test(word))
}

/**
 * The default results folder of a study: `results/<name>`. One variant alone has a folder beside that.
 * @throws Error when results of another study file of the same name are there, which would be lost.
 */
export function ownFolder(
  {
    name,
    file,
    source: { variant } = {},
  }: { readonly name: string; readonly file: string; readonly source?: { readonly variant?: string | undefined } },
  remedy = 'Choose another folder with --out, or rename the study.',
): string {
  const folder = join('results', ...name.split('/')) + (variant === undefined ? '' : `-${folderName(variant)}`)
  if (!existsSync(join(folder, 'manifest.json'))) return folder
  const other = studyFileIn(readManifest(folder).command)
  if (other === undefined || !existsSync(other) || !existsSync(file) || realpathSync(other) === realpathSync(file))
    return folder
  throw new Error(`${folder} holds the results of ${other}, another study with the same name. ${remedy}`)
}
