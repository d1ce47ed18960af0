import { amount, choice, count, duration, type Resolved, times } from '../../framework/model/definition.ts'

export const parameters = {
  protocol: choice(['one-phase', 'read-only', 'volatile', 'recoverable'], {
    default: 'recoverable',
    doc: 'How the servers take part in a commit. With "one-phase", they are only told that the transaction has ended. With "read-only", they vote and skip the second phase. "volatile" is two-phase commit without a log, and "recoverable" is two-phase commit with a log.',
  }),
  place: choice(
    ['elsewhere', 'here'],
    "Where the servers run: on a remote machine (elsewhere) or the client's (here).",
  ),
  servers: count(1, 'servers', 'Number of servers in a transaction, n.', { min: 0, max: 1000 }),
  operations: count(1, 'operations', 'Number of sequential calls to each server per transaction, k.', {
    min: 0,
    max: 1_000_000,
  }),
  size: amount('32B', 'B', 'Number of bytes that each operation reads or writes.'),
  log: choice(['disk', 'none'], 'Log device. With "none", logging costs CPU time but no disk time.'),
  revolution: duration('16.67ms', 'Rotation time of the log disk.', { above: 0 }),
  logBlock: duration('2.3ms', 'Time per 512-byte block of a sequential log write.', { above: 0 }),
  localIpc: duration('0.66ms', 'Time of a local IPC call of 32 bytes.'),
  remoteIpc: times('uniform(0ms, 18ms)', 'Time of a remote call of 32 bytes.'),
}

export type Settings = Resolved<typeof parameters>
