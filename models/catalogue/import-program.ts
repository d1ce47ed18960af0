import { existsSync, readFileSync } from 'node:fs'
import { SourceMap } from 'node:module'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { shortHash } from '../contract/values/hash.ts'
import { compiledRoot, packageRoot } from './package-root.ts'

/** What a program imports `meanwhile/models` as: a name for the copy that runs it, whichever that is. */
export const ownCopy = 'meanwhile:'

/** Programs that were imported, by the hash under which stacks show them. */
const texts = new Map<string, string>()
const imported = new Map<string, Promise<Readonly<Record<string, unknown>>>>()

/**
 * Imports the text of a module. What it imports of Meanwhile is this copy: two copies of the engine would refuse the objects of
 * each other.
 */
export function importProgram(text: string): Promise<Readonly<Record<string, unknown>>> {
  const name = shortHash(text, 16)
  let module = imported.get(name)
  if (module === undefined) {
    texts.set(name, text)
    const { exports } = JSON.parse(readFileSync(join(packageRoot, 'package.json'), 'utf8')) as {
      exports: Record<string, { default: string }>
    }
    const own = text.replaceAll(/"meanwhile:([^"]*)"/g, (_, path: string) => {
      // The one pattern among the exports is that of the bundled models.
      const file = join(compiledRoot, exports[`.${path}`]?.default.replace('./dist/', '') ?? `${path}/model.js`)
      if (!existsSync(file) && exports[`.${path}`] === undefined)
        throw new Error(`There is no "meanwhile${path}" to import.`)
      return JSON.stringify(pathToFileURL(file).href)
    })
    const source = `${own}\n//# sourceURL=${ownCopy}${name}\n`
    module = import(/* @vite-ignore */ `data:text/javascript;base64,${Buffer.from(source).toString('base64')}`)
    imported.set(name, module)
  }
  return module
}

/** The line of the author's own file, such as `model.ts:12:3`, that a line of a stack names; undefined for other lines. */
export function placeInProgram(line: string): string | undefined {
  const [, name, row, column] = /meanwhile:([^():]+):(\d+):(\d+)/.exec(line) ?? []
  const text = name === undefined ? undefined : texts.get(name)
  const encoded = text === undefined ? undefined : /sourceMappingURL=data:[^,]*;base64,(\S+)/.exec(text)?.[1]
  if (encoded === undefined) return undefined
  const map = new SourceMap(JSON.parse(Buffer.from(encoded, 'base64').toString('utf8')))
  const entry = map.findEntry(Number(row) - 1, Number(column) - 1)
  return 'originalSource' in entry
    ? `${entry.originalSource}:${entry.originalLine + 1}:${entry.originalColumn + 1}`
    : undefined
}
