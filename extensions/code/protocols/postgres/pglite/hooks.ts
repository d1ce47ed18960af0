// Makes some functions of PostgreSQL's WebAssembly module ask JavaScript first. The numbers hold for one release.
// To find them in another, read the output of wasm2wat: each function is exported, or is found as its comment says.

export const release = {
  version: '0.6.4',
  /** The hash of pglite.wasm. */
  sha256: 'c1a3ac5a4d29723133b4fdff6dc8ea7d0e2754dd3820992ca72a525a35cb7ad8',
}

/**
 * For each function of PostgreSQL: its index in the module, and those of its parameters that its hook gets. It returns a
 * 32-bit integer unless it is `void`, or `watched`: then it always runs.
 */
const functions = {
  TransactionIdIsCurrentTransactionId: [1356, [0]],
  /** HeapTupleSatisfiesUpdate calls these two. */
  HeapTupleHeaderGetCmin: [11096, [0]],
  HeapTupleHeaderGetCmax: [11097, [0]],
  /** LockAcquire calls it. The tag, the mode, whether the session holds the lock, and whether not to wait. */
  LockAcquireExtended: [5930, [0, 1, 2, 3]],
  LockRelease: [5940, [0, 1]],
  /** The time-out in ms, and the wait event. */
  WaitLatch: [5737, [2, 3]],
  /** set_config_option calls it. The name, the value, the source and the action. */
  set_config_with_handle: [10662, [0, 2, 4, 6]],
  /** The channel and the payload. */
  Async_Notify: [2430, [0, 1], 'void'],
  /** The sequence. */
  nextval_internal: [2785, [0], 'watched'],
} as const

/** A hook returns the result of its function, or undefined to let that run. */
export type Hooks = Record<keyof typeof functions, (a: number, b: number, c: number, d: number) => number | void>

/** The import that carries the calls: it takes six integers, and a server without sockets has no use for it. */
const carrier = { name: '__syscall_listen', index: 141 }
const importedFunctions = 155
const names = Object.keys(functions) as (keyof Hooks)[]

/** The import by which a patched module reaches its hooks. A second call, without a function, fetches the result. */
export function hookImport(hooks: () => Hooks | undefined): object {
  let result: number | void
  const call = (id: number, a: number, b: number, c: number, d: number): number | void =>
    id === names.length ? result : Number((result = hooks()?.[names[id]!](a, b, c, d)) !== undefined)
  return { [carrier.name]: call }
}

/** @source WebAssembly Core Specification, "Binary Format" */
const op = { if: 0x04, noType: 0x40, end: 0x0b, return: 0x0f, call: 0x10, drop: 0x1a, get: 0x20, constant: 0x41 }
const codeSection = 10

const leb128 = (n: number): number[] => (n < 128 ? [n] : [(n & 127) | 128, ...leb128(n >>> 7)])
const sized = (parts: Uint8Array[], bytes = Buffer.concat(parts)): Buffer[] => [
  Buffer.from(leb128(bytes.length)),
  bytes,
]

/** `if (hook(id, ...parameters)) return result()` */
function prologue(name: keyof Hooks): Buffer {
  const [, parameters, result] = functions[name] as readonly [number, readonly number[], string?]
  const call = (id: number, given: readonly number[]): number[] => [
    op.constant,
    id,
    ...[0, 1, 2, 3, 4].flatMap((i) => (i < given.length ? [op.get, given[i]!] : [op.constant, 0])),
    op.call,
    ...leb128(carrier.index),
  ]
  const leave = [op.if, op.noType, ...(result === 'void' ? [] : call(names.length, [])), op.return, op.end]
  return Buffer.from([...call(names.indexOf(name), parameters), ...(result === 'watched' ? [op.drop] : leave)])
}

/** The module with a call of its hook at the start of each of the `functions`. */
export function withHooks(wasm: Buffer): Buffer {
  let at = 8
  const number = (shift = 0): number => {
    const byte = wasm[at++]!
    return ((byte & 127) << shift) | (byte < 128 ? 0 : number(shift + 7))
  }
  const endOfSized = (): number => number() + at
  while (wasm[at++] !== codeSection) at = endOfSized()
  const before = wasm.subarray(0, at)
  const after = wasm.subarray(endOfSized())
  const count = number()
  const bodies = Array.from({ length: count }, (_, i) => {
    const whole = at
    const end = endOfSized()
    const start = at
    const name = names.find((one) => functions[one][0] === importedFunctions + i)
    // The declarations of local variables come first: each is a count and a type.
    for (let groups = number(); groups > 0; groups--) at = (number(), at + 1)
    const locals = wasm.subarray(start, at)
    const code = wasm.subarray(at, (at = end))
    return name === undefined ? [wasm.subarray(whole, end)] : sized([locals, prologue(name), code])
  })
  return Buffer.concat([before, ...sized([Buffer.from(leb128(count)), ...bodies.flat()]), after])
}
