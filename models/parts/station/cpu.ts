import { type EventHandle, ProcessorSharing, type Simulation, type TimeWeighted } from '../../../engine/index.ts'
import { observations } from '../../framework/systems/calls/seen.ts'
import type { CpuSettings } from './extension.ts'

/** The periods of all copies of a part, as `nr_periods` and `nr_throttled` in `cpu.stat` count them. */
export const observePeriods = observations(
  (sim, name) => ({ periods: sim.counter(`${name}.periods`), throttledPeriods: sim.counter(`${name}.throttled`) }),
  { throttled: ({ periods, throttledPeriods }) => throttledPeriods.count / Math.max(1, periods.count) },
)

/** Added to the time at which a quota runs out, s, so that rounding does not throttle a job that needs exactly the rest. */
const slack = 1e-9

/**
 * The processor of one copy: cores under processor sharing, and a quota of CPU time for each period. Each busy core draws on the quota.
 * Once it is used up, all work stops until the period ends. Unused quota is lost. The period timer stops after an idle period, and keeps
 * its phase.
 *
 * Left out: the slices of 5 ms in which Linux hands the quota to cores, the overrun until its next tick, and `cpu.max.burst`.
 * @source Linux, Documentation/scheduler/sched-bwc.rst, and `do_sched_cfs_period_timer` in kernel/sched/fair.c
 */
export class Cpu {
  readonly cores: ProcessorSharing
  /** The most cores that it can use on average. */
  readonly limit: number
  /** `limit` over time: 0 once the copy is gone. */
  readonly available: TimeWeighted
  private readonly sim: Simulation
  private readonly seen: ReturnType<typeof observePeriods>
  private readonly period: number
  private readonly quota: number
  private readonly phase: number
  /** The end of the current period, s; undefined while the timer is stopped. */
  private periodEnd: number | undefined = undefined
  /** The quota that was left at `accountedAt`, s, and the cores that have been busy since. */
  private left = 0
  private accountedAt = 0
  private busy = 0
  private exhaustion: EventHandle | undefined = undefined
  private throttledSince: number | undefined = undefined
  private throttledBefore = 0
  private isPaused = false

  /**
   * @param name shared by all copies
   * @param phase when a period begins, as a fraction of one
   */
  constructor(
    sim: Simulation,
    name: string,
    { cores, cpu, cpuPeriod }: Pick<CpuSettings, 'cores' | 'cpu' | 'cpuPeriod'>,
    phase: number,
  ) {
    this.sim = sim
    this.cores = new ProcessorSharing(sim, { name, cores: Math.min(cores, Number.MAX_SAFE_INTEGER) })
    this.limit = Math.min(cores, cpu)
    this.available = sim.timeWeighted(`${name}.available`, this.limit)
    this.seen = observePeriods(sim, name)
    this.period = cpuPeriod
    this.quota = cpu * cpuPeriod
    this.phase = phase * cpuPeriod
    if (cpu < cores) this.cores.busy.watch(() => this.onBusyChange())
  }

  /** Time for which it has been throttled since it was created, s. */
  get throttledTime(): number {
    return this.throttledBefore + (this.sim.now - (this.throttledSince ?? this.sim.now))
  }

  /** Stops all work for a fault, or lets it go on. */
  pause(isPaused: boolean): void {
    this.isPaused = isPaused
    this.cores.suspend(isPaused || this.throttledSince !== undefined)
  }

  private onBusyChange(): void {
    const { sim, period, phase } = this
    this.left -= this.busy * (sim.now - this.accountedAt)
    this.accountedAt = sim.now
    this.busy = this.cores.busy.level
    if (this.periodEnd === undefined)
      this.beginPeriod(phase + period * (Math.floor((sim.now + slack - phase) / period) + 1))
    if (this.exhaustion !== undefined) sim.cancel(this.exhaustion)
    const at = this.busy === 0 ? Infinity : sim.now + Math.max(0, this.left / this.busy + slack)
    this.exhaustion = at < this.periodEnd! ? sim.scheduleAt(at, this.throttle) : undefined
  }

  private beginPeriod(end: number): void {
    this.left = this.quota
    this.accountedAt = this.sim.now
    this.periodEnd = end
    this.sim.scheduleAt(end, this.endPeriod)
  }

  private readonly throttle = (): void => {
    this.exhaustion = undefined
    this.throttledSince = this.sim.now
    this.cores.suspend(true)
  }

  private readonly endPeriod = (): void => {
    this.seen.periods.increment()
    this.periodEnd = undefined
    if (this.left === this.quota && this.cores.jobs === 0) return
    this.beginPeriod(this.sim.now + this.period)
    if (this.throttledSince === undefined) return this.onBusyChange()
    this.seen.throttledPeriods.increment()
    this.throttledBefore = this.throttledTime
    this.throttledSince = undefined
    this.cores.suspend(this.isPaused)
  }
}
