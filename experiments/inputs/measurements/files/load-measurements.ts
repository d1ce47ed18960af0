/**
 * Reads measurement files from disk. `matching-paths.ts` expands `*`. `data-texts.ts` unpacks gzip and zip, decodes the
 * text, and rejects files that are too large for memory. Parsing is left to the parent folder.
 * @module
 */
import { statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { combined, readSource, type Source } from '../read-measurements.ts'
import { MeasurementError, type Measurements } from '../measured-load.ts'
import { dataFiles, dataText, type Unpacked } from './data-texts.ts'
import { matchingPaths } from './matching-paths.ts'

/** Locust writes these beside its statistics. */
const withoutMeasurements = /^\s*$|^"?(?:Method"?,"?Name"?,"?Error|Count"?,"?Message"?,"?Traceback)/

/**
 * Reads files of measurements as one set, unpacking gzip and zip.
 * @param paths of files; a `*` in a name stands for any characters
 * @param folder where relative paths start
 * @throws RangeError that says where, what and what to do
 */
export function loadMeasurements(paths: readonly string[], folder = '.'): Measurements {
  const found = paths.flatMap((path) => {
    const files = matchingPaths(path, folder)
    if (files.length === 0) throw new MeasurementError(path, 'there is no such file')
    return files
  })
  const sources: Source[] = []
  const empty: string[] = []
  for (const path of new Set(found)) {
    for (const { member, bytes } of contentOf(path, folder)) {
      const name = member === '' ? path : `${path}/${member}`
      const text = dataText(bytes, (line, problem) => new MeasurementError(`${name}:${line}`, problem))
      if (withoutMeasurements.test(text)) empty.push(name)
      else sources.push(readSource(name, text))
    }
  }
  if (sources.length === 0) throw new MeasurementError(paths.join(', '), 'there are no measurements in it')
  const all = combined(sources)
  return { ...all, notes: [...all.notes, ...empty.map((name) => `${name} has no measurements and is left out.`)] }
}

function contentOf(path: string, folder: string): Unpacked[] {
  const file = resolve(folder, path)
  if (statSync(file).isDirectory())
    throw new MeasurementError(path, `this is a folder; name its files, as in ${join(path, '*.csv')}`)
  try {
    return dataFiles(file)
  } catch (error) {
    throw new MeasurementError(path, `cannot be read: ${(error as Error).message}`)
  }
}
