import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { hasManifest, readManifest } from './manifest.ts'
import { exportNames, listOf } from './write-guard.ts'

/** How far the times of files may be from the clock, ms: FAT rounds them to 2 s. */
const timeResolution = 2000

/**
 * The files in a results folder that were made on request from earlier results, and that a sweep does not make again: exports, and
 * figures in another size or theme. A sweep rewrites `summary.csv` only if it changes, so these are the ones that are older.
 * @returns paths from the folder, with forward slashes
 */
export function outdatedFiles(folder: string): string[] {
  const changed = (path: string): number => statSync(join(folder, path), { throwIfNoEntry: false })?.mtimeMs ?? NaN
  // A sweep writes the manifest last. In a copy or a clone the summary is newer, and the times of files tell nothing.
  if (hasManifest(folder) && changed('summary.csv') > Date.parse(readManifest(folder).created) + timeResolution)
    return []
  const charts = join(folder, 'charts')
  const paths = existsSync(charts) ? readdirSync(charts, { recursive: true, encoding: 'utf8' }) : []
  // Only files in subfolders of `charts`: a sweep redraws those directly in it.
  const figures = paths.map((path) => path.replaceAll('\\', '/')).filter((path) => /\/.*\./.test(path))
  const own = listOf(folder)
  return [...figures.sort().map((path) => `charts/${path}`), ...exportNames].filter(
    (path) => changed(path) < changed('summary.csv') && own.hashesOf(path).length > 0,
  )
}
