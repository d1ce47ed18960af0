import type { Result, Table } from '../results.ts'
import { Fields, type SqlError } from '../wire.ts'

/** What PostgreSQL has answered to one statement. Its messages go to the client as they are. */
export class Reply implements Result {
  tag = ''
  table: Table | undefined = undefined
  error: SqlError | undefined = undefined
  /** Its notices, and the types of parameters if a statement was described. */
  readonly preamble: Buffer[] = []

  /** @throws if the server has ended */
  constructor(bytes: Buffer) {
    let type = ''
    for (let at = 0; at < bytes.length;) {
      const one = bytes.subarray(at, (at += 1 + bytes.readInt32BE(at + 1)))
      type = String.fromCharCode(one[0]!)
      if (type === 'D') this.table?.rows.push(one)
      else if (type === 'T') this.table = { description: one, rows: [] }
      else if (type === 'C') this.tag = one.toString('utf8', 5, one.length - 1)
      else if (type === 'N' || type === 't') this.preamble.push(one)
      else if (type === 'E') {
        const fields = one.toString('utf8', 5).split('\0')
        const field = (letter: string): string => fields.find((text) => text.startsWith(letter))!.slice(1)
        this.error = { code: field('C'), message: field('M'), response: one }
      }
    }
    if (type !== 'Z') throw new Error(`PGlite has stopped: ${this.error?.message ?? 'it gives no answer'}`)
  }

  /** Its rows, which have no nulls, as text. */
  get texts(): string[][] {
    const rows = (this.table?.rows ?? []).map((row) => new Fields(row.subarray(5)))
    return rows.map((fields) => fields.list(() => fields.take(fields.int32()).toString()))
  }
}
