import {
  amount,
  bandwidth,
  boolean,
  choice,
  count,
  duration,
  law,
  type Resolved,
} from '../../framework/model/definition.ts'

export const parameters = {
  approach: choice(
    ['pre-copy', 'stop-and-copy'],
    'Migration method. With "pre-copy", memory is sent in rounds while the VM runs, and the VM stops only for the final copy. With "stop-and-copy", it stops for the whole transfer.',
  ),
  memory: amount('800MB', 'B', 'Size of the memory of the VM, M.', { above: 0 }),
  writes: choice(
    ['steady', 'recorded'],
    'How the VM dirties memory: cyclically through its hot set at a steady rate, or by the amounts in `recorded`.',
  ),
  dirtyRate: bandwidth(
    '40Mbps',
    'Rate at which the running virtual machine overwrites its frequently written (hot) memory, D; the migration must copy those pages again. Used only if the write rate is constant (writes = steady).',
    { min: 0 },
  ),
  hot: amount('unlimited', 'B', 'Size of the memory that the VM keeps rewriting, H; unlimited: all of it.', {
    above: 0,
  }),
  elsewhere: bandwidth(
    0,
    'Rate at which the running virtual machine overwrites memory outside its frequently written (hot) region; the migration must copy those pages again. Used only if the write rate is constant (writes = steady).',
    { min: 0 },
  ),
  recorded: law({
    default: 'exponential(20MB)',
    unit: 'B',
    doc: 'Amount of memory dirtied during each pre-copy round; used only if writes = recorded.',
  }),
  minRate: bandwidth('100Mbps', 'Transfer rate of the first pre-copy round, and the minimum for later ones.'),
  maxRate: bandwidth('500Mbps', 'Maximum transfer rate of a pre-copy round, and the rate of the final copy.'),
  rateStep: bandwidth('50Mbps', "Margin by which a pre-copy round's rate exceeds the last round's dirty rate.", {
    min: 0,
  }),
  stopBelow: amount('256KiB', 'B', 'Amount of dirty memory at or below which pre-copy ends and the VM stops.'),
  maxRounds: count('unlimited', 'rounds', 'Maximum number of pre-copy rounds before the VM is stopped.'),
  skipsDirty: boolean(
    'Whether a pre-copy round skips pages that are already dirty again, since the next round must send them anyway.',
  ),
  triesMaxRate: boolean('Whether pre-copy tries one last round at `maxRate` when the dirty rate is too high.'),
  pause: duration(
    0,
    'Fixed part of the downtime on the source host: time to stop the VM and send its state other than memory.',
  ),
  resume: duration(0, 'Time to start the VM on the target host.'),
  service: law({
    default: 'uniform(800Mbps, 900Mbps)',
    unit: 'bit/s',
    doc: "Network bandwidth that the virtual machine's clients demand, sampled once per round of memory copying. They get this amount minus the bandwidth that the migration uses.",
  }),
}

export type Settings = Resolved<typeof parameters>

/** An error message for an invalid combination of parameters, or undefined. */
export function parameterProblem({ minRate, maxRate, recorded }: Settings): string | undefined {
  if (minRate > maxRate) return 'minRate is above maxRate: expected minRate <= maxRate.'
  return recorded.mean < 0 ? 'recorded is negative: expected amounts of memory.' : undefined
}

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  dirtyRate: { writes: 'steady' },
  hot: { writes: 'steady' },
  elsewhere: { writes: 'steady', hot: { not: 'unlimited' } },
  recorded: { writes: 'recorded' },
  rateStep: { approach: 'pre-copy' },
  stopBelow: { approach: 'pre-copy' },
  maxRounds: { approach: 'pre-copy' },
  skipsDirty: { approach: 'pre-copy' },
  triesMaxRate: { approach: 'pre-copy' },
  writes: { approach: 'pre-copy' },
  minRate: { approach: 'pre-copy' },
  service: { approach: 'pre-copy' },
}
