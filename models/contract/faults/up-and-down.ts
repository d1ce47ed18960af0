import { type FaultEffect, laws, openWindows, type Simulation } from '../../../engine/index.ts'

/** Mean times that somebody is up and down, s. */
export interface UpAndDown {
  /** Infinity: for ever. */
  readonly up: number
  readonly down: number
}

/** Has somebody be up and down in turn, for exponential times, up at first: `effect` begins when he goes down, and ends when he is back. */
export function alternateUpAndDown(sim: Simulation, name: string, { up, down }: UpAndDown, effect: FaultEffect): void {
  if (up === Infinity) return
  const times = { every: laws.exponential(up), for: laws.exponential(down) }
  openWindows(sim, effect, times, { at: 0, intensity: 1, stream: sim.stream(name) })
}
