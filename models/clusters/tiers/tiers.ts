import type { ProcessBody, Simulation } from '../../../engine/index.ts'
import type { Outcome } from '../../parts/index.ts'
import { type Machine, machineOf } from './machine.ts'
import { hostOf, type Layer, layers, type Settings } from './parameters.ts'

/** Web server, application server and database, each of which calls the next, on one to three machines. */
export function tiersOf(sim: Simulation, p: Settings) {
  /** The dispatcher in front of the tiers. */
  const front = machineOf(sim, 'front', 1, Infinity, p)
  /** Per tier; absent if the tier shares the previous tier's machine. */
  const machines = new Map<Layer, Machine>()
  for (const layer of layers.filter((each) => hostOf(each, p.tiers) === each))
    machines.set(layer, machineOf(sim, layer, p[`${layer}.cores`], p[`${layer}.threads`], p))

  function* call(): ProcessBody<Outcome> {
    yield* front.work('front.work')
    yield* visit('web')
    return undefined
  }

  /** A blocking thread is held for the whole call, a non-blocking one only for the work. Tiers on one machine share a thread. */
  function* visit(layer: Layer): ProcessBody {
    const host = hostOf(layer, p.tiers)
    const machine = machines.get(host)!
    const takesThread = p.holds ? host === layer : p[`${layer}.work`].mean > 0
    const thread = takesThread ? yield* machine.threads.acquire() : undefined
    yield* machine.work(`${layer}.work`)
    if (!p.holds) thread?.release()
    const next = layer === 'web' ? 'application' : layer === 'application' ? 'database' : undefined
    if (next !== undefined) for (let i = 0; i < p[`${next}.calls`]; i++) yield* visit(next)
    if (p.holds) thread?.release()
  }
  return { name: 'tiers', inside: 0, call, front, machines }
}
