// Runs the WebAssembly file of wasmoon through Lua's C API. The JavaScript of wasmoon is not used: it starts
// asynchronously, reads the real clock, and takes strings for UTF-8.
// @source https://www.lua.org/manual/5.4/manual.html#4
import { patience } from '../../../../../experiments/inputs/user-model/watchdog.ts'
import { installEngine } from './find-engine.ts'

/** `cjson.null`, a light userdata. */
export const jsonNull = Symbol('userdata')
/** Stands for a function or a coroutine of Lua. */
const opaque = Symbol('function')

/** A copy of a value of Lua. Strings are in Latin-1, one character a byte. */
export type Value = null | boolean | number | string | symbol | Table
export type Table = ReadonlyMap<Value, Value>
/** What can be given to Lua. Arrays and objects become tables. */
export type Input =
  | Value
  | HostFunction
  | readonly Input[]
  | ReadonlyMap<Input, Input>
  | { readonly [name: string]: Input }
export type HostFunction = (...values: Value[]) => readonly Input[]

export const isTable = (value: Value | undefined): value is Table => value instanceof Map

/** What a host function throws to raise an error that the script can catch. */
export class LuaError extends Error {
  readonly value: Input

  constructor(value: Input) {
    super()
    this.value = value
  }
}

export function raise(value: Input): never {
  throw new LuaError(value)
}

/** Ends the run, whatever the script catches. The message says what the script does: `calls GEOADD`. */
export class ScriptRefused extends Error {
  readonly remedy: string

  constructor(what: string, remedy = 'Change the script') {
    super(what)
    this.remedy = remedy
  }
}

/** The part of WebAssembly that is used here; its types come only with those of the DOM. */
declare const WebAssembly: {
  Module: { new (bytes: Uint8Array): object; imports(module: object): { name: string }[] }
  Instance: new (module: object, imports: object) => { exports: unknown }
}

type CFunction = (...parameters: (number | bigint)[]) => number
type Exports = Record<
  | `lua_${'checkstack' | 'concat' | 'createtable' | 'error' | 'getglobal' | 'gettop' | 'next' | 'pcallk' | 'rawset'}`
  | `lua_${'rawseti' | 'sethook' | 'settop' | 'toboolean' | 'tolstring' | 'tonumberx' | 'type'}`
  | `lua_push${'boolean' | 'cclosure' | 'lightuserdata' | 'lstring' | 'nil' | 'number'}`
  | `luaL_${'loadstring' | 'newstate' | 'openlibs' | 'where'}`
  | ('malloc' | 'free' | 'setThrew' | 'stackSave' | 'stackRestore' | 'emscripten_stack_init' | '__wasm_call_ctors'),
  CFunction
> & {
  memory: { buffer: ArrayBuffer; grow(pages: number): void }
  __indirect_function_table: { get(index: number): CFunction; grow(by: number, value: unknown): number }
}

/**
 * A module that exports its one import, since C can call only functions of WebAssembly.
 * @param type five bytes: the count and types of the parameters, then of the results
 * @source https://webassembly.github.io/spec/core/binary/modules.html
 */
const adapter = (type: string): Buffer =>
  Buffer.from(`0061736d01000000 010601${type} 020701016501660000 07050101660000`.replaceAll(' ', ''), 'hex')
const adapters = { function: adapter('60017f017f'), hook: adapter('60027f7f00') }

const compiled = new Map<string | Buffer, object>()
function compile(code: string | Buffer): object {
  if (!compiled.has(code))
    compiled.set(code, new WebAssembly.Module(typeof code === 'string' ? Buffer.from(code, 'base64') : code))
  return compiled.get(code)!
}

/** Emscripten's `longjmp`, by which Lua raises errors, is an exception of JavaScript. */
const longJump = new Error('longjmp')
const pageBytes = 65_536
const countMask = 8
const instructionsPerLook = 10_000
const deepest = 1000
const realSeconds = (): number => Number(process.hrtime.bigint()) / 1e9

/** A Lua state with its own memory, and without a clock or files. Equal calls give equal results. */
export class Lua {
  private readonly c: Exports
  private readonly state: number
  /** Address at which C returns the length of a string. */
  private readonly length: number
  private memory: Buffer
  /** Real time at which the outermost call counts as endless, s. */
  private deadline = Infinity

  /**
   * @param engine in base64
   * @param prelude source that runs first, and gets `given` as `...`
   */
  constructor(engine: string, prelude: string, given: Input) {
    const c = (this.c = this.instantiate(compile(engine)))
    this.memory = Buffer.from(c.memory.buffer)
    c.emscripten_stack_init()
    c.__wasm_call_ctors()
    // Lua 5.4 appends ".0" to a float that is written with only these characters. With none, 10/2 is "5", as in 5.1.
    const digits = this.memory.indexOf('\0-0123456789\0')
    if (digits < 0) throw new ScriptRefused('needs another version of wasmoon', installEngine)
    this.memory[digits + 1] = 0
    this.length = c.malloc(4)
    this.state = c.luaL_newstate()
    c.luaL_openlibs(this.state)
    const hook = this.pointerTo('hook', () => {
      if (realSeconds() > this.deadline)
        throw new ScriptRefused(
          `has not ended after ${patience.seconds} s of real time`,
          'End its loop: TIME stands still while a script runs',
        )
    })
    c.lua_sethook(this.state, hook, countMask, instructionsPerLook)
    this.withText(prelude, (text) => c.luaL_loadstring(this.state, text))
    this.invoke([given])
  }

  /**
   * Calls a global function.
   * @returns its first result
   */
  call(name: string, ...values: Input[]): Value {
    const { deadline } = this
    this.deadline = Math.min(deadline, realSeconds() + patience.seconds)
    this.withText(name, (text) => this.c.lua_getglobal(this.state, text))
    try {
      return this.invoke(values)
    } finally {
      this.deadline = deadline
    }
  }

  /** Calls the function on top of the stack. */
  private invoke(values: readonly Input[]): Value {
    const { c, state } = this
    const below = c.lua_gettop(state) - 1
    try {
      for (const value of values) this.push(state, value)
      if (c.lua_pcallk(state, values.length, 1, 0, 0, 0) === 0) return this.read(state, below + 1)
      throw new Error(`Lua has failed: ${String(this.read(state, below + 1) as string)}`)
    } finally {
      c.lua_settop(state, below)
    }
  }

  private instantiate(module: object): Exports {
    const provided: Record<string, (...parameters: [number, number, number]) => unknown> = {
      // The seed of Lua's hash tables comes from the clock.
      emscripten_date_now: () => 0,
      emscripten_resize_heap: (bytes) => {
        if (bytes >>> 0 > patience.bytes) throw new ScriptRefused(`takes more than ${patience.bytes / 2 ** 20} MiB`)
        this.c.memory.grow(Math.ceil((1.25 * bytes - this.memory.length) / pageBytes))
        this.memory = Buffer.from(this.c.memory.buffer)
        return 1
      },
      _emscripten_throw_longjmp() {
        throw longJump
      },
      invoke_vii: (pointer, first, second) => {
        const stack = this.c.stackSave()
        try {
          this.c.__indirect_function_table.get(pointer)(first, second)
        } catch (thrown) {
          if (thrown !== longJump) throw thrown
          this.c.stackRestore(stack)
          this.c.setThrew(1, 0)
        }
      },
      // Memory starts as zeros, which is an empty environment.
      environ_sizes_get: () => 0,
      environ_get: () => 0,
    }
    const missing = (name: string) => (): never => {
      throw new ScriptRefused(`makes the Lua engine call ${name}`, installEngine)
    }
    const env = Object.fromEntries(
      WebAssembly.Module.imports(module).map(({ name }) => [name, provided[name] ?? missing(name)]),
    )
    return new WebAssembly.Instance(module, { env, wasi_snapshot_preview1: env }).exports as Exports
  }

  private pointerTo(type: keyof typeof adapters, f: (state: number) => unknown): number {
    const { exports } = new WebAssembly.Instance(compile(adapters[type]), { e: { f } })
    return this.c.__indirect_function_table.grow(1, (exports as { f: unknown }).f)
  }

  private withText(text: string, use: (address: number) => void): void {
    const address = this.c.malloc(text.length + 1)
    this.memory[address + this.memory.write(text, address, 'latin1')] = 0
    use(address)
    this.c.free(address)
  }

  /** @param state the main state, or a coroutine */
  private push(state: number, value: Input): void {
    const { c } = this
    c.lua_checkstack(state, 3)
    if (typeof value === 'string') this.withText(value, (text) => c.lua_pushlstring(state, text, value.length))
    else if (typeof value === 'number') c.lua_pushnumber(state, value)
    else if (typeof value === 'boolean') c.lua_pushboolean(state, Number(value))
    else if (typeof value === 'symbol') c.lua_pushlightuserdata(state, 0)
    else if (typeof value === 'function')
      c.lua_pushcclosure(
        state,
        this.pointerTo('function', (caller) => this.callHost(caller, value)),
        0,
      )
    else if (value === null) c.lua_pushnil(state)
    else if (Array.isArray(value)) {
      c.lua_createtable(state, value.length, 0)
      value.forEach((one: Input, i) => (this.push(state, one), c.lua_rawseti(state, -2, BigInt(i + 1))))
    } else {
      c.lua_createtable(state, 0, 0)
      for (const pair of value instanceof Map ? value : Object.entries(value)) {
        for (const one of pair as Input[]) this.push(state, one)
        c.lua_rawset(state, -3)
      }
    }
  }

  /** @param index from the bottom of the stack */
  private read(state: number, index: number, depth = 0): Value {
    const { c } = this
    const type = ['nil', 'boolean', 'userdata', 'number', 'string', 'table'][c.lua_type(state, index)]
    if (type === 'nil') return null
    if (type === 'boolean') return c.lua_toboolean(state, index) !== 0
    if (type === 'number') return c.lua_tonumberx(state, index, 0)
    if (type === 'string') {
      const text = c.lua_tolstring(state, index, this.length)
      return this.memory.toString('latin1', text, text + this.memory.readUInt32LE(this.length))
    }
    if (type !== 'table') return type === 'userdata' ? jsonNull : opaque
    if (depth > deepest) throw new ScriptRefused(`hands over a table that is nested more than ${deepest} times`)
    const table = new Map<Value, Value>()
    const key = c.lua_gettop(state) + 1
    c.lua_checkstack(state, 2)
    for (c.lua_pushnil(state); c.lua_next(state, index) !== 0; c.lua_settop(state, key))
      table.set(this.read(state, key, depth + 1), this.read(state, key + 1, depth + 1))
    return table
  }

  /** @returns the number of results */
  private callHost(state: number, host: HostFunction): number {
    const { c } = this
    try {
      const results = host(...Array.from({ length: c.lua_gettop(state) }, (_, i) => this.read(state, i + 1)))
      for (const one of results) this.push(state, one)
      return results.length
    } catch (thrown) {
      if (!(thrown instanceof LuaError)) throw thrown
      c.luaL_where(state, 1)
      this.push(state, thrown.value)
      if (typeof thrown.value === 'string') c.lua_concat(state, 2)
      return c.lua_error(state)
    }
  }
}
