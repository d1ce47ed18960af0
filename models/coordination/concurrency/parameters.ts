import { choice, count, duration, type Resolved, share, times } from '../../definition.ts'
import { controlKind } from '../../shared/transactions/concurrency-control.ts'

export const parameters = {
  control: controlKind,
  writeLocks: choice(
    ['at-read', 'at-write'],
    'When a transaction locks an object that it will write against all others: when it reads it, or only when it writes (locking).',
  ),
  restartDelay: duration(0, 'Time until a transaction begins again that has given way.'),
  terminals: count(200, 'terminals', 'Terminals, each of which waits for its transaction.'),
  think: times('exponential(1s)', 'Time from an answer to the next transaction of a terminal.'),
  multiprogramming: count('unlimited', 'transactions', 'Transactions that are let in at a time; the others wait.'),
  objects: count(1000, 'objects', 'Objects of the database.', { max: 1_000_000 }),
  reads: count(8, 'objects', 'Objects that a transaction reads, on average.'),
  spread: count(4, 'objects', 'By how many that is more or less at most; each number is as likely.', { min: 0 }),
  writes: share(0.25, 'Share of the objects read that a transaction writes too.'),
  cpu: times('15ms', 'Time of a processor for each object that is read, and for each that is written.'),
  disk: times('35ms', 'Time of a disk for the same.'),
  units: count(1, 'units', 'Resource units, each a processor and two disks; unlimited: no queue.', { unlimited: true }),
}

export type Settings = Resolved<typeof parameters>

/** Work of a transaction that never gives way, for the processors and for each disk, s. */
export function demandsOf({ reads, writes, cpu, disk, units }: Settings): readonly number[] {
  const accesses = (reads * (1 + writes)) / units
  return [accesses * cpu.mean, (accesses * disk.mean) / 2, (accesses * disk.mean) / 2]
}

/** A sentence saying what is wrong with a combination of parameters, or undefined when it is sound. */
export function parameterProblem({ reads, spread, objects }: Settings): string | undefined {
  if (spread >= reads)
    return `spread = ${spread}: expected less than reads = ${reads}, for each transaction reads something.`
  return reads + spread > objects
    ? `reads + spread = ${reads + spread}: expected at most objects = ${objects}.`
    : undefined
}
