import { Option } from 'commander'
import type { Command } from '../../options/command.ts'
import type { ExecutorChoice } from '../../options/executor-options.ts'
import { sharedOptions } from '../../options/options.ts'
import { endSoon, interruptible } from '../../terminal/interrupt.ts'
import { note } from '../../terminal/terminal.ts'

interface WorkerOptions extends ExecutorChoice {
  order?: string
}

export function addWorker(program: Command): void {
  program
    .command('worker')
    .description('start a worker that executes runs for sweeps started with --executor bullmq')
    .takes('redis', 'jobs', 'eventList')
    // What the tasks of a Slurm array call; not for users.
    .addOption(new Option('--order <file>').hideHelp())
    .addOption(sharedOptions.shard().hideHelp())
    .examples([
      ['meanwhile worker --redis redis://head-node:6379', 'use all cores of this machine, until ^C'],
      ['meanwhile worker --redis redis://head-node:6379 --jobs 4', 'use four cores'],
    ])
    .addHelpText(
      'after',
      'Anyone who can write to this Redis can run code on the worker, so give Redis a password.\n' +
        'The worker must be built from the same commit as the sweep; it rejects runs from other code.\n' +
        'MEANWHILE_REDIS=redis://:password@host keeps the password out of the process list.\n',
    )
    .action(work)
}

async function work({ redis, jobs, eventList, order, shard }: WorkerOptions): Promise<void> {
  if (order !== undefined && shard !== undefined) {
    const { doTask } = await import('../../../experiments/run/executor/slurm/task.ts')
    const count = await interruptible((signal) => doTask(order, shard, jobs, signal))
    return note(`${count} runs done.`)
  }
  if (redis === undefined)
    throw new Error('Specify the Redis address: --redis redis://host:6379, or MEANWHILE_REDIS in the environment.')
  const { serve } = await import('../../../experiments/run/executor/bullmq/serve.ts')
  const serving = (signal: AbortSignal): Promise<void> =>
    serve({ redis, jobs, ...(eventList && { eventList }), signal, notice: note })
  await interruptible(serving, 'Exiting after the runs in progress, which a sweep is waiting for')
  endSoon()
}
