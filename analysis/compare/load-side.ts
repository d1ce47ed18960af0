import { join } from 'node:path'
import { readSomeRecords } from '../csv/files/read-tables.ts'
import { type Results, resultsOf } from '../manifest.ts'
import type { RunRecord } from '../record.ts'
import type { Side } from './match-points.ts'

/** Finds the observations of the runs of a results folder, by run id. */
export type SketchSource = (folder: string) => ReadonlyMap<string, NonNullable<RunRecord['sketches']>>

/**
 * The runs of a results folder, ready to be compared.
 * @param called How messages and tables call it; default: the folder.
 * @param sketchesOf Gives the observations of its runs by id, which are no columns of `runs.csv`; asked for only when
 *   a metric is a quantile of them.
 * @throws AnalysisError when manifest or runs are missing or broken.
 */
export function loadSide(results: string | Results, called?: string, sketchesOf: SketchSource = () => new Map()): Side {
  const { folder, manifest } = resultsOf(results)
  const [name, { study }] = [called ?? folder, manifest]
  const runs = readSomeRecords(join(folder, 'runs.csv'), study)
  if (study.metrics.every(({ quantile }) => quantile === undefined)) return { name, study, runs }
  const sketches = sketchesOf(folder)
  const withSketches = (run: RunRecord): RunRecord => {
    const found = sketches.get(run.id)
    return found === undefined ? run : { ...run, sketches: found }
  }
  return { name, study, runs: runs.map(withSketches) }
}
