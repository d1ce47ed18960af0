import nodeCrypto from 'node:crypto'
import crypto, { type KeyObject, type webcrypto } from 'node:crypto'
import type { RandomStream } from '../../../engine/index.ts'
import { changed } from './changed.ts'
import type { CodeProcess } from './code-process.ts'
import { withCallbacks } from './thread-pool.ts'
import type { Timers } from './timers.ts'

type Done = (error: Error | null, value: unknown) => void

/** These run on another thread if they get a callback. */
const threaded = ['sign', 'verify', 'diffieHellman', 'encapsulate', 'decapsulate'].filter((name) => name in nodeCrypto)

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
  /** RFC 9562, section 5.7. */
  const randomUUIDv7 = (): string =>
    host.Date.now()
      .toString(16)
      .padStart(12, '0')
      .replace(/(.{8})(.{4})/, '$1-$2-7') + randomUUID().slice(15)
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
    ...Object.fromEntries(threaded.map((name) => [name, eitherWay(Reflect.get(nodeCrypto, name))])),
    ...('randomUUIDv7' in nodeCrypto && { randomUUIDv7 }),
    randomBytes,
    pseudoRandomBytes: randomBytes,
    prng: randomBytes,
    rng: randomBytes,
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

type Bytes = ArrayBuffer | NodeJS.ArrayBufferView
type Named = string | { readonly name: string }
type Algorithm = string | { readonly name: string; readonly hash?: Named }

const nameOf = (named: Named): string => (typeof named === 'string' ? named : named.name)
const hashOf = (named: Named): string => nameOf(named).replace('-', '')
const bytesOf = (data: Bytes): Buffer =>
  ArrayBuffer.isView(data) ? Buffer.from(data.buffer, data.byteOffset, data.byteLength) : Buffer.from(data)

/** The algorithms of signed tokens (RFC 7518, RFC 8037), except RSA-PSS. */
const signatures = new Set(['HMAC', 'RSASSA-PKCS1-v1_5', 'ECDSA', 'Ed25519'])

/** A `CryptoKey`. */
interface Key {
  readonly algorithm: { readonly name: string; readonly hash?: Named }
  readonly object: KeyObject
}

function keyObjectOf(format: string, data: Bytes | webcrypto.JsonWebKey): KeyObject {
  if (format === 'raw') return crypto.createSecretKey(bytesOf(data as Bytes))
  if (format === 'spki') return crypto.createPublicKey({ key: bytesOf(data as Bytes), format: 'der', type: format })
  if (format === 'pkcs8') return crypto.createPrivateKey({ key: bytesOf(data as Bytes), format: 'der', type: format })
  const key = data as webcrypto.JsonWebKey
  if (key.k !== undefined) return crypto.createSecretKey(key.k, 'base64url')
  return (key.d === undefined ? crypto.createPublicKey : crypto.createPrivateKey)({ key, format: 'jwk' })
}

function hashFor(algorithm: Algorithm, key: Key): string | null {
  const hash = key.algorithm.hash ?? (typeof algorithm === 'string' ? undefined : algorithm.hash)
  return hash === undefined ? null : hashOf(hash)
}

/** Web Crypto has the two numbers of an ECDSA signature side by side. */
const signing = ({ object }: Key) => ({ key: object, dsaEncoding: 'ieee-p1363' }) as const

const sign = (algorithm: Algorithm, key: Key, data: Bytes): Buffer =>
  key.algorithm.name === 'HMAC'
    ? crypto.createHmac(hashFor(algorithm, key)!, key.object).update(bytesOf(data)).digest()
    : crypto.sign(hashFor(algorithm, key), bytesOf(data), signing(key))

/** `crypto.subtle`. Node's own computes on other threads, whose results come in real time. This one has digests and signatures, and refuses the rest. */
function subtleOf(host: CodeProcess): object {
  const refuse = (what: string): never =>
    host.refuse(`calls crypto.subtle.${what}, which runs on another thread`, 'Use the functions of node:crypto')
  const methods = Object.getOwnPropertyNames(Object.getPrototypeOf(crypto.webcrypto.subtle))
  return {
    ...Object.fromEntries(methods.filter((name) => name !== 'constructor').map((name) => [name, () => refuse(name)])),
    digest: async (hash: Named, data: Bytes) =>
      new Uint8Array(crypto.createHash(hashOf(hash)).update(bytesOf(data)).digest()).buffer,
    async importKey(format: string, data: Bytes, given: Algorithm, extractable: boolean, usages: string[]) {
      const { name, hash, ...more } = typeof given === 'string' ? { name: given } : given
      if (!signatures.has(name) || (format === 'raw' && name !== 'HMAC')) refuse(`importKey for ${name} as ${format}`)
      const object = keyObjectOf(format, data)
      const { modulusLength } = object.asymmetricKeyDetails ?? {}
      const algorithm = { name, ...more, ...(hash && { hash: { name: nameOf(hash) } }), modulusLength }
      return { [Symbol.toStringTag]: 'CryptoKey', type: object.type, algorithm, extractable, usages, object }
    },
    sign: async (algorithm: Algorithm, key: Key, data: Bytes) => new Uint8Array(sign(algorithm, key, data)).buffer,
    verify: async (algorithm: Algorithm, key: Key, signature: Bytes, data: Bytes) =>
      key.algorithm.name === 'HMAC'
        ? sign(algorithm, key, data).equals(bytesOf(signature))
        : crypto.verify(hashFor(algorithm, key), bytesOf(data), signing(key), bytesOf(signature)),
  }
}
