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
  const names = readdirSync(parent).filter((name) => matches(name, basename(path).split('*')))
  return names.sort().map((name) => join(dirname(path), name))
}

/** Whether a name consists of some parts, with any characters between them. */
function matches(name: string, [first, ...others]: readonly string[]): boolean {
  const last = others.pop()
  if (last === undefined) return name === first
  let from = first!.length
  for (const part of others) {
    const found = name.indexOf(part, from)
    if (found < 0) return false
    from = found + part.length
  }
  return name.startsWith(first!) && name.slice(from).endsWith(last)
}
