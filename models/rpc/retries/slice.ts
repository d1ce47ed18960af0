import type { Simulation } from '../../../engine/index.ts'
import type { Settings } from './parameters.ts'

/** Counts what happens within the slice of time; sweeping its start draws a time series. */
export function makeSlice(sim: Simulation, { sliceStart: start, sliceLength }: Settings) {
  const end = start + sliceLength
  let count = 0
  function increment(): void {
    if (sim.now >= start && sim.now < end) count++
  }
  /** Events per second in the elapsed part of the window; undefined before it starts. */
  function rate(): number | undefined {
    const passed = Math.min(sim.now, end) - start
    return passed > 0 ? count / passed : undefined
  }
  return { increment, rate }
}
