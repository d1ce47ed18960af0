import { type Monitor, Resource, type Simulation, Tally, type TracedProcess } from '../../../../engine/index.ts'
import type { Workers } from '../../../../models/framework/model/spectator.ts'
import type { Rows, Span } from '../protocol.ts'

/** Most spans kept in a row, and most rows in a group. */
const remembered = 300
const mostRows = 24
const mostWorkers = 32

/** The timeline of one server, thread or process: its activities as consecutive spans. */
class Row {
  private readonly spans: { from: number; to: number; what: string }[] = []
  /** The id of the current activity, empty if idle. It tells consecutive activities of the same name apart. */
  private doing = ''

  /** @param what empty: nothing */
  begin(time: number, what: string, id = what): void {
    if (id === this.doing) return
    const last = this.spans.at(-1)
    if (this.doing !== '' && last !== undefined) last.to = time
    this.doing = id
    if (what !== '') this.spans.push({ from: time, to: Infinity, what })
    if (this.spans.length > remembered) this.spans.splice(0, remembered / 4)
  }

  since(time: number): Span[] {
    return this.spans.filter(({ to }) => to > time)
  }
}

/** Assigns rows to occupants that come and go: a newcomer gets the first free row, or none if all are taken. */
class Seats {
  readonly rows: Row[] = []
  private readonly taken = new Map<unknown, Row>()
  private readonly free: Row[] = []

  /** Makes rows in advance, so that the picture keeps its height. */
  reserve(count: number): void {
    while (this.rows.length < Math.min(count, mostRows)) {
      this.rows.push(new Row())
      this.free.push(this.rows.at(-1)!)
    }
  }

  rowOf(who: unknown): Row | undefined {
    const known = this.taken.get(who)
    if (known !== undefined) return known
    if (this.free.length === 0) this.reserve(this.rows.length + 1)
    this.free.sort((a, b) => this.rows.indexOf(a) - this.rows.indexOf(b))
    const row = this.free.shift()
    if (row !== undefined) this.taken.set(who, row)
    return row
  }

  /** Frees the rows of all occupants that are not in `present`. */
  keep(time: number, present: ReadonlySet<unknown>): void {
    for (const who of this.taken.keys()) if (!present.has(who)) this.leave(time, who)
  }

  leave(time: number, who: unknown): void {
    const row = this.taken.get(who)
    if (row === undefined) return
    row.begin(time, '')
    this.taken.delete(who)
    this.free.push(row)
  }
}

/** Tracks which processes hold the servers of a resource; `look` updates the rows after an event. */
function serversOf(resource: Resource, monitors: readonly Monitor[]) {
  const { name } = resource
  const seats = new Seats()
  seats.reserve(resource.capacity <= mostRows ? resource.capacity : 1)
  /** Counts the grants; undefined where the resource does not observe itself. */
  const wait = monitors.find((one): one is Tally => one instanceof Tally && one.name === `${name}.wait`)
  let inUse = 0
  let grants = 0
  const isCrowded = (): boolean => resource.inUse > 4 * mostRows
  const look = (time: number): void => {
    const granted = wait?.count ?? NaN
    if (resource.inUse === inUse && granted === grants) return
    inUse = resource.inUse
    grants = granted
    if (isCrowded()) return
    const held = resource.holders().map(({ process, since }) => ({ process, id: `${process} ${since}` }))
    seats.keep(time, new Set(held.map(({ id }) => id)))
    for (const { process, id } of held) seats.rowOf(id)?.begin(time, process, id)
  }
  return { name, seats, look, isCrowded, resource }
}

/** What servers, threads and processes do, one thing after the other. */
export class Timeline {
  private readonly sim: Simulation
  private readonly servers: ReturnType<typeof serversOf>[] = []
  private readonly workers: { readonly who: Workers; readonly rows: readonly Row[] }[] = []
  private readonly processes = new Seats()
  private known = 0

  constructor(sim: Simulation) {
    this.sim = sim
  }

  /** Adds a row for each of some workers that the model shows, up to `mostWorkers`. */
  follow(who: Workers): void {
    const rows = Array.from({ length: Math.min(mostWorkers, who.count) }, () => new Row())
    this.workers.push({ who, rows })
  }

  /** An event has run, in which some processes went on. */
  look(time: number, processes: readonly TracedProcess[]): void {
    const { inspectable } = this.sim
    for (; this.known < inspectable.length; this.known++) {
      const one = inspectable[this.known]!
      if (one instanceof Resource && this.servers.length < 2 * mostRows)
        this.servers.push(serversOf(one, this.sim.monitors))
    }
    for (const one of this.servers) one.look(time)
    for (const { who, rows } of this.workers) for (const [i, row] of rows.entries()) row.begin(time, who.doing(i))
    for (const process of processes) {
      if (process.done) this.processes.leave(time, process)
      else this.processes.rowOf(process)?.begin(time, `${process.name}: ${process.describeWait()}`)
    }
  }

  /** Whether anybody does something that has a row. */
  get isWanted(): boolean {
    return this.workers.length > 0 || this.servers.length > 0 || this.processes.rows.length > 0
  }

  /** What was done since a time, s. */
  shown(from: number): Rows[] {
    const legible = this.servers.filter((one) => !one.isCrowded())
    const groups = [
      ...this.workers.map(({ who: { name, span, count }, rows }) => ({
        name,
        span,
        rows,
        isPartial: count > mostWorkers,
      })),
      // Copies, such as web.1 and web.2 or branch 1 and branch 2, stand together.
      ...[...Map.groupBy(legible, ({ name }) => name.replace(/[. ]\d+$/, ''))].map(([name, all]) => ({
        name,
        rows: all.flatMap(({ seats }) => seats.rows).slice(0, mostRows),
        isPartial: all.reduce((sum, { resource }) => sum + resource.capacity, 0) > mostRows,
      })),
    ]
    return groups.filter(({ rows }) => rows.length > 0).map((group) => since(group, from))
  }

  /** The same of the processes. */
  processesShown(from: number): Rows {
    return since({ name: 'processes', rows: this.processes.rows }, from)
  }
}

const since = ({ rows, ...group }: Omit<Rows, 'rows'> & { readonly rows: readonly Row[] }, from: number): Rows => ({
  ...group,
  rows: rows.map((row) => row.since(from)),
})
