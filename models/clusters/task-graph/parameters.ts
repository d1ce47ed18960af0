import {
  bandwidth,
  bytes,
  choice,
  count,
  duration,
  file,
  type Resolved,
  times,
} from '../../framework/model/definition.ts'
import { readTasks } from './graphs.ts'

/** Graham's nine tasks in list order: name, time and dependencies. */
export const graham = {
  name: 'graham.txt',
  text: 'T1 3\nT2 2\nT3 2\nT4 2\nT5 4 T4\nT6 4 T4\nT7 4 T4\nT8 4 T4\nT9 9 T1\n',
}

export const parameters = {
  graph: choice(
    ['independent', 'fork-join', 'reduction-tree', 'file'],
    'Shape of the task graph: independent tasks, fork-join stages, a binary reduction tree, or a graph read from the file given by `list`.',
  ),
  tasks: count(100, 'tasks', 'Number of tasks, n (in each fork-join stage, or as leaves of a tree).', {
    max: 1_000_000,
  }),
  stages: count(5, 'stages', 'Number of consecutive stages of a fork-join graph.', { max: 10_000 }),
  taskTime: times('exponential(1s)', 'Run time of a task, x, unless the graph is read from a file.', { above: 0 }),
  list: file({ default: graham, doc: 'Task graph file, one task per line: name, seconds, names of its dependencies.' }),
  machines: count(10, 'machines', 'Number of machines that run tasks, m.', { max: 1_000_000 }),
  order: choice(
    ['as-listed', 'longest-first', 'critical-path', 'random'],
    'Which ready task starts first: the first in the list, the longest, the one with the longest chain of work remaining, or a random one.',
  ),
  serialPart: duration(0, 'Time the master needs to prepare each task; it prepares one at a time.'),
  transfer: bytes(0, 'Size of the input data that the master sends to a machine for each task.'),
  bandwidth: bandwidth('10Mbps', 'Bandwidth at which the master sends task data.', { unlimited: true }),
  link: duration(0, 'Run time of a final task that depends on all others, such as the link step of a build.'),
}

export type Settings = Resolved<typeof parameters>

/** An error message for an invalid combination of parameters, or undefined. */
export function parameterProblem({ list }: Settings): string | undefined {
  const tasks = readTasks(list.text)
  return typeof tasks === 'string' ? `list ${list.name}, ${tasks}` : undefined
}

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  tasks: { graph: { not: 'file' } },
  stages: { graph: 'fork-join' },
  taskTime: { graph: { not: 'file' } },
  list: { graph: 'file' },
  bandwidth: { transfer: { not: 0 } },
}
