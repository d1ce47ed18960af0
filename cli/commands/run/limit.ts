import { percent } from '../../../analysis/methods/words.ts'
import type { Limit, LimitQuestion } from '../../../experiments/limit/find-limit.ts'
import type { SingleRunStudy } from '../../../experiments/study/single-run.ts'
import type { ArrivalPattern } from '../../../models/definition.ts'
import type { Command } from '../../options/command.ts'
import { chosenExecutor } from '../../options/chosen-executor.ts'
import { fraction, positiveInteger, settingOf, type SettingOptions, type ThreadOptions } from '../../options/options.ts'
import { exitCodes, note, print, warn } from '../../terminal/terminal.ts'

interface LimitOptions extends SettingOptions, ThreadOptions {
  vary: string
  until: string
  smallest?: boolean
  precision: number
  json?: boolean
}

export function addLimit(program: Command): void {
  program
    .command('limit')
    .argument('<model>', 'model name, or path of a study file with a system')
    .description('find the highest load that a system sustains, or the fewest servers that it needs')
    .requiredOption(
      '--vary <parameter>',
      'parameter to search over: a number, or an arrival pattern such as bursts(...), which is scaled by a factor',
    )
    .requiredOption('--until <condition>', "objective that must hold: a condition on metrics, such as 'p99Wait < 1s'")
    .option('--smallest', 'find the smallest value that meets the objective, such as a number of servers')
    .option('--precision <fraction>', 'relative tolerance of the bisection search in each replication', fraction, 0.005)
    .takes('set', 'seed')
    .option(
      '--replications <n>',
      'number of independent replications; each gives one estimate of the limit',
      positiveInteger,
    )
    .takes('warmUp', 'horizon', 'json', 'jobs', 'memory')
    .examples([
      ["meanwhile limit queueing/mmc --vary arrivalRate --until 'meanWait <= 100ms'", 'highest load for ten servers'],
      ["meanwhile limit queueing/mmc --vary servers --smallest --until 'p99Wait < 1s'", 'number of servers needed'],
    ])
    .addHelpText(
      'after',
      'A load with no steady state counts as above the limit. For hourly profiles, bursts and logs the limit is a scale factor:\n' +
        'the arrival rate is multiplied by it at all times, and a log is replayed that many times faster.\n',
    )
    .action(limit)
}

async function limit(name: string, options: LimitOptions): Promise<void> {
  const { readObjective } = await import('../../../experiments/study/read-objective.ts')
  const { findLimit } = await import('../../../experiments/limit/find-limit.ts')
  const { vary, precision, smallest = false } = options
  const study = await settingOf(name, options)
  checkVaried(study, vary)
  const until = readObjective(options.until, study.model)
  const executor = await chosenExecutor(study.description.replications, { ...options, expectsOverload: true })
  try {
    const question = { vary, until, smallest, precision }
    const found = await findLimit(study, question, executor)
    if (options.json === true) print(JSON.stringify(asJson(study, question, found), undefined, 2))
    else print(inWords(study, question, found))
    const end = (patternOf(study, vary)?.end ?? Infinity) / found.mean
    if (end < study.description.horizon)
      warn(`At this load the log ends at t=${Number(end.toPrecision(3))} s and arrivals stop: use a shorter --horizon.`)
    if (!found.each.includes(undefined)) return
    note(nowhere(study, question, found))
    process.exitCode = exitCodes.incomplete
  } finally {
    await executor.close?.()
  }
}

/** @throws unless the parameter is a number that can be made larger */
function checkVaried({ model, values }: SingleRunStudy, vary: string): void {
  const numbers = Object.entries(model.parameters).filter(([, { kind }]) => kind === 'real' || kind === 'integer')
  const names = numbers.map(([name]) => name)
  if (!names.includes(vary)) throw new Error(`--vary ${vary}: expected a numeric parameter: ${names.join(', ')}.`)
  if (patternOf({ model, values }, vary) !== undefined) return
  if (typeof values[vary] !== 'number' || values[vary] === 0)
    throw new Error(`--vary ${vary}: it is ${values[vary]}; give a starting value with --set ${vary}=...`)
}

/** The arrivals that a parameter stands for, where they are more than a rate; undefined for a distribution of times. */
function patternOf(
  { model, values }: Pick<SingleRunStudy, 'model' | 'values'>,
  vary: string,
): ArrivalPattern | undefined {
  const value = values[vary]!
  const meant = typeof value === 'string' ? model.parameters[vary]!.resolve(value) : undefined
  return typeof meant === 'object' && !('sample' in meant!) ? (meant as ArrivalPattern) : undefined
}

/** What is varied has the unit of its parameter; a factor has none, and says of which arrivals it is one. */
function asJson(study: SingleRunStudy, { vary, until }: LimitQuestion, found: Limit): object {
  const { unit, format } = study.model.parameters[vary]!
  const isFactor = patternOf(study, vary) !== undefined
  const varied = isFactor ? { vary, factorOf: format(study.values[vary]!), unit: '1' } : { vary, unit }
  return { ...varied, until: until.text, ...found }
}

function inWords(study: SingleRunStudy, { vary, until, smallest }: LimitQuestion, found: Limit): string {
  const { model, description, values } = study
  const { format, kind } = model.parameters[vary]!
  const pattern = patternOf(study, vary)
  const rounded = (value: number): number => Number(value.toPrecision(4))
  const written = (value: number): string => (pattern === undefined ? format(rounded(value)) : `${rounded(value)}`)
  const what = pattern === undefined ? vary : `factor of ${vary} = ${format(values[vary]!)}`
  const which = `${smallest ? 'Smallest' : 'Largest'} ${what} with ${until.text}`
  const made = `${description.replications} replications, each with its own limit; ${found.runs} runs.`
  if (Number.isNaN(found.mean)) return `${which}: not found\n\n${made}`
  if (kind === 'integer') {
    // A part of a server is of no use: what was enough in half of the replications, and in all.
    const each = (found.each as number[]).toSorted((a, b) => a - b)
    const range = each[0] === each.at(-1) ? '' : ` (from ${each[0]} to ${each.at(-1)})`
    return `${which}: ${each[Math.floor(each.length / 2)]}${range}\n\n${made} Shown are the median and the range.`
  }
  const interval = Number.isNaN(found.halfWidth) ? '' : ` ± ${written(found.halfWidth)}`
  const mean = pattern === undefined ? '' : `, which is ${format(rounded(found.mean * pattern.rate))} on average`
  return `${which}: ${written(found.mean)}${interval}${mean}\n\n${made} ± is the ${percent(description.confidence)} interval (Student t).`
}

function nowhere({ model, description }: SingleRunStudy, { vary }: LimitQuestion, { each, limitedBy }: Limit): string {
  if (limitedBy !== undefined) {
    const what = model.parameters[vary]!.kind === 'integer' ? 'number' : 'value'
    return [`No ${what} of ${vary} meets the objective: the parameter has no effect on it.`, ...limitedBy].join(' ')
  }
  const missing = each.filter((limit) => limit === undefined).length
  return `In ${missing} of ${description.replications} replications the objective holds, or fails, at every ${vary} that was tried: start from another value with --set ${vary}=..., or change the objective.`
}
