import crypto, { type KeyObject, type webcrypto } from 'node:crypto'
import type { CodeProcess } from './code-process.ts'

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
  const key = data as crypto.JsonWebKey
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
export function subtleOf(host: CodeProcess): object {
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
