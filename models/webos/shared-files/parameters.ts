import { amount, choice, count, duration, rate, type Resolved } from '../../definition.ts'

export const parameters = {
  policy: choice(['last-writer-wins', 'append-only', 'invalidation', 'push'], {
    default: 'invalidation',
    doc: 'How files are kept the same: none has a copy and the last to close a file replaces it, or all changes are appended; copies are called back at a write, or are sent what is new.',
  }),
  clients: count(2, 'clients', 'Clients who share the files, n.', { max: 10_000 }),
  files: count(1000, 'files', 'Files that are shared, F.', { max: 1_000_000 }),
  alpha: amount(0, '1', 'Exponent of the Zipf law of their popularity; 0: all are alike.'),
  readRate: rate('1/s', 'Reads per second of a client, for each file on average, r.', { min: 0 }),
  writeRate: rate('0.1/s', 'Writes per second of a client, for each file on average, w.', { min: 0 }),
  openTime: duration('1s', 'Time from the opening of a file for a write to its closing, e.'),
  writers: choice(['apart', 'together'], 'Whether clients write at times of their own, or all open a file at once.'),
  delay: duration('50ms', 'Time that a message takes, d.'),
}

export type Settings = Resolved<typeof parameters>

/** A sentence saying what is wrong with a combination of parameters, or undefined when it is sound. */
export function parameterProblem({ readRate, writeRate }: Settings): string | undefined {
  return readRate + writeRate === 0 ? 'readRate and writeRate are 0: expected clients who do something' : undefined
}
