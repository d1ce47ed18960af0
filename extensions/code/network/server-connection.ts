import { systemError } from '../node/code-error.ts'
import { HttpReader, requestBytes } from './http-text.ts'
import {
  type HttpRequest,
  type HttpResponse,
  type Message,
  noBytes,
  type Peer,
  streamTo,
  type Write,
} from './message.ts'
import type { Listener } from './net.ts'

/** How a request has ended in the code: with a response, if anybody reads one, or with what was thrown. */
export interface Ending {
  answer(response: HttpResponse | undefined): void
  /** Whether the response is wanted even if no other code has sent the request. */
  readonly readsResponse?: boolean
  /** @param kind how the caller sees it; by default as status 500 */
  fail(error: unknown, kind?: 'down' | 'lost'): void
}

/**
 * The simulator's end of a connection to an HTTP server that the user's code has started. It sends one request at a
 * time. After a response it joins `idle`, the pool of keep-alive connections, unless the server closes it.
 */
export class ServerConnection implements Peer {
  /** The address of the client whose request it carries. */
  address = ''
  private readonly server: Peer
  private readonly idle: ServerConnection[]
  private readonly reader = new HttpReader()
  private ending: Ending | undefined = undefined
  private message: Message | undefined = undefined
  private write: Write | undefined = undefined

  constructor(listener: Listener, idle: ServerConnection[]) {
    this.server = listener.accept(this, this)
    this.idle = idle
  }

  /** @param message of the caller, to which server-sent events go at once */
  send(request: HttpRequest, ending: Ending, message: Message | undefined, address: string): void {
    this.address = address
    this.ending = ending
    this.message = message
    this.write = undefined
    this.reader.isHead = request.method === 'HEAD'
    this.server.receive(requestBytes(request))
  }

  receive(bytes: Buffer, isEnd = false): void {
    const [response] = this.reader.read(bytes, isEnd)
    const { ending } = this
    if (ending === undefined) return
    if (response === undefined) return this.passOn(ending)
    const { first, headers, body } = response
    this.write?.(body)
    this.write?.()
    this.ending = this.message = undefined
    if (!isEnd && headers['connection'] !== 'close') this.idle.push(this)
    ending.answer({ status: Number(first[1]), headers, body })
  }

  /** Forwards the server-sent events received so far. If the caller has stopped reading, resets the connection. */
  private passOn(ending: Ending): void {
    const { begun } = this.reader
    if (begun === undefined) return
    this.write ??= streamTo(this.message, { status: Number(begun.first[1]), headers: begun.headers })
    if (this.write === undefined || this.write(this.reader.takeChunks())) return
    this.ending = undefined
    this.server.reset()
    ending.answer(undefined)
  }

  finish(): void {
    this.receive(noBytes, true)
    this.reset()
    this.server.finish()
  }

  reset(): void {
    const place = this.idle.indexOf(this)
    if (place >= 0) this.idle.splice(place, 1)
    // Once a response has begun, a proxy neither retries the request nor ejects the server.
    const kind = this.reader.begun === undefined ? 'lost' : undefined
    this.ending?.fail(systemError('ECONNRESET', 'the server has closed the connection without a response'), kind)
    this.ending = undefined
  }
}
