import { observations } from '../../framework/systems/calls/seen.ts'

export const metrics = {
  calls: { unit: '1/s', best: 'none', doc: 'Jobs finished per second, successful or failed.' },
  tries: {
    unit: 'attempts',
    min: 1,
    best: 'smallest',
    doc: 'Mean number of attempts per job, also of those that their caller cancels.',
  },
  timedOut: { unit: '1', kind: 'share', best: 'smallest', doc: 'Fraction of attempts that timed out.' },
  wasted: {
    unit: '1/s',
    best: 'smallest',
    doc: 'Attempts per second that succeed after the caller timed out (wasted work).',
  },
  gaveUp: {
    unit: '1',
    kind: 'share',
    best: 'smallest',
    doc: 'Fraction of jobs that failed because no attempt succeeded.',
  },
} as const

/** Jobs and attempts, each counted when it ends. */
export const observe = observations(
  (sim, name) => {
    const attempts = sim.counter(`${name}.attempts`)
    const lateAnswers = sim.counter(`${name}.timed out`)
    const ended = sim.counter(`${name}.ended`)
    const attemptsOfEnded = sim.counter(`${name}.attempts of ended`)
    const cancelled = sim.counter(`${name}.cancelled`)
    const unserved = sim.counter(`${name}.gave up`)
    const late = sim.counter(`${name}.wasted`)
    return {
      attempts,
      lateAnswers,
      ended,
      /** Includes the attempts of cancelled jobs. */
      attemptsOfEnded,
      cancelled,
      unserved,
      late,
      /** Counts an attempt that succeeds after its time-out. */
      onLate: () => late.increment(),
    }
  },
  {
    calls: ({ ended }) => ended.rate,
    tries: ({ attemptsOfEnded, ended, cancelled }) => attemptsOfEnded.count / (ended.count + cancelled.count),
    timedOut: ({ lateAnswers, attempts }) => lateAnswers.count / attempts.count,
    wasted: ({ late }) => late.rate,
    gaveUp: ({ unserved, ended }) => unserved.count / ended.count,
  },
)

export type Seen = ReturnType<typeof observe>

export function countAttempt(seen: Seen, timedOut: boolean): void {
  seen.attempts.increment()
  if (timedOut) seen.lateAnswers.increment()
}

export function countJob(seen: Seen, attempts: number, failed: boolean): void {
  seen.ended.increment()
  seen.attemptsOfEnded.increment(attempts)
  if (failed) seen.unserved.increment()
}

/** The jobs that need most attempts are the likeliest to be cancelled, so a mean must not leave them out. */
export function countCancelled(seen: Seen, attempts: number): void {
  // On a paused host it may not have made any.
  if (attempts === 0) return
  seen.cancelled.increment()
  seen.attemptsOfEnded.increment(attempts)
}
