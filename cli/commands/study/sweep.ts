import { Option } from 'commander'
import type { Command } from '../../options/command.ts'
import { assignments } from '../../options/assignments.ts'
import { addExecutorOptions, type ExecutorChoice, wallTime } from '../../options/executor-options.ts'
import { print } from '../../terminal/terminal.ts'

interface SweepCommandOptions extends ExecutorChoice {
  plan?: boolean
  pilot: boolean
  watch?: boolean
  budget?: number
  allocation?: string
  set: string[]
}

export function addSweep(program: Command): void {
  addExecutorOptions(program.command('sweep'))
    .argument('<study>', 'path of a study file (.yaml, .mjs, .ts), or name of a bundled study')
    .description('run a study; the same command again goes on where it was stopped')
    .option(
      '--set <name=value...>',
      'parameters that differ from the study file, as if they stood under its "fix"; kept with the results',
      [],
    )
    .takes('out', 'jobs')
    .option('--plan', 'only show what would be run, what it would cost, and what lint finds')
    .option('--no-pilot', 'with --plan: do not time a few runs (which takes up to 5 s)')
    .option('--watch', 'do it again whenever the study or a model of your project changes')
    .takes('fresh')
    .addOption(
      new Option('--budget <duration>', 'spend about this time, on the design points that are least certain')
        .argParser(wallTime('Expected a duration, such as 10min or 90s.'))
        .conflicts('allocation'),
    )
    .option('--allocation <file>', 'as many replications of each design point as an earlier sweep with a budget made')
    .takes('eventList', 'memory')
    .examples([
      ['meanwhile sweep queueing/mmc --plan', 'what it would run, and what is there already'],
      ['meanwhile sweep queueing/mmc', 'results/queueing/mmc: CSV, summary, manifest, charts'],
      ['meanwhile sweep my-study.yaml --budget 10min', 'the best figure that ten minutes can buy'],
      ['meanwhile sweep my-study.yaml --set servers=3 --out results/three', 'with another value of a parameter'],
      ['meanwhile sweep my-study.yaml --out /tmp/mine --jobs 1', 'your own study, one core'],
    ])
    .action(sweepStudy)
}

async function sweepStudy(name: string, options: SweepCommandOptions): Promise<void> {
  if (options.watch === true) {
    const { repeatOnChange } = await import('./watch.ts')
    const words = process.argv.slice(2).filter((word) => word !== '--watch')
    return await repeatOnChange(name, words)
  }
  const { loadStudy } = await import('../../../experiments/study/files/load-study.ts')
  const { withSpending } = await import('../../../experiments/precision/files/allocation.ts')
  const study = withSpending(await loadStudy(name, assignments(options.set)), options)
  const out = options.out ?? (await import('./own-folder.ts')).ownFolder(study)
  if (options.plan === true) {
    const { describePlan } = await import('./sweep-plan.ts')
    print(await describePlan(study, out, options))
    return
  }
  const { runSweep, reportSweep } = await import('./sweep-report.ts')
  reportSweep(await runSweep(study, out, options), study)
}
