import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'

/** First `length` hexadecimal digits of the SHA-256 of a text in UTF-8, or of bytes. */
export function shortHash(text: string | Uint8Array, length: number): string {
  return bytesToHex(sha256(typeof text === 'string' ? utf8ToBytes(text) : text)).slice(0, length)
}
