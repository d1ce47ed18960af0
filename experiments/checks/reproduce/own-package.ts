import { readdirSync, readFileSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import { tarGzip } from '../../../analysis/pack/archive.ts'
import { buildRoot, compiledRoot, packageRoot } from '../../../models/framework/package-root.ts'

interface Package {
  readonly version: string
  readonly files: readonly string[]
  readonly bin: Readonly<Record<string, string>>
}

/** Whether a model has changed since the last build, so that `ownPackage` holds other code than is running. */
export const isBundleOutdated = (): boolean => compiledRoot === buildRoot

/**
 * This copy of Meanwhile as a tarball for `npm install`. It goes into a pack (an archive for reproducing a study) and
 * into a new project, so that other machines need no other source.
 */
export async function ownPackage(): Promise<{ readonly name: string; readonly bytes: Uint8Array }> {
  const { version, files, bin } = JSON.parse(readFileSync(join(packageRoot, 'package.json'), 'utf8')) as Package
  const isIn = filterOf(['package.json', ...files])
  const roots = new Set(
    ['package.json', ...files.filter((pattern) => !pattern.startsWith('!'))].map((path) => path.split('/', 1)[0]!),
  )
  const found = [...roots].flatMap((path) => filesAt(join(packageRoot, path)))
  const content = found.flatMap((file) => {
    const path = relative(packageRoot, file).split(sep).join('/')
    return isIn(path) ? [[`package/${path}`, new Uint8Array(readFileSync(file))] as const] : []
  })
  const programs = new Set(Object.values(bin).map((path) => `package/${path}`))
  return { name: `meanwhile-${version}.tgz`, bytes: await tarGzip(new Map(content), (path) => programs.has(path)) }
}

/** Which paths the patterns of `files` in a package.json name; those behind `!` they leave out. */
function filterOf(patterns: readonly string[]): (path: string) => boolean {
  const rules = patterns.map((pattern) => {
    const glob = pattern.replace(/^!/, '')
    const text = glob
      .replace(/[.+^$()|[\]{}\\]/g, '\\$&')
      .replace(/\*\*\/|\*/g, (star) => (star === '*' ? '[^/]*' : '(?:.*/)?'))
    return { isOut: pattern !== glob, form: new RegExp(`^${text}(?:/|$)`) }
  })
  const matches = (path: string, isOut: boolean): boolean =>
    rules.some((rule) => rule.isOut === isOut && rule.form.test(path))
  return (path) => matches(path, false) && !matches(path, true)
}

function filesAt(path: string): string[] {
  try {
    const entries = readdirSync(path, { recursive: true, withFileTypes: true })
    return entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name))
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === 'ENOENT') return []
    if (code === 'ENOTDIR') return [path]
    throw error
  }
}
