import { afterEach, describe, expect, it } from 'vitest'
import { Simulation } from '../../../../../engine/index.ts'
import { packageRoot } from '../../../../../models/framework/package-root.ts'
import { patience } from '../../../../../experiments/inputs/user-model/watchdog.ts'
import { execute } from '../command.ts'
import { callOf } from '../commands/index.ts'
import { encode, type Reply } from '../resp.ts'
import { Client, Server } from '../server.ts'
import { findEngine, withLuaEngine } from './find-engine.ts'
import { Interpreter } from './interpreter.ts'

const random = (seed = '1'): Server['random'] => new Simulation({ seed }).stream('redis')

/** The reply of a new server, with spaces for its line ends. */
function replyTo(script: string, seed?: string): string {
  const client = new Client(new Server(() => 1e12 + 0.5, random(seed)), () => {})
  const reply = execute(client, callOf(['eval', script, '0'])!) as Reply
  return encode(reply, false).replaceAll('\r\n', ' ').trim()
}

const usual = { ...patience }
afterEach(() => void Object.assign(patience, usual))

describe('a script', () => {
  it.each([
    ["return 10/2 .. ''", '$1 5'],
    ["return redis.call('echo', 0.1)", '$19 0.10000000000000001'],
    ["return redis.call('time')", '*2 $10 1000000000 $3 500'],
    ["return redis.call('blpop', 'k', 0)", '$-1'],
    ["return #('x'):rep(2^12):rep(2^12)", ':16777216'],
  ])('"%s" gives "%s"', (script, reply) => expect(replyTo(script)).toBe(reply))

  it('has the same order of keys, addresses and random numbers with the same seed', () => {
    const script = `local t = {} for i = 1, 50 do t['k' .. i] = {} end return {cjson.encode(t), tostring(t), math.random(1e9)}`
    expect(replyTo(script)).toBe(replyTo(script))
    expect(replyTo(script)).not.toBe(replyTo(script, '2'))
  })

  it('leaves nothing behind for another server', () => {
    expect([1, 2].map(() => replyTo('math.n = (math.n or 0) + 1 return math.n'))).toEqual([':1', ':1'])
  })

  it.each([
    ['while true do pcall(function() while true do end end) end', 'has not ended'],
    ["coroutine.wrap(function() while true do redis.call('echo', 0.5) end end)()", 'has not ended'],
    ["pcall(redis.pcall, 'geoadd')", 'calls GEOADD, a Redis command that is not simulated'],
    ["struct.pack('b', 1)", 'uses struct, which is not simulated'],
    ['math.frexp(1)', 'uses math.frexp, which is not simulated'],
    ['redis.setresp(3)', 'uses redis.setresp(3)'],
    ["pcall(string.rep, 'x', 1.5)", 'relies on Lua 5.1'],
    ['table.insert({}, 5, 1)', 'relies on Lua 5.1'],
    ['local t = {} t[1] = t return t', 'nested more than 1000 times'],
  ])('"%s" ends the run: %s', (script, message) => {
    if (message === 'has not ended') patience.seconds = 0.05
    expect(() => replyTo(script)).toThrow(message)
  })

  it('ends the run if it fills the memory', () => {
    patience.bytes = 32 * 2 ** 20
    expect(() => replyTo("local s = 'x' while true do s = s .. s end")).toThrow('takes more than 32 MiB')
  })
})

describe('the engine', () => {
  const graph = { modules: [], main: -1, searched: [], leftOut: [], packages: [] }
  const bundle = { entry: 'app.ts', text: '', map: '', files: {}, graph }

  it("travels from the study's folder with any code, if it is installed there", () => {
    expect(Object.values(withLuaEngine(bundle, packageRoot).files)).toEqual([findEngine([])])
    expect(withLuaEngine(bundle, '/').files).toEqual({})
  })

  it('is asked for by its name if it is missing', () => {
    expect(() => new Interpreter(undefined, random())).toThrow('needs the package wasmoon')
  })
})
