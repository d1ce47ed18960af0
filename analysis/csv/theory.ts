import type { PlainValue, StudyDescription } from '../record.ts'
import { type Columns, factorLines, factorText, type TableOwner, unitOfRow } from './factor-table.ts'

/** Value of a closed form between two design points; of a system, at one too. A row of `theory.csv`. */
export interface TheoryRow {
  readonly factors: Readonly<Record<string, PlainValue>>
  readonly metric: string
  readonly value: number
}

/**
 * The content of `theory.csv`: closed forms between the design points, which let charts draw them as smooth curves, with the
 * columns `<factors...>,metric,unit,value`.
 * @throws AnalysisError when a column name would appear twice.
 */
export function theoryText(study: StudyDescription, rows: readonly TheoryRow[]): string {
  const units = new Map(study.metrics.map(({ name, unit }) => [name, unit]))
  const cells: Columns<TheoryRow> = {
    metric: ({ metric }) => metric,
    unit: ({ metric }) => units.get(metric) ?? '',
    value: ({ value }) => value,
  }
  return factorText(study.factors, {}, cells, rows)
}

/**
 * The rows of a text that `theoryText` has made, or that others have written like it, in units of their own.
 * @param file Its name, for messages.
 * @throws AnalysisError naming file and line when the text is cut off or is no such table.
 */
export function parseTheory(text: string, file: string, owner?: TableOwner): TheoryRow[] {
  const otherwise = 'this is not a Meanwhile theory file'
  const lines = factorLines(
    text,
    file,
    { before: [], after: ['metric', 'unit', 'value'], otherwise, isBetweenLevels: true },
    owner,
  )
  return lines.map((line) => ({
    factors: line.factors,
    metric: line.text('metric'),
    value: line.quantity('value', unitOfRow(line, 'metric', owner), line.text('unit')),
  }))
}
