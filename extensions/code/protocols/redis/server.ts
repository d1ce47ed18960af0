import type { RandomStream } from '../../../../engine/index.ts'
import type { CodeBundle } from '../../bundle/bundle.ts'
import { Database, Listeners } from './database.ts'
import type { Interpreter } from './lua/interpreter.ts'
import { encode, error, type Reply } from './resp.ts'

interface Subscriber {
  push(message: Reply): void
}

/** What all connections to one part share. */
export class Server {
  /** By number; made when first selected. */
  readonly databases = new Map<number, Database>()
  /** Subscribers to channels, and to patterns of channels. */
  readonly subscribers = { channels: new Listeners<Subscriber>(), patterns: new Listeners<Subscriber>() }
  /** For the commands that choose at random, such as RANDOMKEY. */
  readonly random: RandomStream
  /** The scripts that are loaded, by their SHA-1. */
  readonly scripts = new Map<string, { readonly isReadOnly: boolean }>()
  /** Made for the first script. */
  interpreter: Interpreter | undefined = undefined
  /** The code of its clients, which may bring a Lua engine. */
  readonly bundles = new Set<CodeBundle>()
  /** How many clients have connected so far. */
  connections = 0
  private readonly now: () => number

  /** @param now ms since 1970 */
  constructor(now: () => number, random: RandomStream) {
    this.now = now
    this.random = random
  }

  database(index: number): Database {
    if (!this.databases.has(index)) this.databases.set(index, new Database(this.now))
    return this.databases.get(index)!
  }

  /** Deletes all keys, for FLUSHALL and at a crash. */
  clear(): void {
    for (const database of this.databases.values()) database.clear()
  }

  serveWaiters(): void {
    for (const database of this.databases.values()) database.serveWaiters()
  }
}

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
  /** The keys that it has given to WATCH, each with its database. */
  watched: (readonly [Database, string])[] = []
  /** A watched key has changed. */
  isDirty = false
  private readonly onPush: (text: string) => void

  /** @param onPush gets what the client has not asked for: the messages of its subscriptions */
  constructor(server: Server, onPush: (text: string) => void, id = ++server.connections) {
    this.server = server
    this.id = id
    this.db = server.database(0)
    this.onPush = onPush
  }

  /** Number of its subscriptions, to channels and to patterns. */
  get subscribed(): number {
    return this.subscriptions.channels.size + this.subscriptions.patterns.size
  }

  /** In RESP2, a connection with subscriptions is of no other use. */
  get isSubscriberOnly(): boolean {
    return !this.isResp3 && this.subscribed > 0
  }

  /** Sends the client a message of one of its subscriptions. */
  push(message: Reply): void {
    this.onPush(encode(message, this.isResp3))
  }

  /** The reply to a command that is not run at all. It spoils the open transaction. */
  refuse(message: string): Reply {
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
