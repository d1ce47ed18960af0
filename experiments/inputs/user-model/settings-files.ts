import { existsSync, readFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'

/** The files whose settings apply to the sources in a folder: each package.json above it, and the nearest tsconfig.json with its bases. */
export function settingsFiles(folder: string): string[] {
  const [config] = allAbove(folder, 'tsconfig.json')
  return [...allAbove(folder, 'package.json'), ...(config === undefined ? [] : withBases(config))]
}

/** A tsconfig.json, and the files that it extends by their paths. */
function withBases(config: string): string[] {
  const found = new Set([config])
  for (const file of found) {
    const bases = readFileSync(file, 'utf8').matchAll(/"extends"\s*:\s*("[^"]*"|\[[^\]]*\])/g)
    for (const base of [...bases].flatMap(([, names]) => names!.match(/(?<=")\.[^"]*/g) ?? [])) {
      const path = resolve(dirname(file), base.endsWith('.json') ? base : `${base}.json`)
      if (existsSync(path)) found.add(path)
    }
  }
  return [...found]
}

/** The files or folders of a name in a folder and above it, the nearest first. */
export function allAbove(folder: string, name: string): string[] {
  const here = existsSync(join(folder, name)) ? [join(folder, name)] : []
  return folder === dirname(folder) ? here : [...here, ...allAbove(dirname(folder), name)]
}
