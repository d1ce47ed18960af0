import type { Findings } from './bottleneck.ts'
import type { Flow } from '../../contract/model/load.ts'
import { copiesOf, placesOfCopy } from '../parts/system-parts.ts'

/** The slots of each copy of a part, and the parameter to raise: for a pool that grows, its mean size and that at the start. */
export function sizeSeen(
  part: string,
  { graph, p, responses }: Findings,
): { places: string; present: number; flow: Flow } {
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
