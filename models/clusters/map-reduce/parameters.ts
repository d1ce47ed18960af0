import { amount, boolean, count, duration, type Resolved, share, times } from '../../definition.ts'

export const parameters = {
  workers: count(1764, 'workers', 'Workers, each with one map task and one reduce task at a time.', { max: 100_000 }),
  mapTasks: count(15_000, 'tasks', 'Map tasks, one for each block of the input.', { max: 1_000_000 }),
  blockSize: amount('64MB', 'B', 'Size of a block; maps write as much as they read.'),
  reduceTasks: count(4000, 'tasks', 'Reduce tasks; 0: maps write the result.', { min: 0, max: 1_000_000 }),
  startup: duration('60s', 'Time until the first task begins.'),
  taskTime: times('15.5s', 'Time of a map task.'),
  fetchTime: times('177s', 'Time in which a reduce task fetches what the maps have left for it.'),
  reduceTime: times('100s', 'Time for which a reduce task works on that, when all maps are done.'),
  slowFraction: share(0.01, 'Share of the tasks that are slow, drawn anew for a copy.'),
  slowFactor: amount(5, '1', 'Factor by which a slow task takes longer.', { min: 1 }),
  backup: boolean({ default: true, doc: 'Whether idle workers run copies of tasks that still run, when none waits.' }),
  workerMtbf: duration('23h', 'Mean life of a worker; another takes its place at once.', { above: 0, unlimited: true }),
  killed: count(0, 'workers', 'Workers that are killed all at once, besides.'),
  killedAt: duration('300s', 'When they are, after the beginning of the job.'),
  replicas: count(2, 'copies', 'Workers that have each block of the input, and of the result.'),
}

export type Settings = Resolved<typeof parameters>

/** A sentence saying what is wrong with a combination of parameters, or undefined when it is sound. */
export function parameterProblem({ killed, workers }: Settings): string | undefined {
  return killed > workers
    ? `killed is ${killed} and workers ${workers}: no more can be killed than there are.`
    : undefined
}

/** Which of them have an effect only with others. */
export const dependsOn = {
  slowFactor: { slowFraction: { not: 0 } },
  killedAt: { killed: { not: 0 } },
  fetchTime: { reduceTasks: { not: 0 } },
  reduceTime: { reduceTasks: { not: 0 } },
}
