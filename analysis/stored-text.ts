/** Reads the files of a results folder. Those of an earlier release pass through the migration in `upgrade/`. */
import { existsSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { writeWholeFile } from './atomic-file.ts'
import { AnalysisError, fileError } from './errors.ts'
import { readManifest, writeManifest } from './manifest.ts'
import type { StudyDescription } from './record.ts'
import { textOfFile } from './text-of-file.ts'
import { needsUpgrade, upgradedFiles, upgradedText } from './upgrade/folder.ts'
import { refuseNamedOutput } from './write-guard.ts'

export { needsUpgrade }

/**
 * @param study that of a table
 * @throws AnalysisError when the file cannot be read
 */
export function storedText(path: string, study?: Partial<StudyDescription>): string {
  let bytes: Buffer
  try {
    refuseNamedOutput(path)
    bytes = readFileSync(path)
  } catch (cause) {
    throw fileError(`Cannot read ${path}`, cause)
  }
  const text = textOfFile(bytes, (line, problem) => new AnalysisError(`${path}, line ${line}: ${problem}.`))
  return upgradedText(dirname(path), basename(path), text, study)
}

/** Stores the tables and the manifest of a folder as they are read. To be called before only some of them are replaced. */
export function storeAsRead(folder: string): void {
  if (!needsUpgrade(folder)) return
  const manifest = readManifest(folder)
  const paths = upgradedFiles.map((name) => join(folder, name)).filter(existsSync)
  const texts = paths.map((path) => storedText(path))
  for (const [i, path] of paths.entries()) writeWholeFile(path, texts[i]!)
  writeManifest(folder, manifest)
}
