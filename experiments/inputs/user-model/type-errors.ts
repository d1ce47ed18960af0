/**
 * Finds the type errors in the files of a study with the TypeScript of the user's project. It runs `tsc` as a child
 * process, since that is the only interface that versions 5 to 7 share. The errors are cached until a file changes.
 */
import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join, parse, posix, relative, resolve } from 'node:path'
import { CacheRecord } from '../../../analysis/cache-record.ts'
import { requireConsent } from '../../../analysis/pack/consent.ts'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { allAbove, packageRoot, packageVersion } from '../../../models/framework/package-root.ts'
import { sourceRootOf } from './register-model.ts'
import { settingsFiles } from './settings-files.ts'

/** An error of the compiler. Lines and columns count from 1. */
export interface TypeProblem {
  readonly file: string
  readonly line: number
  readonly column: number
  readonly text: string
}

interface Checked {
  /** All that the compiler has read: also files of which only types are imported, and those of packages. */
  readonly files: readonly string[]
  readonly errors: readonly TypeProblem[]
}

type PackageManifest = { exports: Record<string, { types?: string }> }
type Compiler = (...words: string[]) => Promise<string>

/**
 * The errors in some files, but not in others that the compiler reads for their types. There are none if the project has no TypeScript.
 * @param folder of the study, as an absolute path without links
 * @param sources such paths of TypeScript files
 * @returns errors with paths from the current folder
 * @throws if the compiler fails, refuses its options, or is stopped by the signal
 */
export async function typeErrors(
  folder: string,
  sources: readonly string[],
  signal?: AbortSignal,
): Promise<TypeProblem[]> {
  const [manifest] = allAbove(folder, 'node_modules/typescript/package.json')
  const isOnlyOurs =
    manifest === join(packageRoot, 'node_modules/typescript/package.json') && sourceRootOf(folder) !== packageRoot
  if (manifest === undefined || isOnlyOurs) return []
  await requireConsent([manifest])
  const { version } = JSON.parse(readFileSync(manifest, 'utf8')) as { version: string }
  const [config] = allAbove(folder, 'tsconfig.json')
  const texts = [...sources, ...settingsFiles(folder)].map((file) => readFileSync(file, 'utf8'))
  const record = new CacheRecord<Checked>('types', folder, sources.toSorted().join(), [
    packageVersion(),
    version,
    texts.toSorted(),
  ])
  let checked = record.recall()
  if (checked === undefined) {
    const started = Date.now()
    checked = await check(compiler(join(dirname(manifest), 'bin/tsc'), folder, signal), folder, config, sources)
    // A module that is missing may be added without a change to any of the files.
    const lacksModule = checked.errors.some(({ text }) => text.endsWith('(TS2307)'))
    const isEdited = (file: string): boolean => (statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0) > started + 1
    if (!lacksModule && !checked.files.some(isEdited)) record.remember(checked)
  }
  return checked.errors.map((error) => ({ ...error, file: relative('.', error.file) }))
}

async function check(
  tsc: Compiler,
  folder: string,
  config: string | undefined,
  sources: readonly string[],
): Promise<Checked> {
  const included = config === undefined ? [] : await filesOf(tsc, config)
  // As in an editor, a tsconfig.json applies only to the files that it includes.
  const applies = sources.some((file) => included.includes(file))
  using scratch = scratchFolder('types')
  // The compiler looks for `types` in the node_modules above its tsconfig.json. Links keep this one out of the project.
  let place = scratch.path
  for (const packages of allAbove(folder, 'node_modules').toReversed()) {
    symlinkSync(packages, join(place, 'node_modules'), 'junction')
    mkdirSync((place = join(place, 'in')))
  }
  const data = ['csv', 'txt'].map((kind) => `declare module '*.${kind}' { const text: string; export default text }\n`)
  writeFileSync(join(place, 'data.d.ts'), data.join(''))
  const declarations = applies ? included.filter((file) => /\.d\.[cm]?ts$/.test(file)) : []
  const checkConfig = {
    ...(applies && { extends: config }),
    compilerOptions: { ...(!applies && defaultOptions(folder)), ...onlyChecking, rootDir: parse(folder).root },
    files: [...sources, ...declarations, 'data.d.ts'],
    include: [],
  }
  writeFileSync(join(place, 'tsconfig.json'), JSON.stringify(checkConfig))
  const output = await tsc('--project', place, '--listFiles', '--pretty', 'false')
  // Indented lines explain the error above them. The first is kept.
  const lines = output.split(/\r?\n(?! )/).map((text) => text.split(/\r?\n +/, 2).join(' '))
  const errors = lines.flatMap((text): TypeProblem[] => {
    const [, file, line, column, code, message] = /^(?:(\S.*?)\((\d+),(\d+)\): )?error (TS\d+): (.*)/.exec(text) ?? []
    if (code === undefined) return []
    if (file === undefined || file.endsWith('.json')) throw new Error(`TypeScript says: ${message} (${code})`)
    return [{ file: resolve(folder, file), line: Number(line), column: Number(column), text: `${message} (${code})` }]
  })
  const files = lines.filter((text) => parse(text).root !== '' && existsSync(text)).map((file) => resolve(file))
  if (files.length === 0) throw new Error('The compiler has read no file.')
  return {
    files: files.filter((file) => !file.startsWith(scratch.path)),
    errors: errors.filter(({ file }) => sources.includes(file)),
  }
}

/** The files that a tsconfig.json includes. */
async function filesOf(tsc: Compiler, config: string): Promise<string[]> {
  const shown = await tsc('--project', config, '--showConfig', '--pretty', 'false')
  // This error says that it includes none.
  if (shown.includes('error TS18003')) return []
  if (!shown.startsWith('{')) throw new Error(`TypeScript says: ${shown.split('\n')[0]}`)
  const { files = [] } = JSON.parse(shown) as { files?: string[] }
  return files.map((file) => resolve(dirname(config), file))
}

const onlyChecking = {
  noEmit: true,
  emitDeclarationOnly: false,
  composite: false,
  incremental: false,
  tsBuildInfoFile: null,
  skipLibCheck: true,
}

/** Strict options that resolve imports as `compileModule` does: `meanwhile` is the copy that runs. */
function defaultOptions(folder: string): object {
  const { exports } = JSON.parse(readFileSync(join(packageRoot, 'package.json'), 'utf8')) as PackageManifest
  const paths = Object.entries(exports).flatMap(([name, { types }]) =>
    types === undefined ? [] : [[posix.join('meanwhile', name), [join(packageRoot, types)]]],
  )
  return {
    strict: true,
    target: 'esnext',
    module: 'esnext',
    moduleResolution: 'bundler',
    allowImportingTsExtensions: true,
    allowJs: true,
    resolveJsonModule: true,
    types: allAbove(folder, 'node_modules/@types/node').length > 0 ? ['node'] : [],
    paths: Object.fromEntries(paths),
  }
}

/** Runs `tsc`, and returns its output. Its exit code is not 0 if it has found errors. */
function compiler(program: string, cwd: string, signal: AbortSignal | undefined): Compiler {
  return (...words) =>
    new Promise((done, fail) => {
      execFile(process.execPath, [program, ...words], { cwd, signal, maxBuffer: Infinity }, (error, out) => {
        if (error === null || (typeof error.code === 'number' && /\berror TS\d/.test(out))) done(out)
        else fail(new Error(`${relative('.', program)} has failed.`, { cause: error }))
      })
    })
}
