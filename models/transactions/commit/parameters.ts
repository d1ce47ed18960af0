import { amount, choice, count, duration, type Resolved, times } from '../../definition.ts'

export const parameters = {
  protocol: choice(['one-phase', 'read-only', 'volatile', 'recoverable'], {
    default: 'recoverable',
    doc: 'What servers have told the transaction manager: tell me the end; I have only read; I vote, and my state is gone after a crash; I vote, and must be able to recover.',
  }),
  place: choice(['elsewhere', 'here'], 'Where the servers are: on another computer than the client, or on the same.'),
  servers: count(1, 'servers', 'Servers that take part, n.', { min: 0, max: 1000 }),
  operations: count(1, 'operations', 'Calls to each server, k, one after the other.', { min: 0 }),
  size: amount('32B', 'B', 'What each of them reads or writes.'),
  log: choice(['disk', 'none'], 'Where the log is written to; none: it takes the processor time, and none to write.'),
  revolution: duration('16.67ms', 'Time in which the disk of the log turns once.', { above: 0 }),
  logBlock: duration('2.3ms', 'Time to write one of many blocks of 512 bytes in a row.', { above: 0 }),
  localIpc: duration('0.66ms', 'Time of a call of 32 bytes on one computer.'),
  remoteIpc: times('uniform(0ms, 18ms)', 'Time of a call of 32 bytes between two.'),
}

export type Settings = Resolved<typeof parameters>
