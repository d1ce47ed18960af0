/**
 * Policies that callers with retries share. This file gives the delay before the next attempt, and `failures.ts` the
 * kinds of failure that may be retried. `budget.ts` and `throttle.ts` limit retries, so that they do not worsen an
 * overload.
 * The attempts themselves are made by the parts and models that use these.
 * @module
 */
import type { RandomStream } from '../../../engine/index.ts'
import { amount, choice, duration, type Resolved } from '../../definition.ts'

/** The parameters of the back-off between attempts. */
export const backoffParameters = (base: string, cap: string | 0) => ({
  backoff: choice(['none', 'fixed', 'exponential'], {
    default: 'exponential',
    doc: 'Back-off before a retry: none, fixed at backoffBase, or exponential with multiplier backoffFactor.',
  }),
  backoffBase: duration(base, 'Back-off delay before the first retry, B.'),
  backoffFactor: amount(2, '1', 'Multiplier of the exponential back-off from one retry to the next, b.', { min: 1 }),
  backoffCap: duration(cap, 'Maximum back-off delay; 0 or unlimited: no limit.', { unlimited: 0 }),
  jitter: choice(['none', 'full', 'equal', 'decorrelated'], {
    default: 'full',
    doc: 'Jitter of a back-off delay w. none: exactly w; full: uniform on [0, w]; equal: uniform on [w/2, w]; decorrelated: uniform on [backoffBase, 3 x previous delay], ignoring backoffFactor.',
  }),
})

/** Back-off parameters that take effect only with certain values of others. */
export const backoffDependencies = {
  backoffBase: { backoff: ['fixed', 'exponential'] },
  backoffFactor: { backoff: 'exponential', jitter: ['none', 'full', 'equal'] },
  backoffCap: [{ backoff: 'exponential' }, { backoff: 'fixed', jitter: 'decorrelated' }],
  jitter: { backoff: ['fixed', 'exponential'] },
} as const

/** The values of `backoffParameters`, and two more kinds: a delay that grows linearly, and jitter by a fraction of the delay each way (if negative, downwards only). */
export interface BackoffSettings extends Omit<Declared, 'backoff' | 'jitter'> {
  readonly backoff: Declared['backoff'] | 'linear'
  readonly jitter: Declared['jitter'] | number
}

type Declared = Resolved<ReturnType<typeof backoffParameters>>

/**
 * Back-off state of a caller, 0 before the first: how often the delay has grown or, with decorrelated jitter, the last delay in s. A whole
 * number needs no object of its own, which would be one more cache miss for each retry.
 */
export interface BackingOff {
  backoff: number
}

/**
 * The back-off policy: returns a function that gives the delay before the next retry, in seconds.
 * @source Brooker, "Exponential backoff and jitter", AWS Architecture Blog (2015): full, equal and decorrelated jitter. gRPC proposal
 * A6: jitter by a fraction, which is applied after the cap.
 */
export function backoffLaw(stream: RandomStream, p: BackoffSettings): (who: BackingOff) => number {
  const { backoffBase: base, jitter } = p
  const factor = p.backoff === 'exponential' ? p.backoffFactor : 1
  const cap = p.backoffCap > 0 ? p.backoffCap : Infinity
  const step = p.backoff === 'linear' ? base : 0
  if (p.backoff === 'none' || base === 0) return () => 0

  if (jitter === 'decorrelated') {
    return (who) => {
      const previous = who.backoff === 0 ? base : who.backoff
      who.backoff = Math.min(cap, stream.uniform(base, 3 * previous))
      return who.backoff
    }
  }
  const delays = [Math.min(cap, base)]
  const grow = (who: BackingOff): number => {
    const delay = delays[who.backoff]!
    const next = Math.min(cap, delay * factor + step)
    if (next !== delay) delays[++who.backoff] = next
    return delay
  }
  if (jitter === 'none') return grow
  const [least, most] =
    typeof jitter === 'number' ? [1 - Math.abs(jitter), 1 + Math.max(0, jitter)] : [jitter === 'equal' ? 0.5 : 0, 1]
  return (who) => {
    const full = grow(who)
    return stream.uniform(least * full, most * full)
  }
}
