// MessagePack as Redis has it: without binary and extension types.
// @source https://github.com/msgpack/msgpack/blob/master/spec.md
import { type Input, isTable, raise, type Value } from './engine.ts'

/** A type byte, and an integer in so many bytes. */
function tagged(tag: number, value: number, bytes: number): string {
  const digits = BigInt.asUintN(8 * bytes, BigInt(value)).toString(16)
  return String.fromCharCode(tag) + Buffer.from(digits.padStart(2 * bytes, '0'), 'hex').toString('latin1')
}

/**
 * The start of a string, an array or a map.
 * @param short tag for lengths below `limit`
 * @param long for 16 bits
 */
const header = (length: number, short: number, limit: number, long: number): string =>
  length < limit
    ? String.fromCharCode(short + length)
    : length < 2 ** 16
      ? tagged(long, length, 2)
      : tagged(long + 1, length, 4)

function packNumber(value: number): string {
  if (Number.isInteger(value) && Math.abs(value) < 2 ** 63) {
    if (value >= -32 && value < 128) return String.fromCharCode(value & 0xff)
    const size = [8, 16, 32, 64].findIndex((bits) => (value < 0 ? -value <= 2 ** (bits - 1) : value < 2 ** bits))
    return tagged((value < 0 ? 0xd0 : 0xcc) + size, value, 2 ** size)
  }
  const bytes = Buffer.alloc(8)
  return Math.fround(value) === value
    ? `\xca${bytes.toString('latin1', 0, bytes.writeFloatBE(value))}`
    : `\xcb${bytes.toString('latin1', 0, bytes.writeDoubleBE(value))}`
}

export function pack(value: Value, depth = 0): string {
  if (typeof value === 'boolean') return value ? '\xc3' : '\xc2'
  if (typeof value === 'number') return packNumber(value)
  if (typeof value === 'string') {
    const { length } = value
    return (length >= 32 && length < 256 ? tagged(0xd9, length, 1) : header(length, 0xa0, 32, 0xda)) + value
  }
  if (!isTable(value) || depth === 16) return '\xc0'
  const list = Array.from({ length: value.size }, (_, i) => value.get(i + 1))
  const isList = !list.includes(undefined)
  const items = (isList ? (list as Value[]) : [...value].flat()).map((one) => pack(one, depth + 1))
  return (isList ? header(value.size, 0x90, 16, 0xdc) : header(value.size, 0x80, 16, 0xde)) + items.join('')
}

/** @returns all values of the text */
export function unpack(text: string): Input[] {
  let at = 0
  const take = (count: number): string =>
    at + count > text.length ? raise('Missing bytes in input.') : text.slice(at, (at += count))
  const bytes = (count: number): Buffer => Buffer.from(take(count), 'latin1')
  const unsigned = (count: number): bigint => BigInt(`0x${bytes(count).toString('hex')}`)
  const length = (count: number): number => Number(unsigned(count))
  const times = <T>(count: number, read: () => T): T[] => Array.from({ length: Math.min(count, text.length) }, read)
  const map = (count: number): Input => new Map(times(count, () => [next(), next()]))
  function next(): Input {
    const tag = take(1).charCodeAt(0)
    if (tag < 0x80 || tag >= 0xe0) return tag < 0x80 ? tag : tag - 256
    if (tag < 0xc0) return tag < 0x90 ? map(tag - 0x80) : tag < 0xa0 ? times(tag - 0x90, next) : take(tag - 0xa0)
    if (tag === 0xc0) return null
    if (tag === 0xc2 || tag === 0xc3) return tag === 0xc3
    if (tag === 0xca || tag === 0xcb) return tag === 0xca ? bytes(4).readFloatBE() : bytes(8).readDoubleBE()
    if (tag >= 0xcc && tag <= 0xcf) return length(1 << (tag - 0xcc))
    if (tag >= 0xd0 && tag <= 0xd3) return Number(BigInt.asIntN(8 << (tag - 0xd0), unsigned(1 << (tag - 0xd0))))
    if (tag < 0xd9) raise('Bad data format in input.')
    if (tag <= 0xdb) return take(length(1 << (tag - 0xd9)))
    return tag <= 0xdd ? times(length(2 << (tag - 0xdc)), next) : map(length(2 << (tag - 0xde)))
  }
  const values: Input[] = []
  while (at < text.length) values.push(next())
  return values
}
