import { dirname, join } from 'node:path'
import { moduleText } from './joined-modules.ts'

/** Static imports and re-exports at the start of a line, over several lines too; not those quoted in comments. */
const staticImport = /^\s*(?:import|export)\b(?:[^'"`]*?\bfrom)?\s*['"]([^'"]+)['"]/gm

/** The specifiers that a module names in its static imports and re-exports, in order. */
function importsOf(file: string): string[] {
  return [...moduleText(file).matchAll(staticImport)].map(([, specifier = '']) => specifier)
}

/**
 * Every file that a module or several need, themselves included, and the packages these files name. Both sorted.
 * @param known the imports of each file; calls that share it read a file once
 */
export function importClosure(
  entries: string | readonly string[],
  known = new Map<string, string[]>(),
): { files: string[]; packages: string[] } {
  const files = new Set<string>()
  const packages = new Set<string>()
  const pending = [entries].flat()
  for (let file = pending.pop(); file !== undefined; file = pending.pop()) {
    if (files.has(file)) continue
    files.add(file)
    if (!known.has(file)) known.set(file, importsOf(file))
    for (const specifier of known.get(file)!) {
      if (specifier.startsWith('.')) pending.push(join(dirname(file), specifier))
      else if (!specifier.startsWith('node:')) packages.add(specifier)
    }
  }
  return { files: [...files].sort(), packages: [...packages].sort() }
}
