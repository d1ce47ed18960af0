import { existsSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { ownCopy } from '../../../models/framework/user-code/import-program.ts'
import type { System } from '../../../models/framework/model/description.ts'
import type { PartKind } from '../../../models/framework/systems/parts/part.ts'
import { programValue, systemEntry } from '../../../models/framework/parameters/programs.ts'
import { compileModule, type FilesRead } from './compile.ts'
import { importModule } from './register-model.ts'

/**
 * Compiles a user's file, and returns the kind of part that it exports by default.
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
 * Generates the program of a system: a JavaScript module whose default export is its model. The program is sent to the
 * workers with each run, and is saved with the results: see `Model.program`.
 * @param parts the files that define the user's own kinds of parts
 * @param boxes the parts that run the user's application code, as plain data
 * @param sources hashes of the user's files that the boxes are made of, by path. They are written into the program as
 *   `sourcesOfCode`
 */
export async function programOfSystem(
  system: System,
  parts: readonly string[],
  boxes: readonly object[] = [],
  sources: Readonly<Record<string, string>> = {},
): Promise<string> {
  // `ownCopy` is the import prefix of the running Meanwhile. Escape it in data, so that it is not taken for an import.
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
  return programValue(system.name, await compileModule(join(dirname(parts[0]!), systemEntry), { text: whole }))
}
