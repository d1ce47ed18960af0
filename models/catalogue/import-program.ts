import { existsSync, readFileSync } from 'node:fs'
import { SourceMap } from 'node:module'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { shortHash } from '../contract/values/hash.ts'
import { getOrInsert } from '../contract/values/maps.ts'
import type { CheckedProgram } from './add-checks.ts'
import { compiledRoot, packageRoot } from './package-root.ts'

/** What a program imports `meanwhile/models` as: a name for the copy that runs it, whichever that is. */
export const ownCopy = 'meanwhile:'

/** Programs with a source map, by the hash under which stacks show them. */
const mapped = new Map<string, { readonly map: SourceMap; readonly columnWithout: CheckedProgram['columnWithout'] }>()
const imported = new Map<string, Promise<Readonly<Record<string, unknown>>>>()

/**
 * Imports the text of a module. What it imports of Meanwhile is this copy: two copies of the engine would refuse the objects of
 * each other. The user's files in it get the checks of `add-checks.ts`.
 */
export function importProgram(text: string): Promise<Readonly<Record<string, unknown>>> {
  const name = shortHash(text, 16)
  return getOrInsert(imported, name, async () => {
    const { exports } = JSON.parse(readFileSync(join(packageRoot, 'package.json'), 'utf8')) as {
      exports: Record<string, { default: string }>
    }
    const own = (await checked(text, name)).replaceAll(/"meanwhile:([^"]*)"/g, (_, path: string) => {
      // The one pattern among the exports is that of the bundled models.
      const file = join(compiledRoot, exports[`.${path}`]?.default.replace('./dist/', '') ?? `${path}/model.js`)
      if (!existsSync(file) && exports[`.${path}`] === undefined)
        throw new Error(`There is no "meanwhile${path}" to import.`)
      return JSON.stringify(pathToFileURL(file).href)
    })
    const source = `${own}\n//# sourceURL=${ownCopy}${name}\n`
    return await import(/* @vite-ignore */ `data:text/javascript;base64,${Buffer.from(source).toString('base64')}`)
  })
}

/** A program with checks. One without a source map has no file of the user. */
async function checked(program: string, name: string): Promise<string> {
  const encoded = /^\/\/# sourceMappingURL=data:[^,]*;base64,(\S+)/m.exec(program)?.[1]
  if (encoded === undefined) return program
  const map = new SourceMap(JSON.parse(Buffer.from(encoded, 'base64').toString('utf8')))
  const { text, checks, columnWithout } = (await import('./add-checks.ts')).withChecks(
    program,
    map,
    '__meanwhileChecks',
  )
  mapped.set(name, { map, columnWithout })
  // A module that is imported from a text can be given a value only through a global. Imports are hoisted.
  Object.defineProperty(globalThis, Symbol.for(name), { value: checks, configurable: true })
  return `${text}\nimport __meanwhileChecks from "data:text/javascript,export default globalThis[Symbol.for('${name}')]"`
}

/** The line of the author's own file, such as `model.ts:12:3`, that a line of a stack names; undefined for other lines. */
export function placeInProgram(line: string): string | undefined {
  const [, name = '', row, column] = /meanwhile:([^():]+):(\d+):(\d+)/.exec(line) ?? []
  const program = mapped.get(name)
  const entry = program?.map.findEntry(Number(row) - 1, program.columnWithout(Number(row), Number(column) - 1))
  return entry !== undefined && 'originalSource' in entry
    ? `${entry.originalSource}:${entry.originalLine + 1}:${entry.originalColumn + 1}`
    : undefined
}
