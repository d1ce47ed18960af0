import type { Duration, FaultProblem } from '../../../../engine/index.ts'
import { meanTime } from '../../values/durations.ts'
import { ValueProblem } from '../../values/value-problem.ts'
import { fieldReaders } from './language.ts'

/** A rolling deploy; times in seconds. */
export interface Rollout {
  /** Copies that there may be above and below the usual number: a number, or a percentage such as `25%`. */
  readonly maxSurge?: number | string
  readonly maxUnavailable?: number | string
  /** From the creation of a copy until it is ready and takes calls. */
  readonly startUp?: Duration
  /** From then until it counts as available: `minReadySeconds`. */
  readonly minReady?: number
  /** For how long a new copy is slow, and the factor on its service times. */
  readonly slowFor?: number
  readonly slowBy?: number
  /** From the deletion of a copy until its callers stop using it. */
  readonly propagation?: number
  /** From the deletion of a copy until it refuses new calls: the sleep of a `preStop` hook. */
  readonly preStop?: number
  /** For how long it then finishes its requests, before it is killed. */
  readonly drain?: number
}

/** The bounds, `minReady` and the grace period are the defaults of Kubernetes. */
export const rolloutDefaults: Required<Omit<Rollout, 'slowFor' | 'slowBy'>> = {
  maxSurge: '25%',
  maxUnavailable: '25%',
  startUp: 10,
  minReady: 0,
  propagation: 0,
  preStop: 0,
  drain: 30,
}

export const rolloutTimes = ['startUp', 'minReady', 'slowFor', 'propagation', 'preStop', 'drain'] as const

function bound(given: unknown): number | string {
  const [, number, percent] = /^(\d{1,9})\s*(%)?$/.exec(String(given)) ?? []
  if (number === undefined)
    throw new ValueProblem(given, 'a whole number of copies, or a whole percentage such as 25%, up to 999999999')
  return percent === undefined ? Number(number) : `${Number(number)}%`
}

/** How its fields are read, but for the factor `slowBy`. */
export const rolloutReaders: typeof fieldReaders = {
  ...Object.fromEntries(rolloutTimes.map((field) => [field, fieldReaders[field === 'startUp' ? 'for' : 'at']!])),
  maxSurge: bound,
  maxUnavailable: bound,
}

/**
 * The bounds of a rollout in copies. A percentage of surge is rounded up, and one of unavailable copies down, but not both to 0.
 * @source Kubernetes, `ResolveFenceposts` in pkg/controller/deployment/util/deployment_util.go
 */
export function rolloutBounds(rollout: Rollout, replicas: number): { surge: number; unavailable: number } {
  const { maxSurge, maxUnavailable } = { ...rolloutDefaults, ...rollout }
  const copies = (given: number | string): number =>
    typeof given === 'number' ? given : (parseInt(given) * replicas) / 100
  const surge = Math.ceil(copies(maxSurge))
  return { surge, unavailable: Math.min(replicas, Math.max(Math.floor(copies(maxUnavailable)), surge === 0 ? 1 : 0)) }
}

/** What is wrong with a rollout. */
export function rolloutProblem(rollout: Rollout): Pick<FaultProblem, 'field' | 'given' | 'expected'> | undefined {
  const { maxSurge, maxUnavailable, slowFor, slowBy } = { ...rolloutDefaults, ...rollout }
  const problem = (field: keyof Rollout, expected: string) => ({ field, given: String(rollout[field]), expected })
  if ([maxSurge, maxUnavailable].every((given) => parseInt(String(given)) === 0))
    return problem(
      'maxUnavailable',
      'at least 1 here or as maxSurge: with both 0 no copy may start or stop, so the rollout can never proceed',
    )
  if (typeof maxUnavailable === 'string' && parseInt(maxUnavailable) > 100)
    return problem('maxUnavailable', 'at most 100%')
  if (slowFor === undefined && slowBy !== undefined)
    return problem('slowFor', 'for how long a new copy is slow, such as 30s')
  if (slowBy === undefined && slowFor !== undefined)
    return problem('slowBy', 'the factor on the service times of a new copy, such as 3')
  const wrong = rolloutTimes.find(
    (field) => !(meanTime(rollout[field] ?? 0) >= 0 && meanTime(rollout[field] ?? 0) < Infinity),
  )
  return wrong && problem(wrong, 'a finite time >= 0')
}
