import { STATUS_CODES } from 'node:http'
import { type HttpRequest, type HttpResponse, noBytes } from './message.ts'

/** A message of HTTP/1.1 (RFC 9112): its first line in words, its header fields and its body. */
export interface HttpMessage {
  readonly first: readonly string[]
  readonly headers: Record<string, string>
  readonly body: Buffer
}

/** Cuts the bytes of a connection into messages. They come from Node's own client or server, and are taken to be well formed. */
export class HttpReader {
  /** Set by the reader of responses while the request was a HEAD, whose response has no body. */
  isHead = false
  private bytes: Buffer = noBytes
  private head: Omit<HttpMessage, 'body'> | undefined = undefined
  private chunks: Buffer[] = []

  /**
   * @param isEnd the connection has ended, and with it a response of unknown length
   * @returns the messages that are now complete
   */
  read(more: Buffer, isEnd = false): HttpMessage[] {
    this.bytes = this.bytes.length === 0 ? more : Buffer.concat([this.bytes, more])
    const messages: HttpMessage[] = []
    while ((this.head ??= this.readHead()) !== undefined && this.readBody(this.head, isEnd)) {
      const { first, headers } = this.head
      const { chunks } = this
      // 100 Continue and its like precede the response.
      if (!/^1\d\d$/.test(first[1]!))
        messages.push({ first, headers, body: chunks.length === 1 ? chunks[0]! : Buffer.concat(chunks) })
      this.head = undefined
      this.chunks = []
    }
    return messages
  }

  /** Whether the client waits for 100 Continue before it sends the body. True once for a request. */
  takesContinue(): boolean {
    return this.head?.headers['expect'] !== undefined && delete this.head.headers['expect']
  }

  /** The first line and the fields of a message whose body is not complete. */
  get begun(): Omit<HttpMessage, 'body'> | undefined {
    return this.head
  }

  /** The chunks of that body so far. The complete message will be without them. */
  takeChunks(): Buffer {
    return Buffer.concat(this.chunks.splice(0))
  }

  private take(length: number): Buffer {
    const taken = this.bytes.subarray(0, length)
    this.bytes = this.bytes.subarray(length)
    return taken
  }

  private readHead(): Omit<HttpMessage, 'body'> | undefined {
    const end = this.bytes.indexOf('\r\n\r\n')
    if (end < 0) return undefined
    const [first = '', ...fields] = this.take(end + 4)
      .toString('latin1', 0, end)
      .split('\r\n')
    const headers: Record<string, string> = {}
    for (const field of fields) {
      const colon = field.indexOf(':')
      const name = field.slice(0, colon).toLowerCase()
      const value = field.slice(colon + 1).trim()
      headers[name] = Object.hasOwn(headers, name) ? `${headers[name]}, ${value}` : value
    }
    return { first: first.split(' '), headers }
  }

  /** @returns whether the body is complete */
  private readBody({ first, headers }: Omit<HttpMessage, 'body'>, isEnd: boolean): boolean {
    const isResponse = first[0]!.startsWith('HTTP/')
    if (isResponse && (this.isHead || /^(1..|204|304)$/.test(first[1]!))) return true
    if (headers['transfer-encoding']?.includes('chunked')) return this.readChunks()
    const length = Number(headers['content-length'] ?? (!isResponse ? 0 : isEnd ? this.bytes.length : Infinity))
    if (this.bytes.length < length) return false
    this.chunks.push(this.take(length))
    return true
  }

  private readChunks(): boolean {
    for (;;) {
      const line = this.bytes.indexOf('\r\n')
      if (line < 0) return false
      const size = Number.parseInt(this.bytes.toString('latin1', 0, line), 16)
      if (size === 0) {
        // Trailer fields may follow, and then an empty line.
        const end = this.bytes.indexOf('\r\n\r\n', line)
        if (end >= 0) this.take(end + 4)
        return end >= 0
      }
      if (this.bytes.length < line + size + 4) return false
      this.chunks.push(this.take(line + size + 4).subarray(line + 2, -2))
    }
  }
}

/** Fields that are about one connection and not about the message. */
const ofConnection = /^(connection|keep-alive|transfer-encoding|content-length|expect)$/

function headOf(first: string, headers: HttpRequest['headers'], length: string): Buffer {
  let head = `${first}\r\n`
  for (const name in headers) if (!ofConnection.test(name)) head += `${name}: ${headers[name]}\r\n`
  return Buffer.from(`${head}${length}\r\n\r\n`, 'latin1')
}

function bytesOf(first: string, headers: HttpRequest['headers'], body: Buffer, sendsBody = true): Buffer {
  const bytes = headOf(first, headers, `content-length: ${body.length}`)
  return body.length === 0 || !sendsBody ? bytes : Buffer.concat([bytes, body])
}

export const requestBytes = ({ method, path, headers, body }: HttpRequest): Buffer =>
  bytesOf(`${method} ${path} HTTP/1.1`, headers, body)

/** A piece of a body whose length is not known in advance. An empty one ends it. */
export const chunkBytes = (bytes: Buffer): Buffer =>
  Buffer.concat([Buffer.from(`${bytes.length.toString(16)}\r\n`), bytes, Buffer.from('\r\n')])

/**
 * @param method of the request that it answers
 * @returns only the head, if the body is still being made
 */
export function responseBytes({ status, headers, body, rest }: HttpResponse, method: string): Buffer {
  const first = `HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ''}`
  return rest ? headOf(first, headers, 'transfer-encoding: chunked') : bytesOf(first, headers, body, method !== 'HEAD')
}
