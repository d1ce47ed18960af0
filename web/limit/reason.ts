import { list } from '../../analysis/methods/words.ts'
import type { RunRecord } from '../../analysis/record.ts'
import type { Model } from '../../models/definition.ts'
import { perCent } from '../words/amounts.ts'
import { clientsOf } from './load.ts'
import { Measured } from './measured.ts'
import type { Objective } from './objective.ts'
import { whyItHolds } from './reason-holding.ts'
import { whyFull } from './reason-full.ts'
import { whyWithoutOverload } from './reason-other.ts'
import type { Reason } from './reason-types.ts'
import { thePart } from './the-part.ts'

/** What the runs of a setting show. */
export interface Diagnosis extends Reason {
  /** The runs that miss the objective; if there are any, the reason is about them. */
  readonly missed: readonly RunRecord[]
  readonly seen: Measured
}

/**
 * Why a system meets its objective, or misses it.
 * @param runs of one setting, at least one; none has failed with an error
 */
export function diagnose(model: Model, runs: readonly RunRecord[], objective: Objective): Diagnosis {
  const { test } = objective
  const valuesOf = ({ responses }: RunRecord): Record<string, number> =>
    Object.fromEntries(test.expression.names.map((name) => [name, responses[name] ?? NaN]))
  const missed = runs.filter((run) => test.backlogOf(run) !== undefined || test.excessOf(valuesOf(run)) > 0)
  const seen = new Measured(model, missed.length > 0 ? missed : runs)
  const parts = partsConcerned(seen, objective)
  if (missed.length === 0) return { ...withFailures(seen, parts, whyItHolds(seen, parts)), missed, seen }
  return { ...(whyFull(seen, parts) ?? whyWithoutOverload(seen, parts)), missed, seen }
}

/** An objective may allow requests to fail, and then "it holds" is not the whole truth. */
function withFailures(seen: Measured, parts: readonly string[], reason: Reason): Reason {
  const clients = clientsOf(seen)
  const failing = clients.filter((one) => parts.includes(one) && (seen.responses[`${one}.success`] ?? 1) < 0.98)
  if (failing.length === 0) return reason
  const shares = failing.map(
    (one) =>
      `${perCent(1 - seen.of(one, 'success'))} of the requests${clients.length > 1 ? ` from ${thePart(one)}` : ''}`,
  )
  const headline = reason.headline.replace(/^It holds/, 'It meets the objective')
  const isTold = reason.sentences.some((sentence) => /\breject/.test(sentence ?? ''))
  return {
    ...reason,
    headline,
    sentences: [...reason.sentences, `${isTold ? 'In all,' : 'Yet'} ${list(shares)} fail.`],
  }
}

/** The parts that an objective is about and those that they call, callers first; for a part in the middle, its callers too. */
function partsConcerned(seen: Measured, { until }: Objective): string[] {
  const clients = clientsOf(seen)
  const named = until.names.map((name) => name.split('.')[0]!).filter((part) => seen.graph.has(part))
  const starts = clients.filter((one) => seen.behind(one).some((part) => named.includes(part)))
  const all = new Set((starts.length > 0 ? starts : clients).flatMap((one) => seen.behind(one)))
  return [...all].toSorted((a, b) => seen.before(a).length - seen.before(b).length)
}
