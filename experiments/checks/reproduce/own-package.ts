import { globSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { bytesOf, tarGzip } from '../../../analysis/pack/archive.ts'
import { buildRoot, compiledRoot, packageRoot } from '../../../models/framework/package-root.ts'
import { isFile } from '../../../analysis/own-files.ts'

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
  // An entry of `files` names a file or a whole folder. With `!` it leaves that file or folder out.
  const patterns = ['package.json', ...files].flatMap((pattern) => [pattern, `${pattern}/**`])
  const included = patterns.filter((pattern) => !pattern.startsWith('!'))
  const exclude = patterns.flatMap((pattern) => (pattern.startsWith('!') ? pattern.slice(1) : []))
  const content = globSync(included, { cwd: packageRoot, exclude })
    .filter((path) => isFile(join(packageRoot, path)))
    .map((path) => [`package/${path.replaceAll(sep, '/')}`, bytesOf(join(packageRoot, path))] as const)
  const programs = new Set(Object.values(bin).map((path) => `package/${path}`))
  return { name: `meanwhile-${version}.tgz`, bytes: await tarGzip(new Map(content), (path) => programs.has(path)) }
}
