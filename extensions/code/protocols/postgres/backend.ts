import type { EventHandle } from '../../../../engine/index.ts'
import type { Job } from '../../../../models/framework/systems/calls/job.ts'
import type { Outcome, Reason } from '../../../../models/framework/systems/calls/service.ts'
import { breaksConnection } from '../../network/hosts.ts'
import { keyOf } from '../../network/message.ts'
import type { Connection } from '../../network/part-server.ts'
import { databasesOf, type Wait } from './pglite/database.ts'
import { SqlSession } from './pglite/session.ts'
import { builtInResult, declaredResult, type Result, type Values } from './results.ts'
import { lastName, type Statement, statementOf } from './sql.ts'
import { SessionState } from './state.ts'
import { errorResponse, int32, message, type SqlError } from './wire.ts'

/** @source PostgreSQL manual, "PostgreSQL Error Codes" */
const states: Readonly<Partial<Record<Reason, string>>> = {
  refused: '53300', // too_many_connections
  limited: '53400', // configuration_limit_exceeded
  open: '57P03', // cannot_connect_now
  'timed-out': '57014', // query_canceled
  failed: 'XX000', // internal_error
}

// Code looks for these texts, so they are those of a real server.
const aborted = {
  code: '25P02',
  message: 'current transaction is aborted, commands ignored until end of transaction block',
}
const cancelled = (why: string): SqlError => ({ code: '57014', message: `canceling statement due to ${why}` })

const lockTimeout = { code: '55P03', message: 'canceling statement due to lock timeout' }
const deadlock = { code: '40P01', message: 'deadlock detected' }
const idleTimeout = { code: '25P03', message: 'terminating connection due to idle-in-transaction timeout' }

const sync = message('S')
const describeAndRun = Buffer.concat([message('D', ['P']), message('E', ['', int32(0)]), sync])

/** What a backend does to its connection. */
interface Client {
  /** Breaks it. */
  reset(): void
  /** Sends a notification. */
  push(bytes: Buffer): void
}

/** The server process of one connection: it runs statements as jobs of the part, and lets them wait for locks. */
export class Backend {
  readonly state = new SessionState()
  private readonly connection: Connection
  private readonly client: Client
  /** Undefined if the part has no `sql`. */
  private readonly sql: SqlSession | undefined
  private job: Job | undefined = undefined
  /** Ends the job or the wait of the running statement. */
  private stop: (() => void) | undefined = undefined
  private cancellation: SqlError | undefined = undefined
  private idleTimer: EventHandle | undefined = undefined
  /** Whether the transaction is that of a query with several statements, and ends with it. */
  private isImplicit = false
  private isRunning = false
  private isClosed = false
  private isReleased = false

  /** @param id the process id that the client is told */
  constructor(connection: Connection, id: number, client: Client) {
    this.connection = connection
    this.client = client
    const { host } = connection.hosts
    const database = databasesOf(host.sim).get(connection.service.name)
    this.sql = database && new SqlSession(database, this.state, id, client.push)
    if (this.hasSql) host.held.add(this)
  }

  get hasSql(): boolean {
    return this.sql !== undefined
  }

  /**
   * @param given the parameters of the start-up message
   * @returns the version of the server, if it is a real one
   */
  start(given: ReadonlyMap<string, string>): string | undefined {
    const { sql, state, connection } = this
    const user = given.get('user') ?? ''
    const defaults = this.refusing('connects', () => {
      if (sql !== undefined && connection.service.name in connection.answers.functions)
        throw new Error('its rows come from "sql", so remove its function under "respond"')
      return sql?.database.open(given.get('database') ?? user, user) ?? []
    })
    const options = Array.from(given.get('options')?.matchAll(/(?:-c ?|--)([\w.]+)=(\S*)/g) ?? [], (one) =>
      one.slice(1),
    )
    for (const [name = '', value = ''] of [...defaults, ...options, ...given])
      if (!/^(user|database|options|client_encoding)$/.test(name)) state.initial.set(name.toLowerCase(), value)
    return sql?.database.version
  }

  /**
   * @param request on whose behalf
   * @param messages the Parse and Bind of an extended query
   * @returns never, if the connection breaks
   */
  async run(
    statement: Statement,
    values: Values,
    request: Job | undefined,
    messages?: Buffer,
  ): Promise<Result | SqlError> {
    const { state, sql } = this
    const { command, words } = statement
    if (state.status === 'E' && command !== 'COMMIT' && command !== 'ROLLBACK') return aborted
    const { sim } = this.connection.hosts.host
    if (this.idleTimer !== undefined) sim.cancel(this.idleTimer)
    const timer = this.after(state.seconds('statement_timeout'), () => this.cancel('statement timeout'))
    this.isRunning = true
    this.cancellation = this.idleTimer = undefined
    const bytes = (): Buffer => (messages ? Buffer.concat([messages, describeAndRun]) : message('Q', [statement.text]))
    const result =
      (sql === undefined ? builtInResult(statement) : undefined) ??
      (await this.serve(statement, values, request)) ??
      (await (sql === undefined ? this.declared(statement, values) : this.evaluate(statement, bytes())))
    if (timer !== undefined) sim.cancel(timer)
    this.isRunning = false
    const isEnd = command === 'COMMIT' || (command === 'ROLLBACK' && !words.includes(' TO '))
    if (isEnd && 'code' in result) this.abort()
    if (isEnd || command === 'BEGIN') this.isImplicit = false
    if (this.isClosed) this.release()
    return result
  }

  /**
   * The parameters and columns of a statement, from a real server. This is no job.
   * @param parse its Parse message
   */
  describe(parse: Buffer): Promise<Result | SqlError> {
    return this.evaluate(statementOf(''), Buffer.concat([parse, message('D', ['S']), sync]))
  }

  /** Before each statement of a query that has several: they are one transaction, unless they say otherwise. */
  async beginImplicitly({ command }: Statement): Promise<void> {
    if (!this.hasSql || this.state.status !== 'I' || command === 'BEGIN') return
    await this.evaluate(statementOf('BEGIN'), message('Q', ['BEGIN']))
    this.isImplicit = true
  }

  async commitImplicitly(): Promise<SqlError | void> {
    if (!this.isImplicit) return
    const result = await this.evaluate(statementOf('COMMIT'), message('Q', ['COMMIT']))
    if ('code' in result) return result
    this.isImplicit = false
  }

  /** The client is told of an error. That undoes the transaction at once, as far as its latest savepoint. */
  fail(): void {
    const { state } = this
    if (state.status === 'I' || this.isImplicit) return this.abort()
    this.rollBack(state.savepoint())
    state.status = 'E'
  }

  /** The client is told that it may send the next query. */
  idle(): void {
    const { state, connection } = this
    if (state.status === 'I' || this.isReleased) return
    this.idleTimer ??= this.after(state.seconds('idle_in_transaction_session_timeout'), () => {
      connection.client.receive(errorResponse(idleTimeout))
      this.client.reset()
    })
  }

  /** Ends the statement that is running, and the work of the part on it. */
  cancel(why: 'statement timeout' | 'user request'): void {
    this.cancellation = cancelled(why)
    this.stop?.()
  }

  /** The client has gone. As a real server does, the part finishes the statement. */
  close(): void {
    this.isClosed = true
    if (this.job !== undefined) this.job.isOver = true
    if (!this.isRunning) this.release()
  }

  /** Its process ends, with its transaction and its locks. */
  release(): void {
    const { host } = this.connection.hosts
    if (this.idleTimer !== undefined) host.sim.cancel(this.idleTimer)
    this.idleTimer = undefined
    if (this.sql === undefined || this.isReleased) return
    this.isReleased = true
    host.held.delete(this)
    this.sql.database.waiting.get(this.sql)?.wake()
    this.sql.close()
  }

  private rollBack(savepoint: number): void {
    if (this.sql === undefined) this.state.changes.length = savepoint + 1
    else this.sql.rollBack(savepoint)
  }

  private abort(): void {
    this.rollBack(-1)
    this.state.status = 'I'
    this.isImplicit = false
  }

  /** @param delay s; 0 for never */
  private after(delay: number, action: () => void): EventHandle | undefined {
    return delay > 0 ? this.connection.hosts.host.later(delay, action) : undefined
  }

  /** Without `sql`: the declared result. Only the transaction and the settings change. */
  private async declared(statement: Statement, values: Values): Promise<Result | SqlError> {
    const { state } = this
    const { command, words } = statement
    const result = await declaredResult(this.connection, statement, values, state)
    if ('code' in result) return result
    if (command === 'ROLLBACK' && words.includes(' TO ')) {
      this.rollBack(state.savepoint(lastName(statement)))
      state.status = 'T'
    } else if (command === 'ROLLBACK' || state.status === 'E') return (this.abort(), { tag: 'ROLLBACK' })
    if (command === 'BEGIN') state.status = 'T'
    if (command === 'SAVEPOINT') state.changes.push({ kind: 'savepoint', name: lastName(statement), isReal: false })
    state.noteSettings(statement, values)
    if (command === 'COMMIT' || state.status === 'I') state.commit()
    return result
  }

  /**
   * With `sql`: tries the statement until it need not wait.
   * @returns never, if the server has crashed meanwhile
   */
  private async evaluate(statement: Statement, bytes: Buffer): Promise<Result | SqlError> {
    const { sim } = this.connection.hosts.host
    let slept = 0
    let since = 0
    let last = undefined as Wait | undefined
    while (!this.isReleased) {
      const what = `sends "${statement.plain.slice(0, 80)}"`
      const outcome = this.refusing(what, () => this.sql!.execute(statement, bytes, slept, last))
      if (!('holders' in outcome)) return outcome
      if (outcome.lock !== last?.lock && !outcome.continues) since = sim.now
      last = outcome
      slept += outcome.sleep ?? 0
      const error = await this.wait(outcome, sim.now - since)
      if (error !== undefined) return error
    }
    this.client.reset()
    return await new Promise(() => {})
  }

  /**
   * @param waited how long the statement has already waited for this lock, s
   * @returns the error that ends the wait
   */
  private wait(wait: Wait, waited: number): Promise<SqlError | undefined> {
    const { host } = this.connection.hosts
    const { state, sql } = this
    const { database } = sql!
    const { request } = host
    return new Promise((resolve) => {
      const timers = new Set<EventHandle>()
      const after = (delay: number, action: () => void): void => {
        const timer = host.sim.schedule(delay, () => (timers.delete(timer), action()))
        timers.add(timer)
      }
      // The code of another process may end the wait, so this one goes on in an event of its own.
      const end = (error?: SqlError): void => {
        for (const timer of timers) host.sim.cancel(timer)
        database.waiting.delete(sql!)
        this.stop = undefined
        host.sim.schedule(0, () => host.enter(request, () => (host.waits--, resolve(error))))
      }
      host.waits++
      database.waiting.set(sql!, { ...wait, wake: () => end() })
      this.stop = () => end(this.cancellation)
      if (this.cancellation !== undefined) return this.stop()
      if (wait.sleep !== undefined) after(wait.sleep, end)
      if (wait.lock === undefined) return
      const timeout = state.seconds('lock_timeout')
      if (timeout > 0) after(Math.max(0, timeout - waited), () => end(lockTimeout))
      after(state.seconds('deadlock_timeout') || 1, () => database.checkDeadlock(sql!) && end(deadlock))
    })
  }

  /**
   * Ends the run if the database cannot do something.
   * @param what the code does
   */
  private refusing<T>(what: string, action: () => T): T {
    try {
      return action()
    } catch (error) {
      const { hosts, service } = this.connection
      const why = (error as Error).message
      return hosts.host.refuse(
        `${what} to ${service.name}, which cannot simulate that: ${why}`,
        'See "Limits of sql" in docs/code/code-protocols.md',
        '',
      )
    }
  }

  /**
   * Sends the statement to the part as one job.
   * @returns undefined on success, else its failure or cancellation
   */
  private serve(
    { plain, isWrite }: Statement,
    values: Values,
    request: Job | undefined,
  ): Promise<SqlError | undefined> {
    const { hosts, service } = this.connection
    const whole = [plain, ...values].join('\0')
    const partCall = {
      text: plain.slice(0, 80),
      key: keyOf(whole),
      write: isWrite,
      size: Buffer.byteLength(whole),
      onBegun: (stop: () => void) => void (this.stop = stop),
    }
    return new Promise((resolve) => {
      const done = (outcome: Outcome): void => {
        this.job = this.stop = undefined
        if (outcome === undefined) return resolve(this.cancellation)
        const { reason, part } = outcome
        if (breaksConnection(reason)) return this.client.reset()
        resolve({ code: states[reason]!, message: `${reason} at ${part}` })
      }
      this.job = hosts.call(service, partCall, done, request)
    })
  }
}
