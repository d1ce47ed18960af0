import type { Command } from '../../../cli/options/command.ts'
import { outputFile, outputFolder, positiveInteger } from '../../../cli/options/options.ts'
import type { CalibrateOptions } from './calibrate-study.ts'

export function addCalibrate(program: Command): void {
  program
    .command('calibrate')
    .argument('[study]', 'study file with the unknown parameters (default: clients and one pool of servers)')
    .description('find unknown parameters of a system from a load test or an access log')
    .requiredOption('--measured <file...>', 'results of load tests, access logs, or CSV files with a row for each load')
    .option('--pattern <pattern>', "pattern of a line of your own log, such as '$time $status $latency_ms'")
    .option('--unit <unit>', 'unit of the request times in a log, such as ms, if its format does not fix it')
    .option(
      '--unknown <names...>',
      'parameters to find, such as web.work,database.servers; for a distribution, web.work is its mean and web.work.cv its shape',
    )
    .option('--servers <n>', 'without a study: the number of servers, workers or threads, if known', positiveInteger)
    .option(
      '--vary <name>',
      'which clients or model parameter the measured load applies to, if there are several candidates',
    )
    .option(
      '--set <name=value...>',
      'override parameters of the study, or set the starting value of an unknown parameter',
      [],
    )
    .option('--out <file>', 'write the study with the calibrated values', outputFile)
    .option(
      '--results <folder>',
      'results folder for the chart and the saved runs (default: results/<study>-calibration)',
      outputFolder,
    )
    .option('--no-chart', 'draw no chart')
    .option(
      '--requests <n>',
      'simulated requests per load and setting; more requests give narrower confidence intervals (default: 12000 to 50000)',
      positiveInteger,
    )
    .takes('seed', 'json', 'jobs', 'memory')
    .examples([
      ['meanwhile calibrate shop.yaml --measured test.csv --unknown web.work,db.servers', 'find two unknowns'],
      ['meanwhile calibrate --measured access.log --servers 8 --out shop.yaml', 'make a first study from a log'],
    ])
    .addHelpText('after', 'Exit code 2 if the model does not fit, or if that is undecided; --out is still written.\n')
    .action(async (study: string | undefined, options: CalibrateOptions) => {
      await (await import('./calibrate-study.ts')).calibrateStudy(study, options)
    })
}
