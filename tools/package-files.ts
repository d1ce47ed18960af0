/**
 * What the package has beside its bundle: the public declarations, the licences of the bundled libraries, and the few
 * files that it reads from large packages. These files go to `dist/node_modules`, where Node and the compiler look
 * first.
 * @module
 */
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { globSync } from 'tinyglobby'
import { buildRoot, distRoot, packageRoot } from '../models/framework/package-root.ts'

interface Manifest {
  readonly name: string
  readonly version: string
  readonly license?: string
  readonly dependencies: Record<string, string>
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

/** The packages that some files belong to, with their versions, licences and notices. Each text appears once. */
export function licences(files: readonly string[]): string {
  const folders = new Set(files.flatMap((file) => /^.*node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/.exec(file) ?? []))
  const namesByText = new Map<string, string[]>()
  for (const folder of [...folders].sort()) {
    const { name, version, license = 'see below' } = manifestIn<Manifest>(folder)
    const notices = readdirSync(folder).filter((file) => /^(licen[cs]e|notice)/i.test(file))
    const texts = notices.map((file) => readFileSync(join(folder, file), 'utf8').trim())
    const text = texts.join('\n\n') || 'The package has no text of its licence.'
    namesByText.set(text, [...(namesByText.get(text) ?? []), `${name} ${version} (${license})`])
  }
  return Array.from(namesByText, ([text, names]) => `${names.join('\n')}\n\n${text}\n`).join(`\n${'-'.repeat(80)}\n\n`)
}

/** The types of studies need those of the bundled models, which the build writes. */
const ofStudies = join('experiments', 'study', 'files', 'module.d.ts')
const toBundledModels = '/// <reference path="../../../bundled-models.d.ts" />\n'

/** @param bundled the files whose code is in the bundle */
export function copyPackageFiles(bundled: readonly string[]): void {
  for (const file of publicTypes()) {
    const path = relative(buildRoot, file)
    // Beside its public types, the runtime declares internal ones that need @types/node, which a user may not have.
    const header = path.startsWith('runtime') ? '// @ts-nocheck\n' : path === ofStudies ? toBundledModels : ''
    mkdirSync(dirname(join(distRoot, path)), { recursive: true })
    writeFileSync(join(distRoot, path), header + readFileSync(file, 'utf8'))
  }
  const copied = filesOfPackages()
  for (const file of copied) cpSync(file, join(distRoot, relative(packageRoot, file)))
  // The copied file of vega-embed has its dependencies inside.
  const embed = join(installed, 'vega-embed')
  const inEmbed = Object.keys(manifestIn<Manifest>(embed).dependencies).map(
    (name) => [join(embed, 'node_modules', name)].find(existsSync) ?? join(installed, name),
  )
  writeFileSync(join(distRoot, 'LICENSES.txt'), licences([...bundled, ...copied, ...inEmbed]))
}
