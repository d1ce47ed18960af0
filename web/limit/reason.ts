import type { RunRecord } from '../../analysis/record.ts'
import { holds } from '../../experiments/limit/find-limit.ts'
import type { Model } from '../../models/definition.ts'
import { clientsOf } from './load.ts'
import { Measured } from './measured.ts'
import type { Objective } from './objective.ts'
import { whyItHolds } from './reason-holding.ts'
import { nearlyFull, whyFull } from './reason-full.ts'
import { whyWithoutOverload } from './reason-other.ts'
import type { Reason } from './reason-types.ts'

/** Jobs that wait on average, from which a queue is more than chance. */
const longQueue = 10

/** What the runs of a setting show. */
export interface Diagnosis extends Reason {
  /** The runs that miss the objective; if there are any, the reason is about them. */
  readonly missed: readonly RunRecord[]
  readonly seen: Measured
}

/**
 * Whether a run meets an objective. Unlike for `meanwhile limit`, a few calls that happen to wait at the end for a part that is
 * mostly idle do not count against it.
 */
export function meets(run: RunRecord, { until }: Objective): boolean {
  const remarks = run.remarks?.filter(
    ({ kind, subject }) =>
      kind !== 'censored' ||
      (run.responses[`${subject}.utilisation`] ?? 1) >= nearlyFull ||
      (run.responses[`${subject}.queueLength`] ?? Infinity) > longQueue,
  )
  return holds({ ...run, remarks: remarks ?? [] }, until)
}

/**
 * Why a system meets its objective, or misses it.
 * @param runs of one setting, at least one; none has failed with an error
 */
export function diagnose(model: Model, runs: readonly RunRecord[], objective: Objective): Diagnosis {
  const missed = runs.filter((run) => !meets(run, objective))
  const seen = new Measured(model, missed.length > 0 ? missed : runs)
  const parts = partsConcerned(seen, objective)
  if (missed.length === 0) return { ...whyItHolds(seen, parts), missed, seen }
  return { ...(whyFull(seen, parts) ?? whyWithoutOverload(seen, parts)), missed, seen }
}

/** The parts that an objective is about and those that they call, callers first; for a part in the middle, its callers too. */
function partsConcerned(seen: Measured, { until }: Objective): string[] {
  const clients = clientsOf(seen)
  const named = until.names.map((name) => name.split('.')[0]!).filter((part) => seen.graph.has(part))
  const starts = clients.filter((one) => seen.behind(one).some((part) => named.includes(part)))
  const all = new Set((starts.length > 0 ? starts : clients).flatMap((one) => seen.behind(one)))
  return [...all].toSorted((a, b) => seen.before(a).length - seen.before(b).length)
}
