import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { Option } from 'commander'
import { outputFile } from '../../options/options.ts'
import { writeWholeFile } from '../../../analysis/atomic-file.ts'
import { refuseOtherExport } from '../../../analysis/write-guard.ts'
import type { Command } from '../../options/command.ts'
import { note } from '../../terminal/terminal.ts'
import { openResults } from './open-results.ts'
import type { Results } from '../../../analysis/manifest.ts'

interface ExportOptions {
  long?: boolean
  dat?: boolean
  parquet?: boolean
  requests?: boolean
  observations?: boolean
  out?: string
}

export function addExport(program: Command): void {
  const ofRuns = ['long', 'dat', 'parquet']
  const long = 'write long-format CSV, one row per run and metric: factors, metric, unit, value'
  program
    .command('export')
    .argument('<results>', 'results folder, or the study whose results are in results/<study>')
    .description('export the runs of a results folder as long-format CSV, gnuplot data or Parquet, or their requests')
    .addOption(new Option('--long', long).conflicts(['dat', 'parquet']))
    .addOption(new Option('--dat', "write space-separated columns, gnuplot's default format").conflicts('parquet'))
    .option('--parquet', 'write a Parquet file (needs the package @duckdb/node-api)')
    .addOption(new Option('--requests', 'repeat the runs, and write CSV with one row per request').conflicts(ofRuns))
    .addOption(
      new Option('--observations', 'repeat the runs, and write CSV with every recorded value').conflicts(ofRuns),
    )
    .option(
      '--out <file>',
      'file to write (default: in the results folder, named by format: long.csv; runs.dat, summary.dat and any levels.dat; runs.parquet; requests.csv; observations.csv)',
      outputFile,
    )
    .addHelpText(
      'after',
      '\nestimates.csv and runs.csv can be read directly with pandas.read_csv, R\'s read.csv, or gnuplot after\n"set datafile separator comma".',
    )
    .examples([
      ['meanwhile export results/queueing/mmc --long', 'results/queueing/mmc/long.csv'],
      [
        'meanwhile export results/threads/thread-pool --requests',
        'requests.csv, with the factors in the first columns',
      ],
      ['meanwhile export results/queueing/mmc --dat', 'runs.dat and summary.dat'],
      ['meanwhile export results/queueing/mmc --parquet --out /tmp/mmc.parquet', ''],
    ])
    .action(exportRuns)
}

async function exportRuns(given: string, options: ExportOptions): Promise<void> {
  const results = await openResults(given)
  const { folder } = results
  const { study } = results.manifest
  if (options.out !== undefined) refuseOtherExport(options.out, folder)
  if (options.requests ?? options.observations) {
    await exportRows(results, options)
  } else if (options.parquet === true) {
    const { writeParquet } = await import('../../../analysis/query/query.ts')
    const file = options.out ?? outputFile(join(folder, 'runs.parquet'))
    await writeParquet(file, 'SELECT * EXCLUDE (folder) FROM runs', [results])
    note(`Written: ${file}`)
  } else if (options.dat === true) {
    await writeDat(folder, options.out)
  } else if (options.long === true) {
    const { readRecords } = await import('../../../analysis/csv/files/read-tables.ts')
    const { longText } = await import('../../../analysis/csv/runs-text.ts')
    const file = options.out ?? outputFile(join(folder, 'long.csv'))
    writeWholeFile(file, longText(study, readRecords(join(folder, 'runs.csv'), study)))
    note(`Written: ${file}`)
  } else {
    throw new Error('Choose a format: --long, --dat, --parquet, --requests or --observations. runs.csv already exists.')
  }
}

async function exportRows(results: Results, { requests, observations, out }: ExportOptions): Promise<void> {
  if (out !== undefined && requests && observations)
    throw new Error('--out names one file, and --requests with --observations writes two. Export them one at a time.')
  const pathOf = (name: string): string => out ?? outputFile(join(results.folder, name))
  const { runsOfResults } = await import('../../../experiments/run/rows/files/write-rows.ts')
  const { saveRows } = await import('../run/row-files.ts')
  const { runs, total } = await runsOfResults(results)
  await saveRows(runs, total, {
    requests: requests ? pathOf('requests.csv') : undefined,
    observations: observations ? pathOf('observations.csv') : undefined,
  })
}

/** The runs, the summary and any levels; with a file name of the user's only the runs. */
async function writeDat(folder: string, out: string | undefined): Promise<void> {
  const { readLines } = await import('../../../analysis/csv/files/read-tables.ts')
  const { columnsText } = await import('../../../analysis/csv/columns-text.ts')
  const levels = existsSync(join(folder, 'levels.csv')) ? ['levels'] : []
  for (const name of out === undefined ? ['runs', 'summary', ...levels] : ['runs']) {
    const file = out ?? outputFile(join(folder, `${name}.dat`))
    writeWholeFile(file, columnsText(readLines(join(folder, `${name}.csv`))))
    note(`Written: ${file}`)
  }
}
