import { float, integer, options, span } from '../arguments.ts'
import { type Command, type Commands, many, reads, reject, syntaxError, writes } from '../command.ts'
import { double, pairs, type Reply } from '../resp.ts'
import { type Scored, SortedSet } from '../sorted-set.ts'

type By = 'rank' | 'score' | 'lex'
/** The ranks of a range in a sorted set, as for `slice`. */
type Range = (set: SortedSet) => [start: number, end: number]

export const emptySet = new SortedSet()
export const withScores = (all: readonly Scored[]): Reply =>
  pairs(all.map(([member, score]) => [member, double(score)]))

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
    const [first, last] = [integer(from), integer(to)]
    return ({ size }) => {
      const [start, end] = span(first, last, size)
      return isReversed ? [size - end, size - start] : [start, end]
    }
  }
  const [low, high] = [boundOf(by, isReversed ? to : from, false), boundOf(by, isReversed ? from : to, true)]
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
    const [ranks, set] = [rangeOf(by, from, to), db.get(key, 'zset')]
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
