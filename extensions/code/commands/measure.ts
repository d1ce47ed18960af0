/**
 * `measure` (the processor time of a request) and `repeatable` (the same seed twice) are declared in the files of their
 * names, and work in a `*-report.ts`. The other files serve options of the core's commands: see ../../index.ts.
 * @module
 */
import type { Command } from '../../../cli/options/command.ts'
import { wallTime } from '../../../cli/options/executor-options.ts'
import { fraction, outputFile, positiveInteger } from '../../../cli/options/options.ts'
import type { MeasureCommandOptions } from './measure-report.ts'

export function addMeasure(program: Command): void {
  program
    .command('measure')
    .argument('<study>', 'path of a study whose system has a box with your code')
    .description(
      'measure the processor time of your code per request, and print it as "work" and "workPerCall" of each box',
    )
    .takes('set', 'seed')
    .option('--calls <n>', 'requests to measure for each box, after as many to warm it up', positiveInteger, 3000)
    .option(
      '--time-limit <duration>',
      'wall-clock seconds after which each phase of a box ends early: the warm-up, single requests, and the load',
      wallTime('Expected a time above 0, such as 30s or 10min.'),
      60,
    )
    .option(
      '--utilisation <share>',
      'load at which to measure, as a fraction of the capacity estimated from single requests',
      fraction,
      0.7,
    )
    .option('--samples <file>', 'write the processor time of every measured request to a CSV file', outputFile)
    .takes('json')
    .examples([
      ['meanwhile measure checkout.yaml', 'a line for each box of the study'],
      ['meanwhile measure checkout.yaml --samples work.csv', 'also save the time of each request'],
    ])
    .action(async (study: string, options: MeasureCommandOptions) => {
      const { measureAndReport } = await import('./measure-report.ts')
      await measureAndReport(study, options)
    })
}
