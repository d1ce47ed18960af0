import { type ArrivalPattern, isPattern } from '../../../../models/contract/arrivals/arrival-kinds.ts'
import type { PartFault } from '../../../../models/contract/faults/part-faults.ts'
import type { SlowTime } from '../../../../models/contract/run-length/slow-times.ts'
import { needOf, type Pace } from '../../../../models/contract/run-length/sufficient-window.ts'
import type { Built } from '../levels/quantity.ts'
import type { Vocabulary } from '../levels/vocabulary.ts'
import { survey } from './survey.ts'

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

/** Events of the first run that looks for the fill time, and of the last. */
const fill = { least: 10_000, most: 1_000_000 }

/**
 * The time until as much is going on in a model as in its steady state, s: until the number of pending events first reaches its usual
 * value. A slow stage holds back the load of the stages behind it for that long, which no excursion of the steady state shows.
 */
export function fillTime(vocabulary: Vocabulary, seed: string): number {
  const bind =
    ({ sim }: Built) =>
    (): number =>
      sim.pending
  for (let events = fill.least; ; events *= 4) {
    const { times, values, end } = survey(vocabulary, { seed, warmUp: 0, bind, isEnough: (done) => done >= events })
    const usual = Float64Array.from(values.slice(values.length >> 1)).sort()[values.length >> 2]!
    // One or two more are a matter of a single job.
    if (usual <= values[0]! + 2) return 0
    const time = times[values.findIndex((pending) => pending >= usual)]!
    if (time < end / 4 || 4 * events > fill.most) return time
  }
}
