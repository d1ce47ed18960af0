/** A request as the user's code, or its `respond`, gets it. */
export interface HttpRequest {
  readonly method: string
  /** With the query: `/users/7?full=1`. */
  readonly path: string
  /** Names in lower case. */
  readonly headers: Readonly<Record<string, string>>
  readonly body: Buffer
}

export interface HttpResponse {
  readonly status: number
  /** Names in lower case. */
  readonly headers: Readonly<Record<string, string>>
  readonly body: Buffer
  /** In place of `body`, where that is still being made. */
  readonly rest?: { read(reader: Peer): void }
}

export type Head = Pick<HttpResponse, 'status' | 'headers'>

/**
 * Sends the next bytes of a response; without any, it ends it.
 * @returns whether anybody still reads
 */
export type Write = (bytes?: Buffer) => boolean

/** One end of a connection, as the other end sees it. Each call takes effect in a later event. */
export interface Peer {
  receive(bytes: Buffer): void
  /** The other end sends no more. */
  finish(): void
  /**
   * The other end is gone, or has given up with data unread.
   * @param isRefused whether it never accepted the connection
   */
  reset(isRefused?: boolean): void
}

/**
 * The payload of a job that the user's code sends. It matters if the job reaches a box: a part that also runs user
 * code, and can read the request and set the response.
 */
export interface Message {
  readonly request?: HttpRequest
  /** Set by the box that has answered. */
  response?: HttpResponse | undefined
  /**
   * A box begins a response of server-sent events.
   * @returns undefined if the caller takes it only as a whole
   */
  streams?(head: Head): Write | undefined
  /** A connection in a protocol of the user's own. A box that listens takes it: it gives its own end, and gets the caller's. */
  readonly connect?: (accept: (client: Peer) => Peer) => void
}

export const noBytes = Buffer.alloc(0)

/**
 * The key of a job that asks for something by name: the same name gives the same key.
 * @source FNV-1a, 32 bits: Fowler, Noll and Vo
 */
export function keyOf(name: string): number {
  let hash = 0x811c9dc5
  for (let i = 0; i < name.length; i++) hash = Math.imul(hash ^ name.charCodeAt(i), 0x01000193)
  return hash >>> 0
}

export const isEventStream = ({ status, headers }: Head): boolean =>
  status < 400 && headers['content-type']?.startsWith('text/event-stream') === true

/** Where a box writes a response that its caller gets piece by piece; undefined for any other. */
export const streamTo = (message: Message | undefined, head: Head): Write | undefined =>
  isEventStream(head) ? message?.streams?.(head) : undefined

/**
 * The response for what a function has returned: a `Response` as it is, bytes and text as they are, anything else as JSON.
 * @param message of the caller, to which server-sent events go at once
 */
export async function responseOf(value: unknown, message?: Message): Promise<HttpResponse> {
  if (typeof value !== 'object' || !(value instanceof Response)) return plainResponse(value)
  const head = { status: value.status, headers: Object.fromEntries(value.headers) }
  const write = streamTo(message, head)
  if (write === undefined) return { ...head, body: Buffer.from(await value.arrayBuffer()) }
  for await (const bytes of value.body ?? []) if (!write(Buffer.from(bytes))) break
  write()
  return { ...head, body: noBytes }
}

/**
 * A response whose body is the value: text and bytes as they are, anything else as JSON.
 * @param fields further headers
 */
export function plainResponse(value: unknown, status = 200, fields?: HttpResponse['headers']): HttpResponse {
  const [type, body] =
    typeof value === 'string'
      ? ['text/plain; charset=utf-8', value]
      : value instanceof Uint8Array
        ? ['application/octet-stream', value]
        : ['application/json', JSON.stringify(value === undefined ? {} : value)]
  return { status, headers: { 'content-type': type, ...fields }, body: Buffer.from(body) }
}
