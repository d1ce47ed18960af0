import { float, howMany, inPairs, integer, keyword, options, timeout } from '../arguments.ts'
import { Blocked, type Command, type Commands, many, reads, reject, syntaxError, writes } from '../command.ts'
import type { Database } from '../database.ts'
import { double, nullArray, type Reply, scoreText } from '../resp.ts'
import { type Scored, SortedSet } from '../sorted-set.ts'
import { scan } from './keys.ts'
import { emptySet, withScores } from './ranges.ts'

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
    const [keys, seconds] = [words.slice(0, -1), timeout(words.at(-1)!)]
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
