import type { Flow, Overload } from '../../model/load.ts'
import { isPattern } from '../../parameters/arrivals/arrival-kinds.ts'
import { loadsIn } from '../../parameters/widened.ts'
import { smallest } from '../../values/extremes.ts'
import { allCopiesOf, isSizedByCopies, slotsOfCopy } from '../parts/system-parts.ts'
import { imbalanceOf, type RunFindings } from './bottleneck.ts'
import { copiesDownForGood, lastingOutages, withSpares } from './copies-down.ts'
import { type FlowGraph, sharesJobs } from './flow.ts'
import {
  sufficientCopies,
  sufficientSlots,
  maxWaitFactor,
  peakOfferedLoad,
  maxUtilisation,
  withWaitingRoom,
} from './overload.ts'
import { traffic } from './traffic.ts'
import { copiesStep } from './uneven-load.ts'
import { activeFaults } from '../parts/faults-of-system.ts'
import { poolOf } from '../calls/seen.ts'
import { isEpisode } from './time-scales.ts'

/** A sufficient size of a part. */
export type SufficientSize = Pick<
  Overload,
  'places' | 'enough' | 'room' | 'others' | 'tightest' | 'down' | 'isForAll' | 'isBestCase'
>

/** Whether a job that holds one of the limited slots of a part can need another one. */
export function waitsForItself(part: string, graph: FlowGraph): boolean {
  const { places = Infinity, holds = true } = graph.get(part)!.flow
  if (places === Infinity || !holds) return false
  const awaited = new Set(graph.get(part)!.to)
  for (const { to, operation } of awaited) {
    const { flow, to: edges } = graph.get(to)!
    if (flow.patience === 0) continue
    if (to === part) return true
    for (const edge of edges) if (edge.from === operation) awaited.add(edge)
  }
  return false
}

/**
 * A sufficient size for a part whose load only a run reveals; none if it has no slots.
 * @param served fraction of its jobs that it has served
 */
export function sufficientSizeFromRun(part: string, findings: RunFindings, served: number): SufficientSize[] {
  const { graph, p, responses } = findings
  // Its slots may be full of jobs that wait for one another, which says nothing of the load.
  if (waitsForItself(part, graph)) return []
  const { scaling } = graph.get(part)!
  const { slotsParameter, slots, flow } = measuredSize(part, findings)
  const lost = scaling === undefined ? copiesDownForGood(graph.get(part)!, p) : 0
  const down = lost < allCopiesOf(graph.get(part)!, p) ? lost : 0
  // Copies that are down count as idle in the utilisation.
  const utilisation = (down > 0 ? responses[`${part}.busiest`] : undefined) ?? responses[`${part}.utilisation`]
  const measuredLoad = (slots * (utilisation ?? NaN)) / served
  if (!Number.isFinite(measuredLoad)) return []
  // A blocked or hot partition is not cured by more slots.
  if (flow.isPartitioned === true && responses[`${part}.utilisation`]! < maxUtilisation) return []
  // Shared cores leave jobs half done, and time-outs cut calls short, so such a run does not show the load.
  if (flow.limits !== undefined && responses[`${part}.cpuUsage`]! >= responses[`${part}.utilisation`]!) return []
  // Nor does one in which an outage has freed its pools for a while.
  const episodes = activeFaults(p).faults.filter((fault) => fault.kind !== 'load' && isEpisode(fault))
  if (flow.limits !== undefined && episodes.length > 0) return []
  // Nor one in which a crash has emptied its queue.
  if (episodes.some(({ kind, parts }) => kind === 'crash' && parts.some((name) => poolOf(name) === part))) return []
  if (scaling === undefined) {
    const copies = allCopiesOf(graph.get(part)!, p) - down
    // A run does not show how far the limit of one copy could be raised.
    const limit = flow.tightest ?? flow.limits?.[0]
    const tightest = limit && { parameter: `${part}.${limit.parameter}`, enough: undefined }
    const imbalance = imbalanceOf(part, graph, findings)
    // More copies need not relieve a hot one. A store shows no hot keys while each copy has them all.
    const mayBeHot =
      imbalance > 1 ||
      [...graph.values()].some(
        ({ kind, calls }) => kind.name === 'replicated-store' && calls.some(({ to }) => to === part),
      )
    if (isSizedByCopies(graph.get(part)!)) {
      if (mayBeHot) return []
      const step = copiesStep(graph.get(part)!, p)
      const evenly = withSpares(
        sufficientCopies(measuredLoad * copies, copies),
        down,
        graph.get(part)!,
        lastingOutages(p),
      )
      return [{ places: slotsParameter, enough: step * Math.ceil(evenly / step), ...(tightest && { tightest }) }]
    }
    // If the predicted load nearly fills the part, the excess that was measured is retries, which more slots will end.
    const ofLoad = peakOfferedLoad(graph, p, part) / copies
    const mean = ofLoad > maxUtilisation * slots ? Math.min(ofLoad, measuredLoad) : measuredLoad
    // A hot copy is always busy, and has the unserved jobs of all copies too. More copies need not relieve it.
    const offered = imbalance > 1 ? slots + copies * measuredLoad * (1 - served) : mean
    const enough = Math.max(Math.floor(slots) + 1, sufficientSlots(offered), burstsAt(part, findings)?.enough ?? 0)
    const size = { places: slotsParameter, ...withWaitingRoom(offered, enough, flow), ...(down > 0 && { down }) }
    return [{ ...size, ...((mayBeHot || !sharesJobs(graph, p, part)) && { isForAll: true }) }]
  }
  // The autoscaler was too late or added too few, so its minimum must cover the peak load.
  const { least, most, mean } = scaling
  const demand = flow.limits && traffic(graph, p)().find((one) => one.part === part)
  const slotsPerCopy = isSizedByCopies(graph.get(part)!) ? ((demand ?? flow).places ?? 1) : slots
  const busySlots = measuredLoad * (slotsPerCopy / slots) * (responses[mean] ?? 1)
  const needed = sufficientSlots(Math.max(busySlots, peakOfferedLoad(graph, p, part))) / slotsPerCopy
  const enough = Math.max(Number(p[least]) + 1, Math.ceil(needed))
  return [{ places: least, enough }, ...(enough > Number(p[most]) ? [{ places: most, enough }] : [])]
}

/**
 * The slots of each copy, and the parameter to raise. For a pool that grows: its mean size, and the parameter for its
 * initial size.
 */
function measuredSize(
  part: string,
  { graph, p, responses }: RunFindings,
): { slotsParameter: string; slots: number; flow: Flow } {
  const { kind, scaling, flow } = graph.get(part)!
  const maxParameter = `${part}.${kind.places}`
  if (flow.growsFrom === undefined)
    return { slotsParameter: maxParameter, slots: slotsOfCopy(graph.get(part)!, p), flow }
  const copies = scaling === undefined ? allCopiesOf(graph.get(part)!, p) : (responses[scaling.mean] ?? 1)
  return {
    slotsParameter: `${part}.${flow.growsFrom}`,
    slots: (responses[`${part}.poolSize`] ?? NaN) / copies,
    flow: { ...flow, boundedBy: { [kind.places!]: Number(p[maxParameter]) } },
  }
}

/** Utilisation below which a part is not full on average. */
const fullUtilisation = 0.9
/** Mean wait, in holding times, above which arrivals count as bursty: that of M/M/1 at 90 % load is 9. */
const burstWaitFactor = 10
/** Share of the waits at a part that the arrival times of a log must explain, to count as their cause. */
const explainedShare = 0.5

/** Measurements of a part that saturates only during bursts. */
export interface Bursts {
  /** Mean holding time of a slot, and mean wait for one, s. */
  readonly holdingTime: number
  readonly wait: number
  /** Slots at which hardly any job waits long. */
  readonly enough: number
}

/** The bursts at a part; undefined if it is always full, or no job waits long. */
export function burstsAt(part: string, findings: RunFindings): Bursts | undefined {
  const { graph, p, responses } = findings
  // With faults, a long wait may be for a repair and not for a slot.
  if (((p['faults'] ?? []) as readonly unknown[]).length > 0) return undefined
  const of = (metric: string): number => responses[`${part}.${metric}`] ?? NaN
  const { scaling, flow } = graph.get(part)!
  // Its utilisation is that of any of its limits, and gives no holding time.
  if (flow.limits !== undefined) return undefined
  const { slots } = measuredSize(part, findings)
  const copies = scaling === undefined ? allCopiesOf(graph.get(part)!, p) : responses[scaling.mean]
  const busySlots = slots * Number(copies ?? 1) * of('utilisation')
  const holdingTime = busySlots / of('calls')
  const wait = of('meanWait')
  // If its slots are held by jobs that wait for downstream calls, the cause lies downstream.
  const isOwnWork = of('working') >= fullUtilisation * of('utilisation')
  // Rejected jobs hold no slot, so the holding time of the others is unknown.
  if (of('failed') > 0) return undefined
  // If one copy is always full, the cause is poor balancing and not bursts.
  if (!isOwnWork || !(of('busiest') < fullUtilisation) || !(wait > burstWaitFactor * holdingTime)) return undefined
  // At worst a burst comes at once, and twice the slots clear it in half the time.
  const atWorst = Math.ceil((slots * wait) / (maxWaitFactor * holdingTime))
  // A log shows how its bursts come. With it, all slots count as one fast server.
  const byLogs = loadsIn(p).flatMap(([name, load]) => {
    const serviceTime = of('utilisation') / (responses[name.replace(/\w+$/, 'throughput')] ?? NaN)
    const waitWith = (size: number): number => (isPattern(load) && load.meanWait?.((serviceTime * slots) / size)) || 0
    const explained = waitWith(slots) / wait
    if (!(explained > explainedShare)) return []
    const tolerated = maxWaitFactor * holdingTime * Math.min(1, explained)
    let size = Math.floor(slots) + 1
    while (size < atWorst && waitWith(size) > tolerated) size = Math.ceil(1.1 * size)
    return size
  })
  return { holdingTime, wait, enough: smallest([atWorst, ...byLogs]) }
}
