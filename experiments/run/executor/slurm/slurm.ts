/**
 * Executes runs on a cluster, as a Slurm job array. All nodes must see one shared folder.
 *
 * This file writes the list of runs, submits the array through `commands.ts`, and polls for results. `task.ts` is what
 * each task does. `task-files.ts` has the files between them; they need no locks, since each has one writer.
 * @module
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { commandLine } from '../../../../analysis/command-line.ts'
import { writeWholeFile } from '../../../../analysis/atomic-file.ts'
import type { RunRecord } from '../../../../analysis/record.ts'
import { runCode } from '../../store/code-hash.ts'
import { compiledRoot, packageVersion } from '../../../../models/framework/package-root.ts'
import type { RunSpec } from '../../../study/design/plan.ts'
import type { Executor, Limits } from '../executor.ts'
import { jobState, largestArray, sbatch, scancel } from './commands.ts'
import { taskResults, writeOrder } from './task-files.ts'

export interface SlurmOptions extends Limits {
  /** Folder for orders, results and logs of the tasks; all nodes must see it under the same path. */
  readonly folder: string
  /** Most tasks of an array, an integer >= 1. */
  readonly tasks: number
  /** Threads of each task, an integer >= 1. */
  readonly jobs: number
  /** More options for sbatch, such as `--partition=long`. */
  readonly sbatch?: readonly string[]
  /** Receives status messages for the user. */
  readonly notice?: (text: string) => void
}

/** Fewest runs of a task that begins with more than one: starting a task takes about a second. */
const fewestRuns = 20
/** Milliseconds between polls of the result files. Slurm itself is asked less often. */
const pollInterval = 250
/** Job arrays in a row that may end without a single new result. */
const mostFruitlessJobs = 3

/**
 * Milliseconds until the next call of `squeue`, which loads the cluster's controller. The pause grows from a second to
 * a minute, so that a short array which fails is still noticed soon.
 * @param queries how often this array has been asked for
 * @source squeue(1), "Performance"
 */
export const pauseAfter = (queries: number): number => Math.min(1000 * 1.5 ** queries, 60_000)

/**
 * Executes runs as a Slurm job array; each task appends to its own results file. The files are the source of truth, not
 * the queue: lost tasks are resubmitted, and a killed sweep finds its array again.
 */
export function slurmExecutor(options: SlurmOptions): Executor {
  return { execute: (specs, signal) => jobArray(options, [...specs], signal) }
}

async function* jobArray(
  options: SlurmOptions,
  specs: readonly RunSpec[],
  signal: AbortSignal | undefined,
): AsyncGenerator<RunRecord> {
  let attempts = 0
  const isStopped = (): boolean => signal?.aborted === true
  const folder = resolve(options.folder)
  const wanted = new Map(specs.map((spec) => [spec.id, spec]))
  const newResults = taskResults(folder, specs.length === 0 ? '' : runCode(specs[0]!).hash)

  mkdirSync(join(folder, 'log'), { recursive: true })
  let job = submittedBefore()
  // Failures of an earlier sweep are not results: the runs are to be tried again.
  yield* collect(({ stop }) => stop !== 'error')
  if (wanted.size === 0) return
  while (wanted.size > 0 && !isStopped()) {
    if (job === undefined || (await jobState(job, signal)) === 'gone') await submit()
    yield* untilGone()
  }
  if (job !== undefined && wanted.size > 0) {
    if (!(await scancel(job)))
      options.notice?.(
        `Slurm is not responding, so job ${job} keeps running: cancel it with scancel, or rerun this command to ` +
          'resume.',
      )
    yield* collect()
  }

  /** Hands over results while the array lives. */
  async function* untilGone(): AsyncGenerator<RunRecord> {
    let gone = false
    let queries = 0
    for (let waited = 0; wanted.size > 0; waited += pollInterval) {
      // Asked before the last look at the files: what was written until then is seen.
      if (waited >= pauseAfter(queries)) {
        gone = (await jobState(job!, signal)) === 'gone'
        queries++
        waited = 0
      }
      yield* collect()
      if (gone) return
      await setTimeout(pollInterval, undefined, { signal }).catch(() => {})
      if (isStopped()) return
    }
  }

  function* collect(accepts: (record: RunRecord) => boolean = () => true): Generator<RunRecord> {
    for (const record of newResults()) {
      if (!wanted.has(record.id) || !accepts(record)) continue
      wanted.delete(record.id)
      attempts = 0
      yield record
    }
  }

  async function submit(): Promise<void> {
    if (attempts++ === mostFruitlessJobs) throw new Error(giveUp())
    const specs = [...wanted.values()]
    const { tasks, jobs, time, memory, sbatch: more = [] } = options
    const count = Math.max(1, Math.min(tasks, await largestArray(), Math.ceil(specs.length / fewestRuns)))
    const code = Object.fromEntries(specs.map((spec) => [spec.model, runCode(spec).hash]))
    const order = join(folder, `order.${Date.now().toString(36)}.json`)
    for (const old of orders()) rmSync(join(folder, old), { force: true })
    const variables = writeOrder(order, { specs, code, version: packageVersion(), limits: { time, memory } })
    const words = [
      `--job-name=meanwhile`,
      `--array=1-${count}`,
      `--cpus-per-task=${jobs}`,
      '--requeue',
      '--open-mode=append',
      `--output=${join(folder, 'log', 'meanwhile-%A_%a.out')}`,
      `--chdir=${process.cwd()}`,
      ...more,
    ]
    job = await sbatch(script(order, count), words, variables)
    writeWholeFile(join(folder, 'job'), `${job}\n`)
    options.notice?.(`Slurm job ${job}: ${specs.length} runs in ${count} tasks.`)
  }

  function script(order: string, count: number): string {
    const main = join(compiledRoot, 'cli', 'main.js')
    const words = commandLine([process.execPath, main, 'worker', '--order', order])
    const shard = `"$SLURM_ARRAY_TASK_ID/${count}"`
    return `#!/bin/sh\nexec ${words} --shard ${shard} --jobs ${options.jobs}\n`
  }

  /** Job that an earlier sweep submitted for this folder. */
  function submittedBefore(): string | undefined {
    const file = join(folder, 'job')
    return existsSync(file) ? readFileSync(file, 'utf8').trim() : undefined
  }

  function orders(): string[] {
    return readdirSync(folder).filter((name) => /^order\..+\.json$/.test(name))
  }

  function giveUp(): string {
    const logs = join(folder, 'log')
    const name = `meanwhile-${job?.replace(/;.*/, '')}_`
    const log = readdirSync(logs).find((file) => file.startsWith(name))
    const said =
      log === undefined ? '' : readFileSync(join(logs, log), 'utf8').trim().split('\n').slice(-3).join('\n  ')
    const tail = said === '' ? 'They wrote nothing.' : `One of them wrote:\n  ${said}`
    return (
      `${mostFruitlessJobs} Slurm jobs in a row ended without a result; ${wanted.size} runs are left. ` +
      `Their output is in ${logs}. ${tail}`
    )
  }
}
