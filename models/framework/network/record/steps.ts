/**
 * Causes. Each event carries the *step* at which it was scheduled, and a step links to the one before it. Walking back
 * from the end of an operation gives its critical path. A process that is woken joins two chains: that of its waker
 * counts for the time of the wait, and its own for the time before, unless both belong to one operation.
 */
import type { Simulation } from '../../../../engine/index.ts'
import type { RecordedMessage, RecordedOperation, Segment } from './recorder.ts'

export type { Segment }

/**
 * The latest steps that stay linked in any case, and the most that do for an open operation. A critical path that reaches
 * back further is `untraced` there.
 */
export const linkedSteps = { least: 20_000, most: 500_000 }

/** Less than this is a rounding error of the clock at a time, s. */
export const negligible = (time: number): number => 1e-13 * Math.max(1, time)

/** A segment at other times. Spreading it would take most of the time of a recorded run. */
export const timed = (
  { kind, host, link, name, message: own }: Omit<Segment, 'start' | 'end'>,
  start: number,
  end: number,
  message = own,
): Segment => ({ kind, start, end, host, link, message, name })

/** What has happened between a step and the one before. */
export interface SegmentSource {
  /** The host at which it began. */
  readonly from: number
  /** In order. Work may end after the step was taken. */
  segments(): readonly Segment[]
}

/** A point in a chain of causes. */
export interface Step {
  readonly time: number
  /** The last message of the chain. */
  readonly message: RecordedMessage | undefined
  readonly operation: RecordedOperation | undefined
  readonly source?: SegmentSource | undefined
  /** Present in the events that only move a message on. */
  readonly timing?: SegmentSource
  previous: Step | undefined
  /** For a process that is woken: its step before the wait, and when the wait began, s. */
  own?: Step | undefined
  readonly since?: number
  isCut?: true
}

interface OfProcess {
  step: Step | undefined
  /** When it last ran, s. */
  since: number
}

/** A process carries its state, because a weak map would double the time of garbage collection. */
interface Followed {
  readonly done?: boolean
  readonly lastAwaited?: object
  causes?: OfProcess
}

/** What decides which steps stay linked. */
interface Needs {
  /** Whether anybody asks for critical paths. */
  readonly needsPaths: boolean
  /** The start of the oldest operation that is open, s. No critical path needs what is earlier. */
  readonly oldestOpen: number
}

/** Knows the step of the code that runs. */
export class Steps {
  private readonly sim: Simulation
  private readonly needs: Needs
  private ofEvent: Step | undefined = undefined
  private resumed: Followed | undefined = undefined
  /** The steps that are still linked, the oldest first. */
  private linked: Step[] = []
  private nextCut = 1024

  constructor(sim: Simulation, needs: Needs) {
    const { scheduler } = sim
    const { onResume } = scheduler
    this.sim = sim
    this.needs = needs
    scheduler.inherit({
      current: () => this.current,
      begin: (step) => {
        this.ofEvent = step as Step | undefined
        this.resumed = undefined
      },
    })
    scheduler.onResume = (process) => {
      onResume?.(process)
      this.resume(process as Followed)
    }
  }

  get current(): Step | undefined {
    const running = this.sim.scheduler.running as Followed | undefined
    return running === undefined ? this.outside : running.causes?.step
  }

  set current(step: Step | undefined) {
    const running = this.sim.scheduler.running as Followed | undefined
    if (running !== undefined) running.causes!.step = step
    else [this.ofEvent, this.resumed] = [step, undefined]
  }

  /**
   * Takes a step from the current one.
   * @param message one that has arrived
   */
  take(operation: RecordedOperation | undefined, source?: SegmentSource, message?: RecordedMessage): void {
    const previous = this.current
    const step = { time: this.sim.now, previous, message: message ?? previous?.message, operation, source }
    this.current = this.link(step)
  }

  /** What runs after a process has ended is its listener, and goes on from its last step. */
  private get outside(): Step | undefined {
    return this.resumed?.done === true ? this.resumed.causes!.step : this.ofEvent
  }

  private resume(process: Followed): void {
    const { now } = this.sim
    const known = process.causes
    const waker = known === undefined && this.resumed ? this.resumed.causes!.step : this.outside
    this.resumed = process
    if (known === undefined) return void (process.causes = { step: waker, since: now })
    const { step: own, since } = known
    known.since = now
    if (waker === own) return
    // A free server wakes a process too, but the messages of its last holder are not the cause.
    const isCause = waker?.message?.ended === now && !('queueLength' in (process.lastAwaited ?? {}))
    known.step = this.join(waker, own, since, isCause ? waker.message : own?.message)
  }

  /**
   * The step after a wait. A waker of the same operation counts back to its beginning, since a call may be older than the wait for it.
   * @param since when the wait began, s
   */
  join(waker: Step | undefined, own: Step | undefined, since: number, message: Step['message']): Step {
    const { operation } = own ?? { operation: undefined }
    const time = this.sim.now
    if (operation !== undefined && waker?.operation === operation)
      return this.link({ time, previous: waker, message, operation })
    return this.link({
      time,
      previous: waker,
      own,
      since: Math.max(since, waker?.operation?.start ?? 0),
      message,
      operation,
    })
  }

  /** A step that an event will begin with, and that is not the current one. */
  ahead(previous: Step | undefined, source: SegmentSource): Step {
    const { message, operation } = this.current ?? {}
    return this.link({ time: this.sim.now, previous, message, operation, source })
  }

  private link(step: Step): Step {
    if (!this.needs.needsPaths) unlink(step)
    else if (this.linked.push(step) >= this.nextCut) this.cut()
    return step
  }

  /** Unlinks old steps, so that a chain without end takes bounded memory. */
  private cut(): void {
    const { linked } = this
    const needed = Math.min(this.needs.oldestOpen, this.sim.now)
    let count = Math.max(0, linked.length - linkedSteps.most)
    while (count < linked.length - linkedSteps.least && linked[count]!.time < needed) count++
    linked.slice(0, count).forEach(unlink)
    this.linked = linked.slice(count)
    this.nextCut = 1024 + 1.25 * this.linked.length
  }
}

function unlink(step: Step): void {
  step.previous = step.own = undefined
  step.isCut = true
}

/** The segments that lead from a time to a step that is current at `end`, at a host. They cover that time without gaps. */
export function pathTo(last: Step | undefined, start: number, end: number, lastHost: number): Segment[] {
  const path: Segment[] = []
  const chains = [{ step: last, floor: start, host: lastHost }]
  let cursor = end
  for (let chain; (chain = chains.pop()) !== undefined;) {
    let { step, floor, host } = chain
    const add = (segment: Omit<Segment, 'start' | 'end'>, since: number): void => {
      const from = Math.max(since, floor)
      // A rounding error goes to the segment before.
      if (cursor - from <= negligible(end)) return
      path.push(timed(segment, from, cursor))
      cursor = from
    }
    for (; step !== undefined && cursor - floor > negligible(end); step = step.previous) {
      for (const segment of step.source?.segments().toReversed() ?? []) {
        add({ kind: 'host', host }, segment.end)
        add(segment, segment.start)
      }
      add({ kind: 'host', host }, step.time)
      if (step.isCut) add({ kind: 'untraced' }, floor)
      host = step.source?.from ?? host
      if (step.since === undefined || step.since <= floor) continue
      chains.push({ step: step.own, floor, host })
      floor = step.since
    }
    // Where the chain of a waker ends, the process has simply waited.
    add({ kind: 'host', host: chains.at(-1)?.host ?? host }, floor)
  }
  return path.reverse().map((segment, i) => (i === 0 ? timed(segment, start, segment.end) : segment))
}
