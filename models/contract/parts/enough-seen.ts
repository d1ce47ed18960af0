import type { System } from './description.ts'
import { flowsOf, sharesJobs } from './flow.ts'
import type { Overload, Shown } from './load.ts'
import { enoughFor, mostOffered, mostTaken, withRoom } from './overload.ts'
import type { PartKind } from './part.ts'
import { type Scaling, scalings } from './scaling.ts'
import { waves } from './waves.ts'

/** What would be enough of a part. */
export type EnoughOf = Pick<Overload, 'places' | 'enough' | 'room' | 'isForAll'>

/**
 * What would be enough of a part of which only a run tells how much comes; none where it has no places.
 * @param served share of the jobs for it that it has served
 */
export function enoughSeen(
  part: string,
  system: System,
  kinds: ReadonlyMap<string, PartKind>,
  shown: Shown,
  served: number,
): EnoughOf[] {
  const { parts } = system
  const { p, responses } = shown
  const places = `${part}.${kinds.get(parts[part]!.part)!.places}`
  const present = Number(p[places])
  const measured = (present * (responses[`${part}.utilisation`] ?? NaN)) / served
  if (!Number.isFinite(measured)) return []
  const scaling = scalings(parts, kinds).get(part)
  if (scaling !== undefined) {
    const seen = measured * (responses[scaling.mean] ?? 1)
    return enoughCopies(scaling, enoughFor(Math.max(seen, mostOffered(system, kinds, p, part))) / present, shown)
  }
  // Where the load alone nearly fills a part, what was measured beyond that are retries, which end once there are enough places.
  const ofLoad = mostOffered(system, kinds, p, part) / Number(p[`${part}.copies`] ?? 1)
  const offered = ofLoad > mostTaken * present ? Math.min(ofLoad, measured) : measured
  const enough = Math.max(present + 1, enoughFor(offered), waves(part, system, kinds, shown)?.enough ?? 0)
  return [
    {
      places,
      ...withRoom(offered, enough, flowsOf(parts, kinds, p).get(part)!),
      ...(!sharesJobs(system, kinds, p, part) && { isForAll: true as const }),
    },
  ]
}

/** Where copies are added too late, or too few, as many have to be there from the beginning. @param needed by the highest load */
function enoughCopies({ least, most }: Scaling, needed: number, { p }: Shown): EnoughOf[] {
  const enough = Math.max(Number(p[least]) + 1, Math.ceil(needed))
  return [{ places: least, enough }, ...(enough > Number(p[most]) ? [{ places: most, enough }] : [])]
}
