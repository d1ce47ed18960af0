import { type Fit, fitLaws } from '../../../analysis/fit/fit-laws.ts'
import { parseLaw, Simulation } from '../../../engine/index.ts'
import { formatQuantity, roundedQuantity } from '../../../models/contract/values/quantity.ts'
import { doubtText } from './doubt-text.ts'
import { comparison, type FittedColumn, ranking, verdictText } from './fit-report.ts'
import { lawText } from './law-text.ts'
import { loadColumn } from './load-column.ts'
import { drawQuantiles } from './quantile-file.ts'
import { type ColumnOptions, type RecordedColumn, recordedColumn } from './recorded-column.ts'
import { fromFile, lawLine, recordedArrivals, studyLine } from './study-line.ts'

export interface FitCommandOptions extends ColumnOptions {
  readonly chart?: string
  readonly json?: boolean
}

export async function fitColumn(
  file: string,
  name: string | undefined,
  options: FitCommandOptions,
): Promise<FittedColumn> {
  const { interarrival = false, unit, ends, above, below } = options
  const isPlain = !interarrival && [unit, ends, above, below].every((given) => given === undefined)
  const load = isPlain ? loadColumn(file, name) : undefined
  if (load !== undefined) return load
  const column = recordedColumn(file, name, options)
  const { values, least, most, shown, warnings } = column
  const head = `${column.name}: ${values.length} values from ${shown(least)} to ${shown(most)}`
  if (least === most) {
    const { place } = column
    const line = place.areArrivals ? recordedArrivals(place) : lawLine(formatQuantity(least, column.unit), place)
    const advice = place.areArrivals
      ? ' Evenly spaced rows may be intervals: if so, fit the column with the number of arrivals per interval.'
      : ''
    return {
      text: `${head}\n\n  ${line}\n\nAll values are equal.${advice}`,
      json: { line, values: values.length },
      warnings,
    }
  }
  const stream = new Simulation({ seed: 'fit' }).stream('samples')
  const fit = fitLaws(values, {
    ...column,
    make(family, law) {
      const { mean, variance, sample } = parseLaw(`${family}(${law.join(', ')})`, Number)
      return { mean, variance, draw: () => sample(stream) }
    },
  })
  return described(head, column, fit, options.chart)
}

/** Negative times make a study fail, whether sampled from a distribution or from the file. */
function warningOfNegative({ unit, values }: RecordedColumn, { sample }: Fit, readsFile: boolean): string[] {
  const count = values.filter((value) => value < 0).length
  if (count === 0 || !['s', '1'].includes(unit) || !(readsFile || sample.values[0]! < 0)) return []
  const remedy = readsFile ? 'remove their rows' : 'exclude them with --above 0'
  return [
    `${count} of ${values.length} values ${count === 1 ? 'is' : 'are'} negative, which is invalid for a time: ${remedy}, or the study will fail.`,
  ]
}

async function described(
  head: string,
  column: RecordedColumn,
  fit: Fit,
  chart: string | undefined,
): Promise<FittedColumn> {
  const { name, place, unit, shown, warnings } = column
  const laws = fit.candidates.map((candidate) => lawText(candidate, fit.sample, unit))
  const [law = ''] = laws
  const line = studyLine(fit, law, formatQuantity(Number((1 / fit.sample.mean).toPrecision(4)), '1/s'), place)
  const parts = [head, `  ${line}`, verdictText(fit), comparison(fit, shown), ranking(fit, laws)]
  if (chart !== undefined) {
    await drawQuantiles(chart, { name, law, unit: unit === '1' ? '' : unit, fit })
    parts.push(`Q-Q plot: ${chart}`)
  }
  const { verdict, chance, doubts } = fit
  const json = {
    line,
    values: column.values.length,
    unit,
    verdict,
    chance,
    laws: fit.candidates.map(({ family, law, andersonDarling, kolmogorovSmirnov, criterion }, i) => ({
      law: laws[i],
      name: family.name,
      arguments: law,
      andersonDarling,
      kolmogorovSmirnov,
      bic: criterion,
    })),
    doubts,
  }
  const asRecorded = fromFile('trace', place)
  const without = (value: number): string =>
    `--${value > fit.sample.mean ? 'below' : 'above'} ${roundedQuantity(value, unit, 12)}`
  return {
    text: parts.join('\n\n'),
    json,
    warnings: [
      ...warnings,
      ...warningOfNegative(column, fit, line.includes(place.file)),
      ...(column.leftOut > 0 && line.includes(place.file)
        ? [`The study reads all of ${place.file}, including the values excluded here.`]
        : []),
      ...doubts.map((doubt) => doubtText(doubt, shown, without, asRecorded)),
    ],
  }
}
