import { largest, smallest } from '../../analysis/extremes.ts'
import type { PartFault } from '../../models/contract/faults/part-faults.ts'
import type { AskedLoad } from './load-option.ts'

/** When a load comes, and what else happens. */
export interface Load {
  readonly faults: readonly PartFault[]
  /** From when until when it lasts, s: the objective is measured over this time. */
  readonly at: number
  readonly until: number
  /** Peak load as a multiple of the usual one. */
  readonly by: number
  /** Whether it is over some time, and all is as usual again. */
  readonly ends: boolean
  /** Whether it is there all the time. It is then no fault, and not among `faults`. */
  readonly isPermanent: boolean
}

/** What the load is made of. */
interface Given {
  readonly load?: AskedLoad | undefined
  /** How long it lasts, s. */
  readonly lasts?: number | undefined
  readonly clients: readonly string[]
  /** When the runs of the study are measured, s. */
  readonly window: { readonly warmUp: number; readonly horizon: number; readonly isStated: boolean }
  /** Requests per second without the extra load; undefined for closed-loop clients. */
  readonly usualRate: number | undefined
}

/**
 * The load that is asked for, in place of the one among some faults; without one it is that of these faults, or the usual one.
 * @throws when a rate, or how long it lasts, says nothing here
 */
export function loadOfFaults(faults: readonly PartFault[], given: Given): Load {
  const { load, lasts, clients, window, usualRate } = given
  const there = faults.filter(({ kind }) => kind === 'load')
  const others = faults.filter(({ kind }) => kind !== 'load')
  if (load === undefined) {
    if (lasts === undefined)
      return {
        faults,
        ...timeOf(there, window),
        by: peakOf(there),
        ends: there.length > 0 && there.every(endsOnce),
        isPermanent: there.length === 0,
      }
    if (there.length !== 1)
      throw new Error(`--for sets the duration of one load, but the study has ${there.length}: give --load too.`)
    const [one] = there as [PartFault]
    const at = one.at ?? 0
    const lasting = [...others, { ...one, for: lasts } as PartFault]
    return { faults: lasting, at, until: at + lasts, by: peakOf(there), ends: true, isPermanent: false }
  }
  if ('rate' in load && usualRate === undefined)
    throw new Error('--load: closed-loop clients have no fixed rate: give a factor, such as 3x.')
  const by = 'by' in load ? load.by : load.rate / usualRate!
  const before = there.length === 0 ? undefined : timeOf(there, window)
  const time = lasts ?? (before === undefined ? undefined : before.until - before.at)
  if (time === undefined)
    return { faults, at: window.warmUp, until: window.horizon, by, ends: false, isPermanent: true }
  const at = before?.at ?? window.warmUp
  const asked: PartFault = { kind: 'load', parts: clients, by, at, for: time }
  return { faults: [...others, asked], at, until: at + time, by, ends: true, isPermanent: false }
}

/** From the first to the last moment of some loads; the whole measurement, where these are drawn, come again or never end. */
function timeOf(loads: readonly PartFault[], window: Given['window']): { at: number; until: number } {
  const { warmUp, horizon, isStated } = window
  const spans = loads.map((fault) => {
    const { at = 0, for: lasts } = fault
    return endsOnce(fault) ? [at, at + Number(lasts)] : [warmUp, horizon]
  })
  const [first, last] = [smallest(spans.map(([from]) => from!)), largest(spans.map(([, to]) => to!))]
  if (spans.length > 0 && isStated && first >= horizon)
    throw new Error(
      `The load of the study begins at ${first} s, and its runs end at ${horizon} s. Give a longer --horizon.`,
    )
  const [at, until] = isStated ? [Math.max(warmUp, first), Math.min(horizon, last)] : [first, last]
  return spans.length > 0 && until > at ? { at, until } : { at: warmUp, until: horizon }
}

const endsOnce = (fault: PartFault): boolean =>
  typeof fault.for === 'number' && !('every' in fault && fault.every !== undefined)

/** How many times the usual load comes when most of these loads last at a time. */
export function peakOf(loads: readonly PartFault[]): number {
  const lastAt = (time: number): PartFault[] =>
    loads.filter(({ at = 0, ...rest }) => {
      const lasts = 'for' in rest && typeof rest.for === 'number' ? rest.for : Infinity
      return at <= time && time < at + lasts
    })
  const products = loads.map(({ at = 0 }) =>
    lastAt(at).reduce((product, fault) => product * ('by' in fault ? Number(fault.by) : 1), 1),
  )
  return largest([1, ...products])
}
