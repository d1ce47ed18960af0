import type { Job } from '../../../models/framework/systems/calls/job.ts'
import type { Outcome } from '../../../models/framework/systems/calls/service.ts'
import type { CodeProcess } from '../node/code-process.ts'
import {
  type Head,
  type HttpRequest,
  type HttpResponse,
  type Message,
  noBytes,
  type Peer,
  type Write,
} from './message.ts'

/** Gets the response, within code of the process; undefined where the connection breaks or is refused. */
export type OnResponse = (response: HttpResponse | undefined, isRefused?: boolean) => void

/**
 * An HTTP request of the user's code, carried as the payload of a job. If it reaches a box (a part that also runs user
 * code), this brings the box's response back; server-sent events reach the caller as they are written.
 */
export class OutgoingRequest implements Message {
  readonly request: HttpRequest
  response: HttpResponse | undefined = undefined
  /** The caller gets no more bytes. Set from outside when it gives up, and here when a streamed response ends. */
  isAbandoned = false
  private readonly host: CodeProcess
  private readonly onBehalfOf: Job | undefined
  private readonly done: OnResponse
  /** What the box has written, and the caller has not yet been given. Undefined unless it streams. */
  private written: Buffer[] | undefined = undefined
  private head: Head | undefined = undefined
  private rest: BodyStream | undefined = undefined
  private isComplete = false

  constructor(host: CodeProcess, request: HttpRequest, done: OnResponse) {
    this.host = host
    this.request = request
    this.onBehalfOf = host.request
    this.done = done
  }

  streams(head: Head): Write | undefined {
    if (this.written !== undefined || this.request.method === 'HEAD') return undefined
    const written: Buffer[] = (this.written = [])
    const { host } = this
    this.head = head
    const write: Write = (bytes) => {
      if (bytes === undefined) this.isComplete = true
      else if (written.push(bytes) === 1) host.sim.schedule(0, () => host.enter(this.onBehalfOf, () => this.pass()))
      return !this.isAbandoned && !host.isOver
    }
    // An empty write schedules the delivery of the status and headers.
    write(noBytes)
    return write
  }

  /**
   * The job has ended.
   * @returns whether a box of code has answered, and the caller has been given that
   */
  endsAtBox(outcome: Outcome): boolean {
    const { response } = this
    if (this.written !== undefined) {
      this.pass()
      this.isAbandoned = true
      this.rest?.[this.isComplete && outcome === undefined ? 'finish' : 'reset']()
      return true
    }
    // Behind a retry or a fallback, the response of a box can be that of an attempt that did not count.
    if (
      response === undefined ||
      !(response.status < 400 ? outcome === undefined : outcome?.status === response.status)
    )
      return false
    this.done(response)
    return true
  }

  /** Gives the caller the head of the response, the first time, and then all bytes written so far. */
  private pass(): void {
    if (this.isAbandoned) return
    if (this.rest === undefined) this.done({ ...this.head!, body: noBytes, rest: (this.rest = new BodyStream()) })
    for (const bytes of this.written!.splice(0)) this.rest.receive(bytes)
  }
}

/** The body of a response that is still being made. What is written before anybody reads is kept for the reader. */
export class BodyStream implements Peer {
  private reader: Peer | undefined = undefined
  private readonly early: ((reader: Peer) => void)[] = []

  read(reader: Peer): void {
    this.reader = reader
    for (const deliver of this.early.splice(0)) deliver(reader)
  }

  receive(bytes: Buffer): void {
    if (bytes.length > 0) this.deliver((reader) => reader.receive(bytes))
  }

  finish(): void {
    this.deliver((reader) => reader.finish())
  }

  reset(): void {
    this.deliver((reader) => reader.reset())
  }

  private deliver(notify: (reader: Peer) => void): void {
    if (this.reader === undefined) this.early.push(notify)
    else notify(this.reader)
  }
}
