import type { Database, Lock, RowLock, Session, Wait } from './database.ts'
import type { Engine } from './engine.ts'
import type { Hooks } from './hooks.ts'

/** @source PostgreSQL 19: locktag.h, lockdefs.h, transam.h, guc.h, wait_classes.h, latch.h and htup_details.h */
const lockTypes = { relation: 0, tuple: 4, transaction: 5, advisory: 10 }
const lockModes = { accessShare: 1, rowExclusive: 3, share: 5 }
/** For each mode, from ACCESS SHARE to ACCESS EXCLUSIVE, those with which it conflicts. */
const conflicting = ['', '8', '78', '5678', '45678', '34678', '345678', '2345678', '12345678']
const firstUserOid = 16_384
const guc = { fromSession: 13, local: 1, forOneCall: 2 }
const waitClasses = { lock: 3, timeout: 9 }
const timedOut = 8
const xmaxIsMulti = 0x1000

/** One try at a statement: the hooks that PostgreSQL calls while it runs, and what they have found. */
export class Attempt implements Hooks {
  /** Set if it was interrupted, because it has to wait. */
  wait: Wait | undefined = undefined
  /** Whether it has changed the catalogue, or taken a lock on a table for which a later slice would wait. */
  locksTable = false
  /** Whether it has taken a lock for which a writer would wait. */
  hasLocked = false
  private readonly database: Database
  private readonly engine: Engine
  private readonly session: Session
  private slept: number
  private lastLock = { type: 0, id: 0 }
  /** PostgreSQL holds a lock on a tuple only while it is about to wait for that row. */
  private row: RowLock | undefined = undefined

  /** @param slept the time that earlier attempts have spent in `pg_sleep`, s */
  constructor(database: Database, session: Session, slept: number) {
    this.database = database
    this.engine = database.engine
    this.session = session
    this.slept = slept
  }

  TransactionIdIsCurrentTransactionId(xid: number): number | void {
    if (this.database.parked.get(xid) === this.session) return 1
  }

  /** Whatever an earlier slice has done to a row, it did as command 0; this slice counts from 1. */
  HeapTupleHeaderGetCmin(tuple: number): number | void {
    if (this.TransactionIdIsCurrentTransactionId(this.engine.word(tuple))) return 0
  }

  HeapTupleHeaderGetCmax(tuple: number): number | void {
    const { engine } = this
    const isMulti = engine.word(tuple + 20) & xmaxIsMulti
    const xmax = isMulti ? engine.c['HeapTupleGetUpdateXid']!(tuple) : engine.word(tuple + 4)
    if (this.TransactionIdIsCurrentTransactionId(xmax)) return 0
  }

  /** Advisory locks are kept here, and so are those on tables: a slice that has only read is not parked. */
  LockAcquireExtended(tag: number, mode: number, isOfSession: number, isTry: number): number | void {
    const { session, engine } = this
    const type = engine.memory.HEAPU8[tag + 14]!
    // A transaction may lock its own id on the way to another lock.
    if (type !== lockTypes.transaction || mode === lockModes.share) this.lastLock = { type, id: engine.word(tag) }
    if (type === lockTypes.tuple)
      this.row = {
        table: engine.word(tag + 4),
        ctid: `(${engine.word(tag + 8)},${engine.word(tag + 12) & 0xffff})`,
        mode,
      }
    const isOfUser = engine.word(tag + 4) >= firstUserOid
    if (type === lockTypes.relation) this.locksTable ||= mode > lockModes.rowExclusive - Number(!isOfUser)
    const isAdvisory = type === lockTypes.advisory
    if (!isAdvisory && (type !== lockTypes.relation || !isOfUser)) return undefined
    const key = this.keyOf(tag)
    const isHeld = session.locks.some((held) => held.key === key && held.mode === mode)
    const wait = isHeld ? undefined : this.waitFor({ key, mode })
    if (wait !== undefined) return isTry ? 0 : this.interrupt(wait)
    this.hasLocked ||= mode > lockModes.accessShare
    if (isAdvisory && isOfSession) session.sessionLocks = [...session.sessionLocks, { key, mode }]
    else if (isAdvisory || !isHeld) session.state.changes.push({ kind: 'lock', key, mode })
    return isAdvisory ? 1 : undefined
  }

  /** A lock waits for those who hold it in a conflicting mode, and then for those in its queue, unless they wait for this session. */
  private waitFor({ key, mode }: Lock): Wait | undefined {
    const { session, database } = this
    const conflicts = (other: Lock): boolean => other.key === key && conflicting[mode]!.includes(String(other.mode))
    // Whoever holds a table against a reader or a writer is pinned, so that this statement would not run.
    const others = mode > lockModes.rowExclusive ? [...database.sessions] : []
    const holders = others.filter((other) => other !== session && other.locks.some(conflicts))
    if (holders.length > 0) return { lock: key, mode, holders }
    for (const [other, wait] of database.waiting)
      if (conflicts({ key: wait.lock ?? '', mode: wait.mode ?? 0 }) && !database.awaitedBy(other, true).has(session))
        holders.push(other)
    return holders.length > 0 ? { lock: key, mode, holders, isQueued: true } : undefined
  }

  LockRelease(tag: number, mode: number): number | void {
    const { session } = this
    const type = this.engine.memory.HEAPU8[tag + 14]
    if (type === lockTypes.tuple) this.row = undefined
    if (type !== lockTypes.advisory) return undefined
    const index = session.sessionLocks.findIndex((held) => held.key === this.keyOf(tag) && held.mode === mode)
    if (index >= 0) session.sessionLocks = session.sessionLocks.toSpliced(index, 1)
    return Number(index >= 0)
  }

  WaitLatch(milliseconds: number, event: number): number | void {
    const { engine, database } = this
    if (event >>> 24 === waitClasses.timeout) {
      this.slept -= milliseconds / 1000
      if (this.slept < -1e-9) this.interrupt({ holders: [], sleep: -this.slept })
      engine.now += milliseconds
      return timedOut
    }
    // A wait for a row is one for the transaction that has locked it. Any parked slice may hold another kind of lock.
    const { type, id } = this.lastLock
    const holders = type === lockTypes.transaction ? [database.parked.get(id) ?? []].flat() : database.parked.values()
    const others = [...new Set(holders)].filter((holder) => holder !== this.session)
    this.interrupt({ lock: `${type} ${id}`, row: this.row, holders: event >>> 24 === waitClasses.lock ? others : [] })
  }

  set_config_with_handle(nameAt: number, valueAt: number, source: number, action: number): void {
    if (source !== guc.fromSession || action === guc.forOneCall) return
    const { engine, database, session } = this
    const name = engine.memory.UTF8ToString(nameAt).toLowerCase()
    const value = valueAt === 0 ? undefined : engine.memory.UTF8ToString(valueAt)
    if (/^(transaction_(isolation|read_only|deferrable)|seed)$/.test(name)) return
    session.state.changes.push({ kind: 'set', name, value, isLocal: action === guc.local })
    database.applied = undefined
  }

  /** A transaction that has notified could not be parked. */
  Async_Notify(channelAt: number, payloadAt: number): number | void {
    const { engine, session } = this
    const channel = engine.memory.UTF8ToString(channelAt)
    const payload = engine.memory.UTF8ToString(payloadAt)
    // PostgreSQL has the errors for these.
    if (channel === '' || Buffer.byteLength(channel) > 63 || Buffer.byteLength(payload) >= 8000) return undefined
    session.state.changes.push({ kind: 'notify', channel, payload })
    return 0
  }

  nextval_internal(sequence: number): void {
    const { session } = this
    for (const key of [0, sequence]) this.database.drawnBy.set(key, session)
    session.sequences.add(sequence)
  }

  private keyOf(tag: number): string {
    return [4, 8, 12].map((offset) => this.engine.word(tag + offset)).join(' ')
  }

  private interrupt(wait: Wait): void {
    this.wait = wait
    this.engine.interrupt()
  }
}
