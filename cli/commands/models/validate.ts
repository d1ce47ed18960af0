import type { ClaimResult } from '../../../experiments/sweep/validate.ts'
import type { Command } from '../../options/command.ts'
import type { ThreadOptions } from '../../options/options.ts'
import { interruptible } from '../../terminal/interrupt.ts'
import { formatHalfWidth, formatNumber, formatPoint, right, table } from '../../terminal/table.ts'
import { exitCodes, print, stop } from '../../terminal/terminal.ts'

export function addValidate(program: Command): void {
  program
    .command('validate')
    .argument('[models...]', 'names of models, or of areas such as parts (default: all)')
    .description('compare models with closed forms and published figures')
    .option('--seed <text>', 'random seed, in place of that of the claims')
    .option('--sample <size>', 'only some of the claims, drawn at random: a share such as 5%, or a number')
    .option('--salt <text>', 'another text draws other claims', 'validate')
    .option('--gaps', 'simulate nothing: tell what no claim exercises, and the reason that the README gives')
    .option('--json', 'print the results as JSON')
    .takes('jobs', 'memory')
    .examples([
      ['meanwhile validate', 'every claim of every model'],
      ['meanwhile validate parts', 'every part that systems are put together from'],
      ['meanwhile validate queueing/mmc --json', 'one model, for another program'],
      ['meanwhile validate --seed other', 'with other random numbers: of a thousand true claims one may disagree'],
      [
        'meanwhile validate --sample 3% --salt "$(git rev-parse HEAD)"',
        'a quick look at all models, another one for each commit',
      ],
      ['meanwhile validate shop/web --gaps', 'parameters, choices and metrics without a claim'],
    ])
    .addHelpText(
      'after',
      'A claim agrees when its 99.9 % interval is narrow enough and holds the expected value (or comes within 1 % of it).\n' +
        'A claim that a metric is less or greater with one setting than with another agrees when the interval of their\n' +
        'difference, over replications with the same random numbers, lies on that side of 0.\n',
    )
    .action(validateModels)
}

interface ValidateOptions extends ThreadOptions {
  seed?: string
  sample?: string
  salt: string
  gaps?: boolean
  json?: boolean
}

async function validateModels(models: string[], options: ValidateOptions): Promise<void> {
  const { seed, sample, salt, gaps, json, jobs, memory } = options
  const { validate } = await import('../../../experiments/sweep/validate.ts')
  const { listModels } = await import('../../../models/contract/registry.ts')
  const { threadExecutor } = await import('../../../experiments/executor/threads.ts')
  const { attended } = await import('../../terminal/attended.ts')
  const { parseSample } = await import('../../../experiments/design/sample.ts')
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
  const began = Date.now()
  const executor = attended(threadExecutor({ jobs, memory }), 'validate')
  const drawn = sample === undefined ? {} : { sample: { size: parseSample(sample), salt } }
  const chosen = { ...drawn, ...(seed !== undefined && { seed }) }
  const results = await interruptible((signal) => validate(names, { ...chosen, executor, signal }))
  if (results === undefined) return stop('Stopped; a validation is judged as a whole, so nothing is saved.')
  const seconds = Math.round((Date.now() - began) / 1000)
  print(json === true ? JSON.stringify(results, undefined, 2) : `${asTable(results)} (${seconds} s)`)
  process.exitCode = exitCodeOf(results)
}

function exitCodeOf(results: readonly ClaimResult[]): number {
  if (results.some(({ verdict }) => verdict === 'disagrees')) return exitCodes.disagrees
  return results.some(({ verdict }) => verdict === 'undecided') ? exitCodes.incomplete : exitCodes.ok
}

function asTable(results: readonly ClaimResult[]): string {
  const rows = results.map(({ verdict, model, metric, expected, mean, halfWidth, claim, comparison }, i) => [
    verdict,
    comparison === undefined
      ? metric
      : `${metric}, ${formatPoint(comparison.with)} against ${formatPoint(comparison.than)}`,
    comparison === undefined
      ? formatNumber(expected)
      : `${comparison.is === 'less' ? '<' : '>'} ${formatNumber(expected)}`,
    formatNumber(mean),
    formatHalfWidth(halfWidth),
    // Said once for all of its metrics.
    results[i - 1]?.claim === claim && results[i - 1]?.model === model ? '' : `${model}: ${claim}`,
  ])
  const columns = ['Verdict', 'Metric', right('Expected'), right('Mean'), '99.9 %', 'Claim']
  const count = (verdict: ClaimResult['verdict']): number =>
    results.filter((result) => result.verdict === verdict).length
  const failures = results.flatMap(({ model, claim, error }) =>
    error === undefined ? [] : [`${model}, "${claim}": ${error}`],
  )
  const totals = `${count('agrees')} agree, ${count('undecided')} undecided, ${count('disagrees')} disagree`
  return [table(columns, rows), '', ...new Set(failures), totals].join('\n')
}
