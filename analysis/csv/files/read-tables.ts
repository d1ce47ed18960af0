/**
 * Reads the tables of a results folder from disk, with the parsers of the parent folder. `saved-measurements.ts` also
 * writes `measured.csv`, but never over a user's own file of that name.
 * @module
 */
import { AnalysisError } from '../../errors.ts'
import type { RunRecord, StudyDescription } from '../../record.ts'
import type { SummaryRow } from '../../summary.ts'
import { storedText } from '../../stored-text.ts'
import { csvLines } from '../csv-lines.ts'
import { type DistributionRow, parseDistributions } from '../distributions.ts'
import type { TableOwner } from '../factor-table.ts'
import { type MeasuredPoint, parseMeasured } from '../measured.ts'
import { parseRecords } from '../parse-records.ts'
import { type RunRow, runRow } from '../run-row.ts'
import { parseSeries, type SeriesRow } from '../series.ts'
import { parseSummary } from '../summary-text.ts'
import type { TableRow } from '../table.ts'
import { parseTheory, type TheoryRow } from '../theory.ts'

// Each throws an AnalysisError when the file cannot be read, and whatever the parser of its text throws.

/** The lines of a CSV file, the header first. */
export function readLines(path: string): TableRow[] {
  return csvLines(storedText(path), path)
}

/**
 * The runs of a `runs.csv`.
 * @param study Description in the manifest beside the file.
 */
export function readRecords(path: string, study: StudyDescription): RunRecord[] {
  return parseRecords(storedText(path, study), path, study)
}

/**
 * As `readRecords`, for a use that needs runs.
 * @throws AnalysisError also when the file has none.
 */
export function readSomeRecords(path: string, study: StudyDescription): RunRecord[] {
  const runs = readRecords(path, study)
  if (runs.length > 0) return runs
  throw new AnalysisError(`${path} has no runs, only its header. Delete the file and run the study again.`)
}

/** The runs of a `runs.csv` by their factor levels. */
export function readRuns(path: string, study: StudyDescription): RunRow[] {
  return readRecords(path, study).map((record) => runRow(study, record))
}

/** The rows of a `summary.csv`. */
export function readSummary(path: string, owner?: TableOwner): SummaryRow[] {
  return parseSummary(storedText(path, owner?.study), path, owner)
}

/** The samples of a `series.csv`. */
export function readSeries(path: string, owner?: TableOwner): SeriesRow[] {
  return parseSeries(storedText(path), path, owner)
}

/** The rows of a `theory.csv`. */
export function readTheory(path: string, owner?: TableOwner): TheoryRow[] {
  return parseTheory(storedText(path), path, owner)
}

/** The rows of a `distributions.csv`. */
export function readDistributions(path: string, owner?: TableOwner): DistributionRow[] {
  return parseDistributions(storedText(path), path, owner)
}

/** The points of a `measured.csv`. */
export function readMeasured(path: string, owner: TableOwner): MeasuredPoint[] {
  return parseMeasured(storedText(path), path, owner)
}
