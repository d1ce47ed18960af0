import type { ProcessBody, Simulation } from '../../../engine/index.ts'
import { ClientsSeen, Request } from '../../systems/calls/clients-seen.ts'
import type { Service } from '../../parts/index.ts'
import type { Settings } from './parameters.ts'

/** Video players: once a frame is displayed, each requests the frame due at that time and skips earlier ones. */
export function startPlayers(sim: Simulation, { clients, frameRate }: Settings, next: Service) {
  const interval = 1 / frameRate
  const seen = new ClientsSeen(sim, 'players')
  /** Frames of the video per displayed frame. */
  const made = sim.tally('frames made')

  function* play(start: number): ProcessBody {
    yield* sim.delay(start)
    for (let number = 0; ; number++) {
      const frame = new Request(number, sim.now, seen)
      frame.ended(yield* next.call(frame))
      const took = sim.now - frame.enteredAt
      if (took < interval) yield* sim.delay(interval - took)
      made.record(Math.max(1, took / interval))
    }
  }

  const starts = sim.stream('starts')
  for (let i = 0; i < clients; i++) sim.spawn(play(starts.uniform(0, interval)))
  return { seen, made }
}
