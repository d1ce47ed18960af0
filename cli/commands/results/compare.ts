import { outputFile, outputFolder } from '../../options/options.ts'
import type { Command } from '../../options/command.ts'
import type { CompareCommandOptions } from './compare-report.ts'
import { resultsFolder } from './open-results.ts'

export function addCompare(program: Command): void {
  program
    .command('compare')
    .argument(
      '<a>',
      'baseline: a results folder or its study, or with --study a git revision ("." is the working tree)',
    )
    .argument('<b>', 'results folder or git revision to compare with the baseline')
    .description('test whether results differ between two versions: IDENTICAL, EQUIVALENT, CHANGED or INCONCLUSIVE')
    .option('--study <study>', 'study file or bundled study to run on each git revision, with the same seeds')
    .takes('set', 'seed', 'replications', 'warmUp', 'horizon')
    .option('--within <margin...>', 'largest difference that counts as equivalent: 2%, meanWait=5%, lost=0.001', [])
    .formerly('--margin <margin...>')
    .option('--ignore <parameter...>', 'parameters that are allowed to differ between the two sets of results', [])
    .option('--all', 'also list metrics that are identical')
    .takes('json')
    .option('--csv-file <file>', 'also write the comparison as CSV, one row per metric and design point', outputFile)
    .formerly('--csv <file>')
    .option(
      '--out <folder>',
      'folder for the results of the git revisions (default: results/compare/<study>)',
      outputFolder,
    )
    .takes('jobs')
    .addHelpText(
      'after',
      '\nVerdicts, for each metric at each design point:\n' +
        '  IDENTICAL     bit-for-bit equal in every replication\n' +
        '  EQUIVALENT    the difference is within the margin, by default 2 % of the mean (two one-sided t-tests at 5 %)\n' +
        '  CHANGED       the difference is significant at a family-wise error rate of 5 % (t-test, Holm correction);\n' +
        '                shown with its 95 % confidence interval\n' +
        '  INCONCLUSIVE  neither; shown with the number of replications probably needed\n' +
        'Runs with equal seeds are compared in pairs, which detects much smaller changes. Percentiles are pooled over all\n' +
        'replications, as in summary.csv, using journal.ndjson. Without that file, the means of the per-run percentiles are\n' +
        'compared, and the output says so.\n\n' +
        'Exit codes: 0 all identical or equivalent, 3 something changed, 4 inconclusive (or only one side has some points,\n' +
        'parameters or metrics), 1 the two cannot be compared.',
    )
    .examples([
      ['meanwhile compare results/old results/new', 'two results folders'],
      ['meanwhile compare main . --study queueing/mmc', 'the effect of uncommitted changes'],
      ['meanwhile compare results/fifo results/lifo --ignore discipline --within 5%', 'two settings'],
    ])
    .action(async (a: string, b: string, options: CompareCommandOptions) => {
      // With --study, a side is a revision, whatever it looks like.
      const side = async (given: string): Promise<string> =>
        options.study === undefined ? resultsFolder(given) : given
      const { compareAndReport } = await import('./compare-report.ts')
      await compareAndReport(await side(a), await side(b), options)
    })
}
