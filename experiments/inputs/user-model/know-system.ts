import { existsSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { ownCopy } from '../../../models/catalogue/import-program.ts'
import type { System } from '../../../models/contract/model/description.ts'
import type { PartKind } from '../../../models/systems/parts/part.ts'
import { programValue } from '../../../models/contract/parameters/programs.ts'
import type { CodeBox } from '../../../runtime/box/code-part.ts'
import { compileModule, type FilesRead } from './compile.ts'
import { importModule } from './register-model.ts'

/**
 * A kind of part of the user.
 * @throws when the file is not there, does not compile, or has none
 */
export async function loadPart(file: string, read?: FilesRead): Promise<PartKind> {
  const shown = relative(process.cwd(), file)
  if (!existsSync(file)) throw new Error(`There is no part file "${shown}".`)
  const text = await compileModule(file, { read })
  const kind = (await importModule(shown, text))['default'] as Partial<PartKind> | undefined
  if (typeof kind?.name === 'string' && typeof kind.make === 'function') return kind as PartKind
  throw new Error(`${shown}: expected a default export, "export default definePart({ ... })".`)
}

/**
 * The program of a system, which travels with its runs and stays beside its results: see `Model.program`.
 * @param parts files of those of its parts that are the user's
 * @param boxes those that run the user's code
 * @param sources hashes of the user's files that the boxes are made of, by path: they tell which one has changed
 */
export async function programOfSystem(
  system: System,
  parts: readonly string[],
  boxes: readonly CodeBox[] = [],
  sources: Readonly<Record<string, string>> = {},
): Promise<string> {
  // In texts of the user the name of this copy is a word like others.
  const data = (value: object): string =>
    JSON.stringify(value, undefined, 2).replaceAll(ownCopy, ownCopy.replace(':', '\\u003a'))
  const kinds = [...parts.map((_, i) => `own${i}`), ...boxes.map((box) => `codePart(${data(box)})`)]
  const text = (copy: string, own: readonly string[]): string => {
    const ofCode = boxes.length === 0 ? [] : [`import { codePart } from "${copy}/code"`]
    const imports = [`import { system } from "${copy}/parts"`, ...ofCode, ...own]
    const listed =
      boxes.length === 0 ? '' : `export const sourcesOfCode = "${String(new URLSearchParams(sources))}"\n\n`
    return `${imports.join('\n')}\n\n${listed}export default system(${data(system)}, [${kinds.join(', ')}])\n`
  }
  if (parts.length === 0) return programValue(system.name, text(ownCopy, []))
  const whole = text(
    'meanwhile',
    parts.map((file, i) => `import own${i} from ${JSON.stringify(file)}`),
  )
  return programValue(system.name, await compileModule(join(dirname(parts[0]!), 'system.js'), { text: whole }))
}
