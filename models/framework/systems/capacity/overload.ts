import { math } from '../../../../engine/index.ts'
import { erlangB, erlangC, erlangWait } from '../../formulas/erlang.ts'
import { getOrInsert } from '../../values/maps.ts'
import { duringOutages, type Outage, withSpares } from './copies-down.ts'
import { type FlowGraph, type FlowNode, sharesJobs, toleratedWaitsOf, downstreamTimesOf } from './flow.ts'
import type { Flow, Overload, Values } from '../../model/load.ts'
import { type LoadOverTime, loadOverTime, type Phase } from './load-over-time.ts'
import { isSizedByCopies } from '../parts/system-parts.ts'
import { type Demand, reachesCapacity, slowed, traffic } from './traffic.ts'
import { copiesStep, type SpreadDemand, spreadOverCopies } from './uneven-load.ts'

/** The load of one part during a period of constant conditions. */
interface PhaseDemand {
  readonly demand: SpreadDemand
  readonly phase: Phase
  readonly outages: readonly Outage[]
}

/** A period in which a part is overloaded. */
interface OverloadPeriod extends Pick<Overload, 'from' | 'until'> {
  /** The demand of the phase that needs the most slots. */
  readonly worst: SpreadDemand
}

type SlotsAndRoom = Pick<Overload, 'enough' | 'room' | 'others'>

/** The fewest arrivals in a period that can be called an overload. */
const fewestJobs = 5
/** Highest utilisation of a part that is large enough. */
export const maxUtilisation = 0.9
/** Highest fraction of rejected or timed-out jobs at a part that is large enough. */
const maxLossFraction = 0.01
/** Highest mean wait at a part that is large enough, as a multiple of the time without waiting. */
export const maxWaitFactor = 2

/**
 * Parts that are overloaded, always or at peak load. A peak counts if it leaves a backlog of more jobs at
 * its end than the part has slots.
 * @param horizon end of the run, s
 */
export function overloads(graph: FlowGraph, p: Values, horizon = Infinity): Overload[] {
  const load = loadOverTime(graph, p, horizon)
  const atMean = timelines(graph, p, load, false)
  const atPeak = load.peakDuration === Infinity ? atMean : timelines(graph, p, load, true)
  const enough = sufficientSlotsByPart(graph, atPeak)
  const demands = traffic(graph, p)
  return spreadOverCopies(demands(), graph, p, []).flatMap((mean): Overload[] => {
    const { part } = mean
    const node = graph.get(part)!
    if (node.kind.places === undefined) return []
    const scheduled = worstOverload(atMean.get(part)!, load)
    const peak = worstOverload(atPeak.get(part)!, load, load.peakDuration) ?? scheduled
    if (peak === undefined) return []
    const { wanted, capacity, copies, hot, effectiveWith } = peak.worst
    const down = mean.copies - copies
    const { outages } = [...atPeak.get(part)!, ...atMean.get(part)!].find(({ demand }) => demand === peak.worst)!
    const { worst: _, ...when } = scheduled ?? peak
    // `mean` counts a changing number of clients at its peak, so it says nothing about the other phases.
    const isAlways = load.repeats && !load.hasChangingPopulation && isOverloaded(mean)
    const isFull = atPeak
      .get(part)!
      .some(({ demand }) => demand.rate > demand.capacity || (demand.rate === demand.wanted && isOverloaded(demand)))
    return [
      {
        part,
        comes: wanted,
        does: capacity,
        ...(down > 0 && { down }),
        ...(hot && { hot }),
        ...sizeAtPeak(node, peak.worst, mean, enough.get(part)!, outages, copiesStep(node, p)),
        ...(!isAlways && when),
        ...(scheduled === undefined && { lasts: load.peakDuration }),
        ...(!isFull && { isHidden: true as const }),
        ...((!sharesJobs(graph, p, part) || effectiveWith !== undefined) && { isForAll: true as const }),
        ...(node.flow.sheds && { sheds: true as const }),
        ...(isClosed(peak.worst) && { isClosed: true as const }),
        ...(peak.worst.limits[0]?.heldBy !== 'work' && awaitsCache(node, graph) && { isBestCase: true as const }),
      },
    ]
  })
}

/** Whether a part holds its slots while it calls a cache without a stated hit ratio, directly or not. */
function awaitsCache(node: FlowNode, graph: FlowGraph): boolean {
  const awaited = new Set(node.flow.holds === false ? [] : [node])
  // The loop also visits what it adds.
  for (const caller of awaited)
    for (const { to } of caller.to) if (graph.get(to)!.flow.patience !== 0) awaited.add(graph.get(to)!)
  return [...awaited].some(({ flow }) => flow.isBestCase)
}

/**
 * The parameter to raise in an overloaded part, and its values for the peak load.
 * @param enoughSlots for each copy
 * @param step in which copies are added
 */
function sizeAtPeak(
  node: FlowNode,
  peak: SpreadDemand,
  mean: Demand,
  enoughSlots: number,
  outages: readonly Outage[],
  step: number,
): SlotsAndRoom & Pick<Overload, 'places' | 'needs' | 'tightest'> {
  const { name, kind, scaling, flow } = node
  const { wanted, effectiveCopies: copies, effectiveWith } = peak
  if (isSizedByCopies({ kind })) {
    const { tightest, least } =
      peak.limits.length === 0 ? { tightest: flow.tightest, least: 0 } : ofLimits(peak, enoughSlots)
    const down = mean.copies - peak.copies
    const busyCopies = offeredLoad(peak) / peak.places
    const needed = Math.max(least, sufficientCopies(busyCopies, Math.floor(copies + 1e-9)))
    const evenly = withSpares(needed, down, node, outages)
    const enough = effectiveWith === undefined ? evenly : copiesForBusiest(effectiveWith, needed, evenly, step)
    if (enough === undefined && peak.limits.length > 0) return largerCopy(peak, enoughSlots)
    return {
      places: scaling?.most ?? `${name}.copies`,
      needs: busyCopies + down,
      enough: enough ?? evenly,
      ...(tightest && {
        tightest: { parameter: `${name}.${tightest.parameter}`, enough: tightest.enoughFor(wanted / copies) },
      }),
    }
  }
  const busySlots = offeredLoad(peak) / copies
  if (scaling === undefined)
    return { places: `${name}.${kind.places}`, needs: busySlots, ...withWaitingRoom(busySlots, enoughSlots, flow) }
  const copiesPerSlot = copies / mean.places
  return { places: scaling.most, needs: busySlots * copiesPerSlot, enough: Math.ceil(enoughSlots * copiesPerSlot) }
}

/** Copies are no remedy where a hot key needs more than this many times those of an even load. */
const maxCopiesFactor = 4

/** The fewest copies from `evenly` on that are worth `needed` evenly loaded ones; undefined if there are none. */
function copiesForBusiest(
  effectiveWith: (copies: number) => number,
  needed: number,
  evenly: number,
  step: number,
): number | undefined {
  const most = Math.min(1e5, maxCopiesFactor * step * evenly)
  for (let copies = step * Math.ceil(evenly / step); copies <= most;) {
    const lacking = needed - effectiveWith(copies) - 1e-9
    if (lacking <= 0) return copies
    copies += step * Math.ceil(lacking / step)
  }
  return undefined
}

/** The limits with which the busiest copy carries its load. */
function largerCopy(demand: SpreadDemand, enoughSlots: number): SlotsAndRoom & Pick<Overload, 'places' | 'needs'> {
  const { parameter, time } = demand.limits[0]!
  const needs = (demand.wanted * time) / demand.effectiveCopies
  const enough = parameter === 'cpu' ? Math.ceil(needs / maxCpuUsage) : enoughSlots
  return { places: `${demand.part}.${parameter}`, needs, enough, others: otherLimits(demand) }
}

/**
 * The values of the limits that must rise with the tightest. Jobs hold their threads while they wait for the CPU or a
 * pool, so these need room to spare.
 */
function otherLimits({ limits, wanted, effectiveCopies }: SpreadDemand): Record<string, number> {
  const rate = wanted / effectiveCopies
  const tight = limits.slice(1).filter(({ time, size }) => 2 * rate * time >= size)
  return Object.fromEntries(tight.map(({ parameter, time }) => [parameter, Math.floor(2 * rate * time) + 1]))
}

/** Highest usage of a CPU limit that is large enough: throttling adds to the waits. */
const maxCpuUsage = 0.8
/** The highest CPU limit that is proposed, cores. */
export const mostCpu = 96

/** The value that the tightest limit of a copy needs, and the least number of copies that give as much. */
function ofLimits(demand: SpreadDemand, enoughSlots: number): Pick<Flow, 'tightest'> & { least: number } {
  const { limits, wanted, effectiveCopies: copies } = demand
  const { parameter, size, time } = limits[0]!
  const rate = wanted / copies
  const needed = parameter === 'cpu' ? (rate * time) / maxCpuUsage : enoughSlots
  // In steps of 50m.
  const enough = Math.ceil(20 * needed - 1e-9) / 20
  const helps = Object.keys(otherLimits(demand)).length === 0 && (parameter !== 'cpu' || enough <= mostCpu)
  return {
    least: Math.ceil((copies * needed) / size - 1e-9),
    tightest: { parameter, enoughFor: () => (helps ? enough : undefined) },
  }
}

/**
 * A sufficient number of copies, more than there are.
 * @param offered offered load of all, in copies
 */
export const sufficientCopies = (offered: number, present: number): number =>
  Math.max(present + 1, Math.ceil(offered / maxUtilisation))

/** Peak offered load of a part, in slots; 0 if unknown. */
export function peakOfferedLoad(graph: FlowGraph, p: Values, part: string): number {
  const timeline = timelines(graph, p, loadOverTime(graph, p, Infinity), true).get(part)
  return timeline === undefined ? 0 : offeredLoad(busiest(timeline))
}

/**
 * The load of each part in each phase.
 * @param atPeak see `LoadOverTime.paceOf`
 */
function timelines(graph: FlowGraph, p: Values, load: LoadOverTime, atPeak: boolean): Map<string, PhaseDemand[]> {
  const byPart = new Map<string, PhaseDemand[]>()
  // Most phases have the same parts slow or down, and share their traffic equations.
  const byState = new Map<string, ReturnType<typeof traffic>>()
  for (const phase of load.stretches) {
    const slowness = load.slowdownsAt(phase.from, atPeak)
    const outages = load.outagesAt(phase.from, atPeak)
    const state = JSON.stringify([...slowness, ...outages])
    const demands = getOrInsert(byState, state, () => traffic(...duringOutages(slowed(graph, slowness), p, outages)))
    const even = demands((part) => load.paceOf(part, phase.from, atPeak), phase.from)
    for (const demand of spreadOverCopies(even, graph, p, outages))
      getOrInsert(byPart, demand.part, () => []).push({ demand, phase, outages })
  }
  return byPart
}

/**
 * Whether the load exceeds the capacity of a part. With closed-loop clients that means a response time far above that
 * without queueing, which follows from how far they must slow down to fit the capacity left for them.
 */
function isOverloaded(demand: Demand): boolean {
  const { wanted, capacity, closedRate, awaitedRate } = demand
  if (wanted <= capacity || !isClosed(demand))
    return closedRate === 0 ? reachesCapacity(wanted, capacity) : wanted > capacity
  return closedRate / (capacity - (wanted - closedRate)) - 1 > maxWaitFactor * (awaitedRate / closedRate)
}

/** Whether the part could keep up if only its closed-loop clients slowed down. */
const isClosed = ({ wanted, capacity, closedRate }: Demand): boolean => closedRate > 0 && wanted - closedRate < capacity

/**
 * The period of overload with the highest load.
 * @param maxDuration its maximum length, s
 */
function worstOverload(
  timeline: readonly PhaseDemand[],
  { repeats }: LoadOverTime,
  maxDuration = Infinity,
): OverloadPeriod | undefined {
  const spans: [PhaseDemand, ...PhaseDemand[]][] = []
  for (const [i, entry] of timeline.entries()) {
    if (!isOverloaded(entry.demand)) continue
    if (i > 0 && isOverloaded(timeline[i - 1]!.demand)) spans.at(-1)!.push(entry)
    else spans.push([entry])
  }
  const found = spans.flatMap((span): OverloadPeriod[] => {
    const backlog = span.reduce(
      (sum, { demand, phase }) =>
        sum + (demand.wanted - demand.capacity) * Math.min(maxDuration, phase.until - phase.from),
      0,
    )
    const [{ demand, phase }] = span
    // An overload that lasts all the time counts however slowly its backlog grows.
    const isLasting = span.length === timeline.length && maxDuration === Infinity
    if (!isLasting && backlog <= demand.copies * demand.places) return []
    // A handful of jobs, as in a short log, have no rate to speak of.
    const jobs = span.reduce((sum, one) => sum + one.demand.wanted * (one.phase.until - one.phase.from), 0)
    if (!isLasting && jobs < fewestJobs) return []
    const last = span.at(-1)!
    const ends = last !== timeline.at(-1) || (repeats && span.length < timeline.length)
    const worst = busiest(span)
    return [{ worst, ...(phase.from > 0 && { from: phase.from }), ...(ends && { until: last.phase.until }) }]
  })
  return found.length === 0 ? undefined : found.reduce((a, b) => (isBusier(b.worst, a.worst) ? b : a))
}

/** Offered load: the mean number of slots in use if they were unlimited. */
const offeredLoad = ({ wanted, holdingTime }: Demand): number => wanted * holdingTime

/** Whether `a` has the higher offered load per copy. The number of copies may be Infinity. */
const isBusier = (a: SpreadDemand, b: SpreadDemand): boolean =>
  a.effectiveCopies === b.effectiveCopies
    ? offeredLoad(a) > offeredLoad(b)
    : offeredLoad(a) / a.effectiveCopies > offeredLoad(b) / b.effectiveCopies

const busiest = (timeline: readonly PhaseDemand[]): SpreadDemand =>
  timeline.reduce((most, { demand }) => (isBusier(demand, most) ? demand : most), timeline[0]!.demand)

/**
 * The slots that each copy of a part needs at peak load, and at least those that it has. Waits are those of M/M/c,
 * as if each part were alone; upstream jobs hold their slots during these waits.
 * @source Decomposition: Jackson, Jobshop-like queueing systems, Management Science 10(1), 1963
 */
function sufficientSlotsByPart(graph: FlowGraph, byPart: ReadonlyMap<string, PhaseDemand[]>): Map<string, number> {
  const found = new Map<string, number>()
  const withoutWaits = downstreamTimesOf(graph)
  const toleratedWaits = toleratedWaitsOf(graph)
  downstreamTimesOf(graph, (part, downstreamTime, operation) => {
    const timeline = byPart.get(part)
    if (timeline === undefined) return 0
    const { wanted, capacity, holdingTime, effectiveCopies: copies, places: slots, limits } = busiest(timeline)
    if (capacity === Infinity) return 0
    const { holds = true, waits = Infinity } = graph.get(part)!.flow
    const { heldBy = 'job' } = limits[0] ?? {}
    const isHeld = heldBy === 'job' ? holds : heldBy !== 'work'
    const time = holdingTime + (isHeld ? Math.max(0, downstreamTime - withoutWaits.get(operation)!) : 0)
    const rate = wanted / copies
    const toleratedWait = Math.min(waits, toleratedWaits.get(part) ?? Infinity) / time
    const enough = Math.max(slots, reachesCapacity(wanted, capacity) ? sufficientSlots(rate * time, toleratedWait) : 0)
    found.set(part, Math.max(enough, found.get(part) ?? 0))
    return erlangWait(rate, time, enough) ?? 0
  })
  return found
}

/**
 * A sufficient number of slots and, if the part has less, the room at which hardly any job is rejected.
 * @param offered offered load in slots, less than `enough`
 * @source M/M/c/K, adding one waiting position at a time: Kleinrock, Queueing Systems vol. 1 (1975), section 3.8
 */
export function withWaitingRoom(offered: number, enough: number, flow: Flow): SlotsAndRoom {
  const { room = Infinity, queueLimit = Infinity, boundedBy = {} } = flow
  const load = offered / enough
  let blocking = Math.min(room, queueLimit) < Infinity ? erlangB(enough, offered) : 0
  let needed = enough
  for (; blocking > maxLossFraction; needed++) blocking = (load * blocking) / (1 + load * blocking)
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
 * @param toleratedWait how long a job can wait before it is rejected or times out, in mean holding times
 * @source Cooper, Introduction to Queueing Theory (2nd ed. 1981), ch. 3: P(wait > t) = C exp(-(c mu - lambda) t).
 */
export function sufficientSlots(offered: number, toleratedWait = Infinity): number {
  // The mean wait is C / (c - offered) holding times, so one more slot always meets the limit.
  const least = Math.max(Math.floor(offered) + 1, Math.ceil(offered / maxUtilisation))
  let enough = erlangC(least, offered)! <= maxWaitFactor * (least - offered) ? least : least + 1
  while (erlangC(enough, offered)! * math.exp(-(enough - offered) * toleratedWait) > maxLossFraction) enough++
  return enough
}
