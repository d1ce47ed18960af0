import type { MessageRecord, RecordedMessage } from '../../../../models/framework/network/record/record.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import type { RunSpec } from '../../../../experiments/study/design/plan.ts'
import { Loads } from './loads.ts'
import { RecordedRun, type Work } from './recorded-run.ts'
import type { View } from './types.ts'

/** At least so many of the messages that have ended last are kept, and at most twice as many. */
export const mostRecent = 20_000

const isAt = (host: number | undefined, { from, to }: RecordedMessage): boolean =>
  host === undefined || from === host || to === host

/** A run that stands at the play head. To go back, it begins again. Messages are in the order of their ends. */
export class Cursor {
  run!: RecordedRun
  loads!: Loads
  private readonly model: Model
  private readonly spec: RunSpec
  private recent: RecordedMessage[] = []
  /** The start of the latest interval of `loads`, s. */
  private marked = 0
  private onMessage: ((message: RecordedMessage) => void) | undefined

  constructor(model: Model, spec: RunSpec) {
    this.model = model
    this.spec = spec
    this.restart()
  }

  get record(): MessageRecord {
    return this.run.record
  }

  *goTo({ time, interval }: Pick<View, 'time' | 'interval'>): Work {
    if (time < this.run.time) this.restart()
    const last = Math.min(time, Math.floor(time / interval) * interval)
    for (const start of [last - interval, last]) {
      // A move may have taken the run beyond the start of an interval, which then begins late.
      if (!(start > this.marked + interval / 2 && (start >= this.run.time || start === last))) continue
      yield* this.run.until(start)
      this.loads.mark()
      this.marked = start
    }
    yield* this.run.until(time)
  }

  /** The messages that have ended last, up to the chosen one, and only those of the chosen host. */
  latest({ host, message }: View, count: number): RecordedMessage[] {
    const found: RecordedMessage[] = []
    for (let i = this.indexOf(message); i >= 0 && found.length < count; i--)
      if (isAt(host, this.recent[i]!)) found.push(this.recent[i]!)
    return found.reverse()
  }

  /** Where the move of a view leads. */
  *find(view: View): Work<RecordedMessage | undefined> {
    const { move, host, message } = view
    if (move === 'cause') {
      const cause = (yield* this.byId(message))?.cause
      return yield* this.byId(cause)
    }
    yield* this.goTo(view)
    const isWanted = (one: RecordedMessage): boolean => one.id !== message && isAt(host, one)
    if (move === 'previous') return this.latest(view, 2).findLast(isWanted)
    return this.recent.slice(this.indexOf(message) + 1).find(isWanted) ?? (yield* this.next(isWanted))
  }

  /** The place of a message among the recent ones; by default, the last. */
  private indexOf(id: number | undefined): number {
    const index = id === undefined ? -1 : this.recent.findLastIndex((one) => one.id === id)
    return index < 0 ? this.recent.length - 1 : index
  }

  private *byId(id: number | undefined): Work<RecordedMessage | undefined> {
    if (id === undefined) return undefined
    const known = this.record.message(id)
    if (known !== undefined && known.ended < Infinity) return known
    if (known === undefined && id <= this.record.count) this.restart()
    return yield* this.next((one) => one.id === id)
  }

  /** Runs on until such a message ends. */
  private *next(isWanted: (message: RecordedMessage) => boolean): Work<RecordedMessage | undefined> {
    let found: RecordedMessage | undefined
    this.onMessage = (message) => {
      if (found !== undefined || !isWanted(message)) return
      found = message
      this.run.pause()
    }
    try {
      for (const _ of this.run.until(Infinity))
        if (found === undefined) yield
        else break
    } finally {
      this.onMessage = undefined
    }
    return found
  }

  private restart(): void {
    this.run?.close()
    this.recent = []
    this.marked = 0
    this.run = new RecordedRun(this.model, this.spec, {
      onMessage: (message) => {
        if (this.recent.push(message) === 2 * mostRecent) this.recent = this.recent.slice(mostRecent)
        if (message.fate !== 'delivered') this.loads?.drop(message.fate)
        this.onMessage?.(message)
      },
    })
    if (this.record.network === undefined) throw new Error('This run has no network.')
    this.loads = new Loads(this.record)
  }
}
