/**
 * Bundles the user's code and its packages with esbuild into a `CodeBundle` (bundle.ts): plain data that travels with
 * the runs. load-source.ts loads the modules, also code that is written inside a study. guard-loops.ts adds a call to
 * every loop, so that an endless one can be stopped. places.ts maps a stack trace back to the user's files.
 *
 * Paths in a bundle are relative to the folder of the study. Nothing here runs the code: see ../box/start-code.ts.
 * @module
 */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { basename, dirname, join, relative, resolve } from 'node:path'
import { build, type BuildFailure, type Message, type Plugin } from 'esbuild'
import { withSourceExcerpt } from '../../analysis/source-excerpt.ts'
import { type CodeBundle, hooks, isInPackage, nativePrefix } from './bundle.ts'
import { guarded } from './guard-loops.ts'
import { inlineCode, type InlineCode, inlineImport, loadSources, outsidePrefix } from './load-source.ts'
import { mendUsing } from './mend-using.ts'

/** What a bundle is made of; paths count from the folder of the study. */
export interface CodeSources {
  /** The file of the code; with `inline`, that of the study. */
  readonly code: string
  readonly inline?: InlineCode | undefined
  /** A module whose exports give the responses of parts. */
  readonly respond?: string | undefined
  /** Files and folders that the code reads under names that it computes. */
  readonly files?: readonly string[] | undefined
}

/** Packages that find and load the native add-on of another. */
const addOnLoaders = /^(bindings|node-gyp-build|node-gyp-build-optional-packages|(@mapbox\/)?node-pre-gyp)$|\.node$/

/** Prefix of an import whose path is the text of the module. */
const inline = 'inline'

/**
 * Bundles the user's code with its packages.
 * @param read collects the absolute paths of the user's files
 * @throws if a file is missing, or does not compile: the message shows the place
 */
export async function buildBundle(folder: string, sources: CodeSources, read?: Set<string>): Promise<CodeBundle> {
  const root = realpathSync(folder)
  const fromRoot = (file: string): string => relative(root, resolve(root, file)).replaceAll('\\', '/')
  const files = [sources.inline ? [] : sources.code, sources.respond ?? []].flat()
  const missing = files.find((file) => !existsSync(resolve(root, file)))
  if (missing !== undefined)
    throw new Error(`there is no file "${missing}"; expected a path from the folder of the study`)
  const handing = (path: string, hook: string): string => `import * as all from ${JSON.stringify(path)}\n${hook}(all)`
  const main = sources.inline ? inlineImport : `./${fromRoot(sources.code)}`
  // In a module of their own the responses are there before the code runs, which may call parts at its top level.
  const first = sources.respond === undefined ? '' : handing(`./${fromRoot(sources.respond)}`, hooks.respond)
  const entry = `import ${JSON.stringify(`${inline}:${first}`)}\n${handing(main, hooks.handOver)}`
  const { text, map, inputs } = await compile(root, entry, sources, new Set())
  const isFile = (path: string): boolean => !isInPackage(path) && !(sources.inline && path === sources.code)
  const own = inputs
    .filter(isFile)
    .map((path) => resolve(root, path))
    .filter(existsSync)
  const texts = new Map(own.map((file) => [file, readFileSync(file, 'utf8')]))
  if (sources.inline) texts.set(resolve(root, sources.code), sources.inline.text)
  const readable = readableFiles(root, texts, sources.files ?? [])
  for (const file of [...own, ...readable]) read?.add(file)
  return {
    entry: fromRoot(sources.code),
    text: withBoundWaiters(guarded(text, map)),
    map,
    files: Object.fromEntries(readable.map((file) => [fromRoot(file), readFileSync(file, 'base64')])),
  }
}

interface Compiled {
  readonly text: string
  readonly map: string
  readonly inputs: readonly string[]
}

/** @param absent packages that other packages import, and that are not installed: most are optional, and never loaded */
async function compile(
  root: string,
  entry: string,
  sources: CodeSources,
  absent: ReadonlySet<string>,
): Promise<Compiled> {
  const ofStudy = sources.inline ? [inlineCode(root, sources.code, sources.inline)] : []
  try {
    const { outputFiles, metafile } = await build({
      stdin: { contents: entry, resolveDir: root, sourcefile: 'entry:' },
      absWorkingDir: root,
      outfile: 'bundle.js',
      bundle: true,
      write: false,
      // Of the formats only this one has top-level await.
      format: 'esm',
      platform: 'node',
      target: 'node20',
      // Node 20 takes a microsecond for each key that is added to what a spread has copied, as libraries do with their options.
      supported: { 'dynamic-import': false, 'import-meta': false, 'object-rest-spread': false },
      // Libraries tell errors apart by the names of their classes.
      keepNames: true,
      legalComments: 'none',
      sourcemap: 'external',
      sourcesContent: false,
      logLevel: 'silent',
      metafile: true,
      plugins: [...ofStudy, inlineModules(root), requiredAtRunTime(absent), loadSources(root)],
    })
    const inputs = Object.keys(metafile.inputs)
    const prefixes = new Set(inputs.flatMap((path) => outsidePrefix.exec(path)?.[0] ?? []))
    const output = (ending: string): string =>
      [...prefixes]
        .flatMap((prefix) => [prefix, encodeURI(prefix)])
        .reduce(
          (text, prefix) => text.replaceAll(`${prefix}node_modules/`, 'node_modules/'),
          outputFiles.find(({ path }) => path.endsWith(ending))!.text,
        )
    return { text: mendUsing(output('.js')), map: output('.map'), inputs }
  } catch (error) {
    const { errors = [] } = error as Partial<BuildFailure>
    if (errors.length === 0) throw error
    const unresolved = errors.map(({ text, location }) =>
      isInPackage(location?.file ?? '') ? /^Could not resolve "(.*)"$/.exec(text)?.[1] : undefined,
    )
    const problem = errors.find((_, i) => unresolved[i] === undefined || absent.has(unresolved[i]))
    if (problem !== undefined) throw new Error(describe(problem, root, sources), { cause: error })
    return await compile(root, entry, sources, new Set([...absent, ...(unresolved as string[])]))
  }
}

function inlineModules(root: string): Plugin {
  return {
    name: inline,
    setup({ onResolve, onLoad }) {
      onResolve({ filter: new RegExp(`^${inline}:`) }, ({ path }) => ({
        path: 'module',
        namespace: inline,
        pluginData: path.slice(inline.length + 1),
      }))
      onLoad({ filter: /./, namespace: inline }, ({ pluginData }) => ({ contents: pluginData, resolveDir: root }))
    },
  }
}

/** Node's own modules, add-ons and absent packages are left to the `require` that the bundle is given. */
function requiredAtRunTime(absent: ReadonlySet<string>): Plugin {
  const namespace = 'required'
  return {
    name: namespace,
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^[^.]|\.node$/ }, ({ path, importer, namespace: from }) => {
        if (from === namespace) return { path, external: true }
        if (isBuiltin(path) || path.startsWith('node:') || absent.has(path)) return { path, namespace }
        if (!addOnLoaders.test(path)) return undefined
        const owner = /.*node_modules[\\/]((?:@[^\\/]+[\\/])?[^\\/]+)/.exec(importer)?.[1]
        return { path: `${nativePrefix}${owner ?? path}`, namespace }
      })
      onLoad({ filter: /./, namespace }, ({ path }) => ({
        contents: `module.exports = require(${JSON.stringify(path)})`,
      }))
    },
  }
}

function describe({ text, location }: Message, root: string, sources: CodeSources): string {
  const name = /^Could not resolve "([^.].*)"$/.exec(text)?.[1]
  const problem =
    name === undefined ? text : `the package "${name}" is not installed; install it in or above the folder of this file`
  if (location === null || location.file.endsWith('entry:')) return `the code cannot be bundled: ${problem}`
  const { file, line, column, lineText } = location
  const place = relative(process.cwd(), resolve(root, file))
  const indent = file === sources.code ? (sources.inline?.indent ?? 0) : 0
  return `the code cannot be bundled:\n${withSourceExcerpt(place, line, indent + column + 1, problem, ' '.repeat(indent) + lineText)}`
}

/**
 * The pool of `pg` calls a waiting query back from the one that releases the connection, so that all queries of a busy period would have the class and the
 * priority of the first. This ties each callback to its own request. No line is added, so the lines of the source map still hold.
 */
const withBoundWaiters = (text: string): string =>
  text.replaceAll(/(\bPendingItem\d* = class \{.{0,200}?\bthis\.callback = )(\w+)/gs, `$1${hooks.bind}($2)`)

/** The files travel with every run, and stay beside the results. */
const mostBytes = 64 * 2 ** 20

/** A string that could be the path of a data file: `'./prices.json'`. */
const pathInText = /(['"`])([\w./-]*[\w-]\.\w{1,8})\1/g

const kindOf = (path: string): 'file' | 'folder' | undefined => {
  const stats = statSync(path, { throwIfNoEntry: false })
  return stats?.isFile() ? 'file' : stats?.isDirectory() ? 'folder' : undefined
}

/**
 * The files that some code can read, as absolute paths: those that are listed, and those that a string in one of its sources names. Keys and
 * hidden files have to be listed, so that no secret gets into the results unasked.
 * @param root folder of the study @param sources texts of the user's modules, by their absolute paths
 * @throws if a listed file is missing, or all together are too large
 */
function readableFiles(root: string, sources: ReadonlyMap<string, string>, listed: readonly string[]): string[] {
  const named = [...sources].flatMap(([source, text]) =>
    Array.from(text.matchAll(pathInText), ([, , path]) => path!)
      .filter((path) => !/^\/|\.([mc]?[jt]sx?|pem|key|env)$/.test(path) && !basename(path).startsWith('.'))
      .flatMap((path) => [resolve(dirname(source), path), resolve(root, path)])
      .filter((file) => kindOf(file) === 'file'),
  )
  const given = listed.flatMap((path) => {
    const file = resolve(root, path)
    const kind = kindOf(file)
    if (kind === undefined)
      throw new Error(`there is no file or folder "${path}"; expected a path from the folder of the study`)
    if (kind === 'file') return [file]
    const inside = readdirSync(file, { recursive: true, encoding: 'utf8' }).map((name) => join(file, name))
    return inside.filter((one) => kindOf(one) === 'file')
  })
  const all = [...new Set([...named, ...given])].toSorted()
  const bytes = all.reduce((sum, file) => sum + statSync(file).size, 0)
  if (bytes <= mostBytes) return all
  const largest = all.reduce((a, b) => (statSync(b).size > statSync(a).size ? b : a))
  throw new Error(
    `the code reads ${Math.ceil(bytes / 2 ** 20)} MiB of files, most of all ${basename(largest)}; expected at most 64 MiB. Give it a sample of the data`,
  )
}
