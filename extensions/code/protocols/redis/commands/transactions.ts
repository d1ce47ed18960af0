import { type Commands, many, ofConnection, reads, reject } from '../command.ts'
import { error, nullArray, ok } from '../resp.ts'

/** The work of a transaction is that of its commands, each a job when it is queued. EXEC gives them effect, all at once. */
export const transactions: Commands = {
  multi: ofConnection(0, 0, (client) => {
    if (client.transaction !== undefined) reject('MULTI calls can not be nested')
    client.transaction = { commands: [], isAborted: false }
    return ok
  }),
  exec: ofConnection(0, 0, (client) => {
    const { commands, isAborted } = client.transaction ?? reject('EXEC without MULTI')
    // A key that has expired has changed, which shows only when somebody looks at it.
    for (const [db, key] of client.watched) db.entry(key)
    const { isDirty } = client
    client.transaction = undefined
    client.unwatch()
    if (isAborted) return error('EXECABORT Transaction discarded because of previous errors.')
    if (isDirty) return nullArray
    return commands.map((run) => run())
  }),
  discard: ofConnection(0, 0, (client) => {
    if (client.transaction === undefined) reject('DISCARD without MULTI')
    client.transaction = undefined
    client.unwatch()
    return ok
  }),
  watch: reads(1, many, (client, keys) => {
    const { db } = client
    if (client.transaction !== undefined) reject('WATCH inside MULTI is not allowed')
    for (const key of keys) {
      // If it has expired already, that is no change.
      db.entry(key)
      db.watchers.add(key, client)
      client.watched.push([db, key])
    }
    return ok
  }),
  unwatch: ofConnection(0, 0, (client) => (client.unwatch(), ok)),
}
