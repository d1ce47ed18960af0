import type { CodeEvent } from '../node/trace.ts'
import { isOfRequest } from './event-text.ts'

/** An event that begins something, with the one that has ended it: an answer, a response, the end of a timer, or the crash of its copy. */
export interface Step {
  readonly begin: CodeEvent
  end?: CodeEvent
}

/** What the code has done for one request, in all boxes. */
export interface TracedRequest {
  readonly steps: Step[]
  /** Its visits to boxes (the parts that run the user's code), each from the request to the response. */
  readonly visits: Step[]
}

/** Which request is of most interest. `last`: that for which the code ran last. */
export type Interest = 'failed' | 'slowest' | 'unanswered' | 'last'

/** Steps in the background that are kept. */
const remembered = 8

export const isOpen = ({ end }: Step): boolean => end === undefined

/** The visit whose end is the outcome of a request: its last to the first box, which a part may have retried. */
export function lastVisit({ visits }: TracedRequest): Step {
  const boxOf = ({ begin }: Step): string => begin.copy.replace(/\.\d+$/, '')
  return visits.findLast((visit) => boxOf(visit) === boxOf(visits[0]!))!
}

/** Whether a request has ended with a crash, an exception or a status of 400 or more. */
export function hasFailed(request: TracedRequest): boolean {
  const { end } = lastVisit(request)
  return end !== undefined && (end.kind === 'crash' || !(end.text === 'ok' || Number(end.text) < 400))
}

/** Sorts the events of a run by request. It keeps the requests that are in flight, the first that failed, and the slowest. */
export class Requests {
  /** Calls and timers that have not ended, by their wait. */
  readonly waits = new Map<number, Step>()
  /** The latest steps of no request in flight. */
  readonly background: Step[] = []
  /** Requests that have ended since the warm-up, and those of them that have failed. */
  readonly counts = { all: 0, failed: 0 }
  private readonly warmUp: number
  /** Oldest first. */
  private readonly inFlight = new Map<string, TracedRequest>()
  private failed: TracedRequest | undefined = undefined
  private slowest: TracedRequest | undefined = undefined
  private last: TracedRequest | undefined = undefined

  /** @param warmUp s; requests that end before it are of no interest */
  constructor(warmUp: number) {
    this.warmUp = warmUp
  }

  get unanswered(): number {
    return this.inFlight.size
  }

  add(event: CodeEvent): void {
    const { kind, copy, wait } = event
    if (kind === 'crash') return this.crash(event)
    // Different clients use the same request numbers, so the time of entry is part of the key.
    const key = `${event.request} ${event.enteredAt}`
    if (kind === 'request' && isOfRequest(event) && !this.inFlight.has(key))
      this.inFlight.set(key, { steps: [], visits: [] })
    const request = this.inFlight.get(key)
    // Code goes on after a response, and may clear the timers of other requests.
    if (kind !== 'cleared') this.last = request
    if (kind === 'response') {
      const visit = request?.visits.find((one) => isOpen(one) && one.begin.copy === copy)
      if (visit !== undefined) this.endVisit(key, visit, event)
    } else if (kind === 'answer' || kind === 'fired' || kind === 'cleared') {
      this.waits.get(wait!)!.end = event
      this.waits.delete(wait!)
    } else {
      const step = { begin: event }
      if (wait !== undefined) this.waits.set(wait, step)
      if (kind === 'request') request?.visits.push(step)
      if (request !== undefined) request.steps.push(step)
      else if (kind !== 'request' && this.background.push(step) > remembered) this.background.shift()
    }
  }

  private crash(event: CodeEvent): void {
    for (const [wait, step] of this.waits) {
      if (step.begin.copy !== event.copy) continue
      step.end = event
      this.waits.delete(wait)
    }
    for (const [key, { visits }] of this.inFlight)
      for (const visit of visits) if (isOpen(visit) && visit.begin.copy === event.copy) this.endVisit(key, visit, event)
  }

  private endVisit(key: string, visit: Step, end: CodeEvent): void {
    const request = this.inFlight.get(key)!
    visit.end = end
    if (request.visits.some(isOpen)) return
    this.inFlight.delete(key)
    if (end.time < this.warmUp) return
    this.counts.all++
    if (hasFailed(request)) {
      this.counts.failed++
      this.failed ??= request
    }
    if (this.slowest === undefined || took(request, end.time) > took(this.slowest, end.time)) this.slowest = request
  }

  /**
   * The request of some interest. Where none has failed it is the slowest, and that is an unanswered one if it has waited longest.
   * @param now the end of the run, s
   */
  find(interest: Interest, now: number): readonly [TracedRequest, Interest] | undefined {
    const { failed, slowest, last } = this
    if (interest === 'last') return last && [last, 'last']
    if (interest === 'failed' && failed !== undefined) return [failed, 'failed']
    const [oldest] = this.inFlight.values()
    if (
      oldest !== undefined &&
      (interest === 'unanswered' || slowest === undefined || took(oldest, now) > took(slowest, now))
    )
      return [oldest, 'unanswered']
    return slowest && [slowest, 'slowest']
  }
}

/** How long a request has been in the code, s. */
export const took = (request: TracedRequest, now: number): number =>
  (lastVisit(request).end?.time ?? now) - request.visits[0]!.begin.time
