import type { Findings } from './bottleneck.ts'
import { copiesLost } from './copies-down.ts'
import { sharesJobs } from './flow.ts'
import type { Overload } from '../../contract/model/load.ts'
import { enoughCopies, enoughFor, mostOffered, mostTaken, withRoom } from './overload.ts'
import { sizeSeen } from './size-seen.ts'
import { copiesOf, isSizedByCopies } from '../parts/system-parts.ts'
import { waves } from './waves.ts'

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
