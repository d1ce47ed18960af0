/**
 * The Lua scripts of a Redis server. This file has the library `redis`, and converts between replies and Lua's values.
 * engine.ts runs Lua 5.4 from the user's package wasmoon (find-engine.ts), and prelude.ts makes it behave as Redis's
 * Lua 5.1. cjson.ts, cmsgpack.ts and bit.ts are the other libraries.
 *
 * Invariants: each server of each run has its own engine, which starts with the first script. A script runs within one
 * event. What is not simulated throws `ScriptRefused`, which no script can catch. Compared with redis-server in
 * ../real-server.long.test.ts.
 * @source https://redis.io/docs/latest/develop/programmability/lua-api/
 * @module
 */
import { createHash } from 'node:crypto'
import type { RandomStream } from '../../../../../engine/index.ts'
import { double, encode, error, map, type Reply, ReplyError, set, status } from '../resp.ts'
import { bit } from './bit.ts'
import { fromJson, toJson } from './cjson.ts'
import { pack, unpack } from './cmsgpack.ts'
import {
  type HostFunction,
  type Input,
  isTable,
  jsonNull,
  Lua,
  raise,
  ScriptRefused,
  type Table,
  type Value,
} from './engine.ts'
import { installEngine } from './find-engine.ts'
import { asLua54, prelude } from './prelude.ts'

export const sha1 = (text: string): string => createHash('sha1').update(text, 'latin1').digest('hex')

// prettier-ignore
const constants = {
  LOG_DEBUG: 0, LOG_VERBOSE: 1, LOG_NOTICE: 2, LOG_WARNING: 3,
  REPL_NONE: 0, REPL_AOF: 1, REPL_SLAVE: 2, REPL_REPLICA: 2, REPL_ALL: 3,
  REDIS_VERSION: '7.2.0', REDIS_VERSION_NUM: 0x07_02_00,
}

/** Runs a command for a script. */
export type Execute = (words: readonly string[]) => Reply

export class Interpreter {
  private readonly lua: Lua
  /** Runs the commands of the current script. */
  private execute: Execute = () => null

  /** @param engine in base64; undefined if none is installed */
  constructor(engine: string | undefined, random: RandomStream) {
    if (engine === undefined) throw new ScriptRefused('needs the package wasmoon', installEngine)
    const text = (value: Value = null): string =>
      typeof value === 'string'
        ? value
        : typeof value === 'number'
          ? this.format(14, value)
          : raise(`string expected, got ${isTable(value) ? 'table' : String(value ?? 'nil')}`)
    const refuse = (what: Value): never => {
      throw new ScriptRefused(text(what))
    }
    const redis: Record<string, Input> = {
      call: (...values) => {
        const result = this.command(values)
        return typeof result === 'object' && 'err' in result! ? raise(result) : [result]
      },
      pcall: (...values) => [this.command(values)],
      error_reply: (message) => [
        {
          err: text(message)
            .replace(/^-/, '')
            .replace(/^[^ ]*$/, 'ERR $&'),
        },
      ],
      status_reply: (message) => [{ ok: text(message) }],
      sha1hex: (value) => [sha1(text(value))],
      setresp: (version) => (version === 2 ? [] : refuse('uses redis.setresp(3), which is not simulated')),
      // There is no log, and there are no replicas.
      log: () => [],
      set_repl: () => [],
      replicate_commands: () => [true],
      ...constants,
    }
    const cjson: Input = {
      encode: (value = null) => [toJson(value, text)],
      decode: (json) => [fromJson(text(json))],
      null: jsonNull,
    }
    const cmsgpack: Input = {
      pack: (...values) => [values.map((one) => pack(one)).join('')],
      unpack: (packed) => unpack(text(packed)),
    }
    const libraries = { redis, cjson, cmsgpack, bit }
    this.lua = new Lua(engine, prelude, {
      libraries,
      refuse,
      ...randomNumbers(Math.floor(random.uniform01() * 2 ** 32)),
    })
  }

  /** @throws {ReplyError} for a syntax error */
  compile(sha: string, source: string): void {
    const problem = this.lua.call('compile', sha, asLua54(source.replace(/^#!/, '--')))
    if (typeof problem === 'string') throw new ReplyError(`ERR Error compiling script (new function): ${problem}`)
  }

  /** Runs a script that has been compiled. */
  run(sha: string, keys: readonly string[], args: readonly string[], execute: Execute): Reply {
    this.execute = execute
    const outcome = this.lua.call('run', sha, keys, args) as Table
    if (!outcome.has('message')) return replyOf(outcome.get('result'))
    const line = outcome.get('line') as number | undefined
    return error(`${outcome.get('message') as string} script: ${sha}, on @user_script:${line ?? '?'}.`)
  }

  /** C's `%.14g` or `%.17g`. */
  private format(digits: 14 | 17, value: number): string {
    const isShort = Number.isSafeInteger(value) && value !== 0 && (digits === 17 || Math.abs(value) < 1e14)
    return isShort ? String(value) : (this.lua.call('format', `%.${digits}g`, value) as string)
  }

  private command(values: readonly Value[]): Input {
    const words = values.map((value) => (typeof value === 'number' ? this.format(17, value) : value))
    if (words.length === 0) return { err: 'ERR Please specify at least one argument for this redis lib call' }
    if (words.every((word) => typeof word === 'string')) return valueOf(this.execute(words))
    return { err: 'ERR Lua redis lib command arguments must be strings or integers' }
  }
}

/**
 * `math.random` and `math.randomseed`.
 * @source `lrand48` of POSIX, which Redis uses
 */
function randomNumbers(seed: number): Record<'random' | 'randomseed', HostFunction> {
  const stateOf = (value: Value): bigint => (BigInt(Number(value) >>> 0) << 16n) | 0x330en
  const most = 2 ** 31 - 1
  let state = stateOf(seed)
  return {
    randomseed: (value) => ((state = stateOf(value)), []),
    random(...bounds) {
      state = BigInt.asUintN(48, 0x5deece66dn * state + 11n)
      const fraction = (Number(state >> 17n) % most) / most
      if (bounds.length === 0) return [fraction]
      const [low, high] = [1, ...bounds].slice(-2).map((bound) => Math.trunc(Number(bound))) as [number, number]
      return low <= high
        ? [Math.floor(fraction * (high - low + 1)) + low]
        : raise("bad argument to 'random' (interval is empty)")
    },
  }
}

/** What a script gets for a reply, which it reads in RESP2. */
function valueOf(reply: Reply): Input {
  const text = encode(reply, false)
  let at = 0
  const next = (): Input => {
    const mark = text[at]
    const line = text.slice(at + 1, (at = text.indexOf('\r\n', at) + 2) - 2)
    if (mark === '+' || mark === '-') return { [mark === '+' ? 'ok' : 'err']: line }
    const number = Number(line)
    if (mark === ':') return number
    if (number < 0) return false
    return mark === '*' ? Array.from({ length: number }, next) : text.slice(at, (at += number + 2) - 2)
  }
  return next()
}

/** The reply for what a script returns. A number loses its fraction, and a list ends at its first nil. */
function replyOf(value: Value | undefined): Reply {
  if (typeof value === 'string') return value
  if (typeof value === 'number') return Math.abs(value) < 2 ** 63 ? BigInt(Math.trunc(value)) : -(2n ** 63n)
  if (!isTable(value)) return value === true ? 1 : null
  const [problem, ok, real, entries, members] = ['err', 'ok', 'double', 'map', 'set'].map((name) => value.get(name))
  if (typeof problem === 'string') return error(problem)
  if (typeof ok === 'string') return status(ok.replaceAll(/[\r\n]/g, ' '))
  if (typeof real === 'number') return double(real)
  if (isTable(entries)) return map([...entries].map(([key, one]) => [replyOf(key), replyOf(one)]))
  if (isTable(members)) return set([...members.keys()].map(replyOf))
  const list: Reply[] = []
  while (value.has(list.length + 1)) list.push(replyOf(value.get(list.length + 1)))
  return list
}
