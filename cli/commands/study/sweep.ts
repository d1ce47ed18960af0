/**
 * The commands that work on a whole study: `sweep`, `extend`, `merge`, `worker`, `best`, `lint` and `quickstart`, each
 * declared in the file of its name. `sweep-report.ts` runs a sweep and prints its outcome; `--plan`, `--watch` and
 * `--real` lead to `sweep-plan.ts`, `watch.ts` and `real-sweep.ts`. `best --minimise` leads to `cheapest.ts`. These are
 * imported only when they are needed. The sweep itself is in `experiments/run/sweep/`.
 * @module
 */
import { Option } from 'commander'
import type { Command } from '../../options/command.ts'
import { addExecutorOptions, type ExecutorChoice, wallTime } from '../../options/executor-options.ts'
import { overridesOf, type SettingOptions } from '../../options/options.ts'
import { print } from '../../terminal/terminal.ts'
import { withTypeCheck } from '../../terminal/type-check.ts'

interface SweepCommandOptions extends ExecutorChoice, SettingOptions {
  plan?: boolean
  pilot: boolean
  watch?: boolean
  real?: boolean
  replications?: number
  budget?: number
  allocation?: string
}

export function addSweep(program: Command): void {
  addExecutorOptions(program.command('sweep'))
    .argument('<study>', 'path of a study file (.yaml, .mjs, .ts), or name of a bundled study')
    .description('run a study (a parameter sweep) and write CSV files and charts; resumes if it was interrupted')
    .option(
      '--set <name=value...>',
      'override parameters, as if listed under "fix" in the study file; recorded with the results',
      [],
    )
    .takes('seed', 'replications', 'warmUp', 'horizon', 'out', 'jobs')
    .option('--plan', 'dry run: show the planned runs, the estimated time and lint findings')
    .option('--no-pilot', 'with --plan: skip the pilot runs that estimate the time (up to 5 s)')
    .option('--watch', 'rerun whenever the study file, its code or a model in your project changes')
    .addOption(
      new Option(
        '--real',
        'run your code in real time, one run after the other, and compare it with the simulation',
      ).conflicts(['executor', 'shard', 'sameCode', 'timeLimit', 'budget', 'allocation', 'watch']),
    )
    .takes('fresh')
    .addOption(
      new Option(
        '--budget <duration>',
        'wall-clock time budget; extra replications go to the design points with the widest confidence intervals',
      )
        .argParser(wallTime('Expected a duration, such as 10min or 90s.'))
        .conflicts('allocation'),
    )
    .option(
      '--allocation <file>',
      'repeat an earlier --budget sweep, with the replication counts in its allocation.json',
    )
    .takes('eventList', 'memory')
    .examples([
      ['meanwhile sweep queueing/mmc --plan', 'show the planned and the saved runs'],
      ['meanwhile sweep queueing/mmc', 'results/queueing/mmc: CSV, summary, manifest, charts'],
      ['meanwhile sweep my-study.yaml --budget 10min', 'the most precise results possible in ten minutes'],
      ['meanwhile sweep my-study.yaml --set servers=3 --out results/three', 'override a parameter'],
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
  const { loadWholeStudy } = await import('../../../experiments/study/files/load-study.ts')
  const { withSpending } = await import('../../../experiments/run/precision/files/allocation.ts')
  // With --real, --replications applies only to the real runs; the simulated ones keep the number in the study.
  const overrides = overridesOf(options.real === true ? { ...options, replications: undefined } : options)
  const read = new Set<string>()
  const study = withSpending(await loadWholeStudy(name, overrides, read), options)
  if (options.real === true) {
    if ('variants' in study)
      throw new Error(`--real measures one design, and ${name} has variants. Choose one with --set variant=NAME.`)
    return await (await import('./real-sweep.ts')).sweepForReal(study, options)
  }
  const out = options.out ?? (await import('./own-folder.ts')).ownFolder(study)
  if (options.plan === true) {
    const { describePlan } = await import('./sweep-plan.ts')
    if (!('variants' in study)) return print(await describePlan(study, out, options))
    for (const one of study.variants)
      print(`Variant ${one.name}\n${await describePlan(one.study, `${out}/${one.folder}`, options)}\n`)
    return
  }
  const { runSweep, reportSweep } = await import('./sweep-report.ts')
  await withTypeCheck(name, read, async () => reportSweep(await runSweep(study, out, options), study))
}
