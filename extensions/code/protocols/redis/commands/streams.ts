import { inPairs, integer, options } from '../arguments.ts'
import {
  Blocked,
  type Command,
  type Commands,
  many,
  reads,
  reject,
  syntaxError,
  writes,
  wrongCount,
} from '../command.ts'
import { encode, map, nullArray, type Reply } from '../resp.ts'
import { entriesPerNode, highestId, type Id, idText, lastSequence, type Stream, type StreamEntry } from '../stream.ts'

/** @param sequence for an ID that has only its milliseconds */
export function idOf(text: string | undefined, sequence = 0n): Id {
  const [, time, given = sequence] = /^(\d+)(?:-(\d+))?$/.exec(text ?? syntaxError()) ?? []
  if (time === undefined || BigInt(time) > lastSequence || BigInt(given) > lastSequence)
    reject('Invalid stream ID specified as stream command argument')
  return (BigInt(time) << 64n) | BigInt(given)
}

/** An end of a range: an ID, `-`, `+`, or `(` and an ID that is excluded. */
export function bound(text: string, side: 'start' | 'end'): Id {
  if (text === '-' || text === '+') return text === '-' ? 0n : highestId
  const [sequence, inwards] = side === 'start' ? [0n, 1n] : [lastSequence, -1n]
  const id = text.startsWith('(') ? idOf(text.slice(1), sequence) + inwards : idOf(text, sequence)
  return id < 0n || id > highestId ? reject(`invalid ${side} ID for the interval`) : id
}

export const entryReply = ({ id, fields }: StreamEntry): Reply => [idText(id), fields]

/**
 * Takes MAXLEN or MINID, with their options, from the start of some words.
 * @returns what trims a stream by them
 */
function takeTrimming(words: string[]): ((stream: Stream) => number) | undefined {
  const takes = (pattern: RegExp): string | undefined => (pattern.test(words[0] ?? '') ? words.shift() : undefined)
  const strategy = takes(/^(maxlen|minid)$/i)?.toLowerCase()
  if (strategy === undefined) return undefined
  const isApproximate = takes(/^[=~]$/) === '~'
  const threshold = strategy === 'minid' ? idOf(words.shift()) : integer(words.shift())
  if (threshold < 0) reject('The MAXLEN argument must be >= 0.')
  const limit = takes(/^limit$/i) === undefined ? undefined : integer(words.shift())
  if (limit !== undefined && limit < 0) reject('The LIMIT argument must be >= 0.')
  if (limit !== undefined && !isApproximate) reject('syntax error, LIMIT cannot be used without the special ~ option')
  const most = (isApproximate && (limit ?? 100 * entriesPerNode)) || Infinity
  return (stream) => {
    const excess = typeof threshold === 'bigint' ? stream.rankOf(threshold) : stream.entries.length - threshold
    return stream.trim(Math.min(excess, most), isApproximate)
  }
}

const xadd = writes(4, many, ({ db }, [key, ...words]) => {
  const takesFlag = (): boolean => /^nomkstream$/i.test(words[0] ?? '') && words.shift() !== undefined
  const flagBefore = takesFlag()
  const trim = takeTrimming(words)
  const flagAfter = takesFlag()
  const [given = wrongCount('xadd'), ...fields] = words
  const isAutomatic = /^(\d+-)?\*$/.test(given)
  const least = idOf(given === '*' ? String(Math.floor(db.now())) : isAutomatic ? given.slice(0, -2) : given)
  if (inPairs(fields, 'xadd').length === 0) wrongCount('xadd')
  if (least === 0n && !isAutomatic) reject('The ID specified in XADD must be greater than 0-0')
  const found = db.get(key, 'stream')
  if (found === undefined && (flagBefore || flagAfter)) return null
  const next = (found?.lastId ?? 0n) + 1n
  if (next > highestId) reject('The stream has exhausted the last possible ID, unable to add more items')
  if (least < next && given !== '*' && !(isAutomatic && least >> 64n === next >> 64n))
    reject('The ID specified in XADD is equal or smaller than the target stream top item')
  const stream = db.open(key, 'stream')
  stream.add(least < next ? next : least, fields)
  trim?.(stream)
  db.changed(key)
  return idText(stream.lastId)
})

const range = (isReversed: boolean): Command =>
  reads(3, many, ({ db }, [key, from, to, ...rest]) => {
    const first = bound(isReversed ? to : from, 'start')
    const last = bound(isReversed ? from : to, 'end')
    const { count } = options(rest, { count: 1 })
    const most = count ? integer(count[0]) : Infinity
    const stream = db.get(key, 'stream')
    return stream === undefined
      ? []
      : most <= 0
        ? nullArray
        : stream.range(first, last, most, isReversed).map(entryReply)
  })

interface Reading {
  readonly count: number
  readonly group: readonly string[] | undefined
  readonly noack: boolean
}

/**
 * XREAD and XREADGROUP.
 * @param readerOf checks a key and its ID. Its result reads, at once and after each change while the command blocks,
 * and returns nothing if there is nothing new
 */
export function readStreams(
  name: 'xread' | 'xreadgroup',
  words: readonly string[],
  readerOf: (key: string, id: string, reading: Reading) => () => Reply[] | undefined,
): Reply | Blocked {
  const start = firstStream(words)
  if (start === 0 || start === words.length) syntaxError()
  const { count, block, group, noack } = options(words.slice(0, start - 1), { count: 1, block: 1, group: 2, noack: 0 })
  const most = Math.max(0, integer(count?.[0] ?? '0')) || Infinity
  if (block && integer(block[0], 'timeout is not an integer or out of range') < 0) reject('timeout is negative')
  const ids = words.slice(start)
  if (ids.length % 2 !== 0)
    reject(
      `Unbalanced '${name}' list of streams: for each stream key an ID or '${group ? '>' : '$'}' must be specified.`,
    )
  if (name === 'xread' ? (group ?? noack) : !group) syntaxError()
  const keys = ids.splice(0, ids.length / 2)
  const readers = keys.map((key, i) => readerOf(key, ids[i]!, { count: most, group, noack: noack !== undefined }))
  const read = (): Reply | Blocked => {
    const found = keys
      .map((key, i) => [key, readers[i]!()] as const)
      .filter((one): one is [string, Reply[]] => one[1] !== undefined)
    if (found.length > 0) return (isResp3) => encode(isResp3 ? map(found) : found, isResp3)
    return block ? new Blocked(keys, 'stream', Number(block[0]) / 1000, nullArray, read) : nullArray
  }
  return read()
}

/** The index of the first key among the arguments of XREAD or XREADGROUP; 0 if there is none. */
export const firstStream = (words: readonly string[]): number =>
  words.findIndex(
    (word, i) => /^streams$/i.test(word) && ![words[i - 1], words[i - 2]].some((one) => /^group$/i.test(one ?? '')),
  ) + 1

export const streams: Commands = {
  xadd,
  xlen: reads(1, 1, ({ db }, [key]) => db.get(key, 'stream')?.entries.length ?? 0),
  xrange: range(false),
  xrevrange: range(true),
  xdel: writes(2, many, ({ db }, [key, ...ids]) => {
    const stream = db.get(key, 'stream')
    return stream ? db.counted(key, ids.map((id) => idOf(id)).filter((id) => stream.delete(id)).length) : 0
  }),
  xtrim: writes(3, many, ({ db }, [key, ...words]) => {
    const trim = takeTrimming(words)
    if (trim === undefined || words.length > 0) syntaxError()
    const stream = db.get(key, 'stream')
    return stream ? db.counted(key, trim!(stream)) : 0
  }),
  xread: reads(3, many, ({ db }, words) =>
    readStreams('xread', words, (key, id, { count }) => {
      const lastId = db.get(key, 'stream')?.lastId ?? 0n
      const after = id === '$' ? lastId : idOf(id)
      return () => {
        const entries = db.get(key, 'stream')?.range(after + 1n, highestId, count)
        return entries?.length ? entries.map(entryReply) : undefined
      }
    }),
  ),
}
