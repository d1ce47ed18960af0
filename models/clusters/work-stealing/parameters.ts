import { amount, count, duration, type Resolved, times } from '../../definition.ts'

export const parameters = {
  machines: count(500, 'machines', 'Machines, each with a queue of its own.', { max: 1_000_000 }),
  load: amount(0.9, '1', 'Work that comes to each machine over what it can do.', { above: 0 }),
  taskTime: times('exponential(1s)', 'Time of a task.', { above: 0 }),
  attempts: count(1, 'machines', 'Random machines that an idle one asks for a task until it gets one.', { min: 0 }),
  stealFrom: count(2, 'tasks', 'Least tasks of a machine that gives one away, the running one included.', { min: 2 }),
  stealTime: duration(0, 'Time that a task takes from one machine to another.'),
}

export type Settings = Resolved<typeof parameters>
