import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import type { SkeletonFile } from './skeleton.ts'

/**
 * Writes files that are not there yet.
 * @returns their paths from the current folder
 * @throws when one of them is there; then none is written
 */
export function writeNew(folder: string, files: readonly SkeletonFile[]): string[] {
  const shown = ({ path }: SkeletonFile): string => relative(process.cwd(), join(folder, path))
  const taken = files.find(({ path }) => existsSync(join(folder, path)))
  if (taken !== undefined) throw new Error(`${shown(taken)} already exists. Choose another name, or delete it first.`)
  for (const { path, text } of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return files.map(shown)
}
