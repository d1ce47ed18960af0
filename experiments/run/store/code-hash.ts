import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { Modules, syntaxHash } from '../../../models/framework/catalogue/modules.ts'
import { ownCopy } from '../../../models/framework/user-code/import-program.ts'
import { textOfValue } from '../../../models/framework/parameters/data/input-texts.ts'
import { sourcesOfCode, systemEntry } from '../../../models/framework/parameters/programs.ts'
import { shortHash } from '../../../models/framework/values/hash.ts'
import type { RunSpec } from '../../study/design/plan.ts'
import { compiledRoot } from '../../../models/framework/package-root.ts'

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
let modules: Modules | undefined

/**
 * The code that a run of this model depends on: the model, the run loop and whatever they import, the engine included.
 * Always of the compiled files, which are what the workers load: the tests get the same identities. Comments and
 * formatting do not count.
 * @throws when the model has not been compiled
 */
export function runCode({ model, program }: OfModel): RunCode {
  const cached = known.get(program ?? model)
  if (cached !== undefined) return cached
  const code = program === undefined ? codeOfBundled(model) : codeOfProgram(program)
  known.set(program ?? model, code)
  return code
}

function codeOfBundled(model: string): RunCode {
  const entry = `models/${model}/model.js`
  if (!existsSync(join(compiledRoot, entry))) throw new Error(`Model "${model}" is not compiled; run: npm run build`)
  return codeOf([entry, 'models/framework/model/simulate.js'])
}

/** The modules of the package that a model from outside can import. */
export const entriesOfPrograms = {
  always: ['engine/index.js', 'models/framework/index.js', 'models/framework/policies/index.js'],
  withParts: ['models/parts/index.js'],
  withNodes: ['models/framework/protocols/index.js'],
  withCode: ['extensions/code/box/code-part.js'],
} as const

const bundledModel = new RegExp(`"${ownCopy}/(models/[^"]+)"`, 'g')

/** A model from outside, and what it may use of the package: everything that it can import. */
function codeOfProgram(value: string): RunCode {
  const program = textOfValue(value)!
  const usesParts = program.includes(`"${ownCopy}/parts"`)
  const sources = sourcesOfCode(value)
  const { always, withParts, withNodes, withCode } = entriesOfPrograms
  const bundled = Array.from(program.matchAll(bundledModel), ([, folder]) => `${folder}/model.js`)
  const { parts } = codeOf([
    ...always,
    ...bundled,
    ...(usesParts ? withParts : []),
    ...(program.includes(`"${ownCopy}/protocols"`) ? withNodes : []),
    ...(sources === undefined ? [] : withCode),
  ])
  const all = { 'the model': syntaxHash(program), ...sources, ...parts }
  // The modules only tell which file has changed. Their comments must not count.
  return { hash: shortHash(JSON.stringify(all), 16), parts: { ...modulesOf(program), ...all } }
}

/** Hashes of the user's files in a compiled program, by `./path`. The bundler writes the path of each in a comment before it. */
function modulesOf(program: string): Record<string, string> {
  const [, ...pieces] = program.replace(/^\/\/# sourceMappingURL=.*/m, '').split(/^\/\/ (\S.*\.\w+)$/m)
  const hashes: Record<string, string> = {}
  for (let i = 0; i < pieces.length; i += 2) {
    const path = `./${pieces[i]}`
    if (!path.endsWith(`/${systemEntry}`)) hashes[path] = shortHash(`${hashes[path]}${pieces[i + 1]}`, 16)
  }
  return hashes
}

export function runCodeHash(model: string, program?: string): string {
  return runCode({ model, program }).hash
}

/**
 * The code of some modules and of all that they import.
 * @param entries paths from the root of the compiled code
 */
export function codeOf(entries: readonly string[]): RunCode {
  const parts = (modules ??= new Modules(compiledRoot)).closure(entries)
  return { hash: shortHash(JSON.stringify(parts), 16), parts: Object.fromEntries(parts) }
}
