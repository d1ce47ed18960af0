import { float, howMany, inPairs, integer, keyword, options, span, timeout } from '../arguments.ts'
import { Blocked, type Command, type Commands, many, reads, reject, syntaxError, writes } from '../command.ts'
import { double, nullArray, pairs, type Reply, scoreText } from '../resp.ts'
import { type Database, type Scored, SortedSet } from '../database.ts'
import { scan } from './keys.ts'

type By = 'rank' | 'score' | 'lex'
/** The ranks of a range in a sorted set, as for `slice`. */
type Range = (set: SortedSet) => [start: number, end: number]

const emptySet = new SortedSet()
const withScores = (all: readonly Scored[]): Reply => pairs(all.map(([member, score]) => [member, double(score)]))

/** Whether a member comes before the place at which a range begins or, if `isEnd`, ends. */
function boundOf(by: 'score' | 'lex', text: string, isEnd: boolean): (one: Scored) => boolean {
  const isOpen = text.startsWith('(')
  if (by === 'lex' && (text === '-' || text === '+')) return () => text === '+'
  if (by === 'lex' && !isOpen && !text.startsWith('[')) reject('min or max not valid string range item')
  const bound = by === 'lex' ? text.slice(1) : float(text.slice(Number(isOpen)), 'min or max is not a float')
  const field = by === 'lex' ? 0 : 1
  return isOpen === isEnd ? (one) => one[field] < bound : (one) => one[field] <= bound
}

function rangeOf(by: By, from: string, to: string, isReversed = false): Range {
  if (by === 'rank') {
    const first = integer(from)
    const last = integer(to)
    return ({ size }) => {
      const [start, end] = span(first, last, size)
      return isReversed ? [size - end, size - start] : [start, end]
    }
  }
  const low = boundOf(by, isReversed ? to : from, false)
  const high = boundOf(by, isReversed ? from : to, true)
  return (set) => {
    const start = set.countWhile(low)
    return [start, Math.max(start, set.countWhile(high))]
  }
}

/** ZRANGE, or one of the older commands whose name says what its options would. */
function range(fixed?: { readonly by: By; readonly isReversed: boolean }): Command {
  return reads(3, many, ({ db }, [key, from, to, ...rest]) => {
    const { byscore, bylex, rev, limit, withscores } = options(rest, {
      byscore: 0,
      bylex: 0,
      rev: 0,
      limit: 2,
      withscores: 0,
    })
    if (fixed ? byscore || bylex || rev : byscore && bylex) syntaxError()
    const { by, isReversed } = fixed ?? { by: byscore ? 'score' : bylex ? 'lex' : 'rank', isReversed: !!rev }
    const [offset = 0, count = -1] = limit?.map((word) => integer(word)) ?? []
    if (by === 'rank' && count !== -1)
      reject('syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX')
    if (by === 'lex' && withscores) reject('syntax error, WITHSCORES not supported in combination with BYLEX')
    const ranks = rangeOf(by, from, to, isReversed)
    const set = db.get(key, 'zset') ?? emptySet
    const [start, end] = ranks(set)
    const skipped = by === 'rank' ? 0 : offset < 0 ? Infinity : offset
    const length = Math.max(0, Math.min(end - start - skipped, count < 0 ? Infinity : count))
    const found = Array.from(
      { length },
      (_, i) => set.ranked[isReversed ? end - 1 - skipped - i : start + skipped + i]!,
    )
    return withscores ? withScores(found) : found.map(([member]) => member)
  })
}

const countBy = (by: By): Command =>
  reads(3, 3, ({ db }, [key, from, to]) => {
    const [start, end] = rangeOf(by, from, to)(db.get(key, 'zset') ?? emptySet)
    return end - start
  })

const removeBy = (by: By): Command =>
  writes(3, 3, ({ db }, [key, from, to]) => {
    const ranks = rangeOf(by, from, to)
    const set = db.get(key, 'zset')
    return db.counted(key, set?.remove(...ranks(set)).length ?? 0)
  })

/** The commands for ranges of sorted sets. */
export const ranges: Commands = {
  zrange: range(),
  zrevrange: range({ by: 'rank', isReversed: true }),
  zrangebyscore: range({ by: 'score', isReversed: false }),
  zrevrangebyscore: range({ by: 'score', isReversed: true }),
  zrangebylex: range({ by: 'lex', isReversed: false }),
  zrevrangebylex: range({ by: 'lex', isReversed: true }),
  zcount: countBy('score'),
  zlexcount: countBy('lex'),
  zremrangebyrank: removeBy('rank'),
  zremrangebyscore: removeBy('score'),
  zremrangebylex: removeBy('lex'),
}

const flags = { nx: 0, xx: 0, gt: 0, lt: 0, ch: 0, incr: 0 }
const setOf = (db: Database, key: string): SortedSet => db.get(key, 'zset') ?? emptySet

function scoreOf(db: Database, key: string, member: string): Reply {
  const score = setOf(db, key).scores.get(member)
  return score === undefined ? null : double(score)
}

/** ZADD. */
function add(db: Database, key: string, words: readonly string[]): Reply {
  const first = words.findIndex((word) => !Object.hasOwn(flags, word.toLowerCase()))
  if (first < 0 || (words.length - first) % 2 !== 0) syntaxError()
  const { nx, xx, gt, lt, ch, incr } = options(words.slice(0, first), flags)
  if (nx && xx) reject('XX and NX options at the same time are not compatible')
  if ([nx, gt, lt].filter(Boolean).length > 1) reject('GT, LT, and/or NX options at the same time are not compatible')
  if (incr && words.length - first > 2) reject('INCR option supports a single increment-element pair')
  const given = inPairs(words.slice(first), 'zadd').map(([score, member]): Scored => [member, float(score)])
  const set = xx ? setOf(db, key) : db.open(key, 'zset')
  const before = set.size
  let changes = 0
  let last: Reply = null
  for (const [member, value] of given) {
    const old = set.scores.get(member)
    if (old === undefined ? xx : nx) continue
    const score = incr ? (old ?? 0) + value : value
    if (Number.isNaN(score)) reject('resulting score is not a number (NaN)')
    if (old !== undefined && ((gt && score <= old) || (lt && score >= old))) continue
    last = double(score)
    if (score === old) continue
    set.set(member, score)
    changes++
  }
  db.counted(key, changes)
  return incr ? last : ch ? changes : set.size - before
}

function pop(db: Database, key: string, isMax: boolean, count: number): Scored[] {
  const set = setOf(db, key)
  const taken = isMax ? set.remove(Math.max(0, set.size - count), set.size).toReversed() : set.remove(0, count)
  db.counted(key, taken.length)
  return taken
}

const flat = (all: readonly Scored[]): Reply[] => all.flatMap(([member, score]) => [member, double(score)])

const popAt = (isMax: boolean): Command =>
  writes(1, 2, ({ db }, [key, count]) =>
    count === undefined ? flat(pop(db, key, isMax, 1)) : withScores(pop(db, key, isMax, howMany(count))),
  )

const blockAt = (isMax: boolean): Command =>
  writes(2, many, ({ db }, words) => {
    const keys = words.slice(0, -1)
    const seconds = timeout(words.at(-1)!)
    const key = keys.find((one) => db.get(one, 'zset'))
    return key === undefined ? new Blocked(keys, 'zset', seconds, nullArray) : [key, ...flat(pop(db, key, isMax, 1))]
  })

const rank = (isReversed: boolean): Command =>
  reads(2, 3, ({ db }, [key, member, option]) => {
    const hasScore = option !== undefined && keyword(option, 'withscore')
    const set = setOf(db, key)
    const score = set.scores.get(member)
    if (score === undefined) return hasScore ? nullArray : null
    const place = isReversed ? set.size - 1 - set.rankOf(member, score) : set.rankOf(member, score)
    return hasScore ? [place, double(score)] : place
  })

/** The members of a plain set have the score 1. */
function scoresOf(db: Database, key: string): ReadonlyMap<string, number> {
  if (db.entry(key)?.type !== 'set') return setOf(db, key).scores
  return new Map([...db.get(key, 'set')!].map((member) => [member, 1]))
}

/** Infinities that cancel give 0. */
const aggregates = { sum: (a: number, b: number) => a + b || 0, min: Math.min, max: Math.max }

const store = (name: string, needsAll: boolean): Command =>
  writes(3, many, ({ db }, [target, number, ...rest]) => {
    const count = integer(number)
    if (count < 1) reject(`at least 1 input key is needed for '${name}' command`)
    if (count > rest.length) syntaxError()
    const sources = rest.splice(0, count).map((key) => scoresOf(db, key))
    const given = options(rest, { weights: count, aggregate: 1 })
    const weights = given.weights?.map((word) => float(word, 'weight value is not a float'))
    const aggregate = aggregates[keyword(given.aggregate?.[0] ?? 'sum', 'sum', 'min', 'max')]
    const value = new SortedSet()
    for (const member of new Set(sources.flatMap((one) => [...one.keys()]))) {
      const scores = sources.flatMap((one, i) => (one.has(member) ? [one.get(member)! * (weights?.[i] ?? 1) || 0] : []))
      if (!needsAll || scores.length === count)
        value.set(
          member,
          scores.reduce((a, b) => aggregate(a, b)),
        )
    }
    if (value.size === 0) db.delete(target)
    else db.put(target, { type: 'zset', value, expiresAt: Infinity })
    return value.size
  })

export const sortedSets: Commands = {
  zadd: writes(3, many, ({ db }, [key, ...rest]) => add(db, key, rest)),
  zincrby: writes(3, 3, ({ db }, [key, ...rest]) => add(db, key, ['incr', ...rest])),
  zrem: writes(2, many, ({ db }, [key, ...members]) => {
    const set = setOf(db, key)
    return db.counted(key, members.filter((member) => set.delete(member)).length)
  }),
  zcard: reads(1, 1, ({ db }, [key]) => setOf(db, key).size),
  zscore: reads(2, 2, ({ db }, [key, member]) => scoreOf(db, key, member)),
  zmscore: reads(2, many, ({ db }, [key, ...members]) => members.map((member) => scoreOf(db, key, member))),
  zrank: rank(false),
  zrevrank: rank(true),
  zpopmin: popAt(false),
  zpopmax: popAt(true),
  bzpopmin: blockAt(false),
  bzpopmax: blockAt(true),
  zunionstore: store('zunionstore', false),
  zinterstore: store('zinterstore', true),
  zscan: reads(2, many, ({ db }, [key, ...rest]) =>
    scan(rest, () => setOf(db, key).ranked.map(([member, score]) => [member, scoreText(score)])),
  ),
}
