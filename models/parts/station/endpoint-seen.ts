import type { Quantiles, Resource, Simulation, Tally, Counter } from '../../../engine/index.ts'
import { largest } from '../../framework/values/extremes.ts'
import type { Outcome } from '../../framework/systems/calls/service.ts'
import { type Cpu, observePeriods } from './cpu.ts'
import { StationSeen } from './seen.ts'

/** The statistics of one endpoint, over all copies. */
export class EndpointSeen {
  readonly p99Latency: Quantiles
  private readonly latency: Tally
  private readonly ended: Counter

  constructor(sim: Simulation, name: string) {
    this.latency = sim.tally(`${name}.latency`)
    this.p99Latency = sim.quantiles(`${name}.latency`)
    this.ended = sim.counter(`${name}.responses`)
  }

  /** @param latency s; ignored for a failure */
  count(outcome: Outcome, latency = 0): void {
    this.ended.increment()
    if (outcome !== undefined) return
    this.latency.record(latency)
    this.p99Latency.record(latency)
  }

  get calls(): number {
    return this.ended.rate
  }

  get failed(): number {
    return (this.ended.count - this.latency.count) / this.ended.count
  }

  get meanLatency(): number {
    return this.latency.mean
  }
}

/** A limited resource of one copy. */
type Limited = Pick<Resource, 'busy' | 'staffed'>

const usageOf = (copies: readonly Limited[] = []): number =>
  copies.reduce((sum, { busy }) => sum + busy.averagedIntegral, 0) /
    copies.reduce((sum, { staffed }) => sum + staffed.averagedIntegral, 0) || 0

/** The statistics of an `EndpointStation`, or of all its copies together. */
export class EndpointStationSeen extends StationSeen {
  /** The responses of all endpoints together. */
  readonly responses: EndpointSeen
  readonly cpuWaits: Tally
  readonly throttledWaits: Tally
  private readonly periods: ReturnType<typeof observePeriods>
  private readonly resources: Record<string, Limited[]> = {}

  constructor(sim: Simulation, name: string) {
    super(sim, name)
    this.responses = new EndpointSeen(sim, name)
    this.cpuWaits = sim.tally(`${name}.cpuWait`)
    this.throttledWaits = sim.tally(`${name}.throttledWait`)
    this.periods = observePeriods(sim, `${name}.CPU`)
  }

  /**
   * Adds a resource of one copy to the utilisation.
   * @param name the same for all copies
   */
  include(name: string, resource: Resource | Cpu): void {
    const copies = (this.resources[name] ??= [])
    if ('cores' in resource) copies.push({ busy: resource.cores.busy, staffed: resource.available })
    else if (resource.capacity < Infinity) copies.push(resource)
  }

  override get utilisation(): number {
    return largest([0, ...Object.values(this.resources).map(usageOf)])
  }

  override get working(): number {
    const ofThreads = super.working - this.cpuWaits.sum / this.serverTime
    return Math.max(this.cpuUsage, this.resources['threads']!.length === 0 ? 0 : ofThreads)
  }

  override get busiest(): number {
    return largest([0, ...Object.values(this.resources).flatMap((copies) => copies.map((one) => usageOf([one])))])
  }

  get cpuUsage(): number {
    return usageOf(this.resources['cpu'])
  }

  get throttled(): number {
    return this.periods.throttled
  }

  get cpuWait(): number {
    return 'cpu' in this.resources ? this.cpuWaits.mean : 0
  }

  get throttledWait(): number {
    return 'cpu' in this.resources ? this.throttledWaits.mean : 0
  }

  get meanLatency(): number {
    return this.responses.meanLatency
  }

  get p99Latency(): Quantiles {
    return this.responses.p99Latency
  }
}
