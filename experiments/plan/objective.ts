import { estimateMetric } from '../../analysis/estimate.ts'
import type { RunRecord } from '../../analysis/record.ts'
import { callsOf } from '../../models/contract/parts/description.ts'
import { metricNamed } from '../../models/contract/percentiles.ts'
import type { Model, PlainValue } from '../../models/definition.ts'
import type { Expression } from '../design/expression.ts'
import type { Figure } from './plan-answer.ts'

/** Whether some runs meet an objective. */
export interface Verdict {
  /** It holds wherever in their intervals the metrics are. */
  readonly holds: boolean
  readonly figures: readonly Figure[]
  /** The warning about starved jobs, if most runs have one; the figures exclude those jobs. */
  readonly drowning?: string
}

/**
 * Holds runs of one setting against an objective.
 * @param runs in the order of their replications
 * @throws when a run has failed
 */
export function judge(
  model: Pick<Model, 'metrics' | 'system'>,
  runs: readonly RunRecord[],
  objective: Expression,
  confidence: number,
): Verdict {
  const failed = runs.find(({ stop, soFar }) => stop === 'error' && soFar === undefined)
  if (failed !== undefined) throw new Error(failed.error)
  // An aborted run was overloaded: its partial metrics are reported, and it fails the objective.
  const ended = runs.find(({ soFar }) => soFar !== undefined)
  const seen = runs.map((run) => ({ ...run, responses: run.soFar?.responses ?? run.responses }))
  const figures = objective.names.map((metric): Figure => {
    const declared = metricNamed(model.metrics, metric)!
    const { estimate, low, high } = estimateMetric({ name: metric, ...declared }, seen, confidence)
    // A share of whole numbers of requests that is 1 in all runs has no interval, and needs none.
    const values = seen.map(({ responses }) => responses[metric] ?? 0)
    const ends = Number.isNaN(low) ? { low: estimate, high: estimate } : possible({ low, high }, values, declared.unit)
    return { metric, unit: declared.unit, estimate, ...ends }
  })
  const concerned = partsBehind(model, objective)
  const waits = runs.flatMap(
    ({ remarks = [] }) =>
      remarks.find(({ kind, subject }) => kind === 'censored' && concerned?.has(subject) !== false) ?? [],
  )
  const text = ended?.error ?? (2 * waits.length > runs.length ? waits[0]!.text : undefined)
  const drowning = text === undefined ? {} : { drowning: text }
  const isKnown = figures.every(({ estimate }) => Number.isFinite(estimate))
  const holds =
    isKnown &&
    ended === undefined &&
    waits.length === 0 &&
    corners(figures).every((scope) => objective.evaluate(scope) === true)
  return { holds, figures, ...drowning }
}

type Ends = Pick<Figure, 'low' | 'high'>

/** The part of an interval in which the metric can lie, as far as its values tell: from 0 on, and shares up to 1. */
export function possible({ low, high }: Ends, values: readonly number[], unit: string): Ends {
  const isPositive = values.every((value) => value >= 0)
  const isShare = isPositive && unit === '1' && values.every((value) => value <= 1)
  return { low: isPositive ? Math.max(0, low) : low, high: isShare ? Math.min(1, high) : high }
}

/** The parts of a system that an objective is about, and all that they call; undefined where it is about all of it. */
export function partsBehind({ system }: Pick<Model, 'system'>, { names }: Expression): ReadonlySet<string> | undefined {
  if (system === undefined) return undefined
  const found = new Set(names.map((name) => name.split('.')[0]!))
  // The set grows while it is gone through.
  for (const part of found) for (const { to } of callsOf(system.parts[part]!)) found.add(to)
  return found
}

/** The ends of all intervals, each with each. */
function corners(figures: readonly Figure[]): Record<string, PlainValue>[] {
  return figures.reduce<Record<string, PlainValue>[]>(
    (scopes, { metric, low, high }) =>
      scopes.flatMap((scope) => (low === high ? [low] : [low, high]).map((end) => ({ ...scope, [metric]: end }))),
    [{}],
  )
}
