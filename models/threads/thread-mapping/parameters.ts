import { amount, choice, count, duration, type Resolved, times } from '../../definition.ts'

export const parameters = {
  mapping: choice(['many-to-one', 'one-to-one', 'many-to-many', 'scheduler-activations'], {
    default: 'one-to-one',
    doc: 'User threads on kernel threads: all on one; each on its own; on a few; on one for each core, which the kernel replaces when it blocks.',
  }),
  workload: choice(
    ['requests', 'barrier', 'fork-join'],
    'Endless requests, steps between barriers, or threads created for a step each and joined.',
  ),
  threads: count(8, 'threads', 'User threads, n.', { max: 10_000 }),
  kernelThreads: count(2, 'threads', 'Kernel threads under many-to-many, L.', { max: 10_000 }),
  cores: count(1, 'cores', 'Number of cores, k.', { max: 10_000 }),
  cpu: times('exponential(2ms)', 'CPU time of a step, C.'),
  blocking: times('exponential(8ms)', 'Blocking call in the kernel after that, B.'),
  imbalance: amount(
    0,
    '1',
    'CPU time of the first thread beyond that of the others, as a fraction; under barrier and fork-join.',
  ),
  quantum: duration('unlimited', 'Time slice of the kernel for a kernel thread, when others wait.', { above: 0 }),
  userSwitch: duration(0, 'Cost of a kernel thread going on with another user thread.'),
  kernelSwitch: duration(0, 'Cost of a core going on with another kernel thread.'),
  upcall: duration(
    0,
    'Under scheduler-activations: cost of telling the user level that a thread blocks, and is back; 2.4 ms in the untuned prototype.',
  ),
  userSync: duration('37us', 'Signal and wait of user threads, by each at each barrier.'),
  kernelSync: duration('441us', 'Time to signal and wait for kernel threads, under one-to-one.'),
  userCreation: duration('34us', 'Creation of a user thread, under fork-join.'),
  kernelCreation: duration('948us', 'Creation of a kernel thread, under fork-join and one-to-one.'),
}

export type Mapping = Resolved<typeof parameters>

/** Which of them have an effect only with others. */
export const dependsOn = {
  kernelThreads: { mapping: 'many-to-many' },
  imbalance: { workload: ['barrier', 'fork-join'] },
  upcall: { mapping: 'scheduler-activations' },
  kernelSync: { mapping: 'one-to-one' },
  userCreation: { workload: 'fork-join' },
  kernelCreation: { workload: 'fork-join', mapping: 'one-to-one' },
}
