import { displayUnit, formatEstimate, formatPoint, formatValue, inPoints } from '../../../analysis/format.ts'
import { declaredName } from '../../../analysis/levels.ts'
import type { ClaimResult } from '../../../experiments/checks/validate/validate.ts'
import { metricNamed } from '../../../models/framework/metrics/percentiles.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import type { Command } from '../../options/command.ts'
import { positiveInteger, type ThreadOptions } from '../../options/options.ts'
import { interruptible } from '../../terminal/interrupt.ts'
import { table } from '../../terminal/table.ts'
import { exitCodes, note, print, stop } from '../../terminal/terminal.ts'

export function addValidate(program: Command): void {
  program
    .command('validate')
    .argument('[models...]', 'model names, or areas such as parts (default: all)')
    .description('validate models against closed-form results and published figures')
    .option('--seed <text>', "random seed to use instead of each claim's own")
    .option('--sample <size>', 'validate only a random sample of the claims: a percentage such as 5%, or a count')
    .option('--per-model <n>', 'validate only this many claims of each model, chosen at random', positiveInteger)
    .option('--salt <text>', 'seed for choosing the claims with --sample or --per-model', 'validate')
    .option('--gaps', 'list the parameters and metrics that no validation claim covers, without simulating')
    .option('--json', 'print the results as JSON')
    .takes('jobs', 'memory')
    .examples([
      ['meanwhile validate', 'every claim of every model'],
      ['meanwhile validate parts', 'every system part'],
      ['meanwhile validate queueing/mmc --json', 'one model, machine-readable output'],
      ['meanwhile validate --seed other', 'another seed; 1 in 1000 true claims disagrees by chance'],
      ['meanwhile validate --sample 3% --salt "$(git rev-parse HEAD)"', 'a quick sample, different for each commit'],
      ['meanwhile validate --per-model 1', 'one claim of every model'],
      ['meanwhile validate shop/web --gaps', 'parameters, choices and metrics without a claim'],
    ])
    .addHelpText(
      'after',
      'A value fits if it is inside the 99.9 % confidence interval of the mean, or within the tolerance (by default 1 %).\n' +
        'A claim agrees if its value fits and a value that is 25 % off does not. For a fraction near 1, the value with\n' +
        'twice the distance to 1 must not fit either: 99.8 % for 99.9 %. An expected 0, or a fraction of 1, must match exactly.\n' +
        'A claim that a metric is lower or higher with one setting than with another agrees if the interval of the paired\n' +
        'difference, using common random numbers, lies on that side of 0.\n' +
        'The probability of a rare event is estimated by splitting, in one thread.\n',
    )
    .action(validateModels)
}

interface ValidateOptions extends ThreadOptions {
  seed?: string
  sample?: string
  perModel?: number
  salt: string
  gaps?: boolean
  json?: boolean
}

async function validateModels(models: string[], options: ValidateOptions): Promise<void> {
  const { seed, sample, perModel, salt, gaps, json, jobs, memory } = options
  const { validate } = await import('../../../experiments/checks/validate/validate.ts')
  const { listModels } = await import('../../../models/framework/catalogue/registry.ts')
  const { threadExecutor } = await import('../../../experiments/run/executor/threads.ts')
  const { attended } = await import('../../terminal/attended.ts')
  const { parseSample } = await import('../../../experiments/study/design/sample.ts')
  const bundled = await listModels()
  const asked = models.flatMap((given) => {
    const ofArea = bundled.filter(({ area }) => area === given).map(({ name }) => name)
    return ofArea.length > 0 ? ofArea : [given]
  })
  const names = models.length > 0 ? asked : bundled.map(({ name }) => name)
  if (gaps === true) {
    const { tellGaps } = await import('./gaps.ts')
    process.exitCode = await tellGaps(names, json)
    return
  }
  const { registerModel } = await import('../../../experiments/inputs/user-model/register-model.ts')
  const loaded = await Promise.all(names.map(async (name) => (await registerModel(name)).model))
  for (const { name, copied } of loaded.filter((model) => model.copied?.unconfirmed.includes('claims')))
    note(
      `${name} has changed since it was copied from ${copied!.from}, so its claims are not checked. To check them, delete 'claims' from "unconfirmed" in its model.ts.`,
    )
  const began = Date.now()
  // Turns on the consistency checks at the end of each run. It is set before the workers start, which inherit it.
  process.env['MEANWHILE_AUDIT'] = '1'
  const executor = attended(threadExecutor({ jobs, memory, ownsProcess: true }), 'validate')
  const chosen = {
    seed,
    ...(sample !== undefined && { sample: { size: parseSample(sample), salt } }),
    ...(perModel !== undefined && { perModel: { size: { runs: perModel }, salt } }),
  }
  const results = await interruptible((signal) => validate(names, { ...chosen, executor, signal }))
  if (results === undefined) return stop('Stopped. A partial validation is not saved.')
  const seconds = Math.round((Date.now() - began) / 1000)
  print(json === true ? JSON.stringify(results, undefined, 2) : `${asTable(results, loaded)} (${seconds} s)`)
  process.exitCode = exitCodeOf(results)
}

function exitCodeOf(results: readonly ClaimResult[]): number {
  if (results.some(({ verdict }) => verdict === 'disagrees')) return exitCodes.disagrees
  return results.some(({ verdict }) => verdict === 'undecided') ? exitCodes.incomplete : exitCodes.ok
}

/** The metric, its expected value, its estimate and the tolerance. */
function figures(
  { verdict, metric, expected, mean, halfWidth, tolerance, comparison }: ClaimResult,
  model: Model,
): string[] {
  const unit = displayUnit(metricNamed(model.metrics, declaredName(metric)))
  const estimate = mean ?? NaN
  const half = halfWidth ?? NaN
  const found = { estimate, low: estimate - half, high: estimate + half }
  if (comparison === undefined) {
    const allowed = tolerance === undefined ? '' : `± ${inPoints(formatValue(tolerance, unit, 2))}`
    return [
      metric,
      formatValue(expected, unit, 5),
      formatEstimate(found, unit, verdict === 'disagrees' ? [expected] : []),
      allowed,
    ]
  }
  const parameters = Object.entries(model.parameters).map(([name, one]) => ({ name, unit: one.unit }))
  return [
    `${metric}, ${formatPoint(comparison.with, parameters)} against ${formatPoint(comparison.than, parameters)}`,
    `${comparison.is === 'less' ? '<' : '>'} ${formatValue(expected, unit, 5)}`,
    formatEstimate(found, unit, [expected]),
    '',
  ]
}

function asTable(results: readonly ClaimResult[], models: readonly Model[]): string {
  const rows = results.map(({ verdict, model, claim }, i) => [
    verdict,
    ...figures(
      results[i]!,
      models.find(({ name }) => name === model)!,
    ),
    // Said once for all of its metrics.
    results[i - 1]?.claim === claim && results[i - 1]?.model === model ? '' : `${model}: ${claim}`,
  ])
  const columns = ['Verdict', 'Metric', 'Expected', 'Mean (99.9 % interval)', 'Tolerance', 'Claim']
  const count = (verdict: ClaimResult['verdict']): number =>
    results.filter((result) => result.verdict === verdict).length
  const notes = results.flatMap(({ model, claim, metric, error, reason, exception }) => {
    if (error !== undefined) return [`${model}, "${claim}": ${error}`]
    const note = reason ?? (exception && `the tolerance is loose, because ${exception}`)
    return note === undefined ? [] : [`${model}, "${claim}", ${metric}: ${note}.`]
  })
  const totals = `${count('agrees')} agree, ${count('undecided')} undecided, ${count('disagrees')} disagree`
  return [table(columns, rows), '', ...new Set(notes), totals].join('\n')
}
