import type { ProcessBody, Signal, Simulation } from '../../../engine/index.ts'
import { type PartOptions, readOptions } from '../../contract/parts/options.ts'
import { bytes, count, duration, type Resolved } from '../../definition.ts'

const parameters = {
  revolution: duration(
    '8.33ms',
    'Time in which the disk turns once; 0: any place is reached at once, as in flash memory.',
  ),
  page: bytes('4KiB', 'Size of a page, the least that is written.', { min: 1 }),
  pageTime: duration('0.1ms', 'Time to write one of many pages in a row.'),
  longest: count('unlimited', 'pages', 'Pages that one request to the disk writes at most.'),
  command: duration(0, 'Time from a request to the disk until it looks for the place.'),
  first: duration(
    0,
    'When the place of the first page comes by: those of several disks have nothing to do with each other.',
  ),
}

/** Options of a `LogDisk`. */
export type LogDiskOptions = PartOptions<typeof parameters> & { readonly name: string }

/**
 * A log that is written ahead of what it tells of, on a disk that turns. Pages lie one behind the other: whoever comes for the next
 * page a moment after the last one has been written waits for nearly a whole revolution. Those who come while the disk is busy
 * share what it writes next.
 *
 * @example
 * const log = new LogDisk(sim, { name: 'log', revolution: '8.33ms' })
 * yield* log.force(200) // goes on when the record, and all before it, are on the disk
 */
export class LogDisk {
  private readonly sim: Simulation
  private readonly disk: Resolved<typeof parameters>
  /** Bytes from the beginning of the log to its end, to the last that somebody waits for, and to the last on the disk. */
  private end = 0
  private forced = 0
  private written = 0
  private isBusy = false
  /** When the place of the next page is, or was, under the head, s. */
  private passes: number
  private readonly hasWritten: Signal

  constructor(sim: Simulation, options: LogDiskOptions) {
    this.sim = sim
    this.disk = readOptions(options.name, parameters, options)
    this.passes = this.disk.first
    this.hasWritten = sim.signal(options.name)
  }

  /** Notes a record, which is written when its page is full or somebody waits for a later one. */
  append(bytes: number): void {
    this.end += bytes
    this.write()
  }

  /** Notes a record, and waits until it is on the disk with all before it. */
  *force(bytes: number): ProcessBody {
    this.end += bytes
    const place = (this.forced = this.end)
    this.write()
    while (this.written < place) yield* this.hasWritten
  }

  private write(): void {
    const { sim, end, forced, written } = this
    const { revolution, page, pageTime, longest, command } = this.disk
    // A page that is not full is written where somebody waits for it.
    const due = Math.max(Math.floor((end - written) / page), Math.ceil((forced - written) / page))
    if (this.isBusy || due === 0) return
    this.isBusy = true
    const pages = Math.min(due, longest)
    const ready = sim.now + command
    const turns = Math.max(0, Math.ceil((ready - this.passes) / revolution - 1e-9))
    this.passes =
      (revolution === 0 ? Math.max(ready, this.passes) : this.passes + turns * revolution) + pages * pageTime
    const next = written + pages * page
    // What is noted from now on begins another page.
    this.end = Math.max(end, next)
    sim.scheduleAt(this.passes, () => {
      this.isBusy = false
      this.written = next
      this.hasWritten.fire()
      this.write()
    })
  }
}
