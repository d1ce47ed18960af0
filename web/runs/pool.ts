import { type AnyWorker, newWorker } from './node-worker.ts'

/** What a run is for, the most urgent first. The picture waits for nothing. */
const purposes = ['picture', 'estimates', 'limit', 'further curves', 'sweep', 'background'] as const
export type Purpose = (typeof purposes)[number]

/** The workers that all parts of a page share: more runs at once than there are cores would only delay the first result. */
export class Pool {
  readonly size: number
  private readonly make: () => AnyWorker
  /** Workers without a task, which have their code loaded. */
  private readonly idle: AnyWorker[] = []
  private readonly waiting = purposes.map(() => new Set<() => void>())
  private busy = 0

  constructor(size: number, make: () => AnyWorker) {
    this.size = size
    this.make = make
  }

  /**
   * Sends one message to a worker, as soon as it has its turn.
   * @param onReply is told each reply, and returns whether that was the last
   * @param signal ends the wait, or the worker: a long run for somebody who has gone would hold up the next ones
   * @throws when the worker fails
   */
  ask<Reply>(
    message: object,
    purpose: Purpose,
    onReply: (reply: Reply) => boolean,
    signal: AbortSignal,
  ): Promise<void> {
    return new Promise((resolve, reject) => {
      if (signal.aborted) return resolve()
      const queue = this.waiting[purposes.indexOf(purpose)]!
      const over = new AbortController()
      let worker: AnyWorker | undefined
      const end = (isFree: boolean, error?: Error): void => {
        over.abort()
        queue.delete(start)
        if (worker !== undefined) {
          this.busy--
          if (isFree && this.idle.length <= this.size) this.idle.push(worker)
          else worker.terminate()
        }
        if (error === undefined) resolve()
        else reject(error)
        // Later, so that whoever is answered can ask again before a less urgent run takes the worker.
        setTimeout(() => this.next())
      }
      const start = (): void => {
        queue.delete(start)
        this.busy++
        worker = this.idle.pop() ?? this.make()
        const fail = (event: ErrorEvent): void =>
          end(false, (event.error as Error | null) ?? new Error(`A web worker has stopped: ${event.message}`))
        worker.addEventListener('message', ({ data }: MessageEvent<Reply>) => onReply(data) && end(true), {
          signal: over.signal,
        })
        worker.addEventListener('error', fail, { signal: over.signal })
        // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a worker has none
        worker.postMessage(message)
      }
      signal.addEventListener('abort', () => end(false), { signal: over.signal })
      if (purpose === 'picture') return start()
      queue.add(start)
      this.next()
    })
  }

  private next(): void {
    for (const queue of this.waiting) for (const start of queue) if (this.busy < this.size) start()
  }
}

/** More workers than this take memory and gain little: the runs of a page are short. */
const most = 8
/** In Node each takes one of the six connections that a browser opens to a server, and the picture needs some too. */
const mostInNode = 2

const inBrowser = new Pool(Math.min(most, globalThis.navigator?.hardwareConcurrency || 2), () =>
  newWorker('worker', false),
)
const inNode = new Pool(mostInNode, () => newWorker('worker', true))

export const poolOf = (isInNode: boolean): Pool => (isInNode ? inNode : inBrowser)
