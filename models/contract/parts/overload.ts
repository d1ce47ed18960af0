import { math } from '../../../engine/index.ts'
import { erlangB, erlangC, erlangWait } from '../formulas/erlang.ts'
import { getOrInsert } from '../maps.ts'
import { type FlowGraph, sharesJobs, sparesOf, timesBehind } from './flow.ts'
import type { Flow, Overload, Values } from './load.ts'
import { type LoadOverTime, loadOverTime, type Stretch } from './load-over-time.ts'
import { type Demand, slowed, traffic } from './traffic.ts'

/** What comes to one part in a time in which nothing changes. */
interface Moment {
  readonly demand: Demand
  readonly stretch: Stretch
}

/** A time in which more comes to a part than it can do. */
interface Span extends Pick<Overload, 'from' | 'until'> {
  /** When most places are needed. */
  readonly worst: Demand
}

type Enough = Pick<Overload, 'enough' | 'room'>

/** Share of its places that are taken in the mean where there are enough of them, at most. */
export const mostTaken = 0.9
/** Share of the jobs that are refused where there is enough room, or given up where there are enough places, at most. */
const mostLost = 0.01
/** Mean wait where there are enough places, at most, in times that it takes without. */
export const longestWait = 2

/**
 * Parts that cannot bear what comes to them, all the time or while the load is highest. Such a time counts when more jobs are left over at
 * its end than the part has places.
 * @param horizon end of the run, s
 */
export function overloads(graph: FlowGraph, p: Values, horizon = Infinity): Overload[] {
  const load = loadOverTime(graph, p, horizon)
  const usual = momentsIn(graph, p, load, false)
  const highest = load.lasts === Infinity ? usual : momentsIn(graph, p, load, true)
  const enough = enoughOf(graph, highest)
  const demands = traffic(graph, p)
  return demands().flatMap((mean): Overload[] => {
    const { part, copies } = mean
    const { kind, scaling, flow } = graph.get(part)!
    if (kind.places === undefined) return []
    const known = worstSpan(usual.get(part)!, load)
    const most = worstSpan(highest.get(part)!, load, load.lasts) ?? known
    if (most === undefined) return []
    const { wanted, does, held } = most.worst
    const { worst: _, ...when } = known ?? most
    const isAlways = load.repeats && isTooMuch(mean)
    const isFull = highest.get(part)!.some(({ demand }) => demand.rate > demand.does)
    const needs = (wanted * held) / copies
    const asCopies = copies / mean.places
    return [
      {
        part,
        comes: wanted,
        does,
        ...(scaling === undefined
          ? { places: `${part}.${kind.places}`, needs, ...withRoom(needs, enough.get(part)!, flow) }
          : { places: scaling.most, needs: needs * asCopies, enough: Math.ceil(enough.get(part)! * asCopies) }),
        ...(!isAlways && when),
        ...(known === undefined && { lasts: load.lasts }),
        ...(!isFull && { isHidden: true as const }),
        ...(!sharesJobs(graph, p, part) && { isForAll: true as const }),
        ...(isClosed(most.worst) && { isClosed: true as const }),
      },
    ]
  })
}

/** Places of a part that would be taken at the highest load if there were any number; 0 where that is not known. */
export function mostOffered(graph: FlowGraph, p: Values, part: string): number {
  const moments = momentsIn(graph, p, loadOverTime(graph, p, Infinity), true).get(part)
  return moments === undefined ? 0 : taken(busiest(moments))
}

/** What comes to each part as time goes by. @param drawn see `LoadOverTime.paceOf` */
function momentsIn(graph: FlowGraph, p: Values, load: LoadOverTime, drawn: boolean): Map<string, Moment[]> {
  const moments = new Map<string, Moment[]>()
  // Of thousands of stretches most have the same parts slow.
  const bySlowness = new Map<string, ReturnType<typeof traffic>>()
  for (const stretch of load.stretches) {
    const slowness = load.slownessAt(stretch.from, drawn)
    const demands = getOrInsert(bySlowness, JSON.stringify([...slowness]), () => traffic(slowed(graph, slowness), p))
    for (const demand of demands((part) => load.paceOf(part, stretch.from, drawn)))
      getOrInsert(moments, demand.part, () => []).push({ demand, stretch })
  }
  return moments
}

/**
 * Whether more comes than a part can do. Of clients who wait for their answers that is so where these take much longer than if nobody had to
 * wait: by what is left to them of the part, each asks so many times less often.
 */
function isTooMuch(demand: Demand): boolean {
  const { wanted, does, closed, awaited } = demand
  if (wanted <= does || !isClosed(demand)) return wanted > does
  return closed / (does - (wanted - closed)) - 1 > longestWait * (awaited / closed)
}

/** Whether it could do what comes if only those who wait for their answers asked less often. */
const isClosed = ({ wanted, does, closed }: Demand): boolean => closed > 0 && wanted - closed < does

/** The time of overload in which most comes. @param lasts how long it lasts at most, s */
function worstSpan(moments: readonly Moment[], { repeats }: LoadOverTime, lasts = Infinity): Span | undefined {
  const spans: [Moment, ...Moment[]][] = []
  for (const [i, moment] of moments.entries()) {
    if (!isTooMuch(moment.demand)) continue
    if (i > 0 && isTooMuch(moments[i - 1]!.demand)) spans.at(-1)!.push(moment)
    else spans.push([moment])
  }
  const found = spans.flatMap((span): Span[] => {
    const leftOver = span.reduce(
      (sum, { demand, stretch }) => sum + (demand.wanted - demand.does) * Math.min(lasts, stretch.until - stretch.from),
      0,
    )
    const [{ demand, stretch }] = span
    if (leftOver <= demand.copies * demand.places) return []
    const last = span.at(-1)!
    const ends = last !== moments.at(-1) || (repeats && span.length < moments.length)
    const worst = busiest(span)
    return [{ worst, ...(stretch.from > 0 && { from: stretch.from }), ...(ends && { until: last.stretch.until }) }]
  })
  return found.length === 0 ? undefined : found.reduce((a, b) => (taken(b.worst) > taken(a.worst) ? b : a))
}

/** Places that would be taken in the mean if there were any number. */
const taken = ({ wanted, held }: Demand): number => wanted * held

const busiest = (moments: readonly Moment[]): Demand =>
  moments.reduce((most, { demand }) => (taken(demand) > taken(most) ? demand : most), moments[0]!.demand)

/**
 * How many places each copy of a part should have at the highest load, at least those that it has. The waits for a place are those of M/M/c,
 * as if each part were alone: jobs before it keep theirs for as long.
 * @source Decomposition: Jackson, Jobshop-like queueing systems, Management Science 10(1), 1963
 */
function enoughOf(graph: FlowGraph, moments: ReadonlyMap<string, Moment[]>): Map<string, number> {
  const found = new Map<string, number>()
  const withoutWaits = timesBehind(graph)
  const spares = sparesOf(graph)
  timesBehind(graph, (part, behind) => {
    const all = moments.get(part)
    if (all === undefined) return 0
    const { wanted, does, held, copies, places } = busiest(all)
    if (does === Infinity) return 0
    const { holds = true, waits = Infinity } = graph.get(part)!.flow
    const time = held + (holds ? behind - withoutWaits.get(part)! : 0)
    const rate = wanted / copies
    const spare = Math.min(waits, spares.get(part) ?? Infinity) / time
    const enough = Math.max(places, wanted > does ? enoughFor(rate * time, spare) : 0)
    found.set(part, enough)
    return erlangWait(rate, time, enough) ?? 0
  })
  return found
}

/**
 * Places that are enough, and the room with which hardly anybody is refused then, where a part has less.
 * @param offered places that would be taken in the mean if there were any number, fewer than are enough
 * @source M/M/c/K, one more place to wait at a time: Kleinrock, Queueing Systems vol. 1 (1975), section 3.8
 */
export function withRoom(offered: number, enough: number, { room = Infinity }: Flow): Enough {
  if (room === Infinity) return { enough }
  const load = offered / enough
  let refused = erlangB(enough, offered)
  let needed = enough
  for (; refused > mostLost; needed++) refused = (load * refused) / (1 + load * refused)
  return needed <= room ? { enough } : { enough, room: needed }
}

/**
 * Places with which hardly anybody waits for long, or longer than the caller does.
 * @param offered those that would be taken in the mean if there were any number
 * @param spare how long a job can wait for a place before it is refused or given up, in times that a job keeps one
 * @source Cooper, Introduction to Queueing Theory (2nd ed. 1981), ch. 3: P(wait > t) = C exp(-(c mu - lambda) t).
 */
export function enoughFor(offered: number, spare = Infinity): number {
  // With half a place to spare the wait is short enough even where everybody has to.
  const least = Math.max(Math.floor(offered) + 1, Math.ceil(offered / mostTaken))
  let enough = erlangC(least, offered)! <= longestWait * (least - offered) ? least : least + 1
  while (erlangC(enough, offered)! * math.exp(-(enough - offered) * spare) > mostLost) enough++
  return enough
}
