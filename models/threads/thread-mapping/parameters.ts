import { amount, choice, count, duration, type Resolved, times } from '../../framework/model/definition.ts'

export const parameters = {
  mapping: choice(['many-to-one', 'one-to-one', 'many-to-many', 'scheduler-activations'], {
    default: 'one-to-one',
    doc: 'Threading model: user threads share one kernel thread, have one each, share a few, or use scheduler activations.',
  }),
  workload: choice(
    ['requests', 'barrier', 'fork-join'],
    'Workload: threads serve requests in a loop, synchronise at barriers, or are forked for one step and joined.',
  ),
  threads: count(8, 'threads', 'Number of user threads, n.', { max: 10_000 }),
  kernelThreads: count(2, 'threads', 'Number of kernel threads under the many-to-many mapping, L.', { max: 10_000 }),
  cores: count(1, 'cores', 'Number of cores, k.', { max: 10_000 }),
  cpu: times('exponential(2ms)', 'CPU time of one step of a thread, C.'),
  blocking: times('exponential(8ms)', 'Duration of the blocking system call after each CPU burst, B.'),
  imbalance: amount(
    0,
    '1',
    'Fraction by which one thread needs more CPU time than the rest, unless workload = requests.',
    { isShare: true },
  ),
  quantum: duration('unlimited', 'Time slice of the kernel scheduler; unlimited: no preemption.', { above: 0 }),
  userSwitch: duration(0, 'CPU time of a context switch between user threads.'),
  kernelSwitch: duration(0, 'CPU time of a context switch between kernel threads.'),
  upcall: duration(
    0,
    "CPU time of the kernel's upcalls to the user-level scheduler for one blocking call; used only if mapping = scheduler-activations. Anderson et al. measured 2.4 ms in their prototype.",
  ),
  userSync: duration('37us', 'CPU time for a user thread to signal and wait at a barrier.'),
  kernelSync: duration('441us', 'CPU time for a kernel thread to signal and wait at a barrier.'),
  userCreation: duration('34us', 'CPU time to create a user thread in a fork-join workload.'),
  kernelCreation: duration('948us', 'CPU time to create a kernel thread in a fork-join workload.'),
}

export type Mapping = Resolved<typeof parameters>

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  kernelThreads: { mapping: 'many-to-many' },
  imbalance: { workload: ['barrier', 'fork-join'] },
  upcall: { mapping: 'scheduler-activations' },
  kernelSync: { workload: 'barrier', mapping: 'one-to-one' },
  userCreation: { workload: 'fork-join', mapping: { not: 'one-to-one' } },
  kernelCreation: { workload: 'fork-join', mapping: 'one-to-one' },
  userSwitch: { mapping: { not: 'one-to-one' } },
  userSync: { workload: 'barrier', mapping: { not: 'one-to-one' } },
}
