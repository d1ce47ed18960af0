import type { SummaryRow } from '../../../analysis/summary.ts'
import type { Judgement } from '../../../experiments/precision/until-best.ts'
import type { Command } from '../../options/command.ts'
import { addExecutorOptions, type ExecutorChoice } from '../../options/executor-options.ts'
import { fraction, positiveInteger } from '../../options/options.ts'
import { exitCodes, note, print, warn } from '../../terminal/terminal.ts'

interface BestOptions extends ExecutorChoice {
  metric: string
  within: string
  smallest?: boolean
  largest?: boolean
  confidence?: number
  atMost: number
}

export function addBest(program: Command): void {
  addExecutorOptions(program.command('best'))
    .argument('<study>', 'path of a study file, or name of a bundled study')
    .description('find the best design point of a study, with as few runs as it takes')
    .requiredOption('--metric <name>', 'what is compared: its mean over replications')
    .requiredOption('--within <difference>', 'difference that does not matter: 5% of the best mean, or a value as 2ms')
    .option('--smallest', 'the smallest mean is the best (default: as the model says; of times the smallest)')
    .option('--largest', 'the largest mean is the best')
    .option('--confidence <fraction>', 'probability of a right answer (default: that of the study, 95%)', fraction)
    .option('--at-most <n>', 'replications of a design point after which to give up', positiveInteger, 1000)
    .takes('out', 'jobs', 'fresh', 'eventList', 'memory')
    .examples([
      ['meanwhile best threads/thread-pool --metric meanResponse --within 5%', 'how many threads answer soonest'],
      ['meanwhile best shop.yaml --metric clients.p99Latency --within 10ms', 'of a system of your own'],
    ])
    .addHelpText('after', 'Runs that a sweep of the study has saved count, and it goes on where it was stopped.\n')
    .action(best)
}

async function best(name: string, options: BestOptions): Promise<void> {
  const { smallest = false, largest = false, metric, within, confidence, atMost } = options
  if (smallest && largest) throw new Error('--smallest and --largest: give one of them.')
  if (options.shard !== undefined)
    throw new Error('--shard: which runs are next depends on all so far; --executor bullmq or slurm shares them out.')
  const { loadStudy } = await import('../../../experiments/study/files/load-study.ts')
  const { bestSearch } = await import('../../../experiments/precision/best-question.ts')
  const { firstOfBest, untilBest } = await import('../../../experiments/precision/until-best.ts')
  const { runSweep, reportSweep, reportFailures } = await import('./sweep-report.ts')
  const { withStoredIds } = await import('../../../experiments/store/stored-ids.ts')
  const named = await loadStudy(name)
  const out = options.out ?? (await import('./own-folder.ts')).ownFolder(named)
  const study = withStoredIds(named, options.fresh === true ? undefined : out, options.reuse)
  const extreme = smallest ? 'smallest' : largest ? 'largest' : undefined
  const search = bestSearch(study, { metric, within, extreme, confidence, atMost })
  let found: Judgement | undefined
  // Differences on common random numbers are narrow as they are, and need replications that are independent.
  const { replicationRule: _rule, budget: _budget, ...fixed } = study.description
  const { pairs: _pairs, control: _control, simultaneous: _simultaneous, ...description } = fixed
  const searched = {
    ...study,
    description: { ...description, replications: firstOfBest },
    rules: { ...study.rules, budget: undefined },
    allocate: untilBest(search, (judgement) => (found = judgement)),
  }
  const result = await runSweep(searched, out, options)
  if (!result.complete || found === undefined) return reportSweep(result, searched)
  const { standingRows } = await import('../../../experiments/precision/standing-rows.ts')
  const { writeBest } = await import('../../../experiments/precision/files/best-table.ts')
  const { standingTable, answer } = await import('./best-report.ts')
  const rows = standingRows(study, found)
  writeBest(out, study.description.factors, search.metric, rows)
  print(standingTable(study, search.metric, rows))
  print(`\n${answer(study, search, found, rows)}`)
  const earlier = result.reused === 0 ? '' : `, ${result.reused} of which were there already`
  print(`\n${result.total} runs${earlier}. Results: ${out}/{best.csv,runs.csv,summary.csv,manifest.json}`)
  reportFailures(result)
  const candidates = new Set(rows.filter(({ isOut }) => !isOut).map(({ point }) => point))
  const isLacking = (row: SummaryRow): boolean =>
    row.metric === metric && candidates.has(row.point) && row.flags.some((flag) => /^(MISSING|FAILED)=/.test(flag))
  if (result.summary.some(isLacking))
    warn(`Some runs of those that may be the best have no ${metric}: only the others are compared (see summary.csv).`)
  if (found.best !== undefined) return
  note(`Not found after ${atMost} replications: allow more with --at-most, or a larger --within.`)
  process.exitCode = exitCodes.incomplete
}
