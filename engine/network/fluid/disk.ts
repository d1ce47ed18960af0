import { requireNotNegative, requirePositive, SimulationError } from '../../errors.ts'
import { checkOptions, type OptionNames } from '../../options.ts'
import type { Waitable } from '../../process/waitable.ts'
import type { Simulation } from '../../simulation.ts'
import type { Action } from '../../time/event-list.ts'
import { activityWait, type Activity, type ActivityId, type FluidRecord, type OnFailed } from './activity.ts'
import { Fluid } from './fluid.ts'

/** Options of a disk. */
export interface DiskOptions {
  /** Name used in reports. */
  name: string
  /** Total read bandwidth, bytes per second, finite, > 0. */
  readBandwidth: number
  /** Total write bandwidth, bytes per second, finite, > 0. */
  writeBandwidth: number
  /** Combined bandwidth of reads and writes, bytes per second; default: the larger of the two. */
  bandwidth?: number
  /** Seconds before each transfer begins, finite, >= 0; default 0. */
  latency?: number
  /** The fluid model to join; default: a new one. */
  fluid?: Fluid
}

const known: OptionNames<DiskOptions> = {
  name: true,
  readBandwidth: true,
  writeBandwidth: true,
  bandwidth: true,
  latency: true,
  fluid: true,
}

/** Options of a transfer from or to a disk. */
export interface DiskTransferOptions {
  /** Its share is in proportion to this, > 0; default 1. */
  weight?: number
  /** Bytes per second at most, > 0; default: no limit of its own. */
  rateLimit?: number
}

const knownOfTransfer: OptionNames<DiskTransferOptions> = { weight: true, rateLimit: true }

/** A disk whose transfers share its bandwidths as fluids, by weight: reads with reads, writes with writes, and all together. */
export class Disk {
  readonly name: string
  /** The underlying fluid model: suspends, resumes, cancels and reweights (`setShare`) transfers, and reports rates. */
  readonly fluid: Fluid
  private readonly latency: number
  private readonly all: number
  private readonly reads: readonly number[]
  private readonly writes: readonly number[]

  constructor(sim: Simulation, options: DiskOptions) {
    checkOptions('Disk', options, known)
    const { name, readBandwidth, writeBandwidth, latency = 0, fluid = new Fluid(sim) } = options
    const { bandwidth = Math.max(readBandwidth, writeBandwidth) } = options
    for (const [option, value] of Object.entries({ readBandwidth, writeBandwidth, bandwidth }))
      requirePositive(`Disk "${name}"`, option, value, 'number of bytes per second')
    requireNotNegative(`Disk "${name}"`, 'latency', latency, 'number of seconds')
    if (fluid.sim !== sim) throw new SimulationError(`Disk "${name}": its fluid model belongs to another simulation.`)
    this.name = name
    this.fluid = fluid
    this.latency = latency
    this.all = fluid.addConstraint(bandwidth)
    this.reads = [fluid.addConstraint(readBandwidth), this.all]
    this.writes = [fluid.addConstraint(writeBandwidth), this.all]
  }

  /** Bytes read since the start or the end of warm-up. */
  get bytesRead(): number {
    return this.fluid.meter.units(this.reads[0]!)
  }

  /** Bytes written since the start or the end of warm-up. */
  get bytesWritten(): number {
    return this.fluid.meter.units(this.writes[0]!)
  }

  /** Average fraction of the common bandwidth in use since the start or the end of warm-up. */
  get utilisation(): number {
    return this.fluid.meter.utilisation(this.all)
  }

  /**
   * Waits for a read: `yield* disk.read(4e6)`. Abandoning the wait cancels it.
   * @param bytes finite, > 0
   * @throws FluidFailed in the process when the disk goes down
   */
  read(bytes: number, options: DiskTransferOptions = {}): Waitable<FluidRecord> {
    const what = `read of ${bytes} bytes from disk "${this.name}"`
    return activityWait(this.fluid, bytes, what, (...ends) => this.startRead(bytes, ...ends, options))
  }

  /** Waits for a write, as `read` does. */
  write(bytes: number, options: DiskTransferOptions = {}): Waitable<FluidRecord> {
    const what = `write of ${bytes} bytes to disk "${this.name}"`
    return activityWait(this.fluid, bytes, what, (...ends) => this.startWrite(bytes, ...ends, options))
  }

  /** A read in callback style; use its id with `disk.fluid`. */
  startRead(bytes: number, onCompleted?: Action, onFailed?: OnFailed, options: DiskTransferOptions = {}): ActivityId {
    return this.fluid.start(this.activity(this.reads, bytes, options), onCompleted, onFailed)
  }

  /** A write in callback style. */
  startWrite(bytes: number, onCompleted?: Action, onFailed?: OnFailed, options: DiskTransferOptions = {}): ActivityId {
    return this.fluid.start(this.activity(this.writes, bytes, options), onCompleted, onFailed)
  }

  /** Takes the disk down: its transfers fail now. */
  fail(): void {
    this.fluid.fail(this.all, 'disk down')
  }

  /** Brings the disk up again; failed transfers stay failed. */
  repair(): void {
    this.fluid.repair(this.all)
  }

  private activity(constraints: readonly number[], amount: number, options: DiskTransferOptions): Activity {
    const { weight, rateLimit } = checkOptions('Transfer of a disk', options, knownOfTransfer)
    return { constraints, amount, share: weight, bound: rateLimit, latency: this.latency }
  }
}
