import { amount, choice, count, duration, rate, type Resolved, times } from '../../definition.ts'

export const parameters = {
  load: choice(
    ['closed', 'open'],
    'Who sends requests: a fixed number of clients that wait for each answer and think (closed), or a Poisson stream (open).',
  ),
  clients: count(32, 'clients', 'Closed load: number of clients, N.', { max: 2_000_000 }),
  think: times('exponential(100ms)', 'Closed load: time from an answer to the next request, Z.'),
  arrivalRate: rate(300, 'Open load: rate of the Poisson arrivals, lambda.'),
  threads: count(8, 'threads', 'Number of worker threads, c.', { max: 10_000 }),
  cores: count(1, 'cores', 'Number of cores that the threads share, m.', { max: 10_000 }),
  cpu: times('exponential(2ms)', 'CPU part of one stage, C.'),
  blocking: times(
    'exponential(8ms)',
    'Blocking part that ends a stage (disk, lock, remote call), B: the thread keeps its request, not its core.',
  ),
  stages: count(1, 'stages', 'Stages of a request, s: each a CPU part, then a blocking part.', { max: 1000 }),
  contextSwitch: duration(0, 'Core time lost whenever a core takes another thread than the one it ran last.'),
  crowding: duration(
    0,
    'What each thread left in the run queue adds to that loss: caches and TLB shared by more working sets.',
  ),
  tolerated: count(
    0,
    'threads',
    'Threads in the run queue that add nothing yet, because the caches hold their working sets as well.',
    { max: 10_000 },
  ),
  interference: amount(
    0,
    '1',
    'Fraction by which each other busy core slows a CPU part down: they share memory and its bus.',
  ),
  quantum: duration(
    'unlimited',
    'Time slice after which a waiting thread gets the core; unlimited: a CPU part runs to its end.',
    { above: 0 },
  ),
  creation: duration(0, 'CPU time that it takes to create a thread, before its first request.'),
  keepAlive: duration(
    'unlimited',
    'How long an idle thread lives; 0: a thread for each request; unlimited: all are there from the start.',
  ),
  queueLimit: count('unlimited', 'requests', 'Requests that may wait for a thread, K; one more is refused.', {
    min: 0,
    max: 1_000_000,
  }),
}

export type ThreadPool = Resolved<typeof parameters>
