import { durationProblem } from '../../framework/values/durations.ts'
import { bytes, count, duration, durations, law, rate, type Resolved, share } from '../../framework/model/definition.ts'

export const parameters = {
  guests: count(4, 'guests', 'Number of guest processes, each always busy, g.', { min: 0, max: 1_000_000 }),
  cpuCap: share(0.25, 'Maximum fraction of the CPU that each guest may use, c.', { above: 0 }),
  guestWork: durations('exponential(1s)', 'CPU time of a guest job without a sandbox.'),
  systemCalls: rate(5000, 'Number of system calls per second of guest CPU time, k.', { min: 0 }),
  intercepted: share(0.1, 'Fraction of system calls that the sandbox intercepts, p; the rest are always allowed.'),
  interceptTime: duration('50us', 'CPU time for two context switches and a check at each intercepted call, t.'),
  forbidden: share(0.01, 'Fraction of intercepted system calls that are denied, f; the guest continues.'),
  memory: law({ default: 'exponential(20MB)', unit: 'B', doc: 'Peak memory use of a guest job, reached at its end.' }),
  memoryCap: bytes('64MB', 'Memory limit of a guest job, m; exceeding it ends the job.', { min: 1, unlimited: true }),
  ownerWork: durations('exponential(100ms)', "CPU time of a task of the machine's owner."),
  ownerPause: durations('deterministic(0)', "Idle time between the machine owner's tasks; 0: always busy."),
}

export type Settings = Resolved<typeof parameters>

/** A sentence saying what is wrong with a combination of parameters, or undefined when it is sound. */
export function parameterProblem({ guestWork, memory, ownerWork, ownerPause }: Settings): string | undefined {
  const problem = durationProblem({ guestWork, memory, ownerWork, ownerPause })
  if (problem !== undefined) return problem
  if (guestWork.mean === 0) return 'guestWork is 0: expected some CPU time, or guests = 0'
  return ownerWork.mean + ownerPause.mean === 0
    ? 'ownerWork and ownerPause are 0: expected at least one above 0'
    : undefined
}
