import { durationProblem, isConstant } from '../../framework/values/durations.ts'
import { choice, count, duration, durations, rate, type Resolved } from '../../framework/model/definition.ts'

export const parameters = {
  nodes: count(50, 'machines', 'Number of single-processor machines, N.', { max: 100_000 }),
  arrivalRate: rate('0.8/s', 'Arrival rate of processes at each machine (Poisson process), lambda.'),
  work: durations('exponential(1s)', 'CPU time that a process needs.'),
  moves: choice(['none', 'new', 'running', 'both'], {
    default: 'new',
    doc: 'Which processes may move to another machine: none, new ones, long-running ones, or both.',
  }),
  threshold: count(
    2,
    'processes',
    'Queue length threshold, T: a new process that finds at least T processes probes for a machine with fewer.',
  ),
  probes: count(3, 'machines', 'Maximum number of random machines probed for a move, L.', { min: 0, max: 1_000_000 }),
  age: duration(
    '1s',
    'CPU time after which a running process is first considered for migration, and again each time its age doubles.',
    { above: 0 },
  ),
  transfer: duration(0, 'Time to move a process to another machine.'),
}

export type Settings = Resolved<typeof parameters>

/** An error message for an invalid combination of parameters, or undefined. */
export function parameterProblem({ work }: Settings): string | undefined {
  // Measured lifetimes have no mean: there is no steady state, but individual processes can be studied.
  if (work.name === 'pareto') return undefined
  return isConstant(work, 0) ? 'work is 0: expected a positive time.' : durationProblem({ work })
}

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  threshold: { moves: ['new', 'both'] },
  probes: { moves: { not: 'none' } },
  transfer: { moves: { not: 'none' } },
}
