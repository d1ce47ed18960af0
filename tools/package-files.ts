/**
 * What the package has beside its bundle: the public declarations, the licences of the bundled libraries, and the few
 * files that it reads from large packages. These files go to `dist/node_modules`, where Node and the compiler look
 * first.
 * @module
 */
import { cpSync, existsSync, globSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join, relative } from 'node:path'
import { buildRoot, distRoot, packageRoot } from '../models/framework/package-root.ts'

interface Manifest {
  readonly name: string
  readonly version: string
  readonly license?: string
  readonly dependencies?: Record<string, string>
}

const installed = join(packageRoot, 'node_modules')

const manifestIn = <T>(folder: string): T => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as T

/** Some declaration files, and those that they import by a path. */
function withImports(entries: readonly string[]): string[] {
  const files = new Set(entries)
  // A set visits what is added to it on the way.
  for (const file of files)
    for (const [, path, kind] of readFileSync(file, 'utf8').matchAll(/['"](\.\.?\/[^'"]+)\.(c?)[jt]s['"]/g)) {
      const imported = join(dirname(file), `${path!}.d.${kind!}ts`)
      if (existsSync(imported)) files.add(imported)
    }
  return [...files]
}

/** The declaration files in `build/` that a user's compiler can reach from the exports of the package: one in four. */
export function publicTypes(): string[] {
  const { exports } = manifestIn<{ exports: Record<string, { types?: string }> }>(packageRoot)
  const patterns = Object.values(exports).flatMap(
    ({ types }) => types?.replace('./dist/', '').replace('*', '*/*') ?? [],
  )
  return withImports(globSync(patterns, { cwd: buildRoot }).map((path) => join(buildRoot, path)))
}

/** Reports include the chart libraries as they are, charts embed the fonts, and public types refer to those of zod. */
function filesOfPackages(): string[] {
  const patterns = [
    'vega{,-lite,-embed}/{package.json,LICENSE,build/vega{,-lite,-embed}.min.js}',
    '@expo-google-fonts/{arimo,tinos}/{LICENSE_FONT,400Regular/*_400Regular.ttf}',
    'zod/{package.json,LICENSE}',
  ]
  const files = globSync(patterns, { cwd: installed }).map((path) => join(installed, path))
  return [...files, ...withImports([join(installed, 'zod', 'index.d.cts')])]
}

/** Notices of the packages that ship without one, each in a file named after its package. */
const missingNotices = join(packageRoot, 'tools', 'notices')

/** The licences of packages whose `package.json` names only one of several. */
const wholeLicences: Readonly<Record<string, string>> = { brotli: 'MIT AND Apache-2.0' }

/**
 * The packages that some files belong to, with their versions, licences and notices. Each text appears once.
 * @throws if a package has no notice, so that none is shipped without
 */
export function licences(files: readonly string[]): string {
  const folders = new Set(files.flatMap((file) => /^.*node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/.exec(file) ?? []))
  const namesByText = new Map<string, string[]>()
  for (const folder of [...folders].sort()) {
    const { name, version, license = 'see below' } = manifestIn<Manifest>(folder)
    const own = readdirSync(folder).filter((file) => /^(licen[cs]e|notice)/i.test(file))
    const added = join(missingNotices, `${name}.txt`)
    const notices = [...own.map((file) => join(folder, file)), ...[added].filter(existsSync)]
    const text = notices.map((file) => readFileSync(file, 'utf8').trim()).join('\n\n')
    if (text.trim() === '')
      throw new Error(`${name} ${version} is bundled, and has no licence text. Put its notice into ${added}.`)
    namesByText.set(text, [...(namesByText.get(text) ?? []), `${name} ${version} (${wholeLicences[name] ?? license})`])
  }
  return Array.from(namesByText, ([text, names]) => `${names.join('\n')}\n\n${text}\n`).join(`\n${'-'.repeat(80)}\n\n`)
}

/** The folders of some packages, and of all that they depend on. */
function withDependencies(names: readonly string[]): string[] {
  const folders = new Set(names.map((name) => join(installed, name)))
  // A set visits what is added to it on the way.
  for (const folder of folders) {
    const { resolve } = createRequire(join(folder, 'package.json'))
    for (const name of Object.keys(manifestIn<Manifest>(folder).dependencies ?? {})) {
      const candidates = resolve.paths(name)!.map((modules) => join(modules, name))
      folders.add(candidates.find(existsSync)!)
    }
  }
  return [...folders]
}

/** The types of studies need those of the bundled models, which the build writes. */
const ofStudies = join('experiments', 'study', 'files', 'module.d.ts')
const toBundledModels = '/// <reference path="../../../bundled-models.d.ts" />\n'

function headerOf(path: string): string {
  if (path === ofStudies) return toBundledModels
  // Beside its public types, the run-time of boxes declares internal ones that need @types/node, which a user may not have.
  const code = join('extensions', 'code')
  return path.startsWith(code) && !path.startsWith(join(code, 'api')) ? '// @ts-nocheck\n' : ''
}

/** @param bundled the files whose code is in the bundle */
export function copyPackageFiles(bundled: readonly string[]): void {
  for (const file of publicTypes()) {
    const path = relative(buildRoot, file)
    mkdirSync(dirname(join(distRoot, path)), { recursive: true })
    writeFileSync(join(distRoot, path), headerOf(path) + readFileSync(file, 'utf8'))
  }
  const copied = filesOfPackages()
  for (const file of copied) cpSync(file, join(distRoot, relative(packageRoot, file)))
  // The copied files of the chart libraries have their dependencies inside, and do not say which.
  const inCopied = withDependencies(['vega', 'vega-lite', 'vega-embed'])
  writeFileSync(join(distRoot, 'LICENSES.txt'), licences([...bundled, ...copied, ...inCopied]))
}
