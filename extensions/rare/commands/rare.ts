/**
 * This file declares `rare`. `rare-run.ts` does its work and is imported when it is called; `rare-report.ts` words the answers.
 * @module
 */
import { Option } from 'commander'
import type { Command } from '../../../cli/options/command.ts'
import { wallTime } from '../../../cli/options/executor-options.ts'
import { fraction, positiveInteger } from '../../../cli/options/options.ts'
import type { RareCommand } from './rare-run.ts'

export function addRare(program: Command): void {
  program
    .command('rare')
    .argument('<model>', 'model or bundled study by name, or path of a study or model file')
    .description('estimate how likely a rare event is, such as an overflow or the loss of all replicas')
    .option(
      '--level <expression>',
      "the quantity that has to reach the target, such as 'queue.length' or 'web.inside + db.inside'",
    )
    .option('--to <value>', 'the target: a number such as 30 or 2s, or an expression of parameters')
    .option('--list', 'list the quantities that --level accepts for this model')
    .option(
      '--from <value>',
      'value at which an excursion begins and ends (default: the value at rest, or a typical value)',
    )
    .option('--period <duration>', 'ask for the probability within this simulated time, such as 10min or 1y')
    .option('--before <condition>', "ask for the probability before a condition becomes true, such as 'db.inside == 0'")
    .option('--warm-up <duration>', 'simulated time before a path begins; 0 starts from the initial state')
    .addOption(
      new Option('--method <name>', 'splitting method (default: fixed-effort)').choices(['fixed-effort', 'adaptive']),
    )
    .option(
      '--levels <values>',
      'intermediate levels for fixed effort, such as 5,10,20 (default: a pilot chooses them)',
      // PowerShell turns the commas between numbers into spaces. Any other space is part of an expression.
      (text) => text.split(/^-?[\d.]\S*( -?[\d.]\S*)+$/.test(text) && !text.includes(',') ? ' ' : ','),
    )
    .option('--no-biasing', 'do not use importance sampling for a step between two levels that is rare in itself')
    .option('--effort <n>', 'number of paths at each level of one replication', positiveInteger)
    .option(
      '--replications <n>',
      'number of independent replications; with --precision, the minimum number',
      positiveInteger,
    )
    .option('--precision <fraction>', 'add replications until the interval is this narrow, such as 10%', fraction)
    .option(
      '--budget <duration>',
      'wall-clock time limit; without --precision or --replications, all of it is used',
      wallTime('Expected a duration, such as 10min or 90s.'),
    )
    .option('--max-events <n>', 'maximum number of events in one path', positiveInteger)
    .option('--bundled', 'use the bundled study if a model has the same name')
    .takes('set', 'seed', 'json', 'out', 'fresh', 'jobs')
    .examples([
      ['meanwhile rare queueing/mmc --level servers.inside --to 40', 'how often the system holds 40 customers'],
      ['meanwhile rare queueing/machine-repair --list', 'the quantities that --level accepts'],
      ['meanwhile rare shop.yaml --level database.inside --to 200 --period 1y', 'the risk in a year'],
    ])
    .addHelpText(
      'after',
      'Without --period or --before, the answer is the probability that the level reaches the target before it is back where it\n' +
        'started (one excursion), and the mean time between episodes: excursions that reach it. An interrupted command resumes.\n',
    )
    .action(async (name: string, options: RareCommand) => (await import('./rare-run.ts')).rare(name, options))
}
