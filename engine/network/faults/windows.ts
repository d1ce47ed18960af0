import { SimulationError } from '../../errors.ts'
import type { RandomStream } from '../../random/stream.ts'
import type { Simulation } from '../../simulation.ts'
import type { Arrival } from '../../time/event-list.ts'
import { later } from '../../time/later.ts'
import { Order } from '../../time/order.ts'
import type { Duration, When } from './fault.ts'
import type { SteadyState } from './steady-state.ts'

/**
 * A length of time, drawn where it is a law; seconds, Infinity forever.
 * @throws SimulationError when the law gives a negative number or NaN
 */
export function drawDuration(duration: Duration, stream: RandomStream): number {
  if (typeof duration === 'number') return duration
  const drawn = duration.sample(stream)
  if (drawn >= 0) return drawn
  throw new SimulationError(
    `The distribution "${duration.name}" gives ${drawn} s as a fault duration: expected a number >= 0. Is a normal distribution used as a duration?`,
  )
}

/** The effect of a fault during its windows. */
export interface Effect {
  /** Called when a window of the fault opens. */
  begin(): void
  /** Called when that window closes. */
  end(): void
}

/** Options of `openWindows`. */
export interface WindowOptions {
  /** Earliest start of the first window, absolute time, seconds, >= now. */
  readonly at: number
  /** Time at which the windows stop for good, absolute, seconds. Default: never. */
  readonly until?: number
  /** See `InstallOptions`. */
  readonly intensity: number
  /** Stream for random durations. */
  readonly stream: RandomStream
  /** @internal The state of a recurring fault at `at`; by default a whole time without it begins. */
  readonly first?: SteadyState | undefined
}

/** Applies an effect during the successive windows of a fault. */
export function openWindows(
  sim: Simulation,
  effect: Effect,
  { every, for: length = Infinity }: Pick<When, 'every' | 'for'>,
  { at, until = Infinity, intensity, stream, first }: WindowOptions,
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
  const start = (): void => {
    if (first === undefined) return every === undefined ? begin() : pause()
    active = !first.isUp
    if (active) effect.begin()
    after(first.left)
  }
  sim.scheduleAt(at, start, Order.before)
}
