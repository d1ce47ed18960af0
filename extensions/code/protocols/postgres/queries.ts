import type { Job } from '../../../../models/framework/systems/calls/job.ts'
import type { Backend } from './backend.ts'
import { oids, type Result, type Values } from './results.ts'
import { lastName, type Statement, statementOf, statementsOf } from './sql.ts'
import { type ClientMessage, type Fields, int16, int32, message, type SqlError } from './wire.ts'

interface Prepared {
  readonly statement: Statement
  /** The types of its parameters; 0 or absent where the client leaves that to the server. */
  readonly types: readonly number[]
}

/** A statement with the values of its parameters. */
interface Portal {
  readonly statement: Statement
  readonly values: Values
  /** Its Parse and Bind messages, without names; undefined in a simple query. */
  readonly messages?: Buffer
  /** Set once it has run. Rows are removed as they are sent. */
  result?: Result
}

const [parsed, bound, closed, noData, suspended, emptyQuery] = [...'123nsI'].map((type) => message(type)) as Buffer[]

const parseMessage = ({ statement, types }: Prepared): Buffer =>
  message('P', ['', statement.text, int16(types.length), ...types.map(int32)])

const missing = (code: string, what: string, name: string): SqlError => ({
  code,
  message: `${what} "${name}" does not exist`,
})

/**
 * The simple and the extended query protocol of one connection.
 *
 * A portal runs when it is described. Without `sql`, columns are known only then, so a prepared statement is described without them;
 * they are sent before its rows instead, which the clients for Node accept.
 */
export class Queries {
  private readonly backend: Backend
  private readonly send: (bytes: Buffer) => void
  private readonly prepared = new Map<string, Prepared>()
  private readonly portals = new Map<string, Portal>()

  constructor(backend: Backend, send: (bytes: Buffer) => void) {
    this.backend = backend
    this.send = send
  }

  /**
   * Handles a Query (Q), Parse (P), Bind (B), Describe (D), Execute (E) or Close (C) message.
   * @param request on whose behalf the client has sent it
   */
  async handle({ type, fields }: ClientMessage, request: Job | undefined): Promise<SqlError | void> {
    if (type === 'Q') return await this.query(fields.text(), request)
    if (type === 'P') return this.parse(fields)
    if (type === 'B') return this.bind(fields)
    if (!'DEC'.includes(type)) return { code: '08P01', message: `invalid frontend message type ${type}` }
    const isOfStatement = type !== 'E' && fields.take(1).toString() === 'S'
    const name = fields.text()
    if (type === 'C') {
      ;(isOfStatement ? this.prepared : this.portals).delete(name)
      return this.send(closed!)
    }
    if (isOfStatement) return await this.describe(name)
    const portal = this.portals.get(name)
    if (portal === undefined) return missing('34000', 'portal', name)
    const error = await this.run(portal, request)
    if (error !== undefined) return error
    if (type === 'E') this.sendRows(portal.result!, fields.int32())
    else if (portal.result!.table === undefined) this.send(noData!)
  }

  /** The transaction is over, and its portals with it. */
  closePortals(): void {
    this.portals.clear()
  }

  private async query(text: string, request: Job | undefined): Promise<SqlError | void> {
    const statements = statementsOf(text)
    if (statements.length === 0) this.send(emptyQuery!)
    for (const statement of statements) {
      if (statements.length > 1) await this.backend.beginImplicitly(statement)
      const portal: Portal = { statement, values: [] }
      const error = await this.run(portal, request)
      if (error !== undefined) return error
      this.sendRows(portal.result!, 0)
    }
    return await this.backend.commitImplicitly()
  }

  private parse(fields: Fields): void {
    const name = fields.text()
    const text = fields.text()
    this.prepared.set(name, { statement: statementOf(text), types: fields.list(() => fields.int32()) })
    this.send(parsed!)
  }

  private bind(fields: Fields): SqlError | void {
    const portal = fields.text()
    const name = fields.text()
    const prepared = this.prepared.get(name)
    if (prepared === undefined) return missing('26000', 'prepared statement', name)
    const { statement } = prepared
    const messages = Buffer.concat([parseMessage(prepared), message('B', ['', '', fields.rest])])
    const formats = fields.list(() => fields.int16())
    const values = fields.list((i) => {
      const length = fields.int32()
      if (length < 0) return null
      return (formats[i] ?? formats[0]) === 1 ? fields.take(length) : fields.take(length).toString()
    })
    if (values.length !== statement.parameters && !this.backend.hasSql) {
      const needs = `prepared statement "${name}" requires ${statement.parameters}`
      return { code: '08P01', message: `bind message supplies ${values.length} parameters, but ${needs}` }
    }
    this.portals.set(portal, { statement, values, messages })
    this.send(bound!)
  }

  private async describe(name: string): Promise<SqlError | void> {
    const prepared = this.prepared.get(name)
    if (prepared === undefined) return missing('26000', 'prepared statement', name)
    if (this.backend.hasSql) {
      const result = await this.backend.describe(parseMessage(prepared))
      if ('code' in result) return result
      return [...result.preamble!, result.table?.description ?? noData!].forEach(this.send)
    }
    const { statement, types } = prepared
    const all = Array.from({ length: statement.parameters }, (_, i) => int32(types[i] || oids.text))
    this.send(message('t', [int16(all.length), ...all]))
    this.send(noData!)
  }

  /** Runs a portal unless it has run, and sends its columns. */
  private async run(portal: Portal, request: Job | undefined): Promise<SqlError | undefined> {
    if (portal.result !== undefined) return undefined
    const { statement, values, messages } = portal
    if (statement.command === 'DEALLOCATE' && this.prepared.delete(lastName(statement)))
      return void (portal.result = { tag: statement.command })
    const result: Result | SqlError =
      statement.plain === '' ? { tag: '' } : await this.backend.run(statement, values, request, messages)
    if ('code' in result) return result
    portal.result = result
    if (/^(DISCARD|DEALLOCATE( PREPARE)?) ALL/.test(statement.words)) this.prepared.clear()
    result.preamble?.forEach(this.send)
    if (result.table !== undefined) this.send(result.table.description)
    return undefined
  }

  /** @param most 0 for all */
  private sendRows({ tag, table }: Result, most: number): void {
    const rows = table?.rows ?? []
    for (const row of rows.splice(0, most || rows.length)) this.send(row)
    this.send(rows.length > 0 ? suspended! : tag === '' ? emptyQuery! : message('C', [tag]))
  }
}
