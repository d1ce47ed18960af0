/**
 * A real PostgreSQL for the parts that have `sql`: PGlite, whose one session the connections take in turn
 * (docs/decisions/0008). engine.ts runs it, snapshot.ts fills it, and session.ts is one connection's use of it.
 *
 * When another connection needs the session, the open transaction is *parked* by PREPARE TRANSACTION, so that it keeps
 * its locks and hides its rows. It goes on in a new transaction, its next *slice*, and hooks (hooks.ts) make PostgreSQL
 * take the earlier slices for its own. A statement that would wait is undone, and repeated when the lock is released.
 *
 * Invariants: a statement that has ended never runs again. All slices of a transaction commit within one event. A
 * transaction that cannot be parked is *pinned*: all others wait for its end, and the run warns of that.
 * @module
 */
import { isDeepStrictEqual } from 'node:util'
import type { Simulation } from '../../../../../engine/index.ts'
import type { Remark } from '../../../../../models/framework/metrics/remarks.ts'
import { onRunEnd } from '../../../../../models/framework/metrics/run-end.ts'
import { sharedBy } from '../../../../../models/framework/systems/calls/seen.ts'
import { CodeError } from '../../../node/code-error.ts'
import type { SessionState } from '../state.ts'
import { message } from '../wire.ts'
import { Engine } from './engine.ts'
import { bytesOf, snapshotOf, type SqlSetting } from './snapshot.ts'
import { toDigits } from '../../../../../models/framework/values/numbers.ts'

/** A lock on a table, or an advisory lock. Those on rows are PostgreSQL's own. */
export interface Lock {
  readonly key: string
  readonly mode: number
}

/** What the database, the hooks and other connections know of a connection. */
export interface Session {
  readonly state: SessionState
  /** Why its open slice cannot be parked, to follow "a transaction". */
  readonly pin: string | undefined
  /** When it last ran a statement, s. */
  readonly activeAt: number
  /** The locks that outlast transactions. */
  sessionLocks: readonly Lock[]
  /** These, and those of its transaction. */
  readonly locks: readonly Lock[]
  /** From which it has drawn. */
  readonly sequences: Set<number>
  /** To which it listens. */
  readonly channels: ReadonlySet<string>
  readonly notify: (notification: Buffer) => void
  /** Ends the open slice, but keeps its rows and locks. */
  park(): void
}

/** A version of a row, and the mode in which a statement wants to lock it. */
export interface RowLock {
  /** Its object id. */
  readonly table: number
  readonly ctid: string
  readonly mode: number
}

/** Why a statement cannot run yet. */
export interface Wait {
  /** The lock; undefined for `pg_sleep`, and for a wait for a pinned transaction. */
  readonly lock?: string
  /** In which it asks for a `Lock`. */
  readonly mode?: number
  readonly row?: RowLock | undefined
  /** Whether `lock_timeout` counts on: all but the first in the queue of an unchanged row wait for one lock, that on its tuple. */
  readonly continues?: boolean
  /** Whether the holders only wait for the lock too, in front of it. */
  readonly isQueued?: boolean
  /** It is repeated when one of these releases something. */
  readonly holders: readonly Session[]
  /** The duration of `pg_sleep`, s. */
  readonly sleep?: number
}

/** The databases of a run, by the names of the parts that the code calls to reach them. */
export const databasesOf = (sim: Simulation): Map<string, Database> => sharedBy(sim, 'code.databases', () => new Map())

/** Gives a run its databases. They start in an event of their own, so call this before any code is scheduled to start. */
export function addDatabases(sim: Simulation, settings: Readonly<Record<string, SqlSetting>>): void {
  for (const [called, setting] of Object.entries(settings))
    databasesOf(sim).set(
      called,
      sharedBy(sim, `${setting.part}.sql`, () => new Database(sim, setting)),
    )
}

export const literal = (text: string): string => `E'${text.replaceAll(/['\\]/g, '\\$&')}'`

/** What the connections to one part share in one run. */
export class Database {
  readonly sim: Simulation
  readonly part: string
  engine!: Engine
  version = ''
  readonly sessions = new Set<Session>()
  /** Whose transaction is open in the engine. */
  owner: Session | undefined = undefined
  /** The session of each transaction id in a parked slice. */
  readonly parked = new Map<number, Session>()
  /** Who has last drawn from each sequence; under 0, from any. */
  readonly drawnBy = new Map<number, Session>()
  /** In the order in which they began to wait. */
  readonly waiting = new Map<Session, Wait & { readonly wake: () => void }>()
  /** Slices that are rolled back before the next statement. */
  readonly abandoned: string[] = []
  /** The statement that gave the engine its settings; undefined if they may have changed since. */
  applied: string | undefined = undefined
  /** What ALTER DATABASE and ALTER ROLE have set: the role or empty text, the name and the value. */
  private defaults: string[][] = []
  /** The latest wait for a row that has passed to a new holder, and the wait for that holder. */
  private handOver: { readonly from: Wait; readonly to: Wait } | undefined = undefined
  /** The first statement whose subquery was evaluated again after a wait for a row. */
  reread: string | undefined = undefined
  private name: string | undefined = undefined
  /** Statements since the warm-up that have waited for a pinned transaction, and why the first had to. */
  private heldUp = { count: 0, cause: '' }

  constructor(sim: Simulation, setting: SqlSetting) {
    this.sim = sim
    this.part = setting.part
    sim.schedule(0, () => {
      this.engine = new Engine(snapshotOf(setting), bytesOf(sim, `${this.part}.sql`))
      this.version = this.engine.run('SHOW server_version').texts[0]![0]!
    })
    sim.onWarmUpEnd(() => (this.heldUp.count = 0))
    onRunEnd(sim, { remarks: () => [...this.remarks(), ...this.remarksOnRaces()] })
  }

  /**
   * The database takes the name that its first client asks for.
   * @returns the default settings of the user
   * @throws for a second name
   */
  open(name: string, user: string): string[][] {
    if (this.name === undefined) {
      this.engine.run(`UPDATE pg_database SET datname = ${literal(name)} WHERE datname = current_database()`)
      this.readDefaults()
    }
    if ((this.name ??= name) !== name)
      throw new Error(`it has the database "${this.name}"; add a part of its own for "${name}"`)
    return this.defaults.filter(([role]) => role === '' || role === user).map((row) => row.slice(1))
  }

  readDefaults(): void {
    const columns = `coalesce(rolname, ''), split_part(one, '=', 1), substr(one, strpos(one, '=') + 1)`
    const from = 'pg_db_role_setting LEFT JOIN pg_roles ON oid = setrole, unnest(setconfig) one'
    this.defaults = this.engine.run(`SELECT ${columns} FROM ${from} ORDER BY setrole`).texts
  }

  /**
   * Frees the engine for a session.
   * @returns the wait, if another has pinned it
   */
  take(session: Session): Wait | undefined {
    const { owner } = this
    if (owner?.pin !== undefined) return owner === session ? undefined : { holders: [owner] }
    if (owner !== session || this.abandoned.length > 0) owner?.park()
    for (const name of this.abandoned.splice(0)) this.finish('ROLLBACK', name)
    return undefined
  }

  /** Ends a parked slice. No transaction may be open. */
  finish(command: 'COMMIT' | 'ROLLBACK', name: string): void {
    if (/role|session_auth/.test(this.applied ?? 'role')) this.apply(new Map())
    this.engine.run(`${command} PREPARED '${name}'`)
  }

  /** Gives the engine the settings of a connection. */
  apply(settings: ReadonlyMap<string, string>): void {
    const calls = [...settings].map(([name, value]) => `set_config(${literal(name)}, ${literal(value)}, false)`)
    const sql = `RESET SESSION AUTHORIZATION; RESET ROLE; RESET ALL; SELECT ${calls.join(', ')}`
    if (sql !== this.applied) this.engine.run(sql)
    this.applied = this.owner === undefined ? sql : undefined
  }

  /** Notes that a statement has to wait again, if that is for the same row. */
  noteHandOver(from: Wait, to: Wait): void {
    const { row } = from
    if (row === undefined || row.table !== to.row?.table || row.mode !== to.row.mode || this.owner !== undefined) return
    const latest = this.engine.send(message('Q', [`SELECT currtid2(${row.table}::regclass::text, '${row.ctid}')`]))
    if (latest.texts[0]?.[0] === to.row.ctid) this.handOver = { from, to }
  }

  /**
   * As in PostgreSQL, those who wait for a row follow it to its next holder. Once one of them has found that holder, the others
   * need not repeat their statements, so the cost of a release does not grow with the queue.
   * @returns the wait that follows one that has ended, if that is known
   */
  waitAfter({ lock, row }: Wait, session: Session): Wait | undefined {
    if (this.handOver === undefined) return undefined
    const { from, to } = this.handOver
    if (lock !== from.lock || !isDeepStrictEqual(row, from.row) || to.holders.includes(session)) return undefined
    return { ...to, continues: row!.ctid === to.row!.ctid }
  }

  /** Wakes those who wait for a session. */
  released(holder: Session): void {
    if (this.handOver?.to.holders.includes(holder)) this.handOver = undefined
    for (const { holders, wake } of this.waiting.values()) if (holders.includes(holder)) wake()
  }

  /**
   * The sessions for whose locks a session waits, directly or through other sessions.
   * @param inQueues whether a wait behind another in a queue counts
   */
  awaitedBy(session: Session, inQueues: boolean): Set<Session> {
    const holdersFor = (one: Session): readonly Session[] => {
      const wait = this.waiting.get(one)
      return wait?.lock === undefined || (wait.isQueued && !inQueues) ? [] : wait.holders
    }
    const reached = new Set(holdersFor(session))
    for (const one of reached) for (const holder of holdersFor(one)) reached.add(holder)
    return reached
  }

  /** Whether a session waits for a lock of its own. As in PostgreSQL, a cycle through a queue is ended by a change of its order. */
  checkDeadlock(session: Session): boolean {
    if (this.awaitedBy(session, false).has(session)) return true
    const reached = this.awaitedBy(session, true)
    if (reached.has(session)) for (const [one, wait] of this.waiting) if (wait.isQueued && reached.has(one)) wait.wake()
    return false
  }

  /** Counts a statement that waits where PostgreSQL might have gone on, or failed. */
  holdUp(cause: string): void {
    if (this.heldUp.count++ === 0) this.heldUp.cause = cause
  }

  private remarksOnRaces(): Remark[] {
    const { part, reread } = this
    if (reread === undefined) return []
    const text = `"${reread.slice(0, 120)}" has waited for a row in ${part}, and its subquery then sees the newest rows. In PostgreSQL it keeps the earlier ones, so a lost update, a duplicate key or a job that is taken twice may be missing here. Take new keys from a sequence; otherwise use FOR UPDATE in the subquery.`
    return [{ kind: 'code', subject: `${part} races`, text }]
  }

  private remarks(): Remark[] {
    const { part, owner, heldUp, sim } = this
    const rule = `${part} runs no other statement during a transaction`
    if (owner?.pin !== undefined && this.waiting.size > 0 && sim.now - owner.activeAt > sim.now / 4)
      throw new CodeError(
        `${rule} ${owner.pin}, and one has been idle since t=${toDigits(owner.activeAt, 4)} s while others wait. If it waits for a query on another connection, send that query within the transaction.`,
      )
    if (heldUp.count === 0) return []
    const text = `Unlike PostgreSQL, ${rule} ${heldUp.cause}. ${heldUp.count} statements have waited for that, so latencies can be too high, and serialization failures are missing.`
    return [{ kind: 'code', subject: part, text }]
  }
}
