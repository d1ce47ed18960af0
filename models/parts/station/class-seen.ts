import type { Counter, Simulation, Tally, TimeWeighted } from '../../../engine/index.ts'
import type { Responses } from '../../contract/model/declaration.ts'
import { poolOf, sharedBy } from '../../systems/calls/seen.ts'
import type { Outcome } from '../../systems/calls/service.ts'
import type { metrics, StationSeen } from './seen.ts'

/** The metrics that a station keeps for each class of requests. */
export const metricsByClass = ['utilisation', 'meanWait', 'meanTime', 'calls', 'failed'] as const

/** The statistics of one class of requests, over all copies of a station. */
export class ClassSeen implements Responses<Pick<typeof metrics, (typeof metricsByClass)[number]>> {
  /** Servers that its jobs hold. */
  readonly busy: TimeWeighted
  readonly wait: Tally
  readonly time: Tally
  private readonly ended: Counter
  private readonly failures: Counter
  private readonly all: StationSeen

  /** @param station name of one of the copies @param all the statistics of all classes together */
  static of(sim: Simulation, station: string, one: string, all: StationSeen): ClassSeen {
    return sharedBy(sim, `${poolOf(station)}.${one}`, (name) => new ClassSeen(sim, name, all))
  }

  private constructor(sim: Simulation, name: string, all: StationSeen) {
    this.busy = sim.timeWeighted(`${name}.busy`)
    this.wait = sim.tally(`${name}.wait`)
    this.time = sim.tally(`${name}.time`)
    this.ended = sim.counter(`${name}.ended`)
    this.failures = sim.counter(`${name}.failures`)
    this.all = all
  }

  count(outcome: Outcome): void {
    this.ended.increment()
    if (outcome !== undefined) this.failures.increment()
  }

  get utilisation(): number {
    return this.busy.integral / this.all.serverTime
  }

  get meanWait(): number {
    return this.wait.mean
  }

  get meanTime(): number {
    return this.time.mean
  }

  get calls(): number {
    return this.ended.rate
  }

  get failed(): number {
    return this.failures.count / this.ended.count
  }
}
