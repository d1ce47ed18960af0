import { InvalidArgumentError, Option } from 'commander'
import type { EventListKind } from '../../engine/index.ts'
import { threadsOfMachine } from '../../experiments/executor/machine.ts'
import { parseShard, type Shard } from '../../experiments/store/shard.ts'
import { parseHeap } from '../../experiments/study/run-settings.ts'
import type { SingleRunOptions, SingleRunStudy } from '../../experiments/study/single-run.ts'
import { assignments } from './assignments.ts'

const eventLists: readonly EventListKind[] = ['heap', 'ladder']

/** Options that mean the same to every command that takes them. */
export const sharedOptions = {
  set: () => new Option('--set <name=value...>', 'parameters that differ from their defaults').default([]),
  seed: () => new Option('--seed <text>', 'random seed'),
  warmUp: () => new Option('--warm-up <duration>', 'warm-up, excluded from the statistics, such as 500 or 10min'),
  horizon: () => new Option('--horizon <duration>', 'end of the simulated time, such as 5500 or 2h'),
  json: () => new Option('--json', 'print one JSON object'),
  out: () => new Option('--out <folder>', 'results folder (default: results/<study>)'),
  fresh: () => new Option('--fresh', 'delete what the results folder holds and begin anew'),
  eventList: () =>
    new Option('--event-list <name>', 'future event list; the results are the same, the speed differs').choices(
      eventLists,
    ),
  jobs() {
    const threads = threadsOfMachine()
    return new Option('-j, --jobs <n>', 'number of worker threads')
      .default(threads, `${threads}, one per core that it may use`)
      .argParser(positiveInteger)
  },
  memory: () =>
    new Option(
      '--memory <size>',
      'what one run may keep in memory (default: its share of the machine, at most 4GiB)',
    ).argParser(mebibytes),
  redis: () =>
    new Option('--redis <url>', 'address of Redis, such as redis://:password@host:6379').env('MEANWHILE_REDIS'),
  shard: () =>
    new Option('--shard <k/n>', 'do only the k-th of n parts; meanwhile merge puts them together').argParser(shardOf),
  sameCode: () =>
    new Option(
      '--same-code',
      'keep saved runs of other code too, once a sample of them has given the same results again',
    ),
}

/** What the options say of one setting of a model. */
export interface SettingOptions extends Omit<SingleRunOptions, 'parameters'> {
  readonly set: readonly string[]
}

/** What the options say of the threads that make runs. */
export interface ThreadOptions {
  readonly jobs: number
  readonly eventList?: EventListKind
  /** What a run may keep in memory, MiB. */
  readonly memory?: number
}

/** The setting of a model that the options ask for. @throws when the model, a parameter or the run length cannot be used */
export async function settingOf(model: string, options: SettingOptions): Promise<SingleRunStudy> {
  const { singleRun } = await import('../../experiments/study/files/named-model.ts')
  const { set, seed, replications, warmUp, horizon } = options
  return await singleRun(model, { parameters: assignments(set), seed, replications, warmUp, horizon })
}

function mebibytes(text: string): number {
  try {
    return Math.round(parseHeap(text) / 1_048_576)
  } catch (problem) {
    throw new InvalidArgumentError(`${(problem as Error).message}.`)
  }
}

function shardOf(text: string): Shard {
  try {
    return parseShard(text)
  } catch (problem) {
    throw new InvalidArgumentError((problem as Error).message)
  }
}

export function positiveInteger(text: string): number {
  const value = Number(text)
  if (!/^\d+$/.test(text) || !Number.isSafeInteger(value) || value < 1)
    throw new InvalidArgumentError('Expected an integer >= 1.')
  return value
}

/** Reads a share, as a number or in percent. */
export function fraction(text: string): number {
  const value = text.endsWith('%') ? Number(text.slice(0, -1)) / 100 : Number(text)
  if (text.trim() === '' || !(value > 0 && value < 1))
    throw new InvalidArgumentError('Expected a fraction above 0 and below 1, such as 5% or 0.05.')
  return value
}
