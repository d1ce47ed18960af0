import { readFileSync } from 'node:fs'
import { availableParallelism, totalmem } from 'node:os'
import { join } from 'node:path'
import { smallest } from '../../../models/framework/values/extremes.ts'

/** What this process may use: less than the machine has in a container or a batch job. */
export interface Share {
  readonly cores: number
  /** Bytes. */
  readonly memory: number
}

const mebibyte = 1_048_576

/** Least memory that a thread is given when nobody has said how many there are to be, bytes. */
const memoryOfThread = 268_435_456

/**
 * The cores and the memory that this process may use. On Linux the quotas of its control groups count, of both versions.
 * @param root of the file system
 * @source docs.kernel.org: admin-guide/cgroup-v2, admin-guide/cgroup-v1/memory, scheduler/sched-bwc
 */
export function shareOfMachine(root = '/', whole = { cores: availableParallelism(), memory: totalmem() }): Share {
  const quotas = groups(root, 'cpu').flatMap((group) => {
    const [quota = NaN, period = NaN] = numbers(group, 'cpu.max')
    const [quotaOfFirst = NaN] = numbers(group, 'cpu.cfs_quota_us')
    const [periodOfFirst = NaN] = numbers(group, 'cpu.cfs_period_us')
    return [quota / period, quotaOfFirst / periodOfFirst]
  })
  const memory = groups(root, 'memory').flatMap((group) => [
    ...numbers(group, 'memory.max'),
    ...numbers(group, 'memory.limit_in_bytes'),
  ])
  // What is not limited has "max" or -1 in its file.
  const least = (limits: readonly number[]): number => smallest(limits.filter((limit) => limit > 0))
  return { cores: Math.min(whole.cores, Math.ceil(least(quotas))), memory: Math.min(whole.memory, least(memory)) }
}

/** Threads that are worth having: one for each core, as far as there is memory for them. */
export function threadsOfMachine({ cores, memory }: Share = shareOfMachine()): number {
  return Math.max(1, Math.min(cores, Math.floor(memory / memoryOfThread)))
}

/**
 * MiB of address space that this process may still reserve under `ulimit -v`; Infinity without such a limit, and on other systems than Linux.
 * @source proc_pid_limits(5), proc_pid_status(5)
 */
export function freeAddressSpace(root = '/'): number {
  const limit = /^Max address space +(\d+)/m.exec(readIfThere(join(root, 'proc/self/limits')))?.[1]
  if (limit === undefined) return Infinity
  const reserved = /^VmSize:\s+(\d+) kB/m.exec(readIfThere(join(root, 'proc/self/status')))?.[1] ?? 0
  return Number(limit) / mebibyte - Number(reserved) / 1024
}

/** MiB for the compiled code of a thread, where address space is limited. V8 would reserve 512. */
export const smallCodeRange = 64
/**
 * MiB of address space that a thread with that code range takes beside its old generation. V8 aborts the whole process
 * if it cannot reserve them, so they are counted beforehand.
 * @source measured with Node 26 on x86-64: 460 for the first idle thread, and 395 for each further one
 */
export const addressSpaceOfThread = 512

/** MiB of a run. Beyond the most, a runaway model keeps a machine busy for minutes. A thread with less than the least hardly starts. */
const runMemory = { least: 64, most: 4096 }

/** What the worker threads of a command may use. */
export interface ThreadBudget {
  /** How many may start. It is 0 if the address space has no room for one. */
  readonly threads: number
  /** MiB for a run. */
  readonly memory: number
  /** MiB of V8's code range; absent for its default. */
  readonly codeRangeSizeMb?: number
}

/**
 * Shares three quarters of the memory, and of the free address space, among threads.
 * @param jobs the number of threads that is wanted
 * @param slack the heap limit of a thread as a multiple of `memory`
 * @param given the most MiB for a run, if the user has said so
 */
export function threadBudget(
  jobs: number,
  slack: number,
  given?: number,
  machine = { memory: shareOfMachine().memory / mebibyte, addressSpace: freeAddressSpace() },
): ThreadBudget {
  const room = 0.75 * Math.max(0, machine.addressSpace)
  const needed = addressSpaceOfThread + slack * (given ?? memoryOfThread / mebibyte)
  const fitsOne = room >= addressSpaceOfThread + slack * runMemory.least
  const threads = Math.min(jobs, Math.max(fitsOne ? 1 : 0, Math.floor(room / needed)))
  // Without workers, the main thread may still do the runs.
  const heap = threads === 0 ? room : room / threads - addressSpaceOfThread
  const share = Math.floor(Math.min((0.75 * machine.memory) / Math.max(1, threads), heap / slack))
  const wanted = given ?? Math.min(runMemory.most, Math.max(runMemory.least, share))
  // A heap that outgrows the address space would abort the process.
  const memory = Math.min(wanted, Math.max(runMemory.least, Math.floor(heap / slack)))
  return { threads, memory, ...(room < Infinity && { codeRangeSizeMb: smallCodeRange }) }
}

/** Folders of this process's control group and its ancestors; in a container, its limits may be in the top one. */
function groups(root: string, controller: string): string[] {
  const lines = readIfThere(join(root, 'proc/self/cgroup')).matchAll(/^\d+:([^:]*):(.*)$/gm)
  return Array.from(lines).flatMap(([, controllers = '', path = '']) => {
    if (controllers !== '' && !controllers.split(',').includes(controller)) return []
    const names = path.split('/').filter((name) => name !== '')
    const paths = [...names.map((_, i) => names.slice(0, i + 1).join('/')), '']
    const tops = controllers === '' ? ['', 'unified'] : [controllers]
    return tops.flatMap((top) => paths.map((below) => join(root, 'sys/fs/cgroup', top, below)))
  })
}

function numbers(folder: string, file: string): number[] {
  return (readIfThere(join(folder, file)).match(/\S+/g) ?? []).map(Number)
}

function readIfThere(file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    // Another system, or a version of control groups that it has not.
    return ''
  }
}
