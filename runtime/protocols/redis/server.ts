import type { RandomStream } from '../../../engine/index.ts'
import { Database, Listeners } from './database.ts'
import type { Reply } from './resp.ts'

interface Subscriber {
  push(message: Reply): void
}

/** What all connections to one part share. */
export class Server {
  /** By number; made when first selected. */
  readonly databases = new Map<number, Database>()
  /** Subscribers to channels, and to patterns of channels. */
  readonly subscribers = { channels: new Listeners<Subscriber>(), patterns: new Listeners<Subscriber>() }
  readonly random: RandomStream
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

  clear(): void {
    for (const database of this.databases.values()) database.clear()
  }

  serveWaiters(): void {
    for (const database of this.databases.values()) database.serveWaiters()
  }
}
