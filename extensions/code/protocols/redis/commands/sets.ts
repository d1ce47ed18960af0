import { howMany, integer } from '../arguments.ts'
import type { Client } from '../server.ts'
import { type Commands, many, reads, writes } from '../command.ts'
import type { Database } from '../database.ts'
import { set } from '../resp.ts'
import { scan } from './keys.ts'

const none: ReadonlySet<string> = new Set()
const membersOf = (db: Database, key: string): ReadonlySet<string> => db.get(key, 'set') ?? none

function add(db: Database, key: string, members: readonly string[]): number {
  const all = db.open(key, 'set')
  return db.counted(key, members.filter((member) => !all.has(member) && all.add(member)).length)
}

function remove(db: Database, key: string, members: readonly string[]): number {
  const all = db.get(key, 'set')
  return db.counted(key, members.filter((member) => all?.delete(member)).length)
}

/** Random members: different ones, or for a negative count independent draws. */
function draw({ db, server: { random } }: Client, key: string, count: number): string[] {
  const all = [...membersOf(db, key)]
  if (all.length === 0) return []
  if (count >= 0) return random.sampleIndices(all.length, Math.min(count, all.length)).map((i) => all[i]!)
  return Array.from({ length: -count }, () => all[Math.floor(random.uniform01() * all.length)]!)
}

/** A command that combines sets, and the one that stores the result. */
function combining(name: string, combine: (...all: ReadonlySet<string>[]) => string[]): Commands {
  const result = (db: Database, keys: readonly string[]): Set<string> =>
    new Set(combine(...keys.map((key) => membersOf(db, key))))
  return {
    [name]: reads(1, many, ({ db }, keys) => set(result(db, keys))),
    [`${name}store`]: writes(2, many, ({ db }, [target, ...keys]) => {
      const value = result(db, keys)
      if (value.size === 0) db.delete(target)
      else db.put(target, { type: 'set', value, expiresAt: Infinity })
      return value.size
    }),
  }
}

export const sets: Commands = {
  sadd: writes(2, many, ({ db }, [key, ...members]) => add(db, key, members)),
  srem: writes(2, many, ({ db }, [key, ...members]) => remove(db, key, members)),
  smembers: reads(1, 1, ({ db }, [key]) => set(membersOf(db, key))),
  scard: reads(1, 1, ({ db }, [key]) => membersOf(db, key).size),
  sismember: reads(2, 2, ({ db }, [key, member]) => Number(membersOf(db, key).has(member))),
  smismember: reads(2, many, ({ db }, [key, ...members]) => members.map((one) => Number(membersOf(db, key).has(one)))),
  smove: writes(3, 3, ({ db }, [source, target, member]) => {
    const from = membersOf(db, source)
    if (from === none || from === membersOf(db, target) || !from.has(member)) return Number(from.has(member))
    add(db, target, [member])
    return remove(db, source, [member])
  }),
  spop: writes(1, 2, (client, [key, count]) => {
    const drawn = draw(client, key, howMany(count ?? '1'))
    remove(client.db, key, drawn)
    return count === undefined ? (drawn[0] ?? null) : set(drawn)
  }),
  srandmember: reads(1, 2, (client, [key, count]) =>
    count === undefined ? (draw(client, key, 1)[0] ?? null) : draw(client, key, integer(count)),
  ),
  sscan: reads(2, many, ({ db }, [key, ...rest]) => scan(rest, () => [...membersOf(db, key)].map((one) => [one]))),
  ...combining('sunion', (...all) => all.flatMap((one) => [...one])),
  ...combining('sinter', (first, ...others) => [...first].filter((member) => others.every((one) => one.has(member)))),
  ...combining('sdiff', (first, ...others) => [...first].filter((member) => !others.some((one) => one.has(member)))),
}
