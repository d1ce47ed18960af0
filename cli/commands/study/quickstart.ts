import { Option } from 'commander'
import type { OverviewEntry } from '../../../analysis/report/overview.ts'
import { checkFolder } from '../../../analysis/write-guard.ts'
import type { Command } from '../../options/command.ts'
import { makeExecutor } from '../../options/executor-options.ts'
import { outputFolder } from '../../options/options.ts'
import { wrapped } from '../../terminal/table.ts'
import { print, stop } from '../../terminal/terminal.ts'

export function addQuickstart(program: Command): void {
  program
    .command('quickstart')
    .description('run one or two bundled studies from each area, and put their charts on one page')
    .addOption(new Option('--main', 'run only the six main studies (about half a minute)').conflicts('all'))
    .option('--all', 'run every bundled study (about ten minutes)', false)
    .takes('jobs')
    .option('--out <folder>', 'folder for the results', outputFolder, 'results/quickstart')
    .examples([['meanwhile quickstart', 'CSV, summary and charts in results/quickstart']])
    .action(quickstart)
}

interface Options {
  readonly jobs: number
  readonly out: string
  readonly all: boolean
  readonly main?: boolean
}

/** Columns of a line, however wide the terminal is. */
const width = 100
const legend = 'Each ± is a 95 % confidence interval.'

async function quickstart({ jobs, out, all, main }: Options): Promise<void> {
  const { answerOf, quickstartStudies } = await import('../../../experiments/run/sweep/quickstart.ts')
  const { theoryVerdict } = await import('../../../experiments/checks/lint/missed-theory.ts')
  const { loadWholeStudy } = await import('../../../experiments/study/files/load-study.ts')
  const { writeOverview } = await import('../../../analysis/report/overview.ts')
  const { runSweep } = await import('./run-sweep.ts')
  const { reportFailures } = await import('./sweep-report.ts')
  const printIndented = (text: string): void => print(`  ${wrapped(text, 2, width)}`)
  const studies = quickstartStudies(out, all ? 'all' : main ? 'main' : 'areas')
  checkFolder(out, ['index.html'])
  const entries: OverviewEntry[] = []
  // The threads stay from study to study, so that they load and optimise the engine once. Idle ones end with the command.
  const { close: _, ...threads } = await makeExecutor({ jobs }, out)
  for (const { name, out: folder } of studies) {
    const study = await loadWholeStudy(name)
    const { question = study.description.title, content } = study.variants[0]!.study
    print(`${name} (${entries.length + 1} of ${studies.length})`)
    printIndented(question)
    const result = await runSweep(study, folder, { jobs }, study.description.limits ? undefined : threads)
    if (!result.complete || result.isStopped)
      return stop(`${result.saved} of ${result.total} runs of ${name} saved; run the same command to resume.`)
    reportFailures(result)
    const answer = answerOf(result)
    const theory = theoryVerdict(result.summary, content.accept?.['missed-theory'])
    printIndented(answer)
    printIndented(`${`${result.total} runs. ${theory}`.trim()}\n`)
    entries.push({ study: result.description, question, answer, theory })
  }
  print(`${legend} CSV files: ${out}/<study>/`)
  print(`All charts on one page: ${writeOverview(out, legend, entries)}`)
  // After `npm start`, the command may not be on the path.
  const link = process.env['npm_lifecycle_event'] === 'start' ? 'npm link && ' : ''
  print(`Next, change a parameter: ${link}meanwhile run threads/thread-pool --set threads=4`)
}
