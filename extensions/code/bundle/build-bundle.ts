/**
 * Makes a `CodeBundle` (bundle.ts) of the user's code: plain data that travels with the runs, and from which
 * ../node/loader.ts loads modules as Node would from the disk (docs/decisions/0009).
 *
 * scan.ts finds all modules that the code can load. read-module.ts reads each, after compile-source.ts if it is no plain
 * JavaScript; named-paths.ts works out the paths that it computes, and find-files.ts decides which of those files travel.
 * link.ts joins the modules into one text, in which guard-loops.ts has put a call in every loop, so that an endless one
 * can be stopped. places.ts maps a stack trace back to the user's files.
 * Models, parts and policies are compiled elsewhere: see experiments/inputs/user-model/.
 *
 * Paths in a bundle are relative to the folder of the study. Nothing here runs the code: see ../box/start-code.ts.
 * @module
 */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { SourceMap } from 'node:module'
import { basename, join, relative, resolve } from 'node:path'
import type { BuildFailure, Message } from 'esbuild'
import { requireConsent } from '../../../analysis/pack/consent.ts'
import { withSourceExcerpt } from '../../../analysis/source-excerpt.ts'
import { type BundledModule, type CodeBundle, importPrefix, packageOf, twins } from './bundle.ts'
import { isInPackage } from '../../../experiments/inputs/user-model/compiled-data.ts'
import type { CodeSources } from '../../../experiments/study/system/code-box.ts'
import { remedyForExample } from './example-libraries.ts'
import { FoundFiles } from './find-files.ts'
import { link, pathIn } from './link.ts'
import { inlineMap } from './read-module.ts'
import { declaredIn, manifestOf, reached, type Scan, type ScannedModule, scan } from './scan.ts'

/** The files travel with every run. */
const mostBytes = 64 * 2 ** 20

/**
 * Bundles the user's code with its packages.
 * @param read collects the absolute paths of the user's files
 * @param imported collects those of the modules that the code names in an import or a `require`
 * @throws if a file is missing, or does not compile: the message shows the place
 * @throws if the code is in a pack, and the user does not consent
 */
export async function buildBundle(
  folder: string,
  sources: CodeSources,
  read?: Set<string>,
  imported?: Set<string>,
): Promise<CodeBundle> {
  const root = realpathSync(folder)
  // Bundling loads packages from the folder of the study, such as its TypeScript.
  await requireConsent([resolve(root, sources.code), root])
  const { inline } = sources
  const pathOf = (file: string): string => pathIn(root, file)
  const real = (file: string): string => {
    if (existsSync(resolve(root, file))) return realpathSync(resolve(root, file))
    throw new Error(`there is no file "${file}"; expected a path from the folder of the study`)
  }
  const main = inline ? resolve(root, sources.code) : real(sources.code)
  const respond = sources.respond === undefined ? undefined : real(sources.respond)
  // With the path of its study and at its line there, inline code needs no translation of imports, errors and stacks.
  const texts = new Map(inline && [[main, '\n'.repeat(inline.line - 1) + inline.text]])
  const found = new FoundFiles(root, pathOf)
  const listed = (sources.files ?? []).flatMap((path) => found.list(path))
  const explained = (error: BuildFailure, compiled?: Scan): never => {
    const [first] = error.errors ?? []
    if (first === undefined) throw error
    const path = resolve(root, first.location?.file ?? '')
    const message = inSource(first, compiled?.get(path)?.code, () => texts.get(path) ?? readFileSync(path, 'utf8'))
    throw new Error(describe(message, root, sources), { cause: error })
  }
  const scanned = await scan(root, [main, respond ?? main, ...listed], found, texts).catch(explained)
  // The order in which esbuild comes to them varies.
  const modules: Scan = new Map([...scanned].toSorted(([a], [b]) => (pathOf(a) < pathOf(b) ? -1 : 1)))
  await requireConsent([...modules.keys()].filter((file) => !isInPackage(file)))
  const named = [...found.readable].filter(existsSync).map((file) => realpathSync(file))
  const { text, map } = await link({ root, modules, main, isInline: inline !== undefined, respond, named }).catch(
    (error: BuildFailure) => explained(error, modules),
  )

  const files = filesOf(modules, found, main)
  for (const file of [...modules.keys(), ...files]) if (!isInPackage(file) && !texts.has(file)) read?.add(file)
  for (const file of reached(modules, [main, respond ?? main], (one) => [...one.imports, ...one.loads]))
    imported?.add(file)
  const paths = new Set([...modules.keys(), ...files].map(pathOf))
  const packages = declaredIn(manifestOf(main), ['dependencies', 'devDependencies', 'optionalDependencies'])
  const indexOf = (file: string): number => [...modules.keys()].indexOf(file)
  const graph = {
    modules: tableOf(modules, pathOf),
    main: indexOf(main),
    started: bareImportsOf(modules.get(main)!).map(indexOf),
    searched: [...found.searched].toSorted(),
    leftOut: [...found.leftOut]
      .map(pathOf)
      .filter((path) => !paths.has(path))
      .toSorted(),
    packages: packages.filter((name) => isInstalled(name, main)),
  }
  const contents = files.map((file) => [pathOf(file), contentOf(file).toString('base64')] as const)
  const sorted = contents.toSorted(([a], [b]) => (a < b ? -1 : 1))
  return { entry: pathOf(sources.code), text, map, files: Object.fromEntries(sorted), graph }
}

/** The user's files that a module imports as in `import './server.js'`. */
const bareImportsOf = ({ code, links }: ScannedModule): string[] =>
  [...code.matchAll(/(?:^|;)\s*import\s*['"](\.[^'"]*)/gm)].flatMap(([, path]) => links.get(importPrefix + path!) ?? [])

function isInstalled(name: string, from: string): boolean {
  const above = resolve(from, '..')
  return above !== from && (existsSync(join(above, 'node_modules', name)) || isInstalled(name, above))
}

function tableOf(modules: Scan, pathOf: (file: string) => string): BundledModule[] {
  const indices = new Map([...modules.keys()].map((path, index) => [path, index]))
  const replaced = new Map<string | null, string>()
  for (const { links } of modules.values())
    for (const [name, twin] of twins)
      for (const target of [links.get(name), links.get(importPrefix + name)])
        if (target && packageOf(target) === twin) replaced.set(target, name)
  return Array.from(modules, ([path, { links, loads }]) => {
    // esbuild has linked the imports between the files of a package.
    const needed = [...links].filter(([one]) => !one.startsWith(`${importPrefix}.`) || loads.includes(one))
    return {
      path: pathOf(path),
      links: Object.fromEntries(needed.map(([one, target]) => [one, indices.get(target!) ?? null])),
      ...(replaced.has(path) && { replaces: replaced.get(path)! }),
    }
  })
}

/**
 * The files that the code can read.
 * @throws if those of the user are too large
 */
function filesOf(modules: Scan, found: FoundFiles, main: string): string[] {
  const bytesOf = (files: readonly string[]): number => files.reduce((sum, file) => sum + statSync(file).size, 0)
  const all = [...found.readable].filter((file) => !isInPackage(file))
  const namedFiles = all.filter((file) => found.named.has(file))
  // The code may never read what is in a folder that it names.
  if (bytesOf(all) > mostBytes)
    for (const file of all.filter((one) => !found.named.has(one))) {
      found.readable.delete(file)
      found.leftOut.add(file)
    }
  const bytes = bytesOf(namedFiles)
  if (bytes > mostBytes) {
    const largest = namedFiles.reduce((a, b) => (statSync(b).size > statSync(a).size ? b : a))
    throw new Error(
      `the code reads ${Math.ceil(bytes / 2 ** 20)} MiB of files, most of all ${basename(largest)}; expected at most 64 MiB. Give it a sample of the data`,
    )
  }
  // Instrumentation reads the versions of packages, and what scans a folder reads the "type" of its modules.
  const withManifest = [...modules.keys()].filter(
    (path) => isInPackage(path) || (path !== main && found.readable.has(path) && !path.endsWith('.json')),
  )
  return [...new Set([...found.readable, ...withManifest.flatMap((path) => manifestOf(path) ?? [])])]
}

function contentOf(file: string): Buffer {
  if (!isInPackage(file) || basename(file) !== 'package.json') return readFileSync(file)
  // Old versions of npm note there where they have installed a package.
  return Buffer.from(readFileSync(file, 'utf8').replaceAll(/^ {2}"_(args|where)": (\[[^]*?^ {2}\]|".*"),\n/gm, ''))
}

/** A message about compiled code, at its place in the source. */
function inSource(message: Message, compiled: string | undefined, source: () => string): Message {
  const { location } = message
  const map = inlineMap.exec(compiled ?? '')?.[1]
  if (map === undefined || location === null || isInPackage(location.file)) return message
  const places = new SourceMap(JSON.parse(Buffer.from(map, 'base64').toString()))
  const entry = places.findEntry(location.line - 1, location.column)
  if (!('originalLine' in entry)) return message
  const lineText = source().split(/\r?\n/)[entry.originalLine] ?? ''
  return { ...message, location: { ...location, line: entry.originalLine + 1, column: entry.originalColumn, lineText } }
}

function describe({ text, location }: Message, root: string, sources: CodeSources): string {
  const name = /^Could not resolve "([^.].*)"$/.exec(text)?.[1]
  const remedy = remedyForExample(root) ?? 'install it in or above the folder of this file'
  const problem = name === undefined ? text : `the package "${name}" is not installed; ${remedy}`
  if (!location?.lineText || location.namespace === 'inline' || /^(entry:|<stdin>)$/.test(basename(location.file)))
    return `the code cannot be bundled: ${problem}`
  const { file, line, column, lineText } = location
  const place = relative(process.cwd(), resolve(root, file))
  const indent = file === sources.code ? (sources.inline?.indent ?? 0) : 0
  return `the code cannot be bundled:\n${withSourceExcerpt(place, line, indent + column + 1, problem, ' '.repeat(indent) + lineText)}`
}
