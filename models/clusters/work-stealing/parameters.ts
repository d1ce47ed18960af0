import { amount, count, duration, type Resolved, times } from '../../framework/model/definition.ts'

export const parameters = {
  machines: count(500, 'machines', 'Number of machines, each with its own task queue.', { max: 1_000_000 }),
  load: amount(0.9, '1', 'Offered load per machine: arrival rate times mean task time.', { above: 0, isShare: true }),
  taskTime: times('exponential(1s)', 'Service time of a task.', { above: 0 }),
  attempts: count(1, 'machines', 'Maximum number of random victims an idle machine tries to steal from.', {
    min: 0,
    max: 1_000_000,
  }),
  stealFrom: count(2, 'tasks', 'Number of tasks that a machine must hold before one can be stolen.', { min: 2 }),
  stealTime: duration(0, 'Time to transfer a stolen task to the idle machine.'),
}

export type Settings = Resolved<typeof parameters>
