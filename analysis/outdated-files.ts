import { join } from 'node:path'
import { hasManifest, readManifest } from './manifest.ts'
import { type Entry, hashOfFile, isFile } from './own-files.ts'
import { hashOfSummary, isDerived, listOf } from './write-guard.ts'

/**
 * The files in a results folder that were made on request from earlier results, and that a sweep does not make again:
 * exports, and figures that the study does not declare or that have another size or theme.
 * The list of the folder says from which `summary.csv` each file was made.
 * @param among only these are examined
 * @returns paths from the folder, with forward slashes
 */
export function outdatedFiles(folder: string, among?: readonly string[]): string[] {
  if (!hasManifest(folder)) return []
  const { charts, figures = [] } = readManifest(folder).study
  const isRedrawn = (name: string): boolean =>
    [...charts, ...figures].some(({ id }) => name.startsWith(`charts/${id}.`))
  const entries = Map.groupBy(withSummaries(listOf(folder).entries), ({ name }) => name)
  const present = hashOfSummary(folder)
  const isOutdated = (name: string): boolean => {
    const versions = entries.get(name) ?? []
    const hash = hashOfFile(join(folder, name))
    const matching = versions.filter((entry) => entry.hash === hash)
    // A file that has been edited is taken for an edit of its last version.
    return !(matching.length > 0 ? matching : versions.slice(-1)).some(({ summary }) => summary === present)
  }
  return [...entries.keys()]
    .filter((name) => isDerived(name) && !isRedrawn(name) && (among?.includes(name) ?? true))
    .filter((name) => isFile(join(folder, name)) && isOutdated(name))
    .sort()
}

/** An entry that names no summary, as those of release 2.0 do, was made from the last one above it, or else the first. */
function withSummaries(entries: readonly Entry[]): Entry[] {
  let summary = entries.find(({ name }) => name === 'summary.csv')?.hash
  return entries.map((entry) => {
    if (entry.name === 'summary.csv') summary = entry.hash
    return { ...entry, summary: entry.summary ?? summary }
  })
}
