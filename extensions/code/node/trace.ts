import { AsyncLocalStorage } from 'node:async_hooks'
import type { Simulation } from '../../../engine/index.ts'
import type { Job } from '../../../models/framework/systems/calls/job.ts'
import { onRunEnd } from '../../../models/framework/metrics/run-end.ts'
import type { CodeBundle } from '../bundle/bundle.ts'
import { placeIn, stackHere } from '../bundle/places.ts'

/** Something that the user's code has done, or that has happened to it. */
export interface CodeEvent {
  /** Simulated time, s. */
  readonly time: number
  /** The copy of the box: `checkout.2`. */
  readonly copy: string
  /** Number of the request on whose behalf it happened; undefined for work in the background. */
  readonly request: number | undefined
  /** When that request entered the system, s. It tells apart the requests of different clients, which have the same numbers. */
  readonly enteredAt: number | undefined
  /** A `request` ends with its `response`, a `call` with its `answer`, and a `timer` when it has `fired` or is `cleared`. */
  readonly kind: 'request' | 'response' | 'call' | 'answer' | 'timer' | 'fired' | 'cleared' | 'log' | 'crash'
  /** What it is about, in words: `payment: GET /charge/7`, `300 ms`, `503`. */
  readonly text: string
  /** The same for a `call` and its `answer`, and for a `timer` and its end. */
  readonly wait?: number | undefined
  /** Where the code has begun a wait, or has written a line: `checkout.ts:12`. */
  readonly place?: string | undefined
}

/** How much is reported: all, or only what the code writes, without places, which costs next to nothing. */
export type Detail = 'all' | 'log'

/** What a tracer needs of the process in which something happens. */
interface Traced {
  readonly sim: Simulation
  readonly name: string
  readonly bundle: CodeBundle
  readonly request: Job | undefined
  readonly isOver: boolean
}

/** Makes the events of the code of one run. */
export class CodeTracer {
  readonly detail: Detail
  private readonly observer: (event: CodeEvent) => void
  /** The request through all promises, also where the code queues requests. Only the trace reads it, so the run stays the same. */
  private readonly followed = new AsyncLocalStorage<Job | undefined>()
  /** The request of each wait that has not ended. */
  private readonly owners = new Map<number, Job | undefined>()
  /** By bundle and stack. */
  private readonly places = new Map<CodeBundle, Map<string, string | undefined>>()
  private waits = 0

  constructor(observer: (event: CodeEvent) => void, detail: Detail) {
    this.observer = observer
    this.detail = detail
  }

  /** An action of the code, such that what follows from it counts for a request. */
  following<T>(request: Job | undefined, action: () => T): () => T {
    return () => this.followed.run(request, action)
  }

  /**
   * @param wait of the event that this one ends
   * @returns its own wait
   */
  add(host: Traced, kind: CodeEvent['kind'], text: string, wait: number | undefined, given: Job | undefined): number {
    // What a process releases at its end was still being waited for.
    if (host.isOver) return 0
    const begins = kind === 'call' || kind === 'timer'
    const isByCode = this.detail === 'all' && (begins || kind === 'log')
    let request = isByCode && given === host.request ? this.followed.getStore() : given
    if (begins) this.owners.set((wait = ++this.waits), request)
    else if (wait !== undefined) {
      request = this.owners.get(wait)
      this.owners.delete(wait)
      // Its callback comes next.
      if (kind !== 'cleared') this.followed.enterWith(request)
    }
    const place = isByCode ? this.placeHere(host.bundle) : undefined
    const { number, enteredAt } = request ?? {}
    this.observer({ time: host.sim.now, copy: host.name, request: number, enteredAt, kind, text, wait, place })
    return wait ?? 0
  }

  private placeHere(bundle: CodeBundle): string | undefined {
    if (!this.places.has(bundle)) this.places.set(bundle, new Map())
    const known = this.places.get(bundle)!
    const stack = stackHere()
    if (!known.has(stack)) known.set(stack, placeIn(bundle, stack))
    return known.get(stack)
  }

  /** At the end of the run: Node would keep the storage, and slow down all later promises. */
  close(): void {
    this.followed.disable()
  }
}

const tracers = new WeakMap<Simulation, CodeTracer>()

/** Reports what the code of a run does, without changing the run. To be called before its model is built. */
export function traceCode(sim: Simulation, observer: (event: CodeEvent) => void, detail: Detail = 'all'): void {
  const tracer = new CodeTracer(observer, detail)
  tracers.set(sim, tracer)
  onRunEnd(sim, { close: () => tracer.close() })
}

export const tracerOf = (sim: Simulation): CodeTracer | undefined => tracers.get(sim)
