import { join } from 'node:path'
import { InvalidArgumentError, Option } from 'commander'
import type { RunLimits } from '../../analysis/record.ts'
import { type Executor, limitsOf } from '../../experiments/run/executor/executor.ts'
import type { Shard } from '../../experiments/run/store/shard.ts'
import type { ResolvedStudy } from '../../experiments/study/resolved.ts'
import { parseQuantity } from '../../models/framework/values/quantity.ts'
import type { Command } from './command.ts'
import { runCount, type ThreadOptions } from './options.ts'
import { note } from '../terminal/terminal.ts'

const executors = ['threads', 'serial', 'bullmq', 'slurm'] as const

/** Where the runs of a sweep execute, as given on the command line. */
export interface ExecutorChoice extends ThreadOptions {
  out?: string
  fresh?: boolean
  executor?: (typeof executors)[number]
  redis?: string
  include?: string[]
  /** What `include` comes to for the studies of the command: see `withIncluded`. */
  included?: ReadonlySet<string> | undefined
  tasks?: number
  sbatch?: string[]
  shard?: Shard
  reuse?: string[]
  sameCode?: boolean
  /** Wall-clock seconds. */
  timeLimit?: number
}

/** Adds the options that say where runs execute and what one run may use. */
export function addExecutorOptions(command: Command): Command {
  return command
    .addOption(
      new Option(
        '--executor <name>',
        'where runs execute: worker threads, the main thread, Redis workers or a Slurm cluster',
      )
        .choices(executors)
        .default('threads', 'threads'),
    )
    .takes('redis', 'include')
    .option(
      '--tasks <n>',
      "with --executor slurm: maximum number of tasks in the job array, capped by the cluster's limit",
      runCount,
      100,
    )
    .option('--sbatch <option...>', 'with --executor slurm: sbatch options, such as --sbatch=--partition=long')
    .takes('shard')
    .option('--reuse <folder...>', 'reuse identical runs saved in other results folders')
    .takes('sameCode')
    .option(
      '--time-limit <duration>',
      'wall-clock time limit per run, such as 10min; longer runs are recorded as failed',
      wallTime('Expected a time above 0, such as 30s or 10min.', 2e6),
    )
}

/**
 * Parses a wall-clock duration, in seconds.
 * @param expected the error message for invalid input
 */
export function wallTime(expected: string, most = Infinity): (text: string) => number {
  return (text) => {
    try {
      const seconds = parseQuantity(text, 's')
      if (seconds > 0 && seconds < most) return seconds
    } catch {
      // Reported below as a command-line error.
    }
    throw new InvalidArgumentError(expected)
  }
}

/**
 * The same choice with what may go to Redis for some studies. That is decided once for a command.
 * @throws if something that the user has not named would go there
 */
export async function withIncluded<Choice extends ExecutorChoice>(
  choice: Choice,
  studies: readonly ResolvedStudy[],
): Promise<Choice> {
  if (choice.executor !== 'bullmq' || choice.included !== undefined) return choice
  const { sharedWithWorkers } = await import('./include.ts')
  return { ...choice, included: await sharedWithWorkers(studies, choice.include) }
}

/**
 * Makes the executor that was asked for. Those that few need are loaded only then.
 * @param out results folder
 * @param limits those of the study; the command line comes first
 * @throws when the options do not go together
 */
export async function makeExecutor(choice: ExecutorChoice, out: string, limits: RunLimits = {}): Promise<Executor> {
  const { executor = 'threads', redis, jobs, eventList } = choice
  const problem = contradiction(choice)
  if (problem !== undefined) throw new Error(problem)
  const each = limitsOf(choice, limits)
  switch (executor) {
    case 'serial':
      return (await import('../../experiments/run/executor/serial.ts')).serialExecutor({ eventList })
    case 'bullmq': {
      const { bullmqExecutor } = await import('../../experiments/run/executor/bullmq/submit.ts')
      return bullmqExecutor({
        redis: redis!,
        included: choice.included,
        ...(choice.fresh && { fresh: true }),
        notice: note,
        ...each,
      })
    }
    case 'slurm': {
      const { slurmExecutor } = await import('../../experiments/run/executor/slurm/slurm.ts')
      const { tasks = 100, sbatch = [] } = choice
      // Cores of the node where the sweep is started say nothing of those of the tasks.
      return slurmExecutor({ folder: join(out, 'slurm'), tasks, jobs: 1, sbatch, notice: note, ...each })
    }
    default: {
      const { threadExecutor } = await import('../../experiments/run/executor/threads.ts')
      return threadExecutor({ jobs, eventList, ...each, keep: true, ownsProcess: true, usesMainThread: true })
    }
  }
}

function contradiction(choice: ExecutorChoice): string | undefined {
  const { executor = 'threads', redis, shard, timeLimit, sbatch, include, fresh } = choice
  if (executor === 'bullmq' && redis === undefined)
    return '--executor bullmq: specify the Redis address with --redis redis://host:6379 or MEANWHILE_REDIS.'
  if (executor !== 'slurm' && sbatch !== undefined)
    return `--sbatch: only --executor slurm submits to Slurm; this is ${executor}.`
  if (executor !== 'bullmq' && include !== undefined)
    return `--include: only --executor bullmq sends inputs to other machines; this is ${executor}.`
  if (executor === 'serial' && timeLimit !== undefined)
    return '--time-limit: --executor serial cannot abort a run; use --jobs 1 instead.'
  if (shard !== undefined && (executor === 'bullmq' || executor === 'slurm'))
    return `--shard: --executor ${executor} distributes the runs itself; use only one of the two options.`
  if (shard !== undefined && fresh === true)
    return '--fresh: with --shard it would delete the runs of the other shards; delete the folder before the first shard starts.'
  return undefined
}
