import { SimulationError } from '../../errors.ts'
import type { RandomStream } from '../../random/stream.ts'
import type { Simulation } from '../../simulation.ts'
import type { Arrival } from '../../time/event-list.ts'
import { later } from '../../time/later.ts'
import { Order } from '../../time/order.ts'
import type { Duration, When } from './fault.ts'

/**
 * A length of time, drawn where it is a law; seconds, Infinity for ever.
 * @throws SimulationError when the law gives a negative number or NaN
 */
export function drawDuration(duration: Duration, stream: RandomStream): number {
  if (typeof duration === 'number') return duration
  const drawn = duration.sample(stream)
  if (drawn >= 0) return drawn
  throw new SimulationError(
    `The law "${duration.name}" gives ${drawn} s as a time of a fault: expected a number >= 0. Is a normal law used as a duration?`,
  )
}

/** What holds during the windows of a fault. */
export interface Effect {
  /** Called when a window of the fault opens. */
  begin(): void
  /** Called when that window closes. */
  end(): void
}

/** Options of `openWindows`. */
export interface WindowOptions {
  /** When the first may open, absolute time, seconds, >= now. */
  readonly at: number
  /** When they end for good, absolute time, seconds. Default: never. */
  readonly until?: number
  /** See `InstallOptions`. */
  readonly intensity: number
  /** Where times that are laws are drawn from. */
  readonly stream: RandomStream
}

/** Has an effect hold in the windows of an entry, one after the other. */
export function openWindows(
  sim: Simulation,
  effect: Effect,
  { every, for: length = Infinity }: Pick<When, 'every' | 'for'>,
  { at, until = Infinity, intensity, stream }: WindowOptions,
): void {
  let active = false
  const after = (delay: number): void => {
    if (later(sim.now, delay) < until) sim.schedule(delay, change, Order.before)
    else if (active && until < Infinity) sim.scheduleAt(until, () => effect.end(), Order.before)
  }
  const begin = (): void => {
    active = true
    effect.begin()
    const drawn = drawDuration(length, stream)
    after(every === undefined ? drawn * intensity : drawn)
  }
  const pause = (): void => after(drawDuration(every!, stream) / intensity)
  const change: Arrival = {
    arrive() {
      if (!active) return begin()
      active = false
      effect.end()
      if (every !== undefined) pause()
    },
  }
  sim.scheduleAt(at, () => (every === undefined ? begin() : pause()), Order.before)
}
