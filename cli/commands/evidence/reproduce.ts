/**
 * Commands that show whether results can be reproduced: `why` (which saved runs are out of date), `rerun` (one run
 * against its row), `pack` (an archive for others) and `reproduce` (a sample of the
 * runs, and the charts).
 * Each is declared in the file of its name. A `*-report.ts` beside it does the work, and is loaded on demand.
 * @module
 */
import type { Command } from '../../options/command.ts'
import { isPaper, resultsFolder } from '../results/open-results.ts'
import type { ReproduceCommandOptions } from './reproduce-report.ts'

export function addReproduce(program: Command): void {
  program
    .command('reproduce')
    .argument('<pack|folder>', 'pack (zip or unpacked), results folder, paper, or folder that contains results folders')
    .description('verify results: repeat a sample of the runs, redraw the charts and compare them byte for byte')
    .option(
      '--sample <size>',
      'runs to repeat per study, as a count or a percentage (at least 3 runs); without runs.csv, whole design points are sampled',
      '5%',
    )
    .option('--studies <size>', 'how many of the studies in a folder to verify: a percentage or a count', '100%')
    .option('--salt <text>', 'seed for choosing the sample of runs and studies', 'reproduce')
    .option('--json', 'print the verdicts as a JSON array')
    .takes('jobs', 'memory')
    .addHelpText(
      'after',
      '\nRows of runs.csv and chart files must match byte for byte, and estimates in summary.csv bit for bit.\n' +
        'Charts of another version may be drawn differently, but their CSV files must have the same values.\n' +
        'If there is no runs.csv, whole design points are repeated and their estimates must match.\n' +
        'The code in a pack runs only after consent: at a terminal, or with --trust. Variables that the pack lacks come from\n' +
        'the environment, and files from the current folder.\n\n' +
        'Exit codes: 0 all reproduced, 3 something differs, 1 corrupt or modified files, 130 interrupted.',
    )
    .examples([
      ['meanwhile reproduce results/published', 'verify the published studies'],
      ['meanwhile reproduce artifact.zip --sample 100%', 'verify every run of a pack'],
    ])
    .action(async (target: string, options: ReproduceCommandOptions) => {
      const { reproduceAndReport } = await import('./reproduce-report.ts')
      await reproduceAndReport((await isPaper(target)) ? target : await resultsFolder(target), options)
    })
}
