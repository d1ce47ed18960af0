import { Option } from 'commander'
import { outputFile, outputFolder } from '../../options/options.ts'
import type { Command } from '../../options/command.ts'
import type { CompareCommandOptions } from './compare-report.ts'

const oneSided = { oneSided: true }

export function addCompare(program: Command): void {
  program
    .command('compare')
    .argument(
      '<a>',
      'baseline: a results folder or its study, or with --study a git revision ("." is the working tree)',
    )
    .argument('[b]', 'results folder or git revision to compare with the baseline')
    .description('test whether results differ between two versions: IDENTICAL, EQUIVALENT, CHANGED or INCONCLUSIVE')
    .option(
      '--study <study>',
      'study file or bundled study to run at each revision of the git repository that holds it',
    )
    .takes('set', 'seed', 'replications', 'warmUp', 'horizon')
    .option('--within <margin...>', 'largest difference that counts as equivalent: 2%, meanWait=5%, lost=0.001', [])
    .option(
      '--ignore <parameter...>',
      'factors whose levels may differ between the two sides; fixed parameters always may',
      [],
    )
    .option('--metric <name...>', 'compare only these metrics')
    .option('--one-sided', 'fail only if a metric gets worse: NO-WORSE, WORSE or INCONCLUSIVE')
    .addOption(
      new Option('--smallest <metric...>', 'metrics for which smaller is better; implies --one-sided').implies(
        oneSided,
      ),
    )
    .addOption(
      new Option('--largest <metric...>', 'metrics for which larger is better; implies --one-sided').implies(oneSided),
    )
    .option('--all', 'also list metrics that are identical')
    .takes('json')
    .option('--csv-file <file>', 'also write the comparison as CSV, one row per metric and design point', outputFile)
    .option(
      '--out <folder>',
      'folder for the results of the git revisions (default: results/compare/<study>)',
      outputFolder,
    )
    .takes('jobs')
    .addHelpText(
      'after',
      '\nWithout b, results are compared with their previous tables, and a git revision is compared with the working tree.\n\n' +
        'Verdicts, for each metric at each design point:\n' +
        '  IDENTICAL     bit-for-bit equal in every replication\n' +
        '  EQUIVALENT    the difference is within the margin, by default 2 % of the mean (two one-sided t-tests at 5 %)\n' +
        '  CHANGED       the difference is significant at a family-wise error rate of 5 % (t-test, Holm correction);\n' +
        '                shown with its 95 % confidence interval\n' +
        '  INCONCLUSIVE  neither; shown with the number of replications probably needed\n' +
        'With --one-sided, the tests are one-sided for each metric that has a better direction:\n' +
        '  NO-WORSE      better, or worse by less than the margin (exit code 0)\n' +
        '  WORSE         significantly worse (exit code 3)\n' +
        '--one-sided judges the metrics that --metric or the study names, or else the client metrics, and only shows the rest.\n' +
        'If a named metric has changed and neither smaller nor larger is better, its verdict is INCONCLUSIVE.\n' +
        'For a fraction p, the margin applies to the smaller of p and 1 - p: 5 % of a success rate of 99 % is 0.05 points.\n' +
        'Runs with equal seeds are compared in pairs, which detects much smaller changes. Percentiles are pooled over all\n' +
        'replications, as in summary.csv, using journal.ndjson. Without that file, the means of the per-run percentiles are\n' +
        'compared, and the output says so.\n\n' +
        'Exit codes: 0 all identical or equivalent, 3 something changed, 4 inconclusive (or only one side has some points,\n' +
        'parameters or metrics), 1 the two cannot be compared.',
    )
    .examples([
      ['meanwhile compare shop.yaml', 'the results before and after the last change'],
      ['meanwhile compare results/old results/new --within 5%', 'two results folders'],
      ['meanwhile compare HEAD . --study shop.yaml', 'the effect of uncommitted changes'],
      ['meanwhile compare main . --study shop.yaml --one-sided', 'a gate for a pull request'],
    ])
    .action(async (a: string, b: string | undefined, options: CompareCommandOptions) => {
      const { compareAndReport } = await import('./compare-report.ts')
      await compareAndReport(a, b, options)
    })
}
