import type { PartFault } from '../../../models/contract/faults/part-faults.ts'
import type { SlowTime } from '../../../models/contract/slow-times.ts'
import { needOf, type Pace } from '../../../models/contract/sufficient-window.ts'
import type { ArrivalPattern } from '../../../models/definition.ts'
import type { Vocabulary } from '../levels/vocabulary.ts'

/** Why a model has no steady state at its parameters, as a clause; undefined if it may have one. */
export function whyUnsteady({ model, resolved }: Vocabulary): string | undefined {
  const ends = model.laws?.ends?.(resolved) ?? model.run.horizon === Infinity
  if (ends) return 'the model ends by itself'
  for (const [name, value] of Object.entries(resolved)) {
    if (isPattern(value) && doesNotRepeat(value)) return `${name} changes over time and does not repeat`
    if (name === 'faults' && resolved['intensity'] !== 0 && (value as PartFault[]).some?.(isOnce))
      return 'a fault happens at a fixed time'
  }
  return undefined
}

const isPattern = (value: unknown): value is ArrivalPattern => Object(value) === value && 'isPoisson' in Object(value)

const doesNotRepeat = ({ end, saidUntil, rates, isDrawn }: ArrivalPattern): boolean =>
  end < Infinity ||
  saidUntil !== undefined ||
  (isDrawn !== true && rates.changes.length > 1 && rates.period === Infinity)

function isOnce(fault: PartFault): boolean {
  if (fault.kind === 'churn') return fault.for !== undefined
  // One that begins with the run and lasts is part of the steady state.
  return fault.every === undefined && ((fault.at ?? 0) > 0 || fault.for !== undefined)
}

/**
 * The times that a model needs to forget its initial state, s. Each path is replayed from the start, so its warm-up leaves out the
 * relaxation of queues: the excursions that it skips cover that.
 * @param usual the warm-up of its runs, for a model that declares no time scales
 */
export function settlingTimes(
  { model: { laws = {} }, resolved }: Vocabulary,
  usual: number,
): { readonly ofSurvey: number; readonly ofPath: number } {
  if (laws.queues === undefined && laws.slow === undefined) return { ofSurvey: usual, ofPath: usual }
  const slow = (): SlowTime[] => laws.slow?.(resolved).filter(({ what }) => !what.startsWith('the queue')) ?? []
  const settle = (pace: Pace<typeof resolved>): number => Number((needOf(pace, resolved)?.settle ?? 0).toPrecision(2))
  return { ofSurvey: settle(laws), ofPath: settle({ slow }) }
}
