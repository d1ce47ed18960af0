import { dirname, join } from 'node:path'
import { commandLine } from '../../../analysis/command-line.ts'
import { writeWholeFile } from '../../../analysis/atomic-file.ts'
import type { Plan, SizedPlan } from '../plan/plan.ts'
import type { Sizes } from '../plan/plan-answer.ts'
import type { Command } from '../../../cli/options/command.ts'
import { assignments } from '../../../cli/options/assignments.ts'
import {
  noteOpenFactors,
  outputFile,
  runCount,
  type SettingOptions,
  warnOfFailureKinds,
} from '../../../cli/options/options.ts'
import { addSearchOptions, searching, type SearchOptions } from './search-options.ts'
import { exitCodes, note, print, warn } from '../../../cli/terminal/terminal.ts'

interface PlanOptions extends SettingOptions, SearchOptions {
  until: string
  load?: string
  for?: string
  price: string[]
  out?: string
}

export function addPlan(program: Command): void {
  const command = program
    .command('plan')
    .argument('<study>', 'study file with a system, or name of a bundled study')
    .description('capacity planning: find which part saturates first under a load, and the size each part needs')
    .requiredOption(
      '--until <condition>',
      "objective that must hold during the peak, such as 'clients.success >= 99.9%'",
    )
    .option('--load <load>', 'peak load to plan for, such as 3x, +50% or 2700rps; replaces any load surge in the study')
    .option('--for <duration>', 'duration of the load, such as 10min (default: as in the study, or permanent)')
    .option(
      '--price <size=price...>',
      'price of one more server, copy or slot, such as postgres.servers=5 (default: 1 per server or slot added)',
      [],
    )
    .option('--set <name=value...>', 'override parameters of the study', [])
    .takes('seed', 'warmUp', 'horizon')
    .option(
      '--replications <n>',
      "minimum number of replications for the answer; at least 10 are always run (default: the study's)",
      runCount,
    )
    .option(
      '--out <file>',
      'write a study file that compares the current and the recommended sizes under the peak load, and chart the fraction of successful requests over time',
    )
    .takes('force')
  addSearchOptions(command)
    .takes('json', 'jobs', 'memory')
    .examples([
      [
        "meanwhile plan shop.yaml --load 3x --for 10min --until 'clients.success >= 99.9%'",
        'size the system for a 10-minute peak',
      ],
    ])
    .action(plan)
}

async function plan(name: string, options: PlanOptions): Promise<void> {
  const { answerOf, plan: makePlan } = await import('../plan/plan.ts')
  const { readLoad, readLasting } = await import('../plan/load.ts')
  const { scenarioOf } = await import('../plan/scenario.ts')
  const { until, within, atMost, json = false } = options
  if (options.for !== undefined && options.horizon !== undefined)
    throw new Error('--for and --horizon: a run ends with the load, so give one of them.')
  const out = options.out === undefined ? undefined : outFile(options.out)
  const load = options.load === undefined ? undefined : read('--load', () => readLoad(options.load!))
  const lasts = options.for === undefined ? undefined : read('--for', () => readLasting(options.for!))
  const prices = pricesOf(options.price)
  const scenario = await scenarioOf(name, { ...options, load, lasts, set: assignments(options.set) })
  const { refuseMistakes } = await import('../../../experiments/study/factors/stated-values.ts')
  refuseMistakes(scenario.usual, scenario.study)
  noteOpenFactors(scenario.usual)
  await warnOfFailureKinds(scenario.usual)
  const question = { until, within, atMost, prices, draws: out !== undefined }
  const { answerText, outlookText } = await import('./plan-report.ts')
  let printed: SizedPlan | undefined
  const onAnswer = (answer: SizedPlan): void => {
    if (json) return
    print(`${answerText(answer, options.price.length > 0)}\n`)
    printed = answer
  }
  const found = await searching(scenario.setting, options, (running) =>
    makePlan(scenario, { ...question, ...running, onAnswer, onStep: (step) => note(`${step} ...`) }),
  )
  if (found === undefined) {
    if (printed !== undefined) note('The answer above stands; only the steps after it are unfinished.')
    return
  }
  print(printed === undefined ? JSON.stringify(answerOf(found), undefined, 2) : outlookText(found, printed))
  if (out !== undefined) await write(found, out)
  if (found.verdict !== 'enough') process.exitCode = exitCodes.incomplete
}

const chartOf = (file: string): string => file.replace(/\.ya?ml$/i, '.svg')

/**
 * The study file that `--out` names, which may be a folder.
 * @throws if it or its chart cannot be written, or must not be replaced
 */
function outFile(out: string): string {
  const file = outputFile(/\.ya?ml$/i.test(out) ? out : join(out, 'plan.yaml'))
  outputFile(chartOf(file))
  return file
}

/** Writes the study of a plan, with the files that it reads, and its chart beside it. */
async function write(found: Plan, file: string): Promise<void> {
  const { studyOfPlan } = await import('../plan/comparison.ts')
  const { studyText } = await import('../../../experiments/study/text/study-text.ts')
  const { copyInputs } = await import('../../../experiments/study/files/copy-inputs.ts')
  const chart = chartOf(file)
  writeWholeFile(file, studyText(studyOfPlan(found)))
  const { study, files } = found.scenario
  const missing = copyInputs(study.file, files, dirname(file))
  if (missing.length > 0)
    warn(
      `${file} reads ${missing.join(', ')}, which was not copied: it is outside the study's folder, or a different file has that name. Write ${file} next to the study, or copy the file yourself.`,
    )
  if (found.chart === undefined) warn(`There is no chart: ${found.noChart}`)
  else writeWholeFile(chart, found.chart)
  const sweep = commandLine(['meanwhile', 'sweep', file])
  note(`${found.chart === undefined ? '' : `Chart: ${chart}. `}Study: ${file}; run it with: ${sweep}`)
}

function read<T>(option: string, value: () => T): T {
  try {
    return value()
  } catch (problem) {
    throw new Error(`${option} ${(problem as Error).message}.`, { cause: problem })
  }
}

/** @throws unless each is the name of a size and a number >= 0 */
function pricesOf(given: readonly string[]): Sizes {
  return Object.fromEntries(
    Object.entries(assignments(given, '--price')).map(([name, text]) => {
      const price = Number(text)
      if (text.trim() !== '' && price >= 0 && price < Infinity) return [name, price]
      throw new Error(`--price ${name}=${text}: expected a number >= 0, such as 5.`)
    }),
  )
}
