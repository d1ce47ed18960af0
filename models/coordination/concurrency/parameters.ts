import { choice, count, duration, type Resolved, share, times } from '../../definition.ts'
import { controlKind } from '../../shared/transactions/concurrency-control.ts'

export const parameters = {
  control: controlKind,
  writeLocks: choice(
    ['at-read', 'at-write'],
    'Whether a transaction takes the exclusive lock on an object that it will update as soon as it reads the object, or only when it writes it. Used only if control = locking.',
  ),
  restartDelay: duration(0, 'Delay before an aborted transaction restarts.'),
  terminals: count(200, 'terminals', 'Number of terminals: closed-loop clients with one transaction at a time.'),
  think: times('exponential(1s)', 'Think time of a terminal between a response and its next transaction.'),
  multiprogramming: count('unlimited', 'transactions', 'Maximum number of concurrent transactions; the others wait.'),
  objects: count(1000, 'objects', 'Number of objects in the database.', { max: 1_000_000 }),
  reads: count(8, 'objects', 'Mean number of objects that a transaction reads.'),
  spread: count(4, 'objects', 'Half-width of the uniform distribution of objects read per transaction.', { min: 0 }),
  writes: share(0.25, 'Fraction of the objects read that a transaction also writes.'),
  cpu: times('15ms', 'CPU time per object read, and per object written.'),
  disk: times('35ms', 'Disk time per object read, and per object written.'),
  units: count(1, 'units', 'Number of hardware units, each with one CPU and two disks.', { unlimited: true }),
}

export type Settings = Resolved<typeof parameters>

/** Service demand of a transaction without restarts, at the processors and at each disk, s. */
export function demandsOf({ reads, writes, cpu, disk, units }: Settings): readonly number[] {
  const accesses = (reads * (1 + writes)) / units
  return [accesses * cpu.mean, (accesses * disk.mean) / 2, (accesses * disk.mean) / 2]
}

/** An error message for an invalid combination of parameters, or undefined. */
export function parameterProblem({ reads, spread, objects }: Settings): string | undefined {
  if (spread >= reads)
    return `spread = ${spread}: expected less than reads = ${reads}, so that each transaction reads an object.`
  return reads + spread > objects
    ? `reads + spread = ${reads + spread}: expected at most objects = ${objects}.`
    : undefined
}
