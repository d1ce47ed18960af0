import { float, floatSum, inPairs, long, longSum } from '../arguments.ts'
import { type Commands, many, reads, writes } from '../command.ts'
import type { Database } from '../database.ts'
import { map, ok } from '../resp.ts'
import { scan } from './keys.ts'

/** @returns the number of new fields */
function put(db: Database, key: string, fields: readonly (readonly [string, string])[]): number {
  const hash = db.open(key, 'hash')
  const before = hash.size
  for (const [field, value] of fields) hash.set(field, value)
  db.changed(key)
  return hash.size - before
}

const fieldOf = (db: Database, key: string, field: string): string | undefined => db.get(key, 'hash')?.get(field)
const entriesOf = (db: Database, key: string): [string, string][] => [...(db.get(key, 'hash') ?? [])]

export const hashes: Commands = {
  hset: writes(3, many, ({ db }, [key, ...rest]) => put(db, key, inPairs(rest, 'hset'))),
  hmset: writes(3, many, ({ db }, [key, ...rest]) => (put(db, key, inPairs(rest, 'hmset')), ok)),
  hsetnx: writes(3, 3, ({ db }, [key, field, value]) =>
    fieldOf(db, key, field) === undefined ? put(db, key, [[field, value]]) : 0,
  ),
  hget: reads(2, 2, ({ db }, [key, field]) => fieldOf(db, key, field) ?? null),
  hmget: reads(2, many, ({ db }, [key, ...fields]) => fields.map((field) => fieldOf(db, key, field) ?? null)),
  hgetall: reads(1, 1, ({ db }, [key]) => map(entriesOf(db, key))),
  hkeys: reads(1, 1, ({ db }, [key]) => entriesOf(db, key).map(([field]) => field)),
  hvals: reads(1, 1, ({ db }, [key]) => entriesOf(db, key).map(([, value]) => value)),
  hlen: reads(1, 1, ({ db }, [key]) => db.get(key, 'hash')?.size ?? 0),
  hexists: reads(2, 2, ({ db }, [key, field]) => Number(fieldOf(db, key, field) !== undefined)),
  hstrlen: reads(2, 2, ({ db }, [key, field]) => fieldOf(db, key, field)?.length ?? 0),
  hdel: writes(2, many, ({ db }, [key, ...fields]) => {
    const hash = db.get(key, 'hash')
    return db.counted(key, fields.filter((field) => hash?.delete(field)).length)
  }),
  hincrby: writes(3, 3, ({ db }, [key, field, by]) => {
    const step = long(by)
    const sum = longSum(long(fieldOf(db, key, field) ?? '0', 'hash value is not an integer'), step)
    put(db, key, [[field, String(sum)]])
    return sum
  }),
  hincrbyfloat: writes(3, 3, ({ db }, [key, field, by]) => {
    const step = float(by)
    const sum = floatSum(float(fieldOf(db, key, field) ?? '0', 'hash value is not a float'), step)
    put(db, key, [[field, sum]])
    return sum
  }),
  hscan: reads(2, many, ({ db }, [key, ...rest]) => scan(rest, () => entriesOf(db, key))),
}
