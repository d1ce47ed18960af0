/**
 * A run that the explorer steps through. It advances to a time, an event or a condition, and then describes its state
 * as a `Frame`: monitors, messages (`messages.ts`), timelines of servers (`timeline.ts`), and what processes wait for.
 *
 * A run only goes forward: to go back, `../watcher.ts` starts it again. `history.ts` does a separate run for the
 * statistics over its whole length.
 * @module
 */
import { withPercentiles } from '../../../../analysis/percentiles.ts'
import {
  Counter,
  type Monitor,
  Quantiles,
  Resource,
  type Simulation,
  Tally,
  TimeWeighted,
  type TracedEvent,
} from '../../../../engine/index.ts'
import type { RunSpec } from '../../../../experiments/study/design/plan.ts'
import { takeFiles } from '../../../../models/framework/parameters/data/input-texts.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import { type Nodes, showTo, type StateMatrix } from '../../../../models/framework/model/spectator.ts'
import { atFinalDetail, type RunResult, simulateInStretches } from '../../../../models/framework/model/simulate.ts'
import type { Condition, Frame, Goal, MatrixShown, Monitored, NodesShown, Order, ProcessShown } from '../protocol.ts'
import { Messages } from './messages.ts'
import { Timeline } from './timeline.ts'
import { toDigits } from '../../../../models/framework/values/numbers.ts'

/** Events between two readings of the wall clock. */
const eventsPerClockCheck = 64

/** With more events than this in the visible time, rows and processes are left out. */
const mostVisibleEvents = 20_000

/** One run that goes on as far as it is asked to, and tells what there is to see. */
export class WatchedRun {
  /** The run that the model asks to be compared with. */
  compared: RunSpec | undefined
  private matrix: StateMatrix | undefined
  private reported: Pick<Frame, 'lookup' | 'sequence'> = {}
  private readonly stretches: Generator<void, RunResult, void>
  private readonly horizon: number
  private readonly percentiles: RunSpec['percentiles']
  private sim!: Simulation
  private monitors!: Monitors
  private messages!: Messages
  private timeline!: Timeline
  private latest: TracedEvent | undefined
  private isDetailed = true
  /** Start of the visible time, s. The timeline skips what is earlier. */
  private seenFrom = 0
  private isPaused = false
  private isStopped = false
  private result: RunResult | undefined
  private problem: string | undefined
  /** Whether it has come far enough for now. */
  private hasArrived: () => boolean = () => false

  constructor(model: Model, { files, ...run }: RunSpec) {
    takeFiles(files)
    this.horizon = run.horizon
    this.percentiles = run.percentiles
    this.stretches = simulateInStretches(model, atFinalDetail(model, run), {
      begins: (sim) => {
        this.sim = sim
        this.monitors = new Monitors(sim)
        this.messages = new Messages(sim)
        this.timeline = new Timeline(sim)
        showTo(sim, {
          nodes: (nodes) => (this.messages.nodes = nodes),
          roles: (roles) => (this.messages.roles = roles),
          message: (from, to, sentAt, arrivesAt) => this.messages.note(from, to, sentAt, arrivesAt),
          workers: (workers) => this.timeline.follow(workers),
          compareWith: (changes) => (this.compared = { ...run, parameters: { ...run.parameters, ...changes } }),
          lookup: (lookup) => (this.reported = { ...this.reported, lookup }),
          sequence: (sequence) => (this.reported = { ...this.reported, sequence }),
          matrix: (matrix) => (this.matrix = matrix),
        })
      },
      trace: { event: (event) => this.see(event) },
      isPaused: () => this.isPaused,
    })
    // Up to before the first event.
    this.resume()
    if (this.problem === undefined) this.look(0, [])
  }

  /** Events that have run. */
  get events(): number {
    return this.latest?.number ?? 0
  }

  /** When the latest event was, s. */
  get time(): number {
    return this.latest?.time ?? 0
  }

  private get isOver(): boolean {
    return this.result !== undefined || this.problem !== undefined
  }

  /**
   * Advances towards a goal, for a limited wall-clock time.
   * @param until a condition that stops it earlier
   * @param longest milliseconds
   * @param seenFrom start of the time that the next frame shows, s
   * @returns whether it has reached the goal, the condition or its end
   */
  go(goal: Goal, until: Condition | undefined, longest: number, seenFrom = 0): boolean {
    this.seenFrom = seenFrom
    const end = performance.now() + longest
    this.isStopped = false
    this.hasArrived = () => {
      this.isStopped = until !== undefined && this.monitors.holds(until)
      return this.isStopped || this.isAt(goal) || (this.events % eventsPerClockCheck === 0 && performance.now() > end)
    }
    if (!this.isOver && !this.isAt(goal)) this.resume()
    return this.isStopped || this.isOver || this.isAt(goal)
  }

  /** Gives the run up, so that its parts release what they hold. */
  close(): void {
    this.stretches.return(undefined as never)
  }

  private isAt(goal: Goal): boolean {
    if ('event' in goal) return this.events >= goal.event
    // A goal at the horizon or after the last event is never reached here: the run must end to give its result.
    return goal.time < this.horizon && this.sim.nextEventTime > goal.time && this.sim.pending > 0
  }

  private resume(): void {
    this.isPaused = false
    try {
      const { done, value } = this.stretches.next()
      if (done === true) this.result = withPercentiles(value, this.percentiles)
    } catch (error) {
      this.problem = error instanceof Error ? error.message : String(error)
    }
  }

  private see(event: TracedEvent): void {
    this.latest = event
    this.look(event.time, event.processes)
    // Where the model has ended the run within this event, that is its end.
    if (this.sim.ends || !this.hasArrived()) return
    this.isPaused = true
    this.sim.stop()
  }

  private look(time: number, processes: TracedEvent['processes']): void {
    this.monitors.look()
    this.messages.look()
    // The last event before that time tells what is going on at it.
    if (this.isDetailed && this.sim.nextEventTime >= this.seenFrom) this.timeline.look(time, processes)
  }

  /** What there is to see now. */
  frame(isThere: boolean, { from, process }: Pick<Order, 'from' | 'process'>): Frame {
    const { result, problem, sim, monitors, messages, timeline } = this
    // Where more happens than can be told apart there is no need to know who did what.
    this.isDetailed = this.events * Math.min(1, (this.time - from) / (this.time || 1)) < mostVisibleEvents
    return {
      isThere,
      time: result === undefined ? this.time : sim.now,
      next: this.isOver ? Infinity : sim.nextEventTime,
      events: this.events,
      latest: this.latest === undefined ? '' : eventInWords(this.latest),
      isStopped: this.isStopped,
      ...(result && { result: result.responses }),
      ...(problem !== undefined && { problem }),
      monitors: monitors?.list ?? [],
      rows: this.isDetailed ? (timeline?.shown(from) ?? []) : [],
      isCrowded: !this.isDetailed && timeline.isWanted,
      ...(this.isDetailed && timeline && { processRows: timeline.processesShown(from) }),
      processes: this.isDetailed && problem === undefined ? processesShown(sim, process) : [],
      ...this.reported,
      ...(this.matrix && { matrix: matrixShown(this.matrix) }),
      ...(messages?.isEmpty === false &&
        !this.reported.sequence &&
        !this.reported.lookup && { messages: messages.shown(from) }),
      ...(messages?.nodes && { nodes: nodesShown(messages.nodes) }),
    }
  }
}

/** Evenly spaced numbers below `count`, at most `most` of them. */
const spaced = (count: number, most: number): number[] =>
  Array.from({ length: Math.min(count, most) }, (_, i) => Math.floor(i * Math.max(1, count / most)))

function matrixShown(matrix: StateMatrix): MatrixShown {
  const [height, width] = matrix.size()
  const rows = spaced(height, 66)
  const columns = spaced(width, 128)
  const cells = rows.map((row) => columns.map((column) => matrix.state(row, column)))
  return { names: matrix.names, states: matrix.states, cells, isPartial: rows.length * columns.length < height * width }
}

/** Most nodes that are drawn; of a larger overlay, every n-th is. */
const mostNodes = 20_000

/** The nodes of an overlay as they stand now. */
function nodesShown(nodes: Nodes): NodesShown {
  const found: number[] = []
  const zones: number[] = []
  const links: number[] = []
  const all = Array.from(nodes.present())
  const step = Math.ceil(all.length / mostNodes)
  for (let i = 0; i < all.length; i += step) {
    const node = all[i]!
    for (const what of [node, ...nodes.place(node), nodes.state(node)]) found.push(what)
    for (const edge of nodes.zone?.(node) ?? []) zones.push(edge)
    for (const other of nodes.links?.(node) ?? []) links.push(node, other)
  }
  const { shape, states } = nodes
  const [drawn, edges, pairs] = [found, zones, links].map((all) => Float64Array.from(all))
  return { shape, states, step, nodes: drawn!, zones: edges!, links: pairs! }
}

/** A monitor and its latest value. */
class Followed<M extends Monitor = Monitor> {
  readonly monitor: M
  readonly name: string
  /** The latest observation of a tally; other monitors are read directly, by `valueOf`. */
  value = NaN
  /** Observations and their sum so far, where it is a tally. */
  count = 0
  private sum = 0

  constructor(monitor: M, name: string) {
    this.monitor = monitor
    this.name = name
  }

  /** Notes the mean of what a tally has recorded since the last time, which is one observation as a rule. */
  noteObservations({ count, sum }: Tally): void {
    // The end of the warm-up has it begin again.
    const [before, sumBefore] = count > this.count ? [this.count, this.sum] : [0, 0]
    if (count > before) this.value = (sum - sumBefore) / (count - before)
    this.count = count
    this.sum = sum
  }
}

function valueOf({ monitor, value }: Followed): number {
  if (monitor instanceof Quantiles) return monitor.quantile(0.99)
  return monitor instanceof TimeWeighted ? monitor.level : monitor instanceof Counter ? monitor.count : value
}

/** All monitors of a run, each under a name of its own. */
class Monitors {
  private readonly sim: Simulation
  private readonly followed = new Map<string, Followed>()
  private known = 0
  /** A tally does not keep its latest observation, so these are looked at after each event. */
  private readonly tallies: Followed<Tally>[] = []

  constructor(sim: Simulation) {
    this.sim = sim
  }

  /** An event has run. */
  look(): void {
    const { monitors } = this.sim
    // A run can make some at any time.
    while (this.known < monitors.length) this.follow(monitors[this.known++]!)
    for (const one of this.tallies) if (one.monitor.count !== one.count) one.noteObservations(one.monitor)
  }

  holds({ monitor, is, value }: Condition): boolean {
    const followed = this.followed.get(monitor)
    const now = followed === undefined ? NaN : valueOf(followed)
    return is === '>' ? now > value : is === '<' ? now < value : now === value
  }

  get list(): Monitored[] {
    return [...this.followed.values()].map((one) => ({ name: one.name, value: valueOf(one) }))
  }

  private follow(monitor: Monitor): void {
    const { name } = monitor
    const isQuantiles = monitor instanceof Quantiles
    let called = this.followed.has(name) && isQuantiles ? `${name}, 99th percentile` : name
    for (let i = 2; this.followed.has(called); i++) called = `${name} (${i})`
    const one = new Followed(monitor, called)
    this.followed.set(called, one)
    if (monitor instanceof Tally) this.tallies.push(one as Followed<Tally>)
  }
}

/** Processes that are listed. */
const mostListed = 200

/** The processes there are, the one that was asked for among them, and what each waits for. */
function processesShown(sim: Simulation, asked: string | undefined): ProcessShown[] {
  const all = sim.processes
  const found = all.slice(0, mostListed)
  const one = all.find(({ name }) => name === asked)
  if (one !== undefined && !found.includes(one)) found.push(one)
  return found.map(({ name, waitsFor }) => {
    const shown = { name, waitsFor: readable(waitsFor) }
    return name === asked ? { ...shown, ...ahead(sim, name) } : shown
  })
}

/** Who has to go on before a process can: those who hold the servers that it wants, or the process that it waits for. */
function ahead(sim: Simulation, name: string): Pick<ProcessShown, 'place' | 'heldUpBy'> {
  const awaited = sim.awaitedBy(name)
  if (awaited === undefined) return {}
  if (!(awaited instanceof Resource)) return { heldUpBy: [awaited.name] }
  const place = awaited.waitingRequests().findIndex(({ process }) => process === name)
  return {
    heldUpBy: awaited.holders().map(({ process }) => process),
    ...(place >= 0 && { place: { is: place + 1, of: awaited.queueLength } }),
  }
}

/** Processes of one event that are named. */
const mostNamed = 3

/** What somebody waits for, with no more digits than can be read. */
function readable(wait: string): string {
  const digits = /\d+\.\d{5,}(?:e-?\d+)?/g
  return wait.replaceAll(digits, (number) => String(toDigits(Number(number), 6)))
}

/** An event in words: who went on, and what each waits for now. */
function eventInWords({ label, processes }: TracedEvent): string {
  if (processes.length === 0) return label
  const words = processes
    .slice(0, mostNamed)
    .map((process) => (process.done ? `${process.name} ends` : `${process.name}: ${readable(process.describeWait())}`))
  const others = processes.length - mostNamed
  return words.join('; ') + (others > 0 ? `; and ${others} more` : '')
}
