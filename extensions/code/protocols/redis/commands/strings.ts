import { float, floatSum, inPairs, integer, long, longSum, options, span } from '../arguments.ts'
import { type Command, type Commands, many, reads, reject, syntaxError, writes } from '../command.ts'
import type { Database } from '../database.ts'
import { ok, type Reply } from '../resp.ts'

const expiries = ['ex', 'px', 'exat', 'pxat'] as const
const expiryOptions = { ex: 1, px: 1, exat: 1, pxat: 1 }
const setOptions = { ...expiryOptions, nx: 0, xx: 0, get: 0, keepttl: 0 }
/** Bytes: the longest string of V8, just below the 512 MB of Redis. */
const longest = 2 ** 29 - 24

/**
 * When options say that a key expires, ms since 1970; undefined if they do not.
 * @param name of the command
 * @param isSettled whether another option has decided it
 */
function expiryOf(
  db: Database,
  name: string,
  given: Partial<Record<(typeof expiries)[number], string[]>>,
  isSettled = false,
): number | undefined {
  const [option, other] = expiries.filter((one) => one in given)
  if (option === undefined) return undefined
  if (other !== undefined || isSettled) syntaxError()
  const ms = integer(given[option]![0]) * (option.startsWith('e') ? 1000 : 1)
  if (ms <= 0 || ms >= 2 ** 63) reject(`invalid expire time in '${name}' command`)
  return option.endsWith('at') ? ms : db.now() + ms
}

function put(db: Database, key: string, value: string, expiresAt = Infinity): Reply {
  db.put(key, { type: 'string', value, expiresAt })
  return ok
}

/** Gives a key another value and keeps its expiry. */
function update(db: Database, key: string, value: string): string {
  put(db, key, value, db.entry(key)?.expiresAt)
  return value
}

function increment(db: Database, key: string, step: bigint): bigint {
  const sum = longSum(long(db.get(key, 'string') ?? '0'), step)
  update(db, key, String(sum))
  return sum
}

const setFor = (name: string, unit: 'ex' | 'px'): Command =>
  writes(3, 3, ({ db }, [key, time, value]) => put(db, key, value, expiryOf(db, name, { [unit]: [time] })))

export const strings: Commands = {
  get: reads(1, 1, ({ db }, [key]) => db.get(key, 'string') ?? null),
  set: writes(2, many, ({ db }, [key, value, ...rest]) => {
    const given = options(rest, setOptions)
    if (given.nx && given.xx) syntaxError()
    const expiresAt = expiryOf(db, 'set', given, 'keepttl' in given)
    const before = given.get && (db.get(key, 'string') ?? null)
    const entry = db.entry(key)
    if (entry === undefined ? given.xx : given.nx) return before ?? null
    put(db, key, value, given.keepttl ? entry?.expiresAt : expiresAt)
    return before === undefined ? ok : before
  }),
  setnx: writes(2, 2, ({ db }, [key, value]) => (db.entry(key) ? 0 : (put(db, key, value), 1))),
  setex: setFor('setex', 'ex'),
  psetex: setFor('psetex', 'px'),
  getset: writes(2, 2, ({ db }, [key, value]) => {
    const before = db.get(key, 'string') ?? null
    put(db, key, value)
    return before
  }),
  getdel: writes(1, 1, ({ db }, [key]) => {
    const value = db.get(key, 'string') ?? null
    db.delete(key)
    return value
  }),
  getex: writes(1, many, ({ db }, [key, ...rest]) => {
    const given = options(rest, { ...expiryOptions, persist: 0 })
    if (Object.keys(given).length > 1) syntaxError()
    const value = db.get(key, 'string')
    if (value === undefined) return null
    const expiresAt = given.persist ? Infinity : expiryOf(db, 'getex', given)
    if (expiresAt !== undefined && expiresAt !== db.entry(key)!.expiresAt) put(db, key, value, expiresAt)
    return value
  }),
  mget: reads(1, many, ({ db }, keys) =>
    keys.map((key) => db.entry(key)?.value).map((value) => (typeof value === 'string' ? value : null)),
  ),
  mset: writes(2, many, ({ db }, words) => {
    for (const [key, value] of inPairs(words, 'mset')) put(db, key, value)
    return ok
  }),
  msetnx: writes(2, many, ({ db }, words) => {
    const all = inPairs(words, 'msetnx')
    if (all.some(([key]) => db.entry(key))) return 0
    for (const [key, value] of all) put(db, key, value)
    return 1
  }),
  incr: writes(1, 1, ({ db }, [key]) => increment(db, key, 1n)),
  decr: writes(1, 1, ({ db }, [key]) => increment(db, key, -1n)),
  incrby: writes(2, 2, ({ db }, [key, step]) => increment(db, key, long(step))),
  decrby: writes(2, 2, ({ db }, [key, step]) => increment(db, key, -long(step))),
  incrbyfloat: writes(2, 2, ({ db }, [key, step]) =>
    update(db, key, floatSum(float(db.get(key, 'string') ?? '0'), float(step))),
  ),
  append: writes(2, 2, ({ db }, [key, more]) => update(db, key, (db.get(key, 'string') ?? '') + more).length),
  strlen: reads(1, 1, ({ db }, [key]) => db.get(key, 'string')?.length ?? 0),
  getrange: reads(3, 3, ({ db }, [key, from, to]) => {
    const first = integer(from)
    const last = integer(to)
    const value = db.get(key, 'string') ?? ''
    // Unlike in a list, an end before the beginning stands for the first byte.
    return first < 0 && last < first ? '' : value.slice(...span(first, Math.max(last, -value.length), value.length))
  }),
  setrange: writes(3, 3, ({ db }, [key, offset, part]) => {
    const start = integer(offset)
    if (start < 0) reject('offset is out of range')
    const value = db.get(key, 'string') ?? ''
    if (part === '') return value.length
    if (start + part.length > longest) reject('string exceeds maximum allowed size (proto-max-bulk-len)')
    return update(db, key, value.slice(0, start).padEnd(start, '\0') + part + value.slice(start + part.length)).length
  }),
}
