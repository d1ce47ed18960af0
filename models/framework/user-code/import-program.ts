/**
 * Loads a user's *program*, and finds mistakes in it. A program is the text of one module, which
 * `experiments/inputs/user-model/compile.ts` has compiled from the user's files.
 *
 * This file imports a program as a function (`edit-program.ts`). A run calls it afresh unless `top-level-state.ts` finds
 * the last evaluation unchanged, so runs share no state. `copy-hash.ts` finds the unchanged files of a copied model.
 * `checked-program.ts` imports it a second time for checking runs: `add-checks.ts` inserts calls to `checks.ts`,
 * which detects mistakes such as a misspelt field or a wait that never begins.
 * `errors-of-programs.ts` finds the user's line of an error, and `lower-using.ts` makes `using` faster.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { createRequire, SourceMap } from 'node:module'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads'
import type { AnyNode, Position } from 'acorn'
import { type Exports, type Program, programsOfRuns } from '../model/program.ts'
import { runningCode } from '../model/running-code.ts'
import { shortHash } from '../values/hash.ts'
import { getOrInsert } from '../values/maps.ts'
import { didYouMean } from '../values/suggest.ts'
import type { CheckedExports } from './checked-program.ts'
import type { EditedProgram } from './edit-program.ts'
import type { TopLevel } from './top-level-state.ts'
import { compiledRoot, packageRoot } from '../package-root.ts'

/** What a program imports `meanwhile/models` as: a name for the copy that runs it, whichever that is. */
export const ownCopy = 'meanwhile:'

const sourceMap = /^\/\/# sourceMappingURL=data:[^,]*;base64,(\S+)/m

type Inspector = Pick<typeof import('node:inspector'), 'url'>

/** The user's files in a program. */
interface Sources {
  readonly texts: Readonly<Record<string, string>>
  /** Kept only under a debugger. */
  readonly folder?: string
}

/** Programs that were imported, by the hash under which stacks show them. */
const programs = new Map<string, ImportedProgram>()

interface ImportedProgram extends Partial<Pick<EditedProgram, 'columnWithout'>> {
  readonly text: string
  map?: SourceMap
  silenced?: ReadonlySet<string>
}

const imported = new Map<string, Promise<Program>>()

/** Whether a program has files of the user. That of a system of built-in parts has none. */
export const hasOwnFiles = (program: string): boolean => sourceMap.test(program)

/** The exports of a program, evaluated once more. */
export async function importProgram(text: string): Promise<Exports> {
  const program = await loadProgram(text)
  await program.prepare?.()
  return program.evaluate()
}

/** What it imports of Meanwhile is this copy: two copies of the engine would refuse the objects of each other. */
export function loadProgram(text: string): Promise<Program> {
  const name = shortHash(text, 16)
  return getOrInsert(imported, name, async () => {
    programs.set(name, { text })
    if (hasOwnFiles(text)) return await withOwnFiles(text, name)
    const linked = text.replaceAll(/"(meanwhile:[^"]*)"/g, (_, path: string) => JSON.stringify(inThisCopy(path)))
    const exports = await importText(linked, name)
    return { evaluate: () => exports }
  })
}

async function importText(text: string, name: string): Promise<Exports> {
  const source = Buffer.from(`${text}\n//# sourceURL=${ownCopy}${name}\n`).toString('base64')
  return await import(/* @vite-ignore */ `data:text/javascript;base64,${source}`)
}

function inThisCopy(specifier: string): string {
  if (!specifier.startsWith(ownCopy)) return specifier
  const path = specifier.slice(ownCopy.length)
  const { exports } = JSON.parse(readFileSync(join(packageRoot, 'package.json'), 'utf8')) as {
    exports: Record<string, { default: string }>
  }
  // The one pattern among the exports is that of the bundled models.
  const file = join(compiledRoot, exports[`.${path}`]?.default.replace('./dist/', '') ?? `${path}/model.js`)
  if (existsSync(file) || exports[`.${path}`] !== undefined) return pathToFileURL(file).href
  const known = Object.keys(exports).map((key) => `meanwhile${key.slice(1)}`)
  throw new Error(`There is no "meanwhile${path}" to import.${didYouMean(`meanwhile${path}`, known)}`)
}

let evaluations = 0

/** Runs the top level of a program. Packages may look at the clock there, to no effect on any run. */
export function evaluating<T>(work: () => T): T {
  evaluations++
  try {
    return work()
  } finally {
    evaluations--
  }
}

runningCode.isPackageLoading = () =>
  evaluations > 0 &&
  new Error().stack!.split('\n').map(placeInProgram).find(Boolean)?.includes('node_modules/') === true

runningCode.lineOf = ({ stack = '' }) => {
  const frame = stack.split('\n').find((one) => placeInProgram(one)?.includes('node_modules/') === false)
  if (frame === undefined) return undefined
  const line = placeInProgram(frame)!.replace(/:\d+$/, '')
  return { line, isSilenced: programAt(frame)?.silenced?.has(line) === true }
}

const programAt = (frame: string): ImportedProgram | undefined =>
  programs.get(/meanwhile:([^():]+):\d/.exec(frame)?.[1] ?? '')

async function withOwnFiles(text: string, name: string): Promise<Program> {
  const [{ asFunction, treeOf }, { fasterUsing }, { withChecks }, state, { compareCopy }] = await Promise.all([
    import('./edit-program.ts'),
    import('./lower-using.ts'),
    import('./checked-program.ts'),
    import('./top-level-state.ts'),
    import('./copy-hash.ts'),
  ])
  const lineAt = ({ line, column }: Position): string | undefined => placeOf(name, line, column)?.replace(/:\d+$/, '')
  const tree = treeOf(text)
  const form = asFunction(text, tree)
  // The bundled models are tested to keep no state between runs, and need no checks.
  const { isUnchanged = false, unchanged = new Set<AnyNode>() } = compareCopy(text, tree) ?? {}
  const edits = [
    ...fasterUsing(tree),
    ...(form.awaits ? [] : state.reportingTopLevel(tree, (one) => unchanged.has(one))),
  ]
  const plain = form.module(inThisCopy, edits, `${state.topLevelVariable} = {}`)
  programs.set(name, { text, columnWithout: plain.columnWithout })
  const evaluate = (await importText(plain.text + mapForDebugger(text), name))['default'] as (top?: TopLevel) => Exports
  /** The last evaluations. Those of a program that awaits are made by `prepare`. */
  let last: Exports | undefined
  let lastChecked: CheckedExports | undefined
  const afresh = (top?: TopLevel): Exports => {
    if (form.awaits) return last!
    try {
      return (last = evaluating(() => evaluate(top)))
    } catch (error) {
      // One that defines a built-in property can be evaluated only once. It still runs, and its checking run warns.
      if (last === undefined) throw error
      return last
    }
  }
  /** The evaluation that runs share, for as long as none has changed it. */
  let shared: { readonly exports: Exports; isUnchanged: (() => boolean) | undefined } | undefined
  const forRun = (): Exports => {
    if (shared === undefined) {
      const top: TopLevel = { hasOpaque: false, captured: [] }
      shared = { exports: afresh(top), isUnchanged: state.unchangedTest(top) }
    } else if (shared.isUnchanged?.() !== true) {
      shared.isUnchanged = undefined
      return afresh()
    }
    return shared.exports
  }
  if (isUnchanged) return { evaluate: () => afresh(), forRun, isUnchangedCopy: true }
  programs.set(`${name}-checked`, { text })
  const load = (module: string): Promise<Exports> => importText(module, `${name}-checked`)
  const checked = await withChecks(text, tree, form, { resolve: inThisCopy, lineAt, load, unchanged })
  programs.get(name)!.silenced = checked.silenced
  return {
    evaluate: () => afresh(),
    forRun,
    join(sim, given) {
      const programs = programsOfRuns.get(sim) ?? {}
      programs.hasPrograms = true
      programs.mayDropWaits ||= checked.mayDropWaits
      const readers = (programs.listReaders ??= new Map())
      // The same text can call something else in another program.
      for (const [source, reads] of checked.listReaders) readers.set(source, reads && readers.get(source) !== false)
      if (programs.checking === undefined) return undefined
      const own = form.awaits ? lastChecked : evaluating(checked.evaluate)
      if (own === undefined) throw new Error('the program cannot be evaluated with its checks.')
      own.checks.begin(sim, programs.checking, given)
      return own.exports
    },
    ...(form.awaits && {
      async prepare() {
        last = await Promise.resolve(evaluate()).catch((error: unknown) => last ?? Promise.reject(error))
        lastChecked = await checked.evaluateAndWait().catch(() => undefined)
      },
    }),
  }
}

/** The line of the author's own file, such as `model.ts:12:3`, that a line of a stack names; undefined for other lines. */
export function placeInProgram(line: string): string | undefined {
  const [, name = '', row, column] = /meanwhile:([^():]+):(\d+):(\d+)/.exec(line) ?? []
  const at = Number(column) - 1
  return placeOf(name, Number(row), programs.get(name)?.columnWithout?.(Number(row), at) ?? at)
}

/** A source map identifies the files of a program, whatever is added to its text. */
const keyOfSources = (program: string): string => ownCopy + shortHash(sourceMap.exec(program)?.[1] ?? '', 16)

/**
 * Keeps the texts of the user's files, by name, for messages of this thread and of those that it starts. They are no part of the
 * program, where a changed comment would repeat every run.
 * @param folder from which their names start
 */
export function keepSources(program: string, texts: Readonly<Record<string, string>>, folder: string): void {
  const isDebugged = process.features.inspector && (createRequire(import.meta.url)('node:inspector') as Inspector).url()
  setEnvironmentData(keyOfSources(program), { texts, ...(isDebugged && { folder }) } satisfies Sources)
}

const sourcesOf = (program: string): Sources | undefined =>
  getEnvironmentData(keyOfSources(program)) as Sources | undefined

/** Under a debugger: a source map with whole paths. A program has no folder of its own from which the debugger could find its files. */
function mapForDebugger(program: string): string {
  const [{ texts, folder } = {}, encoded] = [sourcesOf(program), sourceMap.exec(program)?.[1]]
  if (folder === undefined || encoded === undefined) return ''
  const map = JSON.parse(Buffer.from(encoded, 'base64').toString('utf8')) as { sources: string[] }
  const sources = map.sources.map((file) => pathToFileURL(resolve(folder, file)).href)
  const whole = JSON.stringify({ ...map, sources, sourcesContent: map.sources.map((file) => texts![file] ?? null) })
  return `//# sourceMappingURL=data:application/json;base64,${Buffer.from(whole).toString('base64')}\n`
}

/** The text of a file of the program that a line of a stack names; undefined if another process has compiled it. */
export function sourceInProgram(line: string, file: string): string | undefined {
  const program = programAt(line)
  return program && sourcesOf(program.text)?.texts[file]
}

/**
 * @param line from 1
 * @param column from 0, without the edits
 */
function placeOf(name: string, line: number, column: number): string | undefined {
  const program = programs.get(name)
  const encoded = program && sourceMap.exec(program.text)?.[1]
  if (program === undefined || encoded === undefined) return undefined
  program.map ??= new SourceMap(JSON.parse(Buffer.from(encoded, 'base64').toString('utf8')))
  const entry = program.map.findEntry(line - 1, column)
  return 'originalSource' in entry
    ? `${entry.originalSource}:${entry.originalLine + 1}:${entry.originalColumn + 1}`
    : undefined
}
