import type { Command } from '../../../cli/options/command.ts'
import { positiveInteger } from '../../../cli/options/options.ts'
import type { RepeatableOptions } from './repeatable-report.ts'

export function addRepeatable(program: Command): void {
  program
    .command('repeatable')
    .argument('<study>', 'path of a study file, or name of a bundled study')
    .description('check that the same seed gives the same run, and show where your code first differs')
    .option('--points <n>', 'number of design points to check, spread evenly over the study', positiveInteger, 2)
    .takes('set', 'seed', 'horizon')
    .examples([
      ['meanwhile repeatable shop.yaml', 'check the first and the last design point'],
      ['meanwhile repeatable shop.yaml --points 10 --horizon 30s', 'more design points, with shorter runs'],
    ])
    .addHelpText(
      'after',
      'The first replication of each design point runs twice in one process, and once in a fresh process with another\n' +
        'time zone and locale. Exit codes: 0 all the same, 2 the same but a run fails, 3 some differ.\n',
    )
    .action(async (study: string, options: RepeatableOptions) => {
      const { checkAndReport } = await import('./repeatable-report.ts')
      await checkAndReport(study, options)
    })
}
