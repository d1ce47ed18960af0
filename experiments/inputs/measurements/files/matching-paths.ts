import { existsSync, readdirSync, statSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'

/**
 * The files that a path stands for, where a `*` in its name is any characters: study files, and the shells of Windows, do not
 * expand `access.log*`.
 * @param folder where a relative path starts
 */
export function matchingPaths(path: string, folder: string): string[] {
  if (existsSync(resolve(folder, path))) return [path]
  const parent = resolve(folder, dirname(path))
  if (!path.includes('*') || !existsSync(parent) || !statSync(parent).isDirectory()) return []
  const parts = basename(path)
    .split('*')
    .map((part) => part.replace(/\W/g, '\\$&'))
  const names = readdirSync(parent).filter((name) => new RegExp(`^${parts.join('.*')}$`).test(name))
  return names.sort().map((name) => join(dirname(path), name))
}
