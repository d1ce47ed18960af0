import type { MessageShown, NetworkFrame, NetworkOrder, View } from '../../workers/network/types.ts'
import { type AnyWorker, newWorker } from '../runs/node-worker.ts'
import type { Clock } from '../stage/clock.ts'

/** Milliseconds between two snapshots while the clock runs. */
const pace = 500
/** The intervals of a run, over which loads are measured. */
const intervals = 60

/** What the reader has chosen. */
export interface Choice {
  readonly host?: number | undefined
  /** The id of an operation; without one, the latest messages are shown. */
  readonly operation?: number | undefined
  /** It stays chosen while the clock stands at its end. */
  readonly message?: MessageShown | undefined
}

export type Move = NonNullable<View['move']>

/** What the page knows of a network. */
export interface Known extends Omit<NetworkFrame, 'isThere' | 'found' | 'isOutside'>, Choice {
  /** Whether the worker is still simulating towards the play head. */
  readonly isBehind?: boolean
  /** The last move, if it has led nowhere. */
  readonly deadEnd?: Move | undefined
}

/**
 * Keeps the snapshot of a network at the play head, and moves the clock to the message that the reader steps to.
 * At most one order is outstanding. Playback does not wait: a snapshot says of which time it is.
 */
export class NetworkFollower {
  private readonly run: Pick<NetworkOrder, 'study' | 'replication'>
  private readonly clock: Clock
  private readonly onChange: (known: Known) => void
  private readonly worker: AnyWorker
  private readonly leave: () => void
  private known: Known = {}
  private asked: View | undefined
  /** The view of the last snapshot, as text, and when that came, ms. */
  private shown = { view: '', at: -Infinity }
  /** The moves that wait for their turn, so that no key press is lost. */
  private moves: Move[] = []
  private hasChosen = false

  constructor(run: NetworkFollower['run'], clock: Clock, onChange: (known: Known) => void) {
    this.run = run
    this.clock = clock
    this.onChange = onChange
    this.worker = newWorker('watch', false)
    this.worker.addEventListener('message', ({ data }: MessageEvent<NetworkFrame>) => this.take(data))
    this.worker.addEventListener('error', () => this.change({ problem: 'A web worker has stopped.' }))
    this.leave = clock.listen(() => this.follow())
    this.follow()
  }

  close(): void {
    this.leave()
    this.worker.terminate()
  }

  /** @param time where the clock is to stop, s; by default, at the end of the message if there is one */
  choose(choice: Choice, time = choice.message?.ended): void {
    this.hasChosen ||= 'operation' in choice || 'message' in choice
    this.change({ ...choice, deadEnd: undefined })
    this.shown.at = -Infinity
    if (time !== undefined) this.clock.set({ time, isPlaying: false })
    this.follow()
  }

  move(move: Move): void {
    this.moves.push(move)
    this.clock.set({ isPlaying: false })
  }

  private change(change: Known): void {
    this.onChange((this.known = { ...this.known, ...change }))
  }

  private get view(): View {
    const { time, horizon } = this.clock
    const { host, operation, message } = this.known
    return { time, interval: horizon / intervals || 1, host, operation, message: message?.id }
  }

  private follow(): void {
    const { known, clock, shown } = this
    if (known.message !== undefined && known.message.ended !== clock.time) this.change({ message: undefined })
    if (this.asked !== undefined || known.problem !== undefined) return
    const move = this.moves.shift()
    if (move !== undefined) return this.ask({ ...this.view, move })
    const isDue = !clock.isRunning || performance.now() - shown.at > pace
    if (isDue && JSON.stringify(this.view) !== shown.view) this.ask(this.view)
    else if (known.survey?.isDone === false) this.ask(shown.view === '' ? this.view : (JSON.parse(shown.view) as View))
  }

  private ask(view: View): void {
    this.asked = view
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a worker has none
    this.worker.postMessage({ ...this.run, view, wantsMap: this.known.map === undefined } satisfies NetworkOrder)
  }

  private take({ isThere, found, isOutside, ...frame }: NetworkFrame): void {
    const asked = this.asked!
    const isNew = frame.survey?.isDone === true && this.known.survey?.isDone !== true
    this.change({ ...frame, isBehind: !isThere && !this.clock.isRunning })
    if (isNew) this.open()
    // While the clock runs the target stays: the run might never catch up with a moving one.
    const isWanted = asked.move === undefined ? this.clock.isRunning : asked.time === this.clock.time
    if (!isThere && isWanted) return this.ask(asked)
    if (isThere && asked.move === undefined) {
      const view = JSON.stringify(asked)
      if (view !== this.shown.view) this.shown = { view, at: performance.now() }
    } else if (found !== undefined && isWanted) {
      this.choose({ message: found, ...(isOutside && { operation: undefined }) })
    } else if (isThere) this.change({ deadEnd: asked.move })
    else this.shown.view = ''
    this.asked = undefined
    this.follow()
  }

  /** The whole run is known: shows its first listed operation, or the messages before its error. */
  private open(): void {
    const { hasFailed, time, operations } = this.known.survey!
    if (hasFailed) this.clock.set({ horizon: Math.max(time, this.clock.horizon), time, isPlaying: false })
    else if (!this.hasChosen) this.change({ operation: operations[0]?.listed[0]?.id })
  }
}
