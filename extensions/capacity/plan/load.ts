import { largest, smallest } from '../../../models/framework/values/extremes.ts'
import type { PartFault } from '../../../models/framework/parameters/faults/part-faults.ts'
import type { Window } from '../../../models/framework/run-length/sufficient-window.ts'
import { parseQuantity } from '../../../models/framework/values/quantity.ts'
import { ValueProblem } from '../../../models/framework/values/value-problem.ts'

/** A planned load: a multiple of the usual one, or the total requests per second of all clients. */
export type RequestedLoad = { readonly by: number } | { readonly rate: number }

const expected = 'a multiple of the usual load, such as 3x, an increase, such as +50%, or a rate, such as 2700rps'

/**
 * Reads a load: `3x`, `300%`, `+50%`, `2700rps`.
 * @throws {ValueProblem} for anything else, and for no load
 */
export function readLoad(text: string): RequestedLoad {
  const [, times] = /^\s*(?:[x×*]\s*)?([\d.]+(?:e[-+]?\d+)?)\s*[x×]?\s*$/i.exec(text) ?? []
  const [, sign, percent] = /^\s*([+-]?)\s*([\d.]+)\s*%\s*$/.exec(text) ?? []
  const isFactor = /[x×*]/i.test(text)
  if (times !== undefined && !isFactor)
    throw new ValueProblem(text, expected, `can be a factor (${text.trim()}x) or a rate (${text.trim()}rps)`)
  const ofPercent = (): number => (sign === '' ? Number(percent) / 100 : 1 + Number(`${sign}${percent}`) / 100)
  const by = times === undefined ? (percent === undefined ? undefined : ofPercent()) : Number(times)
  const value = by ?? rateOf(text)
  if (value > 0 && value < Infinity) return by === undefined ? { rate: value } : { by }
  throw new ValueProblem(text, expected)
}

function rateOf(text: string): number {
  try {
    return parseQuantity(text, '1/s')
  } catch (problem) {
    if (problem instanceof ValueProblem) throw new ValueProblem(text, expected)
    throw problem
  }
}

/**
 * Reads how long a load lasts, in seconds.
 * @throws {ValueProblem} for a load that never comes, or never ends
 */
export function readLasting(text: string): number {
  const seconds = parseQuantity(text, 's')
  if (seconds > 0 && seconds < Infinity) return seconds
  throw new ValueProblem(text, 'a time above 0, such as 10min; omit it for a permanent load')
}

/** The planned load: its size, its time, and the faults of the run. */
export interface PlannedLoad {
  /** With their effective durations: see `scaleDurations`. */
  readonly faults: readonly PartFault[]
  /** Start and end, s. The objective is measured between them. */
  readonly at: number
  readonly until: number
  /** Peak load as a multiple of the usual one. */
  readonly by: number
  /** The clients that have that peak. */
  readonly of: readonly string[]
  /** Whether it ends, and the usual load returns. */
  readonly ends: boolean
  /** Whether it lasts for the whole run. It is then not one of `faults`. */
  readonly isPermanent: boolean
}

/** The options and the facts of the study that determine the planned load. */
interface LoadContext {
  readonly load?: RequestedLoad | undefined
  /** How long it lasts, s. */
  readonly lasts?: number | undefined
  readonly clients: readonly string[]
  /** The measurement window of the study, s. */
  readonly window: Window
  /** The ends of that window that the study or an option states. */
  readonly stated: Partial<Window>
  /** Requests per second without the extra load; undefined for closed-loop clients. */
  readonly usualRate: number | undefined
}

/**
 * The requested load, which replaces any load faults. Without a request, it is the load of those faults, or else the
 * usual load. Those that begin after a stated horizon do not count.
 * @throws if a rate is given for closed-loop clients, a duration without exactly one load, or the only load begins too late
 */
export function loadOfFaults(all: readonly PartFault[], given: LoadContext): PlannedLoad {
  const { load, lasts, clients, window, usualRate } = given
  const late = load === undefined && lasts !== undefined ? [] : lateLoads(all, given.stated)
  const faults = all.filter((fault) => !late.includes(fault))
  const loads = faults.filter(({ kind }) => kind === 'load')
  const others = faults.filter(({ kind }) => kind !== 'load')
  if (load === undefined) {
    if (loads.length === 0 && late.length > 0)
      throw new Error(
        `The load of the study begins at ${late[0]!.at} s, and its runs end at ${window.horizon} s. Give a longer --horizon.`,
      )
    if (lasts === undefined)
      return {
        faults,
        ...spanOf(loads, given),
        ...highestPeakOf(loads, clients),
        ends: loads.length > 0 && loads.every(endsOnce),
        isPermanent: loads.length === 0,
      }
    if (loads.length !== 1)
      throw new Error(`--for sets the duration of one load, but the study has ${loads.length}: give --load too.`)
    const [one] = loads as [PartFault]
    const at = one.at ?? 0
    const lasting = [...others, { ...one, for: lasts } as PartFault]
    return { faults: lasting, at, until: at + lasts, ...highestPeakOf(loads, clients), ends: true, isPermanent: false }
  }
  if ('rate' in load && usualRate === undefined)
    throw new Error('--load: closed-loop clients have no fixed rate: give a factor, such as 3x.')
  const by = 'by' in load ? load.by : load.rate / usualRate!
  const before = loads.length === 0 ? undefined : spanOf(loads, given)
  const time = lasts ?? (before === undefined ? undefined : before.until - before.at)
  if (time === undefined)
    return { faults, at: window.warmUp, until: window.horizon, by, of: clients, ends: false, isPermanent: true }
  const at = before?.at ?? window.warmUp
  const asked: PartFault = { kind: 'load', parts: clients, by, at, for: time }
  return { faults: [...others, asked], at, until: at + time, by, of: clients, ends: true, isPermanent: false }
}

/** The load faults that begin after a stated horizon. */
export const lateLoads = (faults: readonly PartFault[], { horizon = Infinity }: Partial<Window>): PartFault[] =>
  faults.filter(({ kind, at = 0 }) => kind === 'load' && at >= horizon)

/** The time that some load faults span. One that is random, recurs or never ends counts for the length of a run. */
function spanOf(loads: readonly PartFault[], { window, stated }: LoadContext): { at: number; until: number } {
  const { warmUp, horizon } = window
  const spans = loads.map((fault) => {
    const { at = 0, for: lasts } = fault
    const from = Math.max(at, warmUp)
    return endsOnce(fault) ? [at, at + Number(lasts)] : [from, from + horizon - warmUp]
  })
  const at = Math.max(stated.warmUp ?? 0, smallest(spans.map(([from]) => from!)))
  const until = Math.min(stated.horizon ?? Infinity, largest(spans.map(([, to]) => to!)))
  return spans.length > 0 && until > at ? { at, until } : { at: warmUp, until: horizon }
}

/** Multiplies the duration of each fault that occurs once, as the `intensity` of a system does. */
export function scaleDurations(faults: readonly PartFault[], times: number): PartFault[] {
  return faults.map((fault) =>
    fault.kind !== 'churn' && endsOnce(fault) ? { ...fault, for: times * Number(fault.for) } : fault,
  )
}

function highestPeakOf(loads: readonly PartFault[], clients: readonly string[]): Pick<PlannedLoad, 'by' | 'of'> {
  const affected = [...new Set([...clients, ...loads.flatMap(({ parts }) => parts)])]
  const peaks = affected.map((name) => peakOf(loads, name))
  const by = largest(peaks)
  return { by, of: by === 1 ? clients : affected.filter((_, i) => peaks[i] === by) }
}

const endsOnce = (fault: PartFault): boolean =>
  typeof fault.for === 'number' && !('every' in fault && fault.every !== undefined)

/** The peak load of a client part, as a multiple of its usual load. Overlapping load faults multiply. */
export function peakOf(faults: readonly PartFault[], clients: string): number {
  const loads = faults.filter(({ kind, parts }) => kind === 'load' && parts.includes(clients))
  const activeAt = (time: number): PartFault[] =>
    loads.filter(({ at = 0, ...rest }) => {
      const lasts = 'for' in rest && typeof rest.for === 'number' ? rest.for : Infinity
      return at <= time && time < at + lasts
    })
  const products = loads.map(({ at = 0 }) =>
    activeAt(at).reduce((product, fault) => product * ('by' in fault ? Number(fault.by) : 1), 1),
  )
  return largest([1, ...products])
}
