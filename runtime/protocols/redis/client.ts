import type { Database } from './database.ts'
import { encode, error, type Reply } from './resp.ts'
import type { Server } from './server.ts'

export interface Transaction {
  readonly commands: (() => Reply)[]
  /** One of its commands could not be queued. */
  isAborted: boolean
}

/** What the server knows of one connection. */
export class Client {
  readonly server: Server
  readonly id: number
  readonly subscriptions = { channels: new Set<string>(), patterns: new Set<string>() }
  db: Database
  isResp3 = false
  name: string | null = null
  /** Between MULTI and EXEC. */
  transaction: Transaction | undefined = undefined
  watched: (readonly [Database, string])[] = []
  /** A watched key has changed. */
  isDirty = false
  private readonly onPush: (text: string) => void

  /** @param onPush gets what the client has not asked for: the messages of its subscriptions */
  constructor(server: Server, onPush: (text: string) => void) {
    this.server = server
    this.id = ++server.connections
    this.db = server.database(0)
    this.onPush = onPush
  }

  get subscribed(): number {
    return this.subscriptions.channels.size + this.subscriptions.patterns.size
  }

  /** In RESP2, a connection with subscriptions is of no other use. */
  get onlyListens(): boolean {
    return !this.isResp3 && this.subscribed > 0
  }

  push(message: Reply): void {
    this.onPush(encode(message, this.isResp3))
  }

  /** The reply to a command that is not run at all. It spoils the open transaction. */
  turnAway(message: string): Reply {
    if (this.transaction !== undefined) this.transaction.isAborted = true
    return error(message)
  }

  unwatch(): void {
    for (const [db, key] of this.watched.splice(0)) db.watchers.remove(key, this)
    this.isDirty = false
  }

  /** Takes it off all lists of the server. */
  leave(): void {
    this.unwatch()
    for (const kind of ['channels', 'patterns'] as const) {
      for (const name of this.subscriptions[kind]) this.server.subscribers[kind].remove(name, this)
      this.subscriptions[kind].clear()
    }
  }
}
