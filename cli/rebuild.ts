import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative, sep } from 'node:path'
import { compiledRoot, packageRoot } from '../experiments/package-root.ts'
import { isJoined, splitBundle } from '../models/catalogue/joined-modules.ts'
import { sourceFiles } from '../models/catalogue/source-files.ts'
import { removeOrphans } from './remove-orphans.ts'
import { note, warn } from './terminal/terminal.ts'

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
 * @returns whether it has split the joined modules, so that those which this process has loaded are out of date
 */
export function rebuildWhenStale(): boolean {
  if (!isCheckout()) return false
  for (const folder of removeOrphans(join(compiledRoot, 'models'), sources))
    note(`Removed ${relative(packageRoot, folder)}: its source was deleted.`)
  const stale = staleFiles()
  // Others hold a copy of a module that the build has joined.
  const isSplit = stale.some((file) => isJoined(compiledFile(file)))
  if (isSplit) splitBundle(compiledRoot)
  if (stale.length > 0) compile(stale)
  return isSplit
}

/** Compiles files by themselves, to the same text as the build. @param files paths below models/ */
function compile(files: readonly string[]): void {
  const folder = mkdtempSync(join(tmpdir(), 'meanwhile-compile-'))
  const options = { incremental: false, noCheck: true, noResolve: true, lib: ['es5'], types: [], declaration: false }
  const config = {
    extends: settings,
    compilerOptions: { ...options, rootDir: packageRoot, outDir: compiledRoot },
    files: files.map((file) => join(sources, file)),
    include: [],
  }
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(config))
  const { stdout } = spawnSync(process.execPath, [compiler, '-p', folder, '--pretty', 'false'], {
    cwd: packageRoot,
    encoding: 'utf8',
  })
  rmSync(folder, { recursive: true })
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
const compiledFile = (file: string): string => `${compiledRoot}/models/${file.slice(0, -'.ts'.length)}.js`

/** The files that are newer than what was compiled of them, as paths below models/. What the build leaves out never is. */
function staleFiles(): string[] {
  const { exclude } = JSON.parse(readFileSync(settings, 'utf8')) as { exclude: string[] }
  const isLeftOut = (path: string): boolean => exclude.includes(`models/${path}`)
  return sourceFiles(sources, isLeftOut).flatMap(({ path, mtimeMs }) => {
    const compiled = statSync(compiledFile(path), { throwIfNoEntry: false })
    return compiled === undefined || compiled.mtimeMs < mtimeMs ? [path] : []
  })
}
