import { existsSync, readFileSync } from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'
import { importClosure } from '../../../models/catalogue/import-closure.ts'
import { getOrInsert } from '../../../models/contract/values/maps.ts'
import { ownCopy } from '../../../models/catalogue/import-program.ts'
import { textOfValue } from '../../../models/contract/data/input-texts.ts'
import { codeTokens } from './code-tokens.ts'
import { fileHash } from './file-hashes.ts'
import { shortHash } from '../../../models/contract/values/hash.ts'
import type { RunSpec } from '../../study/design/plan.ts'
import { compiledRoot, packageRoot } from '../../package-root.ts'

/** The code that the outcome of a run depends on, in parts. */
export interface RunCode {
  /** 16 hexadecimal digits, of all parts together. */
  readonly hash: string
  /** Hash of each file, by its path from the root of the package; version of each package, by its name. */
  readonly parts: Readonly<Record<string, string>>
}

/** A run, or the settings of a plan. */
type OfModel = Pick<RunSpec, 'model' | 'program'>

const known = new Map<string, RunCode>()
/** Hashes by file: models share the engine, and a command may ask for many models. */
const fileHashes = new Map<string, string>()

/**
 * The code that a run of this model depends on: the model, the run loop and whatever they import, the engine included.
 * Always of the compiled files, which are what the workers load: the tests get the same identities. Comments and
 * formatting do not count.
 * @throws when the model has not been compiled
 */
export function runCode({ model, program }: OfModel): RunCode {
  const cached = known.get(program ?? model)
  if (cached !== undefined) return cached
  const code = program === undefined ? codeOfBundled(model) : codeOfProgram(textOfValue(program)!)
  known.set(program ?? model, code)
  return code
}

function codeOfBundled(model: string): RunCode {
  const entries = [join(compiledRoot, 'models', model, 'model.js'), join(compiledRoot, 'models', 'simulate.js')]
  const missing = entries.find((file) => !existsSync(file))
  if (missing !== undefined)
    throw new Error(`Model "${model}" is not compiled (no ${relative(packageRoot, missing)}); run: npm run build`)
  return codeOf(entries, compiledRoot)
}

/** A model from outside, and what it may use of the package: everything that it can import. */
function codeOfProgram(program: string): RunCode {
  const usesParts = program.includes(`"${ownCopy}/parts"`)
  const entries = ['engine/index.js', 'models/run-model.js', ...(usesParts ? ['models/parts/index.js'] : [])]
  const sources = sourcesOfCode(program)
  if (sources !== undefined) entries.push('runtime/box/code-part.js')
  const { parts } = codeOf(
    entries.map((entry) => join(compiledRoot, entry)),
    compiledRoot,
  )
  const all = { 'the model': shortHash(codeTokens(program), 16), ...sources, ...parts }
  return { hash: shortHash(JSON.stringify(all), 16), parts: all }
}

/** Hashes of the user's files that the boxes of code in a program are made of, by `./path`; undefined if it has no such box. */
function sourcesOfCode(program: string): Record<string, string> | undefined {
  const listed = /^(?:export const|var) sourcesOfCode = "([^"]*)"/m.exec(program)?.[1]
  return listed === undefined ? undefined : Object.fromEntries(new URLSearchParams(listed))
}

export function runCodeHash(model: string, program?: string): string {
  return runCode({ model, program }).hash
}

/**
 * Hashes what some modules import, themselves included.
 * @param root folder to which the file names are relative, and in or above which the packages are installed
 */
export function codeOf(entries: readonly string[], root: string): RunCode {
  const parts = new Map<string, string>()
  const { files, packages } = importClosure(entries)
  for (const file of files)
    parts.set(
      relative(root, file).split(sep).join('/'),
      getOrInsert(fileHashes, file, () => fileHash(file)),
    )
  for (const specifier of packages) parts.set(packageOf(specifier), installedVersion(packageOf(specifier), root))
  const sorted = [...parts].sort(([a], [b]) => (a < b ? -1 : 1))
  return { hash: shortHash(JSON.stringify(sorted), 16), parts: Object.fromEntries(sorted) }
}

const packageOf = (specifier: string): string =>
  specifier
    .split('/')
    .slice(0, specifier.startsWith('@') ? 2 : 1)
    .join('/')

function installedVersion(name: string, root: string): string {
  // Installed as a dependency of another project, our packages lie beside us and not below.
  for (let folder = root; ; folder = dirname(folder)) {
    const file = join(folder, 'node_modules', name, 'package.json')
    if (existsSync(file)) return (JSON.parse(readFileSync(file, 'utf8')) as { version: string }).version
    if (folder === dirname(folder)) return 'not installed'
  }
}
