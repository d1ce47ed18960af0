import { math } from '../../../engine/index.ts'
import type { Settings } from './parameters.ts'

/** Closed forms of the metrics, for jobs of constant length. */
export const formulas = { completion, lostWork }

/** @source Renewal argument: a segment x that restarts takes (exp(g x) - 1) (1 / g + D), one that resumes x (1 + g D). */
function completion(p: Settings): number | undefined {
  const { work, ownerReturns, ownerStays, onReturn } = p
  if (onReturn === 'resume') return work.mean * (1 + ownerReturns * ownerStays.mean)
  if (work.variance > 0) return undefined
  const { parts, part } = partsOf(p)
  return ownerReturns === 0
    ? parts * part
    : parts * math.expm1(ownerReturns * part) * (1 / ownerReturns + ownerStays.mean)
}

/** Total time worked minus the useful work. */
function lostWork(p: Settings): number | undefined {
  const { work, ownerReturns, onReturn } = p
  if (onReturn === 'resume' || ownerReturns === 0) return 0
  if (work.variance > 0) return undefined
  const { parts, part } = partsOf(p)
  return parts * (math.expm1(ownerReturns * part) / ownerReturns - part)
}

/** Number of segments of a job, and the time of each including its checkpoint, s. */
function partsOf({ work, onReturn, checkpoints, checkpointTime }: Settings): { parts: number; part: number } {
  return onReturn === 'checkpoint'
    ? { parts: checkpoints, part: work.mean / checkpoints + checkpointTime }
    : { parts: 1, part: work.mean }
}
