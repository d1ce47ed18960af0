import type { FormulaValue } from '../answer.ts'
import { heldBy } from '../system/network.ts'
import { errorOfPasses } from './errors.ts'
import { stated, type Totals } from './totals.ts'
import type { FormulaQuantity, PartFormulas } from '../../systems/parts/formulas.ts'

const slotsOf = ({ visits, copies }: Totals): number => (visits[0]!.role.pool?.servers ?? Infinity) * copies
const utilisation = (t: Totals): FormulaValue | undefined => (slotsOf(t) < Infinity ? t.busy(slotsOf(t)) : undefined)
/**
 * A fraction of the jobs that is 0 unless the part acts on a time-out, a failure or a limit (its guard). The formulas
 * assume that it does not, so the value is 0, and the chance that it does sets the error.
 */
const unlessGuard = (t: Totals): FormulaValue =>
  t.mean(
    () => 0,
    ({ guard }) => guard,
    'no failures or time-outs',
    1,
  )
const plusOne = ({ value, low, high, ...rest }: FormulaValue): FormulaValue => ({
  ...rest,
  value: 1 + value,
  low: 1 + low,
  high: 1 + high,
})
const writesOf: (visit: Totals['visits'][number]) => number = ({ request }) => request.values['writes'] as number

const meanSession = (t: Totals): FormulaValue => {
  const { requests = 1, think = 0 } = t.visits[0]!.role.source!
  return t.mean(
    ({ served }) => requests * served.mean + (requests - 1) * think,
    ({ response }) => requests * response,
    t.methodOfTime,
  )
}

/** How each quantity follows from the visits to a part. Percentiles are in `values.ts`. */
export const quantities: Readonly<Record<FormulaQuantity, (totals: Totals) => FormulaValue | undefined>> = {
  // Metrics of any part.
  calls: (t) => t.calls,
  failed: (t) => t.failed,
  meanTime: (t) => t.meanTime,
  // Metrics of a pool of servers.
  utilisation,
  working: (t) => (slotsOf(t) < Infinity ? t.busy(slotsOf(t), true) : undefined),
  busiest: (t) => (t.copies === 1 ? utilisation(t) : undefined),
  poolSize: (t) => (slotsOf(t) < Infinity ? undefined : t.busy(1, false, Infinity)),
  meanWait: (t) => t.meanWait,
  queueLength: (t) => t.queueLength,
  refused: (t) =>
    t.mean(
      ({ inflow }) => inflow?.lost ?? 0,
      ({ lost, guard }) => lost + guard,
      t.methodOfWait,
      1,
    ),
  // Metrics of clients.
  meanLatency: (t) =>
    t.mean(
      ({ response }) => response.ok.mean,
      ({ response }) => response,
      t.methodOfTime,
      Infinity,
      ({ rate, response }) => rate * response.success,
    ),
  success: (t) =>
    t.mean(
      ({ response }) => response.success,
      ({ failure }) => failure,
      t.methodOfLosses,
      1,
    ),
  throughput: (t) => t.throughput,
  meanSession,
  sessions(t) {
    const { value, high, method } = meanSession(t)
    const rate = t.calls.value / t.visits[0]!.role.source!.requests!
    return stated(rate * value, rate * (high - value), method)
  },
  // Metrics of a cache.
  hits: (t) =>
    t.visits.every((visit) => writesOf(visit) === 1)
      ? undefined
      : t.mean(
          (visit) => (writesOf(visit) === 1 ? 0 : (1 - visit.role.passes!) / (1 - writesOf(visit))),
          (_, visit) => errorOfPasses(visit),
          t.visits[0]!.role.passesError === undefined ? 'traffic equations' : 'characteristic time',
          1,
          (visit) => visit.rate * (1 - writesOf(visit)),
        ),
  fetches: (t) =>
    t.perSecond(
      (visit) => visit.role.passes! - writesOf(visit),
      (_, visit) => errorOfPasses(visit),
    ),
  writesOn: (t) => t.perSecond(writesOf),
  // Metrics of a part that loses messages, or has a guard.
  lost(t) {
    const { probability = 0 } = t.visits[0]!.role.loss ?? {}
    return stated(probability * (2 - probability), 0, 'traffic equations')
  },
  guarded: unlessGuard,
  tries: (t) => plusOne(unlessGuard(t)),
  passed: (t) =>
    t.perSecond(
      () => 1,
      ({ guard }) => guard,
    ),
}

/** The metrics of a part that do not depend on what happens in the parts that it calls. */
export function isOwnMetric(name: string, { visits }: Totals): boolean {
  const metric = (visits[0]!.part.kind.formulas as PartFormulas).metrics[name] ?? ''
  const { pool } = visits[0]!.role
  const isReleased = pool?.holds === false && pool.room === Infinity && heldBy(visits[0]!) === visits[0]!.role.work
  return (
    ['working', 'hits', 'fetches', 'writesOn'].includes(metric) ||
    (isReleased && ['utilisation', 'busiest', 'meanWait', 'queueLength'].includes(metric))
  )
}
