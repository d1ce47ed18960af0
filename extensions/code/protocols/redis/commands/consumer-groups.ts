import { atLeast, integer, options } from '../arguments.ts'
import { type Command, type Commands, many, reads, reject, writes } from '../command.ts'
import type { Database } from '../database.ts'
import { error, nullArray, ok, type Reply, ReplyError } from '../resp.ts'
import { type ConsumerGroup, highestId, type Id, idText, type Pending, type Stream } from '../stream.ts'
import { bound, entryReply, idOf, readStreams } from './streams.ts'

const now = (db: Database): number => Math.floor(db.now())

function groupAt(db: Database, key: string, name: string, more = ''): [Stream, ConsumerGroup] {
  const stream = db.get(key, 'stream')
  const group = stream?.groups.get(name)
  if (group !== undefined) return [stream!, group]
  throw new ReplyError(`NOGROUP No such key '${key}' or consumer group '${name}'${more}`)
}

/** The pending entries from one ID to another, in order. */
const pendingIn = ({ pending }: ConsumerGroup, first = 0n, last = highestId): [Id, Pending][] =>
  [...pending].filter(([id]) => id >= first && id <= last).toSorted(([a], [b]) => (a < b ? -1 : 1))

function deliver(group: ConsumerGroup, id: Id, pending: Pending): void {
  group.consumers.add(pending.consumer)
  group.pending.set(id, pending)
}

const streamOfGroups = (db: Database, key: string): Stream =>
  db.get(key, 'stream') ??
  reject(
    'The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to use the MKSTREAM option to create an empty stream automatically.',
  )

/** A subcommand of XGROUP that changes a group, and takes one more argument. */
const onGroup = (change: (group: ConsumerGroup, word: string, stream: Stream) => Reply): Command =>
  writes(3, 3, ({ db }, [key, name, word]) => {
    const stream = streamOfGroups(db, key)
    const group = stream.groups.get(name)
    return group ? change(group, word, stream) : error(`NOGROUP No such consumer group '${name}' for key name '${key}'`)
  })

const xreadgroup = writes(6, many, ({ db }, words) =>
  readStreams('xreadgroup', words, (key, id, { count, group: names, noack }) => {
    const [name, consumer] = names as [string, string]
    const find = (): [Stream, ConsumerGroup] => groupAt(db, key, name, ' in XREADGROUP with GROUP option')
    find()
    const after = id === '>' ? undefined : idOf(id)
    return () => {
      const [stream, group] = find()
      group.consumers.add(consumer)
      if (after !== undefined) {
        const ofConsumer = pendingIn(group, after + 1n).filter(([, pending]) => pending.consumer === consumer)
        return ofConsumer.slice(0, count).map(([one, { deliveries }]) => {
          const entry = stream.get(one)
          if (entry !== undefined) deliver(group, one, { consumer, deliveredAt: now(db), deliveries: deliveries + 1 })
          return entry ? entryReply(entry) : [idText(one), nullArray]
        })
      }
      const entries = stream.range(group.lastDelivered + 1n, highestId, count)
      if (entries.length === 0) return undefined
      group.lastDelivered = entries.at(-1)!.id
      if (!noack)
        for (const entry of entries) deliver(group, entry.id, { consumer, deliveredAt: now(db), deliveries: 1 })
      return entries.map(entryReply)
    }
  }),
)

const xpending = reads(2, 8, ({ db }, [key, name, ...words]) => {
  if (words.length === 0) {
    const all = pendingIn(groupAt(db, key, name)[1])
    if (all.length === 0) return [0, null, null, nullArray]
    const counts = new Map<string, number>()
    for (const owner of all.map(([, { consumer }]) => consumer).toSorted())
      counts.set(owner, (counts.get(owner) ?? 0) + 1)
    return [all.length, idText(all[0]![0]), idText(all.at(-1)![0]), [...counts].map((pair) => pair.map(String))]
  }
  const minIdle = /^idle$/i.test(words[0]) ? integer(words.splice(0, 2)[1]) : 0
  const count = Math.max(0, integer(words[2]))
  const owner = words[3]
  const first = bound(words[0], 'start')
  const last = bound(words[1], 'end')
  return pendingIn(groupAt(db, key, name)[1], first, last)
    .filter(([, { consumer, deliveredAt }]) => (owner ?? consumer) === consumer && now(db) - deliveredAt >= minIdle)
    .slice(0, count)
    .map(([id, { consumer, deliveredAt, deliveries }]) => [idText(id), consumer, now(db) - deliveredAt, deliveries])
})

const xclaim = writes(5, many, ({ db }, [key, name, consumer, least, ...words]) => {
  const [stream, group] = groupAt(db, key, name)
  const minIdle = integer(least, 'Invalid min-idle-time argument for XCLAIM')
  const ids = words
    .splice(
      0,
      [...words, ''].findIndex((word) => !/^\d+(-\d+)?$/.test(word)),
    )
    .map((id) => idOf(id))
  const unknown = words.find((word) => !/^(idle|time|retrycount|force|justid|-?\d+)$/i.test(word))
  if (unknown !== undefined) reject(`Unrecognized XCLAIM option '${unknown}'`)
  const { idle, time, retrycount, force, justid } = options(words, {
    idle: 1,
    time: 1,
    retrycount: 1,
    force: 0,
    justid: 0,
  })
  const deliveredAt = Math.min(now(db), time ? integer(time[0]) : now(db) - integer(idle?.[0] ?? '0'))
  return ids.flatMap((id) => {
    const entry = stream.get(id)
    const pending = group.pending.get(id)
    if (entry === undefined) group.pending.delete(id)
    if (entry === undefined || (pending ? now(db) - pending.deliveredAt < minIdle : !force)) return []
    const deliveries = retrycount ? integer(retrycount[0]) : (pending?.deliveries ?? 1) + Number(!justid)
    deliver(group, id, { consumer, deliveredAt, deliveries })
    return [justid ? idText(id) : entryReply(entry)]
  })
})

const xautoclaim = writes(5, many, ({ db }, [key, name, consumer, least, start, ...words]) => {
  const minIdle = integer(least, 'Invalid min-idle-time argument for XAUTOCLAIM')
  const first = bound(start, 'start')
  const { count, justid } = options(words, { count: 1, justid: 0 })
  const most = atLeast(1, count?.[0] ?? '100', 'COUNT must be > 0')
  const [stream, group] = groupAt(db, key, name)
  const candidates = pendingIn(group, first)
  const claimed = [] as Reply[]
  const deleted = [] as string[]
  let next = 0
  while (next < Math.min(candidates.length, 10 * most) && claimed.length + deleted.length < most) {
    const [id, { deliveredAt, deliveries }] = candidates[next++]!
    const entry = stream.get(id)
    if (entry === undefined) {
      group.pending.delete(id)
      deleted.push(idText(id))
    } else if (now(db) - deliveredAt >= minIdle) {
      deliver(group, id, { consumer, deliveredAt: now(db), deliveries: deliveries + Number(!justid) })
      claimed.push(justid ? idText(id) : entryReply(entry))
    }
  }
  return [idText(candidates[next]?.[0] ?? 0n), claimed, deleted]
})

export const consumerGroups: Commands = {
  'xgroup|create': writes(3, many, ({ db }, [key, name, id, ...words]) => {
    const { mkstream } = options(words, { mkstream: 0, entriesread: 1 })
    const found = mkstream ? db.get(key, 'stream') : streamOfGroups(db, key)
    const lastDelivered = id === '$' ? (found?.lastId ?? 0n) : idOf(id)
    if (found?.groups.has(name)) return error('BUSYGROUP Consumer Group name already exists')
    db.open(key, 'stream').groups.set(name, { lastDelivered, pending: new Map(), consumers: new Set() })
    return ok
  }),
  'xgroup|destroy': writes(2, 2, ({ db }, [key, name]) =>
    db.counted(key, Number(streamOfGroups(db, key).groups.delete(name))),
  ),
  'xgroup|setid': onGroup((group, id, { lastId }) => ((group.lastDelivered = id === '$' ? lastId : idOf(id)), ok)),
  'xgroup|createconsumer': onGroup(({ consumers }, name) => (consumers.has(name) ? 0 : (consumers.add(name), 1))),
  'xgroup|delconsumer': onGroup(({ consumers, pending }, name) => {
    consumers.delete(name)
    return [...pending].filter(([id, { consumer }]) => consumer === name && pending.delete(id)).length
  }),
  xreadgroup,
  xack: writes(3, many, ({ db }, [key, name, ...ids]) => {
    const pending = db.get(key, 'stream')?.groups.get(name)?.pending
    return pending ? ids.map((id) => idOf(id)).filter((id) => pending.delete(id)).length : 0
  }),
  xpending,
  xclaim,
  xautoclaim,
}
