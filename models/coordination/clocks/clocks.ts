import { arrivals, LocalClock, type Simulation } from '../../../engine/index.ts'
import type { Settings } from './parameters.ts'
import { largest, smallest } from '../../contract/values/extremes.ts'

export type Clocks = ReturnType<typeof startClocks>

/** Starts the clocks of all machines and records their errors. */
export function startClocks(sim: Simulation, p: Settings) {
  const all = Array.from({ length: p.machines }, (_, i) => {
    const place = (2 * i) / (p.machines - 1) - 1
    return new LocalClock(sim, { ahead: p.offset * place, drift: p.drift * place })
  })
  const skew = sim.tally('skew')
  const errors = sim.tally('errors')
  const errorQuantiles = sim.quantiles('errors')

  /** @returns the largest difference between two clocks now, s */
  function look(): number {
    const ahead = all.map((clock) => clock.ahead)
    const difference = largest(ahead) - smallest(ahead)
    skew.record(difference)
    return difference
  }
  /** Adjusts a clock. Skew grows linearly between adjustments, so sampling before and after each is enough. */
  function adjust(clock: LocalClock, by: number): void {
    look()
    clock.adjust(by)
    look()
  }
  /** How far the mean of all clocks is ahead of true time, s. */
  const meanAhead = (): number => all.reduce((sum, { ahead }) => sum + ahead, 0) / all.length
  /** Records the error of a clock that has just been set. @param error its signed error, s */
  function judge(error: number): void {
    errors.record(Math.abs(error))
    errorQuantiles.record(Math.abs(error))
  }

  const steps = { rate: 1 / p.stepEvery, stream: sim.stream('steps') }
  for (const clock of all) arrivals(sim, steps, () => adjust(clock, p.step))
  return { all, skew, errors, errorQuantiles, look, adjust, meanAhead, judge }
}
