import { glob, integer, options } from '../arguments.ts'
import { type Command, type Commands, many, reads, reject, syntaxError, writes } from '../command.ts'
import type { Database } from '../database.ts'
import { ok, type Reply, status } from '../resp.ts'

/**
 * EXPIRE and its variants.
 * @param unit of its time, in ms
 * @param isDate whether that counts from 1970, not from now
 */
function expire(name: string, unit: number, isDate: boolean): Command {
  return writes(2, many, ({ db }, [key, time, ...rest]) => {
    const unknown = rest.find((word) => !/^(nx|xx|gt|lt)$/i.test(word))
    if (unknown !== undefined) reject(`Unsupported option ${unknown}`)
    const { nx, xx, gt, lt } = options(rest, { nx: 0, xx: 0, gt: 0, lt: 0 })
    if (nx && (xx || gt || lt)) reject('NX and XX, GT or LT options at the same time are not compatible')
    if (gt && lt) reject('GT and LT options at the same time are not compatible')
    const at = integer(time) * unit + (isDate ? 0 : db.now())
    if (Math.abs(at) >= 2 ** 63) reject(`invalid expire time in '${name}' command`)
    const entry = db.entry(key)
    if (entry === undefined || (entry.expiresAt === Infinity ? xx : nx)) return 0
    if ((gt && at <= entry.expiresAt) || (lt && at >= entry.expiresAt)) return 0
    entry.expiresAt = at
    return db.counted(key, 1)
  })
}

/** TTL and its variants. As in Redis, the reply is -2 for a missing key, and -1 for one that never expires. */
function expiry(unit: number, isDate: boolean): Command {
  return reads(1, 1, ({ db }, [key]) => {
    const at = db.entry(key)?.expiresAt
    if (at === undefined) return -2
    return at === Infinity ? -1 : Math.round(Math.max(1, isDate ? Math.floor(at) : at - db.now()) / unit)
  })
}

/** @returns whether it has renamed the key */
function rename(db: Database, from: string, to: string, overwrites: boolean): boolean {
  const entry = db.entry(from) ?? reject('no such key')
  if (from === to || (!overwrites && db.entry(to))) return false
  db.delete(from)
  db.put(to, entry)
  return true
}

/**
 * SCAN and its relatives. COUNT is only a hint, and they return all in one step.
 * @param words the cursor and the options
 * @param items each begins with the name that MATCH looks at; called with the TYPE, if one is given
 */
export function scan([cursor, ...rest]: readonly string[], items: (type?: string) => readonly Reply[][]): Reply {
  if (!/^\d+$/.test(cursor!)) reject('invalid cursor')
  const { match, count, type } = options(rest, { match: 1, count: 1, type: 1 })
  if (count && integer(count[0]) < 1) syntaxError()
  const pattern = glob(match?.[0] ?? '*')
  const found = items(type?.[0]!.toLowerCase()).filter(([name]) => pattern.test(name as string))
  return ['0', found.flat()]
}

const remove = writes(1, many, ({ db }, names) => names.filter((key) => db.delete(key)).length)
const exists = reads(1, many, ({ db }, names) => names.filter((key) => db.entry(key)).length)

export const keys: Commands = {
  del: remove,
  unlink: remove,
  exists,
  touch: exists,
  type: reads(1, 1, ({ db }, [key]) => status(db.entry(key)?.type ?? 'none')),
  expire: expire('expire', 1000, false),
  pexpire: expire('pexpire', 1, false),
  expireat: expire('expireat', 1000, true),
  pexpireat: expire('pexpireat', 1, true),
  ttl: expiry(1000, false),
  pttl: expiry(1, false),
  expiretime: expiry(1000, true),
  pexpiretime: expiry(1, true),
  persist: writes(1, 1, ({ db }, [key]) => {
    const entry = db.entry(key)
    if (entry === undefined || entry.expiresAt === Infinity) return 0
    entry.expiresAt = Infinity
    return db.counted(key, 1)
  }),
  rename: writes(2, 2, ({ db }, [from, to]) => (rename(db, from, to, true), ok)),
  renamenx: writes(2, 2, ({ db }, [from, to]) => Number(rename(db, from, to, false))),
  keys: reads(1, 1, ({ db }, [text]) => {
    const pattern = glob(text)
    return db.keys().filter((key) => pattern.test(key))
  }),
  scan: reads(1, many, ({ db }, words) =>
    scan(words, (type) => db.keys().flatMap((key) => (!type || db.entry(key)!.type === type ? [[key]] : []))),
  ),
  randomkey: reads(0, 0, ({ db, server }) => {
    const all = db.keys()
    return all[Math.floor(server.random.uniform01() * all.length)] ?? null
  }),
  dbsize: reads(0, 0, ({ db }) => db.keys().length),
  flushdb: writes(0, 1, ({ db }) => (db.clear(), ok)),
  flushall: writes(0, 1, ({ server }) => (server.clear(), ok)),
}
