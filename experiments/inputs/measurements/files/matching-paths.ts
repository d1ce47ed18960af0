import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename, dirname, join, resolve } from 'node:path'

/**
 * The files that a path stands for, where a `*` in its name is any characters: study files, and the shells of Windows, do not
 * expand `access.log*`.
 * @param folder where a relative path starts
 */
export function matchingPaths(path: string, folder: string): string[] {
  if (existsSync(resolve(folder, path))) return [path]
  // Loaded here, because few studies have a pattern.
  const { escapePath, globSync } = createRequire(import.meta.url)('tinyglobby') as typeof import('tinyglobby')
  const pattern = basename(path).split(/\*+/).map(escapePath).join('*')
  const options = { cwd: resolve(folder, dirname(path)), dot: true, onlyFiles: false, expandDirectories: false }
  return globSync(pattern, options)
    .sort()
    .map((name) => join(dirname(path), name))
}
