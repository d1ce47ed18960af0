import { existsSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { textOfFile } from '../../../analysis/text-of-file.ts'
import type { Measurements } from '../measured-load.ts'
import { MeasurementError } from '../measurement-error.ts'
import { readMeasurements } from '../read-measurements.ts'
import { distinctLoads } from '../repeated-loads.ts'

/**
 * Reads files of measurements as one set.
 * @param folder where relative paths start
 * @throws RangeError that says where, what and what to do
 */
export function loadMeasurements(paths: readonly string[], folder = '.'): Measurements {
  const all = paths.map((path) => {
    const file = resolve(folder, path)
    if (!existsSync(file)) throw new MeasurementError(path, 'there is no such file')
    const fail = (line: number, problem: string): Error => new MeasurementError(`${path}:${line}`, problem)
    return readMeasurements(path, textOfFile(readFileSync(file), fail))
  })
  return {
    ...all[0]!,
    loads: distinctLoads(all.flatMap(({ loads }) => loads)),
    notes: all.flatMap(({ notes }) => notes),
  }
}
