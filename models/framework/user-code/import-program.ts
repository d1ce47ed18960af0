/**
 * Loads a user's *program*, and finds mistakes in it. A program is the text of one module, which
 * `experiments/inputs/user-model/compile.ts` has compiled from the user's files.
 *
 * `analyse-program.ts` turns a program into a function (`edit-program.ts`), which this file imports. A run calls it afresh
 * unless `top-level-state.ts` finds the last evaluation unchanged, so runs share no state. `copy-hash.ts` finds the unchanged files of a copied model.
 * `checked-program.ts` makes a second function for checking runs: `add-checks.ts` inserts calls to `checks.ts`,
 * which detects mistakes such as a misspelt field or a wait that never begins.
 * `errors-of-programs.ts` finds the user's line of an error, and `lower-using.ts` makes `using` faster.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { createRequire, SourceMap } from 'node:module'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads'
import type { Position } from 'acorn'
import { type Exports, type Program, programsOfRuns } from '../model/program.ts'
import { runningCode } from '../model/running-code.ts'
import { shortHash } from '../values/hash.ts'
import { getOrInsert } from '../values/maps.ts'
import { didYouMean } from '../values/suggest.ts'
import type { AnalysedProgram } from './analyse-program.ts'
import type { Checks } from './checks.ts'
import type { Insertion } from './edit-program.ts'
import { type TopLevel, unchangedTest } from './top-level-snapshot.ts'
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

interface ImportedProgram {
  readonly text: string
  readonly insertions?: readonly Insertion[]
  map?: SourceMap
  readonly silenced?: ReadonlySet<string>
}

/** Keeps the analysis of one program from command to command. */
export interface AnalysisCache {
  recall(): AnalysedProgram | undefined
  remember(analysed: AnalysedProgram): void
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
export function loadProgram(text: string, cache?: AnalysisCache): Promise<Program> {
  const name = shortHash(text, 16)
  return getOrInsert(imported, name, async () => {
    programs.set(name, { text })
    if (hasOwnFiles(text)) return await withOwnFiles(text, name, cache)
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

/** A program is analysed once: workers get the result from the thread that starts them. */
async function analysisOf(text: string, name: string, cache: AnalysisCache | undefined): Promise<AnalysedProgram> {
  const key = `${ownCopy}analysis/${name}`
  let analysed = (getEnvironmentData(key) as AnalysedProgram | undefined) ?? cache?.recall()
  if (analysed === undefined) {
    const { analyseProgram } = await import('./analyse-program.ts')
    const lineAt = ({ line, column }: Position): string | undefined => placeOf(name, line, column)?.replace(/:\d+$/, '')
    analysed = analyseProgram(text, { resolve: inThisCopy, lineAt })
    cache?.remember(analysed)
  }
  setEnvironmentData(key, analysed)
  return analysed
}

interface CheckedExports {
  readonly exports: Exports
  readonly checks: Checks
}

const nowhere = { value: { write: () => true } }
const silentConsole = new Proxy({}, { get: () => () => {} })
const silentProcess: unknown = Object.create(process, { stdout: nowhere, stderr: nowhere })

async function withOwnFiles(text: string, name: string, cache: AnalysisCache | undefined): Promise<Program> {
  const { awaits, plain, checked } = await analysisOf(text, name, cache)
  const silenced = new Set(checked?.silenced)
  programs.set(name, { text, insertions: plain.insertions, silenced })
  const evaluate = (await importText(plain.text + mapForDebugger(text), name))['default'] as (top?: TopLevel) => Exports
  /** The last evaluations. Those of a program that awaits are made by `prepare`. */
  let last: Exports | undefined
  let lastChecked: CheckedExports | undefined
  const afresh = (top?: TopLevel): Exports => {
    if (awaits) return last!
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
      shared = { exports: afresh(top), isUnchanged: unchangedTest(top) }
    } else if (shared.isUnchanged?.() !== true) {
      shared.isUnchanged = undefined
      return afresh()
    }
    return shared.exports
  }
  if (checked === undefined) return { evaluate: () => afresh(), forRun, isUnchangedCopy: true }
  programs.set(`${name}-checked`, { text })
  const { Checks } = await import('./checks.ts')
  // The program itself must run, even if it cannot take its checks.
  const loaded = await importText(checked.text, `${name}-checked`).catch((error: Error) => error)
  const evaluateChecked = (): CheckedExports => {
    if (loaded instanceof Error) throw loaded
    const checks = new Checks(checked.places, silenced)
    const evaluateWith = loaded['default'] as (...given: unknown[]) => Exports
    return { checks, exports: evaluateWith(checks, silentConsole, silentProcess) }
  }
  const awaitChecked = async (): Promise<CheckedExports> => {
    const { checks, exports } = evaluateChecked()
    return { checks, exports: await Promise.resolve(exports) }
  }
  const mayDropWaits = checked.places.some(({ mayBeWait }) => mayBeWait)
  return {
    evaluate: () => afresh(),
    forRun,
    join(sim, given) {
      const programs = programsOfRuns.get(sim) ?? {}
      programs.hasPrograms = true
      programs.mayDropWaits ||= mayDropWaits
      const readers = (programs.listReaders ??= new Map())
      // The same text can call something else in another program.
      for (const [source, reads] of checked.listReaders) readers.set(source, reads && readers.get(source) !== false)
      if (programs.checking === undefined) return undefined
      const own = awaits ? lastChecked : evaluating(evaluateChecked)
      if (own === undefined) throw new Error('the program cannot be evaluated with its checks.')
      own.checks.begin(sim, programs.checking, given)
      return own.exports
    },
    ...(awaits && {
      async prepare() {
        last = await Promise.resolve(evaluate()).catch((error: unknown) => last ?? Promise.reject(error))
        lastChecked = await awaitChecked().catch(() => undefined)
      },
    }),
  }
}

/** The line of the author's own file, such as `model.ts:12:3`, that a line of a stack names; undefined for other lines. */
export function placeInProgram(line: string): string | undefined {
  const [, name = '', row, column] = /meanwhile:([^():]+):(\d+):(\d+)/.exec(line) ?? []
  const at = Number(column) - 1
  return placeOf(name, Number(row), columnWithout(programs.get(name)?.insertions ?? [], Number(row), at))
}

/** The column of a position in the text without the insertions. */
const columnWithout = (insertions: readonly Insertion[], line: number, column: number): number =>
  insertions.reduce(
    (left, one) => (one.line === line && one.column < left ? Math.max(one.column, left - one.length) : left),
    column,
  )

/** Whether a debugger can attach to this process. */
export const isDebugged = (): boolean =>
  process.features.inspector && (createRequire(import.meta.url)('node:inspector') as Inspector).url() !== undefined

/** A source map identifies the files of a program, whatever is added to its text. */
const keyOfSources = (program: string): string => ownCopy + shortHash(sourceMap.exec(program)?.[1] ?? '', 16)

/**
 * Keeps the texts of the user's files, by name, for messages of this thread and of those that it starts. They are no part of the
 * program, where a changed comment would repeat every run.
 * @param folder from which their names start
 */
export function keepSources(program: string, texts: Readonly<Record<string, string>>, folder: string): void {
  setEnvironmentData(keyOfSources(program), { texts, ...(isDebugged() && { folder }) } satisfies Sources)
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
  if (program === undefined || (program.map === undefined && !hasOwnFiles(program.text))) return undefined
  program.map ??= new SourceMap(JSON.parse(Buffer.from(sourceMap.exec(program.text)![1]!, 'base64').toString('utf8')))
  const entry = program.map.findEntry(line - 1, column)
  return 'originalSource' in entry
    ? `${entry.originalSource}:${entry.originalLine + 1}:${entry.originalColumn + 1}`
    : undefined
}
