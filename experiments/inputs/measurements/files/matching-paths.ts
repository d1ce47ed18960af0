import { existsSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { namesIn } from '../../../../analysis/own-files.ts'

/**
 * The files that a path stands for, where a `*` in its name is any characters: study files, and the shells of Windows, do not
 * expand `access.log*`.
 * @param folder where a relative path starts
 */
export function matchingPaths(path: string, folder: string): string[] {
  if (existsSync(resolve(folder, path))) return [path]
  // Unlike in a glob, `?`, brackets and braces stand for themselves.
  const pattern = new RegExp(`^${basename(path).split(/\*+/).map(RegExp.escape).join('.*')}$`)
  return namesIn(resolve(folder, dirname(path)))
    .filter((name) => pattern.test(name))
    .sort()
    .map((name) => join(dirname(path), name))
}
