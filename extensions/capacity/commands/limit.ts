/**
 * `limit`, `plan` and `explain` are each declared in the file of their name, and import their work when they are called.
 * `cheapest.ts` is `best --minimise`. The `*-report.ts` files, `diagnosis.ts` and `explain-operations.ts` word the answers,
 * and `search-options.ts` gives a search its journal and its time budget.
 * @module
 */
import { asNumber } from '../../../analysis/csv/cell-values.ts'
import { formatCompared, formatEstimate, formatValue } from '../../../analysis/format.ts'
import { list, many } from '../../../analysis/words.ts'
import type { Limit, LimitQuestion } from '../limit/find-limit.ts'
import type { SingleRunStudy } from '../../../experiments/study/run-settings/single-run.ts'
import type { ArrivalPattern } from '../../../models/framework/model/definition.ts'
import type { Command } from '../../../cli/options/command.ts'
import { fraction, runCount, settingOf, type SettingOptions } from '../../../cli/options/options.ts'
import { addSearchOptions, searching, type SearchOptions } from './search-options.ts'
import { exitCodes, note, print, warn } from '../../../cli/terminal/terminal.ts'
import { percent, toDigits } from '../../../models/framework/values/numbers.ts'

interface LimitOptions extends SettingOptions, SearchOptions {
  vary: string
  until: string
  smallest?: boolean
  precision: number
}

export function addLimit(program: Command): void {
  const command = program
    .command('limit')
    .argument('<model>', 'model name, or path of a study file')
    .description('find the highest load that a system sustains, or the fewest servers that it needs')
    .requiredOption(
      '--vary <parameter>',
      'parameter to search over: a number, or an arrival pattern such as bursts(...), which is scaled by a factor; or "load", which scales all clients of a system by one factor',
    )
    .requiredOption('--until <condition>', "objective that must hold: a condition on metrics, such as 'p99Wait < 1s'")
    .option('--smallest', 'find the smallest value that meets the objective, such as a number of servers')
    .option('--precision <fraction>', 'smallest step of the bisection, relative to the limit', fraction, 0.005)
    .takes('set', 'seed')
    .option(
      '--replications <n>',
      'replications in the first round; more are added where the verdict is still open',
      runCount,
    )
  addSearchOptions(command)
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
  const { findLimit } = await import('../limit/find-limit.ts')
  const { vary, until, precision, within, atMost, smallest = false } = options
  const study = await settingOf(name, { ...options, measure: until.match(/[\w.]+Slowdown\b/g) ?? undefined })
  checkVaried(study, vary)
  const { refuseIdleSearch } = await import('../../../experiments/study/factors/stated-values.ts')
  if (vary in study.values) refuseIdleSearch(study, vary)
  const question = { vary, until, smallest, precision, within, atMost }
  const made = await searching(study, options, (running) => findLimit(study, question, running))
  if (made === undefined) return
  const { test } = made.probes.find(({ value }) => value === made.holdsAt) ?? made.probes[0] ?? {}
  const { doubtsAt } = await import('../../../experiments/study/doubts.ts')
  const at = test?.point?.parameters ?? study.values
  const { from, stated } = study
  const unsupported = from === undefined ? [] : doubtsAt(from, at)
  const { upperBound } = await import('../../../experiments/study/calibrated.ts')
  const bound = from && upperBound(from, at)
  // A replayed log ends sooner by the factor that was found. Other arrivals have no end.
  const end = (patternOf(study, vary)?.end ?? Infinity) / made.mean
  const ends = `At this load the log ends at t=${toDigits(end, 3)} s and arrivals stop: use a shorter --horizon, or none.`
  const doubts = [...made.doubts, ...(end < (stated.horizon ?? 0) ? [ends] : [])]
  const found: Limit = {
    ...made,
    ...(unsupported.length > 0 && { verdict: 'undecided' }),
    doubts: [...unsupported, ...(bound === undefined ? [] : [bound]), ...doubts],
  }
  if (options.json === true) print(JSON.stringify(asJson(study, question, found), undefined, 2))
  else
    print(
      [
        unsupported.length > 0 && `Undecided. ${unsupported.join('\n')}`,
        bound,
        limitText(study, question, found),
        found.links?.join('\n'),
      ]
        .filter(Boolean)
        .join('\n\n'),
    )
  doubts.forEach(warn)
  if (made.verdict === 'none') note(noLimitText(study, question, made))
  if (found.verdict !== 'found') process.exitCode = exitCodes.incomplete
}

/** How the factor on all clients is shown. */
const ofLoad = { kind: 'real', unit: '1', format: (factor: unknown) => `${String(factor)}x` }

/** @throws unless the parameter is a number that can be made larger */
function checkVaried({ model, values }: SingleRunStudy, vary: string): void {
  if (vary === 'load' && model.system !== undefined && !(vary in values)) return
  const isNumber = (name: string): boolean => typeof asNumber(values[name]) === 'number'
  const numbers = Object.entries(model.parameters).filter(
    ([name, { kind }]) => kind === 'real' || kind === 'integer' || (kind === 'law' && isNumber(name)),
  )
  const names = numbers.map(([name]) => name)
  if (!names.includes(vary)) throw new Error(`--vary ${vary}: expected a numeric parameter: ${names.join(', ')}.`)
  if (patternOf({ model, values }, vary) !== undefined) return
  if (!isNumber(vary) || asNumber(values[vary]) === 0)
    throw new Error(`--vary ${vary}: it is ${asNumber(values[vary])}; give a starting value with --set ${vary}=...`)
}

/** The arrivals that a parameter stands for, where they are more than a rate; undefined for a distribution of times. */
function patternOf(
  { model, values }: Pick<SingleRunStudy, 'model' | 'values'>,
  vary: string,
): ArrivalPattern | undefined {
  const value = values[vary]!
  const parameter = model.parameters[vary]!
  const meant = typeof value === 'string' ? (parameter.varying?.(value) ?? parameter.resolve(value)) : undefined
  return typeof meant === 'object' && 'rates' in meant! ? (meant as ArrivalPattern) : undefined
}

/** The limit is in the parameter's unit. For an arrival pattern it is a scale factor, of the pattern in `factorOf`. */
function asJson(
  study: SingleRunStudy,
  { vary, until }: LimitQuestion,
  { probes: _, reason: _reason, ...found }: Limit,
): object {
  const { unit, format } = study.model.parameters[vary] ?? ofLoad
  const isFactor = patternOf(study, vary) !== undefined
  const varied = isFactor ? { vary, factorOf: format(study.values[vary]!), unit: '1' } : { vary, unit }
  return { ...varied, until, ...found }
}

function limitText(study: SingleRunStudy, { vary, until, smallest }: LimitQuestion, found: Limit): string {
  const { model, description, values } = study
  const { format, kind, unit } = model.parameters[vary] ?? ofLoad
  const pattern = patternOf(study, vary)
  const shownUnit = pattern === undefined && kind !== 'integer' ? unit : ''
  const times = vary in model.parameters ? '' : 'x'
  const what = pattern === undefined ? vary : `factor of ${vary} = ${format(values[vary]!)}`
  const which = `${smallest ? 'Smallest' : 'Largest'} ${what} with ${until}`
  const { verdict, mean, holdsAt, failsAt, within, replications, runs } = found
  const [holds, fails] = formatCompared(holdsAt ?? NaN, failsAt ?? NaN, shownUnit)
  const shown = [
    ...(holdsAt === undefined ? [] : [`holds at ${holds}${times}`]),
    ...(failsAt === undefined ? [] : [`fails at ${fails}${times}`]),
  ]
  const tolerance = within === 'none' ? '' : ` and a tolerance of ${within.replace(/\s*%/, ' %')}`
  const sure = `The objective ${list(shown)}, with a probability of ${percent(description.confidence, 6)}${tolerance}. `
  const made = `${shown.length === 0 ? '' : sure}${many(runs, 'run')}${Number.isNaN(mean) ? '' : `, ${replications} of them at the limit`}.`
  if (Number.isNaN(mean)) return `${which}: ${verdict === 'none' ? 'not found' : 'undecided'}\n\n${made}`
  const [low, high] = [holdsAt ?? NaN, failsAt ?? NaN].sort((a, b) => a - b) as [number, number]
  const estimate = kind === 'integer' ? String(mean) : formatEstimate({ estimate: mean, low, high }, shownUnit)
  const average = pattern === undefined ? '' : `, which is ${formatValue(mean * pattern.rate, unit)} on average`
  return `${which}: ${verdict === 'found' ? '' : 'undecided; the estimate is '}${estimate.replace(/(?= \()|$/, times)}${average}\n\n${made}`
}

function noLimitText({ model }: SingleRunStudy, { vary }: LimitQuestion, { limitedBy }: Limit): string {
  const what = model.parameters[vary]?.kind === 'integer' ? 'number' : 'value'
  if (limitedBy !== undefined)
    return [`No ${what} of ${vary} that was tried meets the objective.`, ...limitedBy].join(' ')
  if (!(vary in model.parameters)) return 'The objective holds at every load that was tried.'
  return `The objective holds at every ${vary} that was tried: start from another value with --set ${vary}=..., or change the objective.`
}
