import type { Command } from '../../options/command.ts'
import type { ReproduceCommandOptions } from './reproduce-report.ts'

export function addReproduce(program: Command): void {
  program
    .command('reproduce')
    .argument('<pack|folder>', 'a pack (zip or unpacked), a results folder, or a folder that holds some')
    .description('do a sample of runs again, demand the same bytes, draw all charts again and tell the verdicts')
    .option(
      '--sample <size>',
      'how many runs (without rows: design points) of each study to do again: a share (at least 3) or a number',
      '5%',
    )
    .option('--studies <size>', 'only some of the studies of a folder: a share or a number', '100%')
    .option('--salt <text>', 'another text picks other runs and studies', 'reproduce')
    .option('--json', 'print one JSON array')
    .takes('jobs', 'memory')
    .addHelpText(
      'after',
      '\nEqual means: each row of runs.csv to the byte, each estimate of summary.csv to the last bit, each file of each chart\n' +
        'to the byte. Where there is no runs.csv, whole design points are done again, and their estimates have to be equal.\n' +
        '\nExit codes: 0 all reproduced, 3 something came out otherwise, 1 broken or changed files, 130 interrupted.',
    )
    .examples([
      ['meanwhile reproduce results/published', 'the published studies'],
      ['meanwhile reproduce artifact.zip --sample 100%', 'every run of a pack'],
    ])
    .action(async (target: string, options: ReproduceCommandOptions) => {
      const { reproduceAndReport } = await import('./reproduce-report.ts')
      await reproduceAndReport(target, options)
    })
}
