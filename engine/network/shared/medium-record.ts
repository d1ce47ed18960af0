import type { Counter } from '../../monitor/counter.ts'
import type { Tally } from '../../monitor/tally.ts'
import type { TimeWeighted } from '../../monitor/time-weighted.ts'
import type { Simulation } from '../../simulation.ts'

/** Statistics of a shared medium, which its stations and its access method update. */
export class MediumRecord {
  readonly sim: Simulation
  readonly name: string
  /** Bits per second. */
  readonly bandwidth: number
  /** Frames transmitted successfully. */
  readonly sent: Counter
  /** Bytes of the frames transmitted successfully. */
  readonly bytes: Counter
  /** Transmissions that collided; a frame counts each time. */
  readonly collided: Counter
  /** Frames dropped after too many attempts. */
  readonly givenUp: Counter
  /** Time from the arrival of a frame to the start of its successful transmission, seconds. */
  readonly wait: Tally
  /** Number of backlogged stations (their first frame has had a failed attempt), over time. */
  readonly backlog: TimeWeighted
  /** csma-cd: collisions per contention period, from a collision of new frames until a frame gets through. */
  readonly contention: Tally
  /** @internal Number of stations with a frame to send. The stations update it, for the `known` backoff of csma-cd. */
  contenders = 0

  constructor(sim: Simulation, name: string, bandwidth: number) {
    this.sim = sim
    this.name = name
    this.bandwidth = bandwidth
    this.sent = sim.counter(`${name}.sent`)
    this.bytes = sim.counter(`${name}.bytes`)
    this.collided = sim.counter(`${name}.collided`)
    this.givenUp = sim.counter(`${name}.givenUp`)
    this.wait = sim.tally(`${name}.wait`)
    this.backlog = sim.timeWeighted(`${name}.backlog`)
    this.contention = sim.tally(`${name}.contention`)
  }

  /** Fraction of time spent on successful transmissions, since the start or the end of warm-up. */
  get utilisation(): number {
    return (8 * this.bytes.rate) / this.bandwidth
  }
}
