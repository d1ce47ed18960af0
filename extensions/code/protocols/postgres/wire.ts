// The messages of version 3 of the protocol: PostgreSQL manual, "Frontend/Backend Protocol", "Message Formats".

/** The fields of a message of the client, read in turn. */
export class Fields {
  private readonly bytes: Buffer
  private at = 0

  constructor(bytes: Buffer) {
    this.bytes = bytes
  }

  int16(): number {
    return this.take(2).readUInt16BE()
  }

  int32(): number {
    return this.take(4).readInt32BE()
  }

  /** Up to the next zero byte. */
  text(): string {
    return this.take(this.bytes.indexOf(0, this.at) + 1 - this.at)
      .toString()
      .slice(0, -1)
  }

  /** Items that follow their count. */
  list<T>(item: (index: number) => T): T[] {
    return Array.from({ length: this.int16() }, (_, index) => item(index))
  }

  /** What has not been read yet. */
  get rest(): Buffer {
    return this.bytes.subarray(this.at)
  }

  take(length: number): Buffer {
    return this.bytes.subarray(this.at, (this.at += length))
  }
}

export interface ClientMessage {
  /** One letter; empty for the messages of the start-up, which have none. */
  readonly type: string
  readonly fields: Fields
}

/** Cuts the bytes of a client into messages. */
export class MessageReader {
  private bytes: Buffer = Buffer.alloc(0)

  /** @returns the messages that are now complete */
  read(more: Buffer): ClientMessage[] {
    let bytes = this.bytes.length === 0 ? more : Buffer.concat([this.bytes, more])
    const messages: ClientMessage[] = []
    while (bytes.length >= 5) {
      // Without a type it begins with its length, whose first byte is 0.
      const start = bytes[0] === 0 ? 0 : 1
      const end = start + Math.max(4, bytes.readUInt32BE(start))
      if (bytes.length < end) break
      messages.push({ type: bytes.toString('latin1', 0, start), fields: new Fields(bytes.subarray(start + 4, end)) })
      bytes = bytes.subarray(end)
    }
    this.bytes = bytes
    return messages
  }
}

export const int16 = (value: number): Buffer => Buffer.from([value >> 8, value])
export const int32 = (value: number): Buffer => Buffer.from([value >> 24, value >> 16, value >> 8, value])

/**
 * A message of the server.
 * @param fields a string ends with a zero byte
 */
export function message(type: string, fields: readonly (string | Buffer)[] = []): Buffer {
  const body = fields.map((field) => (typeof field === 'string' ? Buffer.from(`${field}\0`) : field))
  const bytes = Buffer.concat([Buffer.from(`${type}....`), ...body])
  bytes.writeInt32BE(bytes.length - 1, 1)
  return bytes
}

/** An error that the client is told of. Not an `Error`, whose stack would take longer than the rest of a statement. */
export interface SqlError {
  /** SQLSTATE, such as `23505`. */
  readonly code: string
  readonly message: string
  /** The whole ErrorResponse, if a real server has made it. */
  readonly response?: Buffer
}

/** The letters of the fields of an error, by the names that `pg` gives them. */
const errorFields = { code: 'C', message: 'M', detail: 'D', hint: 'H', table: 't', column: 'c', constraint: 'n' }

/** The ErrorResponse message, with severity ERROR and those of `errorFields` that the error has. */
export function errorResponse(error: SqlError): Buffer {
  if (Buffer.isBuffer(error.response)) return error.response
  const fields = Object.entries(errorFields)
    .filter(([name]) => Reflect.get(error, name) !== undefined)
    .map(([name, letter]) => `${letter}${String(Reflect.get(error, name))}`)
  return message('E', ['SERROR', 'VERROR', ...fields, ''])
}
