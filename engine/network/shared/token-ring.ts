import type { ProcessBody } from '../../process/waitable.ts'
import type { Simulation } from '../../simulation.ts'
import type { TokenRingOptions } from './shared-medium-options.ts'
import type { Access, Stations } from './station.ts'

/** A token visits the stations in turn, and who has it may send. */
export function tokenRing(sim: Simulation, stations: Stations, options: TokenRingOptions): Access {
  sim.spawn(token(sim, stations, options), `token of "${options.name}"`)
  // The token finds what is offered.
  return { latency: options.latency, offer() {} }
}

function* token(sim: Simulation, stations: Stations, options: TokenRingOptions): ProcessBody {
  const { latency, framesPerToken = 1 } = options
  for (;;) {
    if (stations.size === 0) yield* sim.delay(latency)
    // Who joins meanwhile is visited too, who leaves no more.
    for (const { frames } of stations.values()) {
      for (let sent = 0; sent < framesPerToken && frames.length > 0; sent++) {
        const frame = frames.first()!
        yield* sim.delay(frame.time)
        if (!frame.isGone) frame.arrive()
      }
      yield* sim.delay(latency)
    }
  }
}
