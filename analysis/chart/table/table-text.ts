import { csvText } from '../../csv/csv-text.ts'
import { formulaWarnings, spansOf } from '../formula.ts'
import { latexWarnings } from '../latex.ts'
import { asDeclared } from '../wording.ts'
import { latexTable } from './latex-table.ts'
import { readTable, type TableCell, type TableData } from './read-table.ts'
import { flagSeparator } from '../../csv/summary-text.ts'

/** A table in all its formats. */
export interface TableTexts {
  readonly latex: string
  readonly markdown: string
  readonly csv: string
  readonly caption: string
  readonly warnings: readonly string[]
}

/** A chart of the kind `table` in all its formats. */
export function drawTable(
  ...[study, ...rest]: Parameters<typeof readTable>
): TableTexts & { readonly table: TableData } {
  const table = readTable(study, ...rest)
  return { ...tableTexts(table), csv: csvTable(readTable(asDeclared(study), ...rest)), table }
}

export function tableTexts(table: TableData): TableTexts {
  const { id, title, method, footnotes, xLabels } = table
  const { latex, isTooLarge } = latexTable(table)
  const warnings = [
    ...formulaWarnings(id, [title, ...headings(table), ...xLabels]),
    ...latexWarnings(`Chart "${id}"`, latex),
  ]
  if (isTooLarge)
    warnings.push(
      `Chart "${id}": the table is larger than ${table.size ? `the size ${table.size}` : 'a page'}; show fewer metrics, or fewer levels with "where".`,
    )
  const caption = [title, method, ...footnotes.map(({ mark, text }) => `(${mark}) ${text}`)].join(' ')
  return { latex, markdown: markdownTable(table), csv: csvTable(table), caption, warnings }
}

/** A header of one line. */
export function headings({ xTitle, metrics, seriesTitle, series }: TableData): string[] {
  const levels = series.map((label) => label && `, ${seriesTitle && `${seriesTitle} = `}${label}`)
  return [xTitle, ...metrics.flatMap((metric) => levels.map((level) => metric + level))]
}

/** A row for each estimate, with all its digits. */
function csvTable({ xLabels, metrics, series, cells }: TableData): string {
  const rows = cells.flatMap((line, i) =>
    line.flatMap(({ row, isBest }, j) => {
      const place = [metrics[Math.floor(j / series.length)]!, series[j % series.length]!, xLabels[i]!]
      return row === undefined
        ? []
        : [[...place, row.estimate, row.low, row.high, isBest, row.flags.join(flagSeparator)]]
    }),
  )
  return csvText(['y_title', 'series', 'x', 'y', 'low', 'high', 'best', 'flags'], rows)
}

/** A label with the subscripts and superscripts of HTML, which Markdown has too. */
export function withScriptTags(label: string, escaped: (text: string) => string): string {
  const tags = { _: 'sub', '^': 'sup' }
  return spansOf(label.replaceAll(/\s+/g, ' '))
    .map(({ text, script }) => (script ? `<${tags[script]}>${escaped(text)}</${tags[script]}>` : escaped(text)))
    .join('')
}

function markdownTable(table: TableData): string {
  const text = (label: string): string =>
    withScriptTags(label, (plain) => plain.replaceAll(/[\\`*_[\]<>|~$&#]/g, '\\$&'))
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`
  const cell = ({ value, rest, marks, isBest }: TableCell): string =>
    (isBest ? `**${value}**` : value) + rest + (marks && `<sup>${marks}</sup>`)
  const grid = [
    line(headings(table).map(text)),
    line(headings(table).map((_, j) => (j === 0 ? ':--' : '--:'))),
    ...table.cells.map((cells, i) => line([text(table.xLabels[i]!), ...cells.map(cell)])),
  ]
  const footnotes = table.footnotes.map((note) => `<sup>${note.mark}</sup> ${text(note.text)}`)
  return `${[`**${text(table.title)}**`, grid.join('\n'), text(table.method), ...footnotes].join('\n\n')}\n`
}
