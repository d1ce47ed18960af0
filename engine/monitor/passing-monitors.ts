import type { Clock } from './clock.ts'

/** Counts the ends of warm-up. It is also the clock of short-lived statistics, which it sets back for their reset. */
export class WarmUps implements Clock {
  /** How many there were. */
  count = 0
  private readonly clock: Clock
  /** When the last one was, seconds. */
  private last = NaN
  private isThen = false

  constructor(clock: Clock) {
    this.clock = clock
  }

  get now(): number {
    return this.isThen ? this.last : this.clock.now
  }

  end(): void {
    this.count++
    this.last = this.clock.now
  }

  /** Does something as if it were the time of the last end of warm-up. */
  asOfThen(action: () => void): void {
    this.isThen = true
    action()
    this.isThen = false
  }
}

/** A short-lived statistic. `MonitorList.create` assigns `warmUps` and `seen` right after it constructs one. */
interface Passing {
  warmUps: WarmUps
  /** `warmUps.count` when the statistic was created or last used. */
  seen: number
  reset(): void
}

type Maker<A extends unknown[], M> = new (...args: A) => M

const passing = new Map<unknown, unknown>()

/**
 * A subclass of a statistic for short-lived things, such as the queue of one customer. A list of them, to reset them
 * at the end of warm-up, would keep them all in memory. So each checks on every use whether warm-up has ended since the
 * last, and if so resets itself as of that time.
 */
export function passingClass<A extends unknown[], M extends { reset(): void }>(
  Class: Maker<A, M>,
): Maker<A, M & Passing> {
  const known = passing.get(Class) as Maker<A, M & Passing> | undefined
  if (known !== undefined) return known
  const made = class extends (Class as unknown as Maker<unknown[], { reset(): void }>) {} as unknown as Maker<
    A,
    M & Passing
  >
  for (let from = Class.prototype as object; from !== Object.prototype; from = Object.getPrototypeOf(from) as object) {
    for (const [name, descriptor] of Object.entries(Object.getOwnPropertyDescriptors(from))) {
      if (name === 'constructor' || Object.hasOwn(made.prototype as object, name)) continue
      Object.defineProperty(made.prototype, name, afterCatchingUp(descriptor))
    }
  }
  passing.set(Class, made)
  return made
}

function afterCatchingUp({ get, value }: PropertyDescriptor): PropertyDescriptor {
  const call = (get ?? value) as (...args: unknown[]) => unknown
  const late = function (this: Passing, ...args: unknown[]): unknown {
    // Undefined while the constructor runs: see `Passing`.
    const { warmUps } = this
    if (warmUps !== undefined && this.seen !== warmUps.count) {
      this.seen = warmUps.count
      warmUps.asOfThen(() => this.reset())
    }
    return call.apply(this, args)
  }
  return get === undefined ? { value: late, writable: true, configurable: true } : { get: late, configurable: true }
}
