import type { Flow, Overload } from '../../contract/model/load.ts'
import { copiesOf, isSizedByCopies, placesOfCopy } from '../parts/system-parts.ts'
import type { Findings } from './bottleneck.ts'
import { copiesLost } from './copies-down.ts'
import { sharesJobs } from './flow.ts'
import { enoughCopies, enoughFor, longestWait, mostOffered, mostTaken, withRoom } from './overload.ts'

/** A sufficient size of a part. */
export type EnoughOf = Pick<Overload, 'places' | 'enough' | 'room' | 'others' | 'tightest' | 'down' | 'isForAll'>

/**
 * A sufficient size for a part whose load only a run reveals; none if it has no slots.
 * @param served fraction of its jobs that it has served
 */
export function enoughSeen(part: string, findings: Findings, served: number): EnoughOf[] {
  const { graph, p, responses } = findings
  const { scaling } = graph.get(part)!
  const { places, present, flow } = sizeSeen(part, findings)
  const lost = scaling === undefined ? copiesLost(part, p) : 0
  const down = lost < copiesOf(part, p) ? lost : 0
  // Copies that are down count as idle in the utilisation.
  const utilisation = (down > 0 ? responses[`${part}.busiest`] : undefined) ?? responses[`${part}.utilisation`]
  const measured = (present * (utilisation ?? NaN)) / served
  if (!Number.isFinite(measured)) return []
  // A blocked or hot partition is not cured by more slots.
  if (flow.isPartitioned === true && responses[`${part}.utilisation`]! < mostTaken) return []
  if (scaling === undefined) {
    const copies = copiesOf(part, p) - down
    // What a run shows says nothing of how far the limit of one copy could be raised.
    const tightest = flow.tightest && { parameter: `${part}.${flow.tightest.parameter}`, enough: undefined }
    if (isSizedByCopies(graph.get(part)!))
      return [{ places, enough: enoughCopies(measured * copies, copies) + down, ...(tightest && { tightest }) }]
    // Where the load alone nearly fills a part, what was measured beyond that are retries, which end once there are enough places.
    const ofLoad = mostOffered(graph, p, part) / copies
    const offered = ofLoad > mostTaken * present ? Math.min(ofLoad, measured) : measured
    const enough = Math.max(Math.floor(present) + 1, enoughFor(offered), waves(part, findings)?.enough ?? 0)
    const size = { places, ...withRoom(offered, enough, flow), ...(down > 0 && { down }) }
    return [{ ...size, ...(!sharesJobs(graph, p, part) && { isForAll: true }) }]
  }
  // Where copies are added too late, or too few, as many as the highest load needs have to be there from the beginning.
  const { least, most, mean } = scaling
  const slots = isSizedByCopies(graph.get(part)!) ? (flow.places ?? 1) : present
  const taken = measured * (slots / present) * (responses[mean] ?? 1)
  const needed = enoughFor(Math.max(taken, mostOffered(graph, p, part))) / slots
  const enough = Math.max(Number(p[least]) + 1, Math.ceil(needed))
  return [{ places: least, enough }, ...(enough > Number(p[most]) ? [{ places: most, enough }] : [])]
}

/** The slots of each copy of a part, and the parameter to raise: for a pool that grows, its mean size and that at the start. */
function sizeSeen(part: string, { graph, p, responses }: Findings): { places: string; present: number; flow: Flow } {
  const { kind, scaling, flow } = graph.get(part)!
  const most = `${part}.${kind.places}`
  if (flow.growsFrom === undefined) return { places: most, present: placesOfCopy(graph.get(part)!, p), flow }
  const copies = scaling === undefined ? copiesOf(part, p) : (responses[scaling.mean] ?? 1)
  return {
    places: `${part}.${flow.growsFrom}`,
    present: (responses[`${part}.poolSize`] ?? NaN) / copies,
    flow: { ...flow, boundedBy: { [kind.places!]: Number(p[most]) } },
  }
}

/** Utilisation below which a part is not full on average. */
const notFull = 0.9
/** Mean wait, in holding times, above which arrivals count as bursty: that of M/M/1 at 90 % load is 9. */
const long = 10

/** Measurements of a part that saturates only during bursts. */
export interface Waves {
  /** Mean holding time of a slot, and mean wait for one, s. */
  readonly held: number
  readonly wait: number
  /** Slots at which hardly any job waits long: twice as many clear a burst in half the time. */
  readonly enough: number
}

/** The bursts at a part; undefined if it is always full, or no job waits long. */
export function waves(part: string, findings: Findings): Waves | undefined {
  const { graph, p, responses } = findings
  // Jobs that wait for a repair wait for that, and not for places.
  if (((p['faults'] ?? []) as readonly unknown[]).length > 0) return undefined
  const of = (metric: string): number => responses[`${part}.${metric}`] ?? NaN
  const { scaling } = graph.get(part)!
  const { present } = sizeSeen(part, findings)
  const copies = scaling === undefined ? p[`${part}.copies`] : responses[scaling.mean]
  const taken = present * Number(copies ?? 1) * of('utilisation')
  const [held, wait] = [taken / of('calls'), of('meanWait')]
  // One whose places are taken by jobs that wait for others is full because of these.
  const isItself = of('working') >= notFull * of('utilisation')
  // Rejected jobs hold no slot, so the holding time of the others is unknown.
  if (of('failed') > 0) return undefined
  // Where one copy is full all the time, the jobs are shared out badly.
  if (!isItself || !(of('busiest') < notFull) || !(wait > long * held)) return undefined
  return { held, wait, enough: Math.ceil((present * wait) / (longestWait * held)) }
}
