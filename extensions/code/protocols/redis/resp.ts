// The wire format. Strings are in Latin-1, one character a byte, so that any bytes survive and compare as in Redis.
// @source https://redis.io/docs/latest/develop/reference/protocol-spec/

/** A string is a bulk string, and a number an integer. A function gives the text of any other type, in RESP3 or RESP2. */
export type Reply = string | number | bigint | null | readonly Reply[] | ((isResp3: boolean) => string)

/** What a command throws to answer with an error. The message begins with its code: `ERR syntax error`. */
export class ReplyError extends Error {}

export function encode(reply: Reply, isResp3: boolean): string {
  if (typeof reply === 'string') return `$${reply.length}\r\n${reply}\r\n`
  if (typeof reply === 'function') return reply(isResp3)
  if (reply === null) return isResp3 ? '_\r\n' : '$-1\r\n'
  return typeof reply === 'object' ? `*${reply.length}\r\n${encodeAll(reply, isResp3)}` : `:${reply}\r\n`
}

function encodeAll(replies: readonly Reply[], isResp3: boolean): string {
  let text = ''
  for (const one of replies) text += encode(one, isResp3)
  return text
}

/** An array in RESP2, and a type of its own in RESP3. */
function aggregate(mark: string, items: readonly Reply[], length = items.length): Reply {
  return (isResp3) => (isResp3 ? `${mark}${length}\r\n${encodeAll(items, true)}` : encode(items, false))
}

/** A simple string, such as `+OK`. */
export function status(text: string): Reply {
  return () => `+${text}\r\n`
}

export function error(message: string): Reply {
  return () => `-${message.replaceAll(/[\r\n]/g, ' ')}\r\n`
}

export const scoreText = (score: number): string => String(score).replace('Infinity', 'inf')

/** A double in RESP3, and a bulk string in RESP2. */
export function double(value: number): Reply {
  const text = scoreText(value)
  return (isResp3) => (isResp3 ? `,${text}\r\n` : encode(text, false))
}

/** An array of pairs, which RESP2 flattens. */
export function pairs(items: readonly (readonly [Reply, Reply])[]): Reply {
  return (isResp3) => encode(isResp3 ? items : items.flat(), isResp3)
}

/** Several replies to one command. */
export function several(replies: readonly Reply[]): Reply {
  return (isResp3) => encodeAll(replies, isResp3)
}

export const ok = status('OK')
export const nullArray: Reply = (isResp3) => (isResp3 ? '_\r\n' : '*-1\r\n')
export const set = (members: Iterable<Reply>): Reply => aggregate('~', [...members])
export const push = (...items: Reply[]): Reply => aggregate('>', items)
export const map = (entries: readonly (readonly [Reply, Reply])[]): Reply =>
  aggregate('%', entries.flat(), entries.length)

/** Cuts the bytes of a client into commands. */
export class CommandReader {
  private text = ''
  /** The words of the incomplete command so far, and how many words it has in all. */
  private words: string[] = []
  private expected = 0

  /** @returns the commands that these bytes complete, each as its words; undefined if the bytes are not RESP */
  read(bytes: Buffer): string[][] | undefined {
    const text = this.text + bytes.toString('latin1')
    const commands: string[][] = []
    let at = 0
    for (let end; (end = text.indexOf('\r\n', at)) >= 0;) {
      const length = Number(text.slice(at + 1, end))
      if (text[at] !== (this.expected === 0 ? '*' : '$') || !Number.isInteger(length) || length < 0) return undefined
      if (this.expected === 0) {
        this.expected = length
        at = end + 2
        continue
      }
      if (end + length + 4 > text.length) break
      at = end + length + 4
      if (this.words.push(text.slice(end + 2, at - 2)) < this.expected) continue
      commands.push(this.words)
      this.words = []
      this.expected = 0
    }
    this.text = text.slice(at)
    return commands
  }
}
