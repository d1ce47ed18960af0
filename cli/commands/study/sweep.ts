/**
 * The commands that work on a whole study: `sweep`, `extend`, `merge`, `worker`, `best`, `lint` and `quickstart`, each
 * declared in the file of its name. `run-sweep.ts` runs a sweep, and `sweep-report.ts` prints its outcome.
 * `--plan` and `--watch` lead to `sweep-plan.ts` and `watch.ts`, and a paper to `sweep-paper.ts`. `--real` and
 * `best --minimise` lead to extensions. These are imported only when they are needed.
 * The sweep itself is in `experiments/run/sweep/`.
 * @module
 */
import { dirname } from 'node:path'
import { Option } from 'commander'
import type { Command } from '../../options/command.ts'
import { addExecutorOptions, type ExecutorChoice, wallTime } from '../../options/executor-options.ts'
import { moreNames, overridesOf, type SettingOptions } from '../../options/options.ts'
import { withTypeCheck } from '../../terminal/type-check.ts'
import { FilesImported } from '../../../experiments/inputs/user-model/files-imported.ts'
import { saveStudy } from '../../../experiments/study/files/saved-study.ts'
import type { VariedStudy } from '../../../experiments/study/files/varied-study.ts'
import type { ResolvedStudy } from '../../../experiments/study/resolved.ts'
import { assignments } from '../../options/assignments.ts'
import { pointingToVary } from '../../options/several-levels.ts'
import { isPaper } from '../results/open-results.ts'
import { extensions } from '../../../extensions/index.ts'

interface SweepCommandOptions extends ExecutorChoice, Omit<SettingOptions, 'vary'> {
  vary: string[]
  metric?: string[]
  plan?: boolean
  pilot: boolean
  watch?: boolean
  real?: boolean
  replications?: number
  budget?: number
  allocation?: string
  /** For the manifest, in place of the command line. */
  command?: string
  /** The folder of the paper that the study is swept for. */
  paper?: string
}

export function addSweep(program: Command): void {
  addExecutorOptions(program.command('sweep'))
    .argument(
      '<study>',
      'path of a study file (.yaml, .mjs, .ts) or of a paper file, name of a bundled study, or with --vary a model',
    )
    .description('run a study (a parameter sweep) and write CSV files and charts; resumes if it was interrupted')
    .addOption(
      new Option(
        '--vary <name=levels...>',
        "sweep a parameter, such as threads=1,2,4 or 'timeout=20ms..200ms step 20ms'",
      )
        .default([])
        .conflicts('watch'),
    )
    .addOption(
      new Option('--metric <metric...>', 'record and draw only these metrics, such as p95Latency')
        .argParser(moreNames)
        .conflicts('watch'),
    )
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
        'run your code in real time, one run at a time, and compare it with the simulation',
      ).conflicts(['executor', 'shard', 'sameCode', 'timeLimit', 'budget', 'allocation', 'watch', 'vary', 'metric']),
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
      ['meanwhile sweep threads/thread-pool --vary threads=1,2,4,8', 'a table, charts and their study.yaml'],
      ['meanwhile sweep queueing/mmc --plan', 'show the planned and the saved runs'],
      ['meanwhile sweep queueing/mmc', 'results/queueing/mmc: CSV, summary, manifest, charts'],
      ['meanwhile sweep my-study.yaml --budget 10min', 'the most precise results possible in ten minutes'],
      ['meanwhile sweep my-study.yaml --set servers=3 --out results/three', 'override a parameter'],
      ['meanwhile sweep my-study.yaml --out /tmp/mine --jobs 1', 'your own study, one core'],
    ])
    .action(sweep)
}

async function sweep(name: string, given: SweepCommandOptions): Promise<void> {
  if (given.watch === true) {
    const { repeatOnChange } = await import('./watch.ts')
    const words = process.argv.slice(2).filter((word) => word !== '--watch')
    return await repeatOnChange(name, words)
  }
  if (!(await isPaper(name))) return void (await sweepStudy(name, given))
  const { vary, metric, real, budget, allocation } = given
  const [ofOne] = Object.entries({ vary: vary[0], metric, real, budget, allocation }).find(([, value]) => value) ?? []
  if (ofOne !== undefined) throw new Error(`--${ofOne} is for one study, and ${name} is a paper.`)
  const { sweepPaper } = await import('./sweep-paper.ts')
  await sweepPaper(name, overridesOf(given), given, (study, own) => sweepStudy(study, { ...given, ...own }))
}

/** @returns whether the study now has all its results */
async function sweepStudy(name: string, given: SweepCommandOptions): Promise<boolean> {
  const { withSpending } = await import('../../../experiments/run/precision/files/allocation.ts')
  const read = new FilesImported()
  const asked = await pointingToVary(name, given.set, () => askedStudy(name, given, read))
  const options = { ...given, ...(asked.reuse && { reuse: [...(given.reuse ?? []), ...asked.reuse] }) }
  const { refuseMistakesOfStudy } = await import('../../../experiments/study/factors/stated-values.ts')
  refuseMistakesOfStudy(asked.study, Object.keys({ ...assignments(given.set), ...assignments(given.vary, '--vary') }))
  const study = withSpending(asked.study, options)
  if (options.real === true) {
    const { plainStudyOf } = await import('../../../experiments/study/resolved.ts')
    const plain = plainStudyOf(study)
    if (plain === undefined)
      throw new Error(`--real measures one design, and ${name} has variants. Choose one with --set variant=NAME.`)
    await (await extensions.code.loadRealSweep()).sweepForReal(plain, options)
    return false
  }
  const out = asked.out ?? options.out ?? (await import('./own-folder.ts')).ownFolder(study)
  if (options.plan === true) {
    await (await import('./sweep-plan.ts')).printPlans(study, out, options)
    return false
  }
  const { checkRoom } = await import('../../../experiments/run/sweep/check-room.ts')
  // Before the study is saved, so that a refusal leaves nothing behind.
  checkRoom(study, out)
  const { varied } = asked
  if (varied !== undefined) saveStudy(out, varied)
  const { runSweep } = await import('./run-sweep.ts')
  const { reportSweep } = await import('./sweep-report.ts')
  const automatic = varied?.withCharts && { hasNamedMetrics: options.metric !== undefined }
  let isComplete = false
  await withTypeCheck(name, read, async () => {
    const result = await runSweep(study, out, { ...options, automatic })
    if (varied?.withCharts)
      saveStudy(out, { ...varied, text: varied.withCharts(result.description.charts.map(({ id }) => id)) })
    reportSweep(result, study, automatic !== undefined)
    isComplete = result.complete
  })
  return isComplete
}

/** The study to sweep. One that the options have made knows its results folder, and is saved there. */
interface AskedStudy {
  readonly study: ResolvedStudy
  readonly out?: string
  readonly varied?: VariedStudy
  /** The folders of earlier sweeps that may have some of its runs. */
  readonly reuse?: readonly string[]
}

async function askedStudy(given: string, options: SweepCommandOptions, read: Set<string>): Promise<AskedStudy> {
  // With --real, --replications applies only to the real runs; the simulated ones keep the number in the study.
  const set = overridesOf(options.real === true ? { ...options, replications: undefined } : options)
  const { loadWholeStudy } = await import('../../../experiments/study/files/load-study.ts')
  const { folderToSave, isSavedIn, nameInPlace, siblingsOf } = await import('./own-folder.ts')
  const ownName = nameInPlace(given, options.out)
  const isVaried = options.vary.length > 0 || options.metric !== undefined
  const asWritten = async (): Promise<AskedStudy> => ({ study: await loadWholeStudy(given, set, read) })
  if (!isVaried && (ownName === undefined || Object.keys(set).length === 0)) return await asWritten()
  const { variedStudy } = await import('../../../experiments/study/files/varied-study.ts')
  const vary = assignments(options.vary, '--vary')
  const made = await variedStudy(given, { vary, set, metrics: options.metric }, read)
  // With the options that made it, or with more levels or replications, a saved study goes on in its own folder.
  const goesOn = ownName !== undefined && isSavedIn(dirname(given), made, 'extent')
  if (!goesOn && !isVaried) return await asWritten()
  const varied = goesOn ? { ...made, name: ownName } : made
  const out = goesOn ? dirname(given) : folderToSave(varied, options)
  const reuse = options.fresh === true ? [] : siblingsOf(varied, out)
  return { study: await made.resolveIn(out, varied.name), out, reuse, varied }
}
