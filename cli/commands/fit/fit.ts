/**
 * `fit` finds a distribution for a column of measurements, and imports its work only when it is called.
 * `recorded-column.ts` reads the column, `fit-column.ts` reports the fit, and `study-line.ts` words it as a line of a study.
 * @module
 */
import { InvalidArgumentError } from 'commander'
import type { Ends } from '../../../analysis/fit/sample.ts'
import type { Command } from '../../options/command.ts'
import { print, warn } from '../../terminal/terminal.ts'
import { moreNames, outputFile, outputParser } from '../../options/options.ts'
import type { FitCommandOptions } from './fit-column.ts'

export function addFit(program: Command): void {
  program
    .command('fit')
    .argument('<file>', 'table of measurements, access log, or output of k6 or JMeter; may be .gz or .zip')
    .argument('[column]', 'column to fit, such as service times; required if a table has several')
    .description('fit a probability distribution to measured values and print it as a line for a study file')
    .option('--interarrival', 'treat the column as arrival times and fit the interarrival times')
    .option('--unit <unit>', 'unit of the values, such as ms, if the file does not state it')
    .option('--pattern <pattern>', "pattern of a line of your own log, such as '$time $status $latency_ms'")
    .option('--above <value>', 'use only values above this threshold, such as 0')
    .option('--below <value>', 'use only values below this threshold, such as a time-out of 30s')
    .option('--ends <low,high>', 'lower and upper bound of the distribution, such as 0,1 for a fraction', readEnds)
    .option('--chart <file>', 'write a Q-Q plot of the fit to an .svg, .png or .pdf file', readChart)
    .option('--json', 'print the fit as JSON, in base units')
    .examples([
      ['meanwhile fit requests.csv latency', 'fit the column "latency"'],
      ['meanwhile fit requests.csv time --interarrival', 'fit the interarrival times'],
      ['meanwhile fit access.log latency', 'fit the request times of nginx or Apache'],
      ['meanwhile fit requests.csv latency --unit ms --chart qq.svg', 'also write a Q-Q plot'],
    ])
    .action(fit)
}

function readEnds(text: string): Ends {
  const numbers = moreNames(text).map(Number)
  const [low = NaN, high = NaN] = numbers
  if (numbers.length === 2 && low < high && Number.isFinite(high - low)) return [low, high]
  throw new InvalidArgumentError('Expected two numbers in the unit of the column, the lower first, such as 0,1.')
}

const readChart = outputParser((text) => {
  if (/\.(?:svg|png|pdf)$/i.test(text)) return outputFile(text)
  throw new InvalidArgumentError('Expected a file that ends in .svg, .png or .pdf.')
})

async function fit(file: string, column: string | undefined, options: FitCommandOptions): Promise<void> {
  const { fitColumn } = await import('./fit-column.ts')
  const { text, json, warnings } = await fitColumn(file, column, options)
  print(options.json === true ? JSON.stringify(json, null, 2) : text)
  warnings.forEach(warn)
}
