import { Resource, type Simulation } from '../../../engine/index.ts'
import { type Settings, oneWay, serverTerm } from './parameters.ts'

/** A write at the server: its client, arrival time, completion callback and number of outstanding approvals. */
interface Write {
  readonly client: number
  readonly arrivedAt: number
  readonly flushed: (waited: number) => void
  missing: number
}

/** What the server tells its clients. */
export interface CopyHolders {
  /** The file is about to change: the copy must not be used any more. */
  drop(client: number): void
  /** The write of a client is done, and has made this version. */
  wrote(client: number, version: number): void
}

/** The file server: grants leases, gets their holders' approval before a write, and serves requests in order. */
export function makeServer(sim: Simulation, p: Settings, clients: CopyHolders) {
  const seen = {
    /** False during an outage. */
    up: true,
    /** Messages about consistency, in either direction: validations, fetches, requests for approval and answers. */
    consistency: sim.counter('consistency messages'),
    /** The consistency messages that are read requests or their replies. */
    extensions: sim.counter('extension messages'),
    /** Leases (promises to tell a client before its file changes) and callbacks (leases without expiry) in force. */
    records: sim.timeWeighted('records'),
    /** Number of the last write, by file. */
    versions: new Int32Array(p.clients / p.sharing),
  }
  const processor = new Resource(sim, { name: 'processor', capacity: 1 })
  /** When the last lease granted before a crash has expired. */
  let safeAt = 0
  const term = serverTerm(p)
  const delay = oneWay(p)
  /** Whether the server grants leases or callbacks, and so must ask their holders before a write. */
  const asks = term > 0
  const silence = sim.stream('silent holders')
  /** Expiry of each client's lease, s; 0: none. */
  const until = new Float64Array(p.clients)
  /** The handle of the event that ends each client's lease. */
  const expiry = Array.from({ length: p.clients }, () => 0)
  /** Pending writes per file: no lease is granted while there are any. */
  const waiting = new Int32Array(p.clients / p.sharing)

  /** Runs `done` when the server has worked for `seconds`, after all that came before. */
  function work(seconds: number, done: () => void): void {
    if (seconds === 0) return done()
    processor.request((turn) =>
      sim.schedule(seconds, () => {
        turn.release()
        done()
      }),
    )
  }

  /** A request to read or to validate a copy. `answer` takes the version, and whether a lease is granted with it. */
  function read(client: number, answer: (version: number, promised: boolean) => void): void {
    seen.consistency.increment(2)
    seen.extensions.increment(2)
    work(p.serverTime, () => {
      const file = fileOf(client)
      const blocked = waiting[file]! > 0 && p.onWrite === 'invalidate'
      const promised = asks && !blocked
      if (promised) grant(client)
      const version = seen.versions[file]!
      sim.schedule(delay, () => answer(version, promised))
    })
  }

  /** A write has arrived; `flushed` runs when it is done, with the time that it waited for others. */
  function write(client: number, flushed: (waited: number) => void): void {
    work(p.serverTime, () => {
      const file = fileOf(client)
      // `missing` starts at 1 for the server's own approval, given below.
      const write: Write = { client, arrivedAt: sim.now, flushed, missing: 1 }
      waiting[file]!++
      if (asks && p.sharing > 1) askOthers(file, write)
      // After a crash the lease holders are unknown, so the longest lease is waited out.
      if (safeAt > sim.now) sim.scheduleAt(safeAt, () => approved(file, write))
      else approved(file, write)
    })
  }

  /** Loses all state; with leases, writes wait until the longest lease has expired. */
  function crash(): void {
    seen.up = false
    const longest = until.reduce((last, end) => Math.max(last, end), 0)
    for (let client = 0; client < until.length; client++) forget(client)
    if (p.protocol === 'lease' && longest > sim.now) safeAt = sim.now + p.outage + (p.term === Infinity ? 0 : p.term)
    sim.schedule(p.outage, () => (seen.up = true))
  }

  function fileOf(client: number): number {
    return Math.floor(client / p.sharing)
  }

  function grant(client: number): void {
    const limited = term < Infinity
    if (until[client]! === 0) seen.records.add(1)
    else if (limited) sim.cancel(expiry[client]!)
    until[client] = sim.now + term
    if (limited) expiry[client] = sim.schedule(term, () => forget(client))
  }

  function forget(client: number): void {
    if (until[client]! === 0) return
    if (term < Infinity) sim.cancel(expiry[client]!)
    until[client] = 0
    seen.records.add(-1)
  }

  function askOthers(file: number, write: Write): void {
    const { sharing, onWrite, approvals } = p
    let asked = 0
    for (let other = file * sharing; other < (file + 1) * sharing; other++) {
      if (other === write.client || (onWrite === 'invalidate' && until[other]! === 0)) continue
      asked++
      ask(other, file, write)
    }
    // The writer has approved by writing; the others answer one by one.
    seen.consistency.increment(asked === 0 ? 0 : approvals === 'multicast' ? 1 + asked : 2 * asked)
  }

  function ask(holder: number, file: number, write: Write): void {
    write.missing++
    const end = until[holder]!
    if (p.silentHolders > 0 && end < Infinity && silence.bernoulli(p.silentHolders)) {
      sim.scheduleAt(Math.max(sim.now, end), () => approved(file, write))
      return
    }
    sim.schedule(delay, () => {
      if (p.onWrite === 'invalidate') clients.drop(holder)
      sim.schedule(delay, () => {
        if (p.onWrite === 'invalidate') forget(holder)
        approved(file, write)
      })
    })
  }

  function approved(file: number, write: Write): void {
    if (--write.missing > 0) return
    waiting[file]!--
    seen.versions[file]!++
    clients.wrote(write.client, seen.versions[file]!)
    write.flushed(sim.now - write.arrivedAt)
  }

  return Object.assign(seen, { processor, work, read, write, crash })
}

export type Server = ReturnType<typeof makeServer>
