import { atLeast, howMany, integer, keyword, options, span, timeout } from '../arguments.ts'
import { Blocked, type Command, type Commands, many, reads, reject, syntaxError, writes } from '../command.ts'
import type { Database } from '../database.ts'
import { nullArray, ok, type Reply } from '../resp.ts'

type End = 'left' | 'right'
const endOf = (word: string | undefined): End => keyword(word, 'left', 'right')

/** @returns the new length */
function push(db: Database, key: string, end: End, values: readonly string[]): number {
  const list = db.open(key, 'list')
  for (const value of values) list[end === 'left' ? 'unshift' : 'push'](value)
  db.changed(key)
  return list.length
}

/** @returns undefined if there is no such list */
function pop(db: Database, key: string, end: End, count = 1): string[] | undefined {
  const list = db.get(key, 'list')
  if (list === undefined) return undefined
  const taken = Array.from({ length: Math.min(count, list.length) }, () => list[end === 'left' ? 'shift' : 'pop']()!)
  db.counted(key, taken.length)
  return taken
}

function move(db: Database, source: string, target: string, from: End, to: End): string | undefined {
  const value = db.get(source, 'list')?.at(from === 'left' ? 0 : -1)
  if (value === undefined) return undefined
  // In this order, a list that is its own target is never empty, and keeps its expiry.
  push(db, target, to, [value])
  pop(db, source, from)
  return value
}

function moveOrBlock(db: Database, source: string, target: string, from: End, to: End, time: string): Reply | Blocked {
  const seconds = timeout(time)
  return move(db, source, target, from, to) ?? new Blocked([source], 'list', seconds, null)
}

/**
 * LMPOP.
 * @param time of BLMPOP
 */
function popFromAny(db: Database, [number, ...rest]: readonly string[], time?: string): Reply | Blocked {
  const keys = rest.splice(0, atLeast(1, number, 'numkeys should be greater than 0'))
  const end = endOf(rest.shift())
  const count = atLeast(1, options(rest, { count: 1 }).count?.[0] ?? '1', 'count should be greater than 0')
  const otherwise = time === undefined ? nullArray : new Blocked(keys, 'list', timeout(time), nullArray)
  const key = keys.find((one) => db.get(one, 'list'))
  return key === undefined ? otherwise : [key, pop(db, key, end, count)!]
}

const pushAt = (end: End, creates: boolean): Command =>
  writes(2, many, ({ db }, [key, ...values]) => (creates || db.get(key, 'list') ? push(db, key, end, values) : 0))

const popAt = (end: End): Command =>
  writes(1, 2, ({ db }, [key, count]) =>
    count === undefined ? (pop(db, key, end)?.[0] ?? null) : (pop(db, key, end, howMany(count)) ?? nullArray),
  )

const blockAt = (end: End): Command =>
  writes(2, many, ({ db }, words) => {
    const keys = words.slice(0, -1)
    const seconds = timeout(words.at(-1)!)
    const key = keys.find((one) => db.get(one, 'list'))
    return key === undefined ? new Blocked(keys, 'list', seconds, nullArray) : [key, ...pop(db, key, end)!]
  })

/** The indices of a value in a list, from the end if `isReversed`. */
function placesOf(list: readonly string[], value: string, isReversed: boolean): number[] {
  const places = []
  for (let i = -1; (i = list.indexOf(value, i + 1)) >= 0;) places.push(i)
  return isReversed ? places.toReversed() : places
}

export const lists: Commands = {
  lpush: pushAt('left', true),
  rpush: pushAt('right', true),
  lpushx: pushAt('left', false),
  rpushx: pushAt('right', false),
  lpop: popAt('left'),
  rpop: popAt('right'),
  blpop: blockAt('left'),
  brpop: blockAt('right'),
  lmpop: writes(3, many, ({ db }, words) => popFromAny(db, words)),
  blmpop: writes(4, many, ({ db }, [time, ...rest]) => popFromAny(db, rest, time)),
  lmove: writes(4, 4, ({ db }, [source, target, from, to]) => move(db, source, target, endOf(from), endOf(to)) ?? null),
  rpoplpush: writes(2, 2, ({ db }, [source, target]) => move(db, source, target, 'right', 'left') ?? null),
  blmove: writes(5, 5, ({ db }, [source, target, from, to, time]) =>
    moveOrBlock(db, source, target, endOf(from), endOf(to), time),
  ),
  brpoplpush: writes(3, 3, ({ db }, [source, target, time]) => moveOrBlock(db, source, target, 'right', 'left', time)),
  llen: reads(1, 1, ({ db }, [key]) => db.get(key, 'list')?.length ?? 0),
  lindex: reads(2, 2, ({ db }, [key, index]) => db.get(key, 'list')?.at(integer(index)) ?? null),
  lrange: reads(3, 3, ({ db }, [key, from, to]) => {
    const first = integer(from)
    const last = integer(to)
    const list = db.get(key, 'list') ?? []
    return list.slice(...span(first, last, list.length))
  }),
  ltrim: writes(3, 3, ({ db }, [key, from, to]) => {
    const first = integer(from)
    const last = integer(to)
    const list = db.get(key, 'list')
    if (list === undefined) return ok
    const [start, end] = span(first, last, list.length)
    list.length = end
    list.splice(0, start)
    db.changed(key)
    return ok
  }),
  lset: writes(3, 3, ({ db }, [key, place, value]) => {
    const list = db.get(key, 'list') ?? reject('no such key')
    const index = integer(place)
    if (list.at(index) === undefined) reject('index out of range')
    list.splice(index, 1, value)
    db.changed(key)
    return ok
  }),
  linsert: writes(4, 4, ({ db }, [key, side, pivot, value]) => {
    const isAfter = keyword(side, 'before', 'after') === 'after'
    const list = db.get(key, 'list')
    if (list === undefined) return 0
    if (!list.includes(pivot)) return -1
    list.splice(list.indexOf(pivot) + Number(isAfter), 0, value)
    db.changed(key)
    return list.length
  }),
  lrem: writes(3, 3, ({ db }, [key, most, value]) => {
    const count = integer(most)
    const list = db.get(key, 'list') ?? []
    const places = placesOf(list, value, count < 0).slice(0, Math.abs(count) || Infinity)
    for (const place of places.toSorted((a, b) => b - a)) list.splice(place, 1)
    return db.counted(key, places.length)
  }),
  lpos: reads(2, many, ({ db }, [key, value, ...rest]) => {
    const given = options(rest, { rank: 1, count: 1, maxlen: 1 })
    const rank = integer(given.rank?.[0] ?? '1') || syntaxError()
    const count = atLeast(0, given.count?.[0] ?? '1', "COUNT can't be negative") || Infinity
    const reach = atLeast(0, given.maxlen?.[0] ?? '0', "MAXLEN can't be negative") || Infinity
    const list = db.get(key, 'list') ?? []
    const places = placesOf(list, value, rank < 0).filter((i) => (rank < 0 ? list.length - 1 - i : i) < reach)
    const found = places.splice(Math.abs(rank) - 1, count)
    return given.count ? found : (found[0] ?? null)
  }),
}
