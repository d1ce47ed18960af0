import { changing, listed, poisson, renewed, stepsOf, type Times } from './arrival-times.ts'
import { requireNumber, SimulationError } from './errors.ts'
import { checkOptions, type OptionNames } from './options.ts'
import type { Law } from './random/law.ts'
import { Ramp } from './ramp.ts'
import type { RandomStream } from './random/stream.ts'
import { Schedule } from './resource/schedule.ts'
import type { Simulation } from './simulation.ts'
import type { Arrival, EventHandle } from './time/event-list.ts'
import { Order } from './time/order.ts'
import type { Scheduler } from './time/scheduler.ts'

interface AnyArrivals {
  /** Maximum number of arrivals, an integer >= 0. Default: no limit. */
  readonly limit?: number
  /**
   * Whether the next arrival is drawn and scheduled before `onArrival` runs for this one (default false: after). This
   * decides the order at equal times, and the order of draws when `onArrival` uses the same stream.
   */
  readonly nextFirst?: boolean
}

interface DrawnArrivals extends AnyArrivals {
  /** Stream for the interarrival times; a dedicated stream keeps the arrivals the same when the rest changes. */
  readonly stream: RandomStream
  /**
   * Absolute time at which the source starts, seconds. The first interarrival time counts from then and is drawn then,
   * in an event of class `before`. Default: immediately, without an event.
   */
  readonly from?: number
}

/** Poisson arrivals; non-homogeneous if the rate is a schedule or a ramp. */
export interface PoissonArrivals extends DrawnArrivals {
  /**
   * Arrivals per second, finite, >= 0; 0 means none. A schedule changes the rate in steps, a ramp linearly: the next
   * arrival occurs when the integral of the rate has grown by an exponential variate of mean 1.
   */
  readonly rate: number | Schedule | Ramp
}

/** Arrivals with independent, identically distributed interarrival times: a renewal process. */
export interface RenewalArrivals extends DrawnArrivals {
  /** Distribution of the time to the first arrival and between arrivals, seconds; Infinity ends the arrivals. */
  readonly law: Law
}

/** Arrivals at known times, such as those of a recorded trace. */
export interface ListedArrivals extends AnyArrivals {
  /** Absolute, seconds, ascending; several may be equal. They are read one at a time, so a generator may be endless. */
  readonly times: Iterable<number>
}

/** Options of `arrivals`. */
export type ArrivalsOptions = PoissonArrivals | RenewalArrivals | ListedArrivals

const known: OptionNames<ArrivalsOptions> = {
  rate: true,
  law: true,
  times: true,
  stream: true,
  from: true,
  limit: true,
  nextFirst: true,
}

/** A source of arrivals. */
export interface ArrivalSource {
  /** Arrivals so far. */
  readonly count: number
  /**
   * Multiplier of the arrival rate, > 0; initially 1. A change also rescales the rest of the current gap, so a Poisson
   * process stays Poisson. It multiplies scheduled rates, and speeds up a list of times by the same factor.
   */
  pace: number
  /** Stops the source: no further arrivals. */
  stop(): void
}

/**
 * Generates arrivals of customers, requests or packets: calls `onArrival` at each, with its index from 0.
 * @throws SimulationError when an option is invalid
 *
 * @example
 * const stream = sim.stream('interarrival')
 * arrivals(sim, { rate: 10, stream }, () => sim.spawn(customer()))
 * arrivals(sim, { rate: new Schedule([[0, 2], [30, 10]], { period: 60 }), stream }, () => sim.spawn(customer()))
 * arrivals(sim, { rate: new Ramp([[0, 2], [60, 10]]), stream }, () => sim.spawn(customer()))
 * arrivals(sim, { law: laws.erlang(4, 0.1), stream, limit: 1000 }, (index) => send(index))
 * arrivals(sim, { times: [0.5, 0.7, 0.7, 2] }, () => sim.spawn(customer()))
 */
export function arrivals(sim: Simulation, options: ArrivalsOptions, onArrival: (index: number) => void): ArrivalSource {
  return new Source(sim.scheduler, options, onArrival)
}

/** What the events of a source are for: one object, and one slot of the event list, for all of them. */
class Source implements Arrival, ArrivalSource {
  count = 0
  private readonly scheduler: Scheduler
  private readonly onArrival: (index: number) => void
  /** `Times.next`, copied into a field to save a property lookup at each arrival. */
  private readonly nextTime: Times['next']
  private readonly moved: Times['moved']
  private readonly nextFirst: boolean
  private readonly limit: number
  /** Slot of its events, -1 once the source has ended. */
  private slot: number
  /** Whether an arrival is scheduled. */
  private pending = false
  private presentPace = 1
  /** The event that starts the source at `from`, kept so that `stop` can cancel it. */
  private readonly opening: EventHandle | undefined = undefined

  constructor(scheduler: Scheduler, options: ArrivalsOptions, onArrival: (index: number) => void) {
    const { limit = Infinity, nextFirst = false } = checkOptions('arrivals', options, known)
    if (typeof onArrival !== 'function')
      throw new SimulationError('arrivals(sim, options, onArrival): expected a function to call at each arrival.')
    // Only a rate other than 0 requires a stream here: a law may be deterministic.
    if ('rate' in options && options.rate !== 0 && options.stream === undefined)
      throw new SimulationError(
        "arrivals, stream = undefined: expected a random stream, such as sim.stream('arrivals').",
      )
    const whole = limit === Infinity || (Number.isSafeInteger(limit) && limit >= 0)
    requireNumber(whole, 'arrivals', 'limit', limit, 'an integer >= 0')
    if ('from' in options && options.from !== undefined) {
      const { now } = scheduler
      requireNumber(
        options.from >= now,
        'arrivals',
        'from',
        options.from,
        `a time that is not in the past, >= ${now} s`,
      )
    }
    this.scheduler = scheduler
    this.onArrival = onArrival
    const { next, moved } = timesOf(scheduler, options)
    this.nextTime = next
    this.moved = moved
    this.nextFirst = nextFirst
    this.limit = 'rate' in options && options.rate === 0 ? 0 : limit
    this.slot = scheduler.events.keepSlot(this)
    if (this.limit === 0) this.stop()
    else if ('times' in options || options.from === undefined) this.plan()
    else this.opening = scheduler.events.handle(scheduler.insertAt(options.from, () => this.plan(), Order.before))
  }

  /** What traces call its events. */
  get name(): string {
    return this.onArrival.name || 'arrival'
  }

  get pace(): number {
    return this.presentPace
  }

  set pace(pace: number) {
    const { presentPace: before, slot } = this
    const { events } = this.scheduler
    requireNumber(pace > 0 && pace < Infinity, 'arrivals', 'pace', pace, 'a finite number > 0')
    this.presentPace = pace
    if (!this.pending || pace === before) return
    const due = events.timeOf(slot)
    this.slot = events.cancelKept(slot)
    const time = this.moved(due, before, pace)
    this.pending = time < Infinity
    if (this.pending) events.insertKept(time, Order.normal, this.slot)
    else this.stop()
  }

  arrive(): void {
    this.pending = false
    const index = this.count++
    if (this.nextFirst) this.plan()
    this.onArrival(index)
    if (!this.nextFirst) this.plan()
  }

  stop(): void {
    if (this.slot < 0) return
    const { events } = this.scheduler
    if (this.opening !== undefined) events.cancel(this.opening)
    events.free(this.pending ? events.cancelKept(this.slot) : this.slot)
    this.slot = -1
    this.pending = false
  }

  private plan(): void {
    if (this.slot < 0) return
    const time = this.count < this.limit ? this.nextTime(this.presentPace) : Infinity
    if (time === Infinity) return this.stop()
    this.scheduler.events.insertKept(time, Order.normal, this.slot)
    this.pending = true
  }
}

function timesOf(scheduler: Scheduler, options: ArrivalsOptions): Times {
  if ('times' in options) return listed(scheduler, options.times)
  const { stream } = options
  if ('law' in options) return renewed(scheduler, options.law, stream)
  const { rate } = options
  if (rate instanceof Schedule) return changing(scheduler, stepsOf(rate), stream)
  return rate instanceof Ramp ? changing(scheduler, rate, stream) : poisson(scheduler, rate, stream)
}
