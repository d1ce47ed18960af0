import nodeCrypto from 'node:crypto'
import type { RandomStream } from '../../engine/index.ts'
import { changed } from './changed.ts'
import type { CodeProcess } from './code-process.ts'
import { subtleOf } from './subtle.ts'
import { withCallbacks } from './thread-pool.ts'
import type { Timers } from './timers.ts'

type Done = (error: Error | null, value: unknown) => void

/** `node:crypto` with seeded random numbers; its `webcrypto` is the global `crypto`. */
export function cryptoOf(host: CodeProcess, timers: Timers, stream: RandomStream): typeof nodeCrypto {
  const fill = <T extends ArrayBufferView | ArrayBuffer>(target: T, offset = 0, size?: number): T => {
    const all = ArrayBuffer.isView(target)
      ? new Uint8Array(target.buffer, target.byteOffset, target.byteLength)
      : new Uint8Array(target)
    const bytes = all.subarray(offset, size === undefined ? undefined : offset + size)
    for (let i = 0, bits = 0; i < bytes.length; i++, bits >>>= 8) {
      if (i % 3 === 0) bits = Math.floor(stream.uniform01() * 0x1000000)
      bytes[i] = bits
    }
    return target
  }
  const randomUUID = (): string => {
    const bytes = fill(Buffer.alloc(16))
    // Version 4, variant 1: RFC 9562, section 5.4.
    bytes[6] = (bytes[6]! & 0x0f) | 0x40
    bytes[8] = (bytes[8]! & 0x3f) | 0x80
    return bytes.toString('hex').replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
  }
  /** A function that returns its result, or hands it to a callback if its last argument is one. */
  const eitherWay =
    <A extends unknown[]>(compute: (...given: A) => unknown) =>
    (...given: unknown[]): unknown => {
      if (typeof given.at(-1) !== 'function') return compute(...(given as A))
      timers.immediate(given.at(-1) as never, [null, compute(...(given.slice(0, -1) as A))] satisfies Parameters<Done>)
      return undefined
    }
  const randomBytes = eitherWay((size: number) => fill(Buffer.alloc(size)))
  const getRandomValues = <T extends ArrayBufferView>(target: T): T => fill(target)
  const web = { randomUUID, getRandomValues, subtle: subtleOf(host) }
  return changed(nodeCrypto, {
    ...withCallbacks(nodeCrypto, timers),
    sign: eitherWay(nodeCrypto.sign),
    verify: eitherWay(nodeCrypto.verify),
    randomBytes,
    pseudoRandomBytes: randomBytes,
    randomFill: eitherWay(fill),
    randomFillSync: fill,
    randomInt: eitherWay((first: number, second?: number) => {
      const [min, max] = second === undefined ? [0, first] : [first, second]
      return min + Math.floor(stream.uniform01() * (max - min))
    }),
    ...web,
    webcrypto: web,
  })
}
