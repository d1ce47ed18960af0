import type { SketchSource } from '../../../analysis/compare/load-side.ts'
import type { RunRecord } from '../../../analysis/record.ts'
import { decodeRecord } from '../../../experiments/run/store/journal-file.ts'
import { Journal } from '../../../experiments/run/store/journal.ts'

/** The observations that the journals of a results folder keep of its runs; none where only the tables were copied. */
export const savedSketches: SketchSource = (folder) => {
  const found = new Map<string, NonNullable<RunRecord['sketches']>>()
  for (const entry of Journal.entries(folder)) {
    if (entry.kind !== 'run' || !entry.ok) continue
    const { id, sketches } = decodeRecord(entry.bytes)
    if (sketches === undefined) continue
    // The tables of the folder may have been written when ids were made otherwise.
    for (const name of [id, entry.id]) found.set(name, sketches)
  }
  return found
}
