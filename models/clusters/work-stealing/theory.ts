import { queueing, type SlowTime } from '../../framework/run-length/slow-times.ts'
import { isExponential } from '../../framework/values/durations.ts'
import { closedForms } from '../../algorithms/formulas/closed-forms.ts'
import { pollaczekKhinchine } from '../../algorithms/formulas/pollaczek-khinchine.ts'
import type { Settings } from './parameters.ts'

/** The closed forms of the metrics, each undefined where none is known. */
export const formulas = {
  ...closedForms(['meanLatency', 'steals', 'failedAttempts'], (p: Settings) =>
    p.attempts > 0 ? fluidLimit(p) : apart(p),
  ),
  utilisation: (p: Settings) => Math.min(1, p.load),
}

/** Without stealing each machine is an M/G/1 queue. */
function apart({ load, taskTime: { mean, variance } }: Settings) {
  const meanLatency = load < 1 ? mean + pollaczekKhinchine(load / mean, mean, variance)! : undefined
  return { meanLatency, steals: 0, failedAttempts: 0 }
}

/**
 * Mean-field limit for exponential tasks, one attempt and instant steals: the fraction of machines with at least i tasks falls
 * geometrically from i = 2.
 * @source Mitzenmacher, SPAA 1998: flow balance at each queue length.
 */
function fluidLimit({ machines, load, taskTime, attempts, stealFrom, stealTime }: Settings) {
  if (machines < 100 || !isExponential(taskTime) || attempts !== 1 || stealFrom !== 2 || stealTime > 0 || load >= 1)
    return undefined
  const { two, factor } = tail(load)
  // A machine becomes idle whenever it completes its only task.
  const attemptsPerTask = (load - two) / load
  return {
    meanLatency: taskTime.mean * (1 + two / (load * (1 - factor))),
    steals: attemptsPerTask * two,
    failedAttempts: attemptsPerTask * (1 - two),
  }
}

/** Fraction of machines with at least two tasks, and the ratio of the geometric tail, for one steal attempt. */
function tail(load: number): { readonly two: number; readonly factor: number } {
  const two = (1 + load - Math.sqrt((1 + load) * (1 + load) - 4 * load * load)) / 2
  return { two, factor: load / (1 + load - two) }
}

/** Each machine's queue; with stealing it relaxes like a queue with the same tail and a lower load. */
export function slow({ machines, load, taskTime, attempts }: Settings): readonly SlowTime[] {
  const own = attempts === 0 || load >= 1 ? load : tail(load).factor
  const queue = { rate: own / taskTime.mean, service: taskTime, servers: 1, copies: machines }
  return queueing('the queues of the machines', queue)
}
