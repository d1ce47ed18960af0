import { execFile } from 'node:child_process'

/** Whether a job still has tasks that run or wait; `unknown` when Slurm cannot be asked. */
export type JobState = 'alive' | 'gone' | 'unknown'

interface Said {
  readonly code: number
  readonly out: string
  readonly err: string
}

/**
 * Hands a script to Slurm.
 * @param variables are added to the environment of the job
 * @returns the number of the job, with the cluster behind a semicolon where that is another than the local one
 * @throws when Slurm is not there or does not take it
 */
export async function sbatch(
  script: string,
  words: readonly string[],
  variables: NodeJS.ProcessEnv = {},
): Promise<string> {
  const env = { ...environment(), ...variables }
  const { code, out, err } = await call('sbatch', ['--parsable', ...words], script, { env })
  if (code !== 0) throw new Error(`Slurm refused the job: ${err.trim() || `sbatch ended with code ${code}`}.`)
  return out.trim()
}

/**
 * Most tasks that an array may have on the local cluster; no limit where Slurm does not tell one.
 * @source MaxArraySize and max_array_tasks in slurm.conf(5)
 */
export async function largestArray(): Promise<number> {
  // Not every machine from which jobs can be submitted has scontrol.
  const { out } = await call('scontrol', ['show', 'config']).catch(() => ({ out: '' }))
  const size = /^MaxArraySize\s*=\s*(\d+)/m.exec(out)?.[1]
  const tasks = /^SchedulerParameters\s*=.*\bmax_array_tasks=(\d+)/im.exec(out)?.[1]
  // Tasks are counted from 1, and the size is the first number that none can have.
  return Math.max(1, Math.min(Number(size ?? Infinity) - 1, Number(tasks ?? Infinity)))
}

/** @param signal when aborted, Slurm is not waited for */
export async function jobState(job: string, signal?: AbortSignal): Promise<JobState> {
  const words = ['--noheader', '--format', '%T', '--jobs', ...placeOf(job)]
  const { code, out, err } = await call('squeue', words, '', { signal })
  if (code === 0) return /^(?!CLUSTER:)\S/m.test(out) ? 'alive' : 'gone'
  return /invalid job id/i.test(err) ? 'gone' : 'unknown'
}

/**
 * Ends a job; no harm when it is over.
 * @returns whether Slurm has taken note, for which it is not given long: the user wants to leave
 */
export async function scancel(job: string): Promise<boolean> {
  const { code } = await call('scancel', ['--quiet', ...placeOf(job)], '', { timeout: 2000 })
  return code === 0
}

function placeOf(job: string): string[] {
  const [id = '', cluster] = job.split(';')
  return cluster === undefined ? [id] : [id, `--clusters=${cluster}`]
}

/** User settings that would hide jobs, block cancelling, make sbatch wait, or redirect the tasks' messages. */
const misleading = /^(?:SQUEUE_|SCANCEL_|SCONTROL_|SBATCH_(?:WAIT|ERROR|INPUT)$)/
const environment = (): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(process.env).filter(([name]) => !misleading.test(name)))

function call(
  command: string,
  words: readonly string[],
  input = '',
  options: { env?: NodeJS.ProcessEnv; timeout?: number; signal?: AbortSignal | undefined } = {},
): Promise<Said> {
  return new Promise((resolve, reject) => {
    const child = execFile(command, words, { timeout: 60_000, env: environment(), ...options }, (error, out, err) => {
      if ((error as NodeJS.ErrnoException | null)?.code === 'ENOENT')
        reject(
          new Error(
            `There is no command "${command}": --executor slurm must run on a Slurm submit host. For any other ` +
              'batch system, give each of its jobs a --shard.',
          ),
        )
      else resolve({ code: error === null ? 0 : typeof error.code === 'number' ? error.code : 1, out, err })
    })
    child.stdin?.on('error', () => {})
    child.stdin?.end(input)
  })
}
