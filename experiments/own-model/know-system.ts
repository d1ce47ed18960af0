import { existsSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { ownCopy } from '../../models/contract/import-program.ts'
import type { System } from '../../models/contract/parts/description.ts'
import type { PartKind } from '../../models/contract/parts/part.ts'
import { programValue } from '../../models/contract/programs.ts'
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
 */
export async function programOfSystem(system: System, parts: readonly string[]): Promise<string> {
  // In texts of the user the name of this copy is a word like others.
  const data = JSON.stringify(system, undefined, 2).replaceAll(ownCopy, ownCopy.replace(':', '\\u003a'))
  const own = parts.map((_, i) => `own${i}`).join(', ')
  const text = (imports: string): string => `${imports}\n\nexport default system(${data}, [${own}])\n`
  if (parts.length === 0) return programValue(system.name, text(`import { system } from "${ownCopy}/parts"`))
  const imports = parts.map((file, i) => `import own${i} from ${JSON.stringify(file)}`)
  const whole = text(["import { system } from 'meanwhile/parts'", ...imports].join('\n'))
  return programValue(system.name, await compileModule(join(dirname(parts[0]!), 'system.js'), { text: whole }))
}
