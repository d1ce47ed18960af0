import { math } from '../../../engine/index.ts'
import { erlangB, erlangC, erlangWait } from '../../contract/formulas/erlang.ts'
import { getOrInsert } from '../../contract/values/maps.ts'
import { withoutDown } from './copies-down.ts'
import { type FlowGraph, sharesJobs, sparesOf, timesBehind } from './flow.ts'
import type { Flow, Overload, Values } from '../../contract/model/load.ts'
import { type LoadOverTime, loadOverTime, type Stretch } from './load-over-time.ts'
import { isSizedByCopies } from '../parts/system-parts.ts'
import { type Demand, reaches, slowed, traffic } from './traffic.ts'

/** The load of one part during a period of constant conditions. */
interface Moment {
  readonly demand: Demand
  readonly stretch: Stretch
}

/** A period in which a part is overloaded. */
interface Span extends Pick<Overload, 'from' | 'until'> {
  /** The moment that needs the most slots. */
  readonly worst: Demand
}

type Enough = Pick<Overload, 'enough' | 'room' | 'others'>

/** Highest utilisation of a part that is large enough. */
export const mostTaken = 0.9
/** Highest fraction of rejected or timed-out jobs at a part that is large enough. */
const mostLost = 0.01
/** Highest mean wait at a part that is large enough, as a multiple of the time without waiting. */
export const longestWait = 2

/**
 * Parts that are overloaded, always or at peak load. A peak counts if it leaves a backlog of more jobs at
 * its end than the part has slots.
 * @param horizon end of the run, s
 */
export function overloads(graph: FlowGraph, p: Values, horizon = Infinity): Overload[] {
  const load = loadOverTime(graph, p, horizon)
  const usual = momentsIn(graph, p, load, false)
  const highest = load.lasts === Infinity ? usual : momentsIn(graph, p, load, true)
  const enough = enoughOf(graph, highest)
  const demands = traffic(graph, p)
  return demands().flatMap((mean): Overload[] => {
    const { part } = mean
    const { kind, scaling, flow } = graph.get(part)!
    if (kind.places === undefined) return []
    const known = worstSpan(usual.get(part)!, load)
    const most = worstSpan(highest.get(part)!, load, load.lasts) ?? known
    if (most === undefined) return []
    const { wanted, capacity, held, copies } = most.worst
    const down = mean.copies - copies
    const { worst: _, ...when } = known ?? most
    // Clients whose number changes count with their peak in the mean.
    const isAlways = load.repeats && !load.hasCrowds && isTooMuch(mean)
    const isFull = highest
      .get(part)!
      .some(({ demand }) => demand.rate > demand.capacity || (demand.rate === demand.wanted && isTooMuch(demand)))
    const required = (wanted * held) / copies
    const asCopies = copies / mean.places
    return [
      {
        part,
        comes: wanted,
        does: capacity,
        ...(down > 0 && { down }),
        ...(isSizedByCopies({ kind })
          ? {
              places: scaling?.most ?? `${part}.copies`,
              needs: (wanted * held) / mean.places + down,
              enough: enoughCopies((wanted * held) / mean.places, copies) + down,
              ...(flow.tightest && {
                tightest: {
                  parameter: `${part}.${flow.tightest.parameter}`,
                  enough: flow.tightest.enoughFor(wanted / copies),
                },
              }),
            }
          : scaling === undefined
            ? { places: `${part}.${kind.places}`, needs: required, ...withRoom(required, enough.get(part)!, flow) }
            : { places: scaling.most, needs: required * asCopies, enough: Math.ceil(enough.get(part)! * asCopies) }),
        ...(!isAlways && when),
        ...(known === undefined && { lasts: load.lasts }),
        ...(!isFull && { isHidden: true as const }),
        ...(!sharesJobs(graph, p, part) && { isForAll: true as const }),
        ...(isClosed(most.worst) && { isClosed: true as const }),
      },
    ]
  })
}

/** A sufficient number of copies, more than there are. @param offered offered load of all, in copies */
export const enoughCopies = (offered: number, present: number): number =>
  Math.max(present + 1, Math.ceil(offered / mostTaken))

/** Peak offered load of a part, in slots; 0 if unknown. */
export function mostOffered(graph: FlowGraph, p: Values, part: string): number {
  const moments = momentsIn(graph, p, loadOverTime(graph, p, Infinity), true).get(part)
  return moments === undefined ? 0 : taken(busiest(moments))
}

/** The load of each part over time. @param drawn see `LoadOverTime.paceOf` */
function momentsIn(graph: FlowGraph, p: Values, load: LoadOverTime, drawn: boolean): Map<string, Moment[]> {
  const moments = new Map<string, Moment[]>()
  // Of thousands of stretches most have the same parts slow, or down.
  const byState = new Map<string, ReturnType<typeof traffic>>()
  for (const stretch of load.stretches) {
    const slowness = load.slownessAt(stretch.from, drawn)
    const outages = load.outagesAt(stretch.from, drawn)
    const state = JSON.stringify([...slowness, ...outages])
    const demands = getOrInsert(byState, state, () => traffic(...withoutDown(slowed(graph, slowness), p, outages)))
    for (const demand of demands((part) => load.paceOf(part, stretch.from, drawn), stretch.from))
      getOrInsert(moments, demand.part, () => []).push({ demand, stretch })
  }
  return moments
}

/**
 * Whether the load exceeds the capacity of a part. With closed-loop clients that means a response time far above that without
 * queueing, which follows from how far they must slow down to fit the capacity left for them.
 */
function isTooMuch(demand: Demand): boolean {
  const { wanted, capacity, closed, awaited } = demand
  if (wanted <= capacity || !isClosed(demand)) return closed === 0 ? reaches(wanted, capacity) : wanted > capacity
  return closed / (capacity - (wanted - closed)) - 1 > longestWait * (awaited / closed)
}

/** Whether the part could keep up if only its closed-loop clients slowed down. */
const isClosed = ({ wanted, capacity, closed }: Demand): boolean => closed > 0 && wanted - closed < capacity

/** The period of overload with the highest load. @param lasts its maximum length, s */
function worstSpan(moments: readonly Moment[], { repeats }: LoadOverTime, lasts = Infinity): Span | undefined {
  const spans: [Moment, ...Moment[]][] = []
  for (const [i, moment] of moments.entries()) {
    if (!isTooMuch(moment.demand)) continue
    if (i > 0 && isTooMuch(moments[i - 1]!.demand)) spans.at(-1)!.push(moment)
    else spans.push([moment])
  }
  const found = spans.flatMap((span): Span[] => {
    const leftOver = span.reduce(
      (sum, { demand, stretch }) =>
        sum + (demand.wanted - demand.capacity) * Math.min(lasts, stretch.until - stretch.from),
      0,
    )
    const [{ demand, stretch }] = span
    // An overload that lasts all the time counts however slowly its backlog grows.
    const isLasting = span.length === moments.length && lasts === Infinity
    if (!isLasting && leftOver <= demand.copies * demand.places) return []
    const last = span.at(-1)!
    const ends = last !== moments.at(-1) || (repeats && span.length < moments.length)
    const worst = busiest(span)
    return [{ worst, ...(stretch.from > 0 && { from: stretch.from }), ...(ends && { until: last.stretch.until }) }]
  })
  return found.length === 0 ? undefined : found.reduce((a, b) => (isBusier(b.worst, a.worst) ? b : a))
}

/** Offered load: the mean number of slots in use if they were unlimited. */
const taken = ({ wanted, held }: Demand): number => wanted * held

/** Whether each copy has more to do; their number may be unlimited. */
const isBusier = (a: Demand, b: Demand): boolean =>
  a.copies === b.copies ? taken(a) > taken(b) : taken(a) / a.copies > taken(b) / b.copies

const busiest = (moments: readonly Moment[]): Demand =>
  moments.reduce((most, { demand }) => (isBusier(demand, most) ? demand : most), moments[0]!.demand)

/**
 * The slots that each copy of a part needs at peak load, and at least those that it has. Waits are those of M/M/c,
 * as if each part were alone; upstream jobs hold their slots during these waits.
 * @source Decomposition: Jackson, Jobshop-like queueing systems, Management Science 10(1), 1963
 */
function enoughOf(graph: FlowGraph, moments: ReadonlyMap<string, Moment[]>): Map<string, number> {
  const found = new Map<string, number>()
  const withoutWaits = timesBehind(graph)
  const spares = sparesOf(graph)
  timesBehind(graph, (part, behind) => {
    const all = moments.get(part)
    if (all === undefined) return 0
    const { wanted, capacity, held, copies, places } = busiest(all)
    if (capacity === Infinity) return 0
    const { holds = true, waits = Infinity } = graph.get(part)!.flow
    const time = held + (holds ? behind - withoutWaits.get(part)! : 0)
    const rate = wanted / copies
    const spare = Math.min(waits, spares.get(part) ?? Infinity) / time
    const enough = Math.max(places, reaches(wanted, capacity) ? enoughFor(rate * time, spare) : 0)
    found.set(part, enough)
    return erlangWait(rate, time, enough) ?? 0
  })
  return found
}

/**
 * A sufficient number of slots and, if the part has less, the room at which hardly any job is rejected.
 * @param offered offered load in slots, less than `enough`
 * @source M/M/c/K, one more place to wait at a time: Kleinrock, Queueing Systems vol. 1 (1975), section 3.8
 */
export function withRoom(offered: number, enough: number, flow: Flow): Enough {
  const { room = Infinity, queueLimit = Infinity, boundedBy = {} } = flow
  const load = offered / enough
  let refused = Math.min(room, queueLimit) < Infinity ? erlangB(enough, offered) : 0
  let needed = enough
  for (; refused > mostLost; needed++) refused = (load * refused) / (1 + load * refused)
  const others = Object.keys(boundedBy).flatMap((name) => (boundedBy[name]! < enough ? [[name, enough] as const] : []))
  if (needed - enough > queueLimit) others.push(['queueLimit', needed - enough])
  return {
    enough,
    ...(needed > room && { room: needed }),
    ...(others.length > 0 && { others: Object.fromEntries(others) }),
  }
}

/**
 * The number of slots at which hardly any job waits long, or beyond the time-out of its caller.
 * @param offered offered load, in slots
 * @param spare how long a job can wait before it is rejected or times out, in mean holding times
 * @source Cooper, Introduction to Queueing Theory (2nd ed. 1981), ch. 3: P(wait > t) = C exp(-(c mu - lambda) t).
 */
export function enoughFor(offered: number, spare = Infinity): number {
  // With half a place to spare the wait is short enough even where everybody has to.
  const least = Math.max(Math.floor(offered) + 1, Math.ceil(offered / mostTaken))
  let enough = erlangC(least, offered)! <= longestWait * (least - offered) ? least : least + 1
  while (erlangC(enough, offered)! * math.exp(-(enough - offered) * spare) > mostLost) enough++
  return enough
}
