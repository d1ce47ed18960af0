import { epoch } from '../../../node/clock.ts'
import type { Result } from '../results.ts'
import { lastName, type Statement } from '../sql.ts'
import type { Change, SessionState } from '../state.ts'
import { int32, message, type SqlError } from '../wire.ts'
import { Attempt } from './attempt.ts'
import type { Database, Lock, Session, Wait } from './database.ts'
import type { Engine } from './engine.ts'

/** What the connections would share by mistake, or what would show that there is only one session. */
const unsupported = new RegExp(
  [
    /^(PREPARE|EXECUTE|(COMMIT|ROLLBACK) PREPARED|(CREATE|DROP) DATABASE|ALTER SYSTEM|SET TRANSACTION SNAPSHOT)\b/,
    /\b((FROM|TO) STD(IN|OUT)|CURSOR WITH HOLD|AND CHAIN(?=[ ;]*$))\b/,
    /\b(CREATE( OR REPLACE| LOCAL| GLOBAL)?|(?<!INSERT )INTO) TEMP(ORARY)?\b(?!.* ON COMMIT DROP)/,
    /\b(TABLE|VIEW|SEQUENCE)( IF NOT EXISTS)? PG_TEMP\b(?!.* ON COMMIT DROP)/,
    /\bPG_(LOCKS|STAT_ACTIVITY|PREPARED_XACTS|BLOCKING_PIDS|BACKEND_PID|(CANCEL|TERMINATE)_BACKEND|LISTENING_CHANNELS)\b/,
  ]
    .map(({ source }) => source)
    .join('|'),
)
const isolations = ['READ UNCOMMITTED', 'READ COMMITTED', 'REPEATABLE READ', 'SERIALIZABLE']
/** The savepoint to which a statement is undone if it has to wait. */
const guard = 'meanwhile_statement'

/** One connection's use of the database. Its methods throw an `Error` for what cannot be simulated. */
export class SqlSession implements Session {
  readonly database: Database
  private readonly engine: Engine
  readonly state: SessionState
  sessionLocks: readonly Lock[] = []
  readonly sequences = new Set<number>()
  pin: string | undefined = undefined
  activeAt = 0
  readonly channels = new Set<string>()
  private readonly id: number
  readonly notify: (notification: Buffer) => void
  /** How each slice of the transaction begins, and the time of the first, ms. */
  private begin = { sql: 'BEGIN', at: 0 }
  /** Whether the open slice has run a statement that it must not lose. */
  private isUsed = false
  /** The open slice has no transaction id below this. */
  private firstXid = 0

  /** @param id its process id, as clients know it */
  constructor(database: Database, state: SessionState, id: number, notify: (notification: Buffer) => void) {
    this.database = database
    this.engine = database.engine
    this.state = state
    this.id = id
    this.notify = notify
    database.sessions.add(this)
  }

  get locks(): Lock[] {
    return [...this.sessionLocks, ...this.state.changes.filter((one) => one.kind === 'lock')]
  }

  private get isOpen(): boolean {
    return this.database.owner === this
  }

  /**
   * Runs a statement now, unless it has to wait. After an error, call `rollBack`.
   * @param bytes its messages
   * @param slept the time that it has spent in `pg_sleep`, s
   * @param ended its last wait
   */
  execute(statement: Statement, bytes: Buffer, slept: number, ended: Wait | undefined): Result | SqlError | Wait {
    const { database, engine, state } = this
    const { command, words } = statement
    this.check(words)
    const turn = database.take(this)
    if (turn !== undefined) return (database.holdUp(database.owner!.pin!), turn)
    this.activeAt = database.sim.now
    engine.now = epoch + 1000 * (this.activeAt - slept)
    if (state.status !== 'I' && /^(COMMIT|ROLLBACK|SAVEPOINT|RELEASE)$/.test(command)) return this.control(statement)
    if (command === 'LISTEN' || command === 'UNLISTEN') {
      state.changes.push({ kind: command === 'LISTEN' ? 'listen' : 'unlisten', channel: lastName(statement) })
      return state.status === 'I' ? (this.publish(), { tag: command }) : { tag: command }
    }
    const next = ended && database.waitAfter(ended, this)
    if (next !== undefined) return this.checked(next, statement)
    if (!this.isOpen) this.resume()
    const result = this.attempt(statement, bytes, slept)
    if (ended !== undefined && 'holders' in result) database.noteHandOver(ended, result)
    if (!('tag' in result)) return result
    if (state.status === 'I' && command === 'BEGIN') {
      state.status = 'T'
      database.owner = this
      this.begin.at = engine.now
    }
    if (state.status === 'I') this.publish()
    else if (command === 'BEGIN' || command === 'SET') {
      const access = engine.memory.HEAPU8[engine.c['XactReadOnly']!.value] ? 'READ ONLY' : 'READ WRITE'
      this.begin.sql = `BEGIN ISOLATION LEVEL ${isolations[this.isolation]} ${access}`
    }
    return result
  }

  private get isolation(): number {
    return this.engine.word(this.engine.c['XactIsoLevel']!.value)
  }

  private get nextXid(): number {
    return Number(this.engine.c['ReadNextFullTransactionId']!())
  }

  private check(words: string): void {
    const { database, sequences } = this
    const found = unsupported.exec(words)?.[0]
    if (found !== undefined) throw new Error(`its connections share one session, which rules out ${found}`)
    const timeout = ['transaction_timeout', 'idle_session_timeout'].find((name) => this.state.seconds(name) > 0)
    if (timeout !== undefined) throw new Error(`it has no ${timeout}`)
    if (/\b(CURRVAL|LASTVAL) ?\(/.test(words) && [0, ...sequences].some((key) => database.drawnBy.get(key) !== this))
      throw new Error('currval and lastval could give the value of another connection; use RETURNING')
    if (/\b(TXID_CURRENT|PG_CURRENT_XACT_ID)/.test(words) && this.state.changes.some(({ kind }) => kind === 'slice'))
      throw new Error('a transaction that overlaps with others has several ids')
  }

  /** Gives the engine the settings of this connection, and opens the next slice of its transaction. */
  private resume(): void {
    const { database, engine, state } = this
    database.apply(state.settings)
    this.firstXid = this.nextXid
    if (state.status === 'I') return
    const { now } = engine
    engine.now = this.begin.at
    engine.run(this.begin.sql)
    engine.now = now
    engine.c['GetCurrentCommandId']!(1)
    engine.c['CommandCounterIncrement']!()
    database.owner = this
  }

  private attempt(statement: Statement, bytes: Buffer, slept: number): Result | SqlError | Wait {
    const { database, engine, state, sessionLocks } = this
    const { command, words } = statement
    const isSetting = /^(BEGIN|SET|RESET|SHOW)$/.test(command) && !words.startsWith('SET CONSTRAINTS')
    const isGuarded = this.isUsed && !isSetting
    const before = state.changes.length
    const attempt = new Attempt(database, this, slept)
    if (isGuarded) engine.run(`SAVEPOINT ${guard}`)
    engine.hooks = attempt
    const reply = engine.send(bytes)
    engine.hooks = undefined
    const { wait } = attempt
    if (reply.error !== undefined) {
      state.changes.length = before
      if (isGuarded) engine.run(`ROLLBACK TO ${guard}; RELEASE ${guard}`)
      else if (wait !== undefined) this.end('ROLLBACK')
      if (wait !== undefined) this.sessionLocks = sessionLocks
      if (wait?.sleep !== undefined && attempt.hasLocked)
        throw new Error(
          'a statement holds no locks during pg_sleep; sleep in a statement of its own, within the transaction',
        )
      return wait === undefined ? reply.error : this.checked(wait, statement)
    }
    if (isGuarded) engine.run(`RELEASE ${guard}`)
    if (/^DISCARD ALL|\bPG_ADVISORY_UNLOCK_ALL\b/.test(words)) this.sessionLocks = []
    if (words.startsWith('DISCARD ALL')) this.channels.clear()
    if (this.sessionLocks !== sessionLocks) database.released(this)
    if (/^ALTER (DATABASE|ROLE|USER)/.test(words)) database.readDefaults()
    state.noteReset(statement)
    if (command === 'RESET' || command === 'DISCARD') database.applied = undefined
    if (!this.isOpen) return reply
    // PostgreSQL resets a setting to the value of the server, and not to that with which the connection began.
    if (state.changes.slice(before).some((one) => one.kind === 'set' && one.value === undefined))
      database.apply(state.settings)
    if (isSetting) return reply
    this.isUsed = true
    if (this.isolation > 1) this.pin ??= `at ${isolations[this.isolation]}`
    if (attempt.locksTable || /^(DECLARE|SET)$/.test(command))
      this.pin ??= `that has run "${statement.plain.slice(0, 60)}"`
    return reply
  }

  private checked(wait: Wait, { words, plain }: Statement): Wait {
    if (this.state.status === 'I' && (/^CALL|\bINDEX CONCURRENTLY\b/.test(words) || /^do\b.*\bcommit\b/i.test(plain)))
      throw new Error('a statement that can commit in steps cannot wait')
    if (wait.lock === undefined) return wait
    if (this.pin !== undefined)
      throw new Error(`a transaction ${this.pin} runs alone, and so cannot wait for a lock of another`)
    if (wait.holders.length === 0)
      throw new Error('a transaction that overlaps with others cannot alter or lock a table that it has written to')
    // A wait for a unique key has no row, only the lock of a transaction (type 5). A lock in the subquery does not cover a new key.
    const mayRace =
      wait.row === undefined ? wait.lock.startsWith('5 ') : !/\bFOR ((NO KEY )?UPDATE|SHARE)\b[^(]*\)/.test(words)
    if (mayRace && /\( ?SELECT\b/.test(words)) this.database.reread ??= plain
    const level = this.state.status === 'I' ? this.state.settings.get('default_transaction_isolation') : this.begin.sql
    const strict = /REPEATABLE READ|SERIALIZABLE/i.exec(level ?? '')
    if (strict !== null) this.database.holdUp(`at ${strict[0].toUpperCase()}`)
    return wait
  }

  /** COMMIT, ROLLBACK and savepoints. Unless the transaction is pinned, a savepoint lies between two slices. */
  private control(statement: Statement): Result | SqlError {
    const { engine, state } = this
    const { command, words } = statement
    const name = lastName(statement)
    const tag = { tag: command }
    if (command === 'SAVEPOINT') {
      const isReal = this.pin !== undefined
      if (isReal) engine.run(`SAVEPOINT s${state.changes.length}`)
      else if (this.isOpen) this.park()
      return (state.changes.push({ kind: 'savepoint', name, isReal }), tag)
    }
    if (command === 'COMMIT' && state.status === 'T') return this.commit() ?? tag
    if (command !== 'RELEASE' && !/ TO /.test(words)) return (this.rollBack(-1), this.publish(), { tag: 'ROLLBACK' })
    const index = state.savepoint(name)
    if (index < 0) return { code: '3B001', message: `savepoint "${name}" does not exist` }
    if (command === 'RELEASE') state.release(index)
    else this.rollBack(index)
    state.status = 'T'
    return tag
  }

  park(): void {
    const { database, engine, state } = this
    const xids = Array.from({ length: this.nextXid - this.firstXid }, (_, i) => this.firstXid + i).filter((xid) =>
      engine.c['TransactionIdIsCurrentTransactionId']!(xid),
    )
    if (xids.length === 0) return void this.end('COMMIT')
    const error = this.end(`PREPARE TRANSACTION '${xids[0]}'`)
    if (error?.code === '53200')
      throw new Error('its open transactions have over 2000 statements between those of others')
    if (error !== undefined)
      throw new Error(
        `deferred constraints are checked as soon as transactions overlap, and one fails: ${error.message}`,
      )
    state.changes.push({ kind: 'slice', name: String(xids[0]), xids })
    for (const one of xids) database.parked.set(one, this)
  }

  /** Ends the open slice, if there is one. Deferred triggers run now. */
  private end(sql: string): SqlError | undefined {
    const { database, engine } = this
    if (!this.isOpen) return undefined
    const attempt = (engine.hooks = new Attempt(database, this, 0))
    const { error } = engine.send(message('Q', [sql]))
    engine.hooks = database.owner = this.pin = undefined
    this.isUsed = false
    if (attempt.wait !== undefined) throw new Error('a deferred constraint cannot wait for a lock')
    return error
  }

  private commit(): SqlError | undefined {
    const error = this.end('COMMIT')
    if (error !== undefined) this.rollBack(-1)
    this.publish()
    return error
  }

  /** Commits the parked slices, and whatever else the transaction has changed. */
  private publish(): void {
    const { database, channels } = this
    const changes = this.state.commit()
    const sent = new Set<string>()
    for (const one of changes) {
      if (one.kind === 'slice') database.finish('COMMIT', one.name)
      else if (one.kind === 'listen') channels.add(one.channel)
      else if (one.kind === 'unlisten' && one.channel === '*') channels.clear()
      else if (one.kind === 'unlisten') channels.delete(one.channel)
      else if (one.kind === 'notify') sent.add(`${one.channel}\0${one.payload}`)
    }
    for (const fields of [...sent].map((one) => one.split('\0')))
      for (const other of database.sessions)
        if (other.channels.has(fields[0]!)) other.notify(message('A', [int32(this.id), ...fields]))
    this.release(changes)
  }

  /**
   * Undoes what has followed a savepoint.
   * @param index its position among the changes; -1 for the whole transaction
   */
  rollBack(index: number): void {
    const { database, state } = this
    const savepoint = state.changes[index]
    const undone = state.changes.splice(index + 1)
    if (savepoint?.kind !== 'savepoint' || !savepoint.isReal) this.end('ROLLBACK')
    else this.engine.run(`ROLLBACK TO s${index}`)
    for (const one of undone) if (one.kind === 'slice') database.abandoned.push(one.name)
    this.release(undone)
  }

  private release(changes: readonly Change[]): void {
    for (const one of changes) if (one.kind === 'slice') for (const xid of one.xids) this.database.parked.delete(xid)
    this.database.released(this)
  }

  /** The connection has ended. */
  close(): void {
    this.database.sessions.delete(this)
    this.rollBack(-1)
  }
}
