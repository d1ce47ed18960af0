/**
 * Lets a command in a checkout run the current sources of the models. Changed files are compiled into `build/`, and
 * commands run the modules there, in place of the bundle, until the next `npm run build`.
 * @module
 */
import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import { pathToFileURL } from 'node:url'
import { factsFile } from '../models/framework/catalogue/facts-index.ts'
import { buildRoot, packageRoot } from '../models/framework/package-root.ts'
import { sourceFiles } from '../models/framework/catalogue/source-files.ts'
import { note, warn } from './terminal/terminal.ts'
import { scratchFolder } from '../analysis/scratch-folder.ts'

const compiler = join(packageRoot, 'node_modules', 'typescript', 'bin', 'tsc')
const settings = join(packageRoot, 'tsconfig.build.json')
const sources = join(packageRoot, 'models')

/** Whether this is a checkout of the sources, where models can be added, and not an installed package. */
export function isCheckout(): boolean {
  return existsSync(settings) && existsSync(compiler) && !packageRoot.includes(`${sep}node_modules${sep}`)
}

/**
 * In a checkout, recompiles changed model files (without type checks: see `npm run types`) and removes the output of
 * deleted models. A compile error is reported and stops only the models that need the file.
 * @returns whether the bundle is out of date
 */
export function rebuildWhenStale(): boolean {
  if (!isCheckout() || !existsSync(buildRoot)) return false
  const orphans = orphansIn(join(buildRoot, 'models'), sources)
  const stale = staleFiles()
  if (orphans.length + stale.length > 0) {
    // The build writes this file. Its absence tells later commands, and the next build, that the bundle is stale.
    rmSync(factsFile, { force: true })
    // The compiler's record of what it has written no longer holds: it would keep an edit that has been undone since.
    rmSync(join(buildRoot, 'tsconfig.build.tsbuildinfo'), { force: true })
  }
  for (const folder of orphans) {
    rmSync(folder, { recursive: true })
    note(`Removed ${relative(packageRoot, folder)}: its source was deleted.`)
  }
  if (stale.length > 0) compile(stale)
  return !existsSync(factsFile)
}

/** Imports a module of `build/`, also from the bundle. */
export function importBuilt<T>(path: string): Promise<T> {
  return import(/* @vite-ignore */ pathToFileURL(join(buildRoot, path)).href) as Promise<T>
}

/**
 * Compiles files by themselves, to the same text as the build.
 * @param files paths below models/
 */
function compile(files: readonly string[]): void {
  using scratch = scratchFolder('compile')
  const options = { incremental: false, noCheck: true, noResolve: true, lib: ['es5'], types: [], declaration: false }
  const config = {
    extends: settings,
    compilerOptions: { ...options, rootDir: packageRoot, outDir: buildRoot },
    files: files.map((file) => join(sources, file)),
    include: [],
  }
  writeFileSync(join(scratch.path, 'tsconfig.json'), JSON.stringify(config))
  const { stdout } = spawnSync(process.execPath, [compiler, '-p', scratch.path, '--pretty', 'false'], {
    cwd: packageRoot,
    encoding: 'utf8',
  })
  for (const file of files) {
    const broken = stdout.split('\n').find((line) => line.startsWith(`${join('models', file)}(`))
    if (broken !== undefined) replaceBroken(file, broken)
  }
}

/** What was compiled before is another model than the one that is written there: nobody is to get its results. */
function replaceBroken(file: string, message: string): void {
  warn(`does not compile: ${message}`)
  const compiled = compiledFile(file)
  writeFileSync(compiled, `throw new Error(${JSON.stringify(message)})\n`)
  // It stays stale, so every command warns until it is fixed.
  utimesSync(compiled, 0, 0)
}

/** Without `join`, which would take a third of the time of the check that each command makes. */
const compiledFile = (file: string): string => `${buildRoot}/models/${file.slice(0, -'.ts'.length)}.js`

/** The files that are newer than what was compiled of them, as paths below models/. What the build leaves out never is. */
function staleFiles(): string[] {
  const { exclude } = JSON.parse(readFileSync(settings, 'utf8')) as { exclude: string[] }
  const isLeftOut = (path: string): boolean => exclude.includes(`models/${path}`)
  // The compiler does not write a file again whose source was only touched.
  const built = statSync(factsFile, { throwIfNoEntry: false })?.mtimeMs ?? 0
  return sourceFiles(sources, isLeftOut).flatMap(({ path, mtimeMs }) => {
    const compiled = statSync(compiledFile(path), { throwIfNoEntry: false })
    return compiled === undefined || Math.max(compiled.mtimeMs, built) < mtimeMs ? [path] : []
  })
}

/** The folders of compiled models whose source is gone: the compiler leaves them, and models are found on disk. */
export function orphansIn(compiled: string, source: string): string[] {
  const foldersIn = (folder: string): string[] =>
    readdirSync(folder, { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? [entry.name] : []))
  // Each command in a checkout asks, so most folders take one look at the disk.
  const isOrphan = (path: string): boolean =>
    !existsSync(`${source}/${path}/model.ts`) &&
    (!existsSync(`${source}/${path}`) || existsSync(`${compiled}/${path}/model.js`))
  return foldersIn(compiled)
    .flatMap((area) => foldersIn(`${compiled}/${area}`).map((name) => `${area}/${name}`))
    .filter(isOrphan)
    .map((path) => join(compiled, path))
}
