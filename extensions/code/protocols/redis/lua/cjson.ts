// @source https://kyne.au/~mark/software/lua-cjson-manual.html
import { type Input, isTable, jsonNull, raise, type Value } from './engine.ts'

const quoted = (text: string): string => JSON.stringify(text).replaceAll('/', '\\/').replaceAll('\x7f', '\\u007f')

/** @param numberText as Lua writes a number */
export function toJson(value: Value, numberText: (value: number) => string): string {
  const cannot = (type: string, why: string): never => raise(`Cannot serialise ${type}: ${why}`)
  if (value === null || value === jsonNull) return 'null'
  if (typeof value === 'string') return quoted(value)
  if (typeof value === 'boolean') return String(value)
  if (typeof value === 'number')
    return Number.isFinite(value) ? numberText(value) : cannot('number', 'must not be NaN or Inf')
  if (!isTable(value)) return cannot('function', 'type not supported')
  const keys = [...value.keys()]
  const item = (key: Value): string => toJson(value.get(key) ?? null, numberText)
  if (keys.length > 0 && keys.every((key) => Number.isInteger(key) && (key as number) >= 1)) {
    const length = (keys as number[]).reduce((most, key) => Math.max(most, key))
    if (length > 10 && length > 2 * keys.length) cannot('table', 'excessively sparse array')
    return `[${Array.from({ length }, (_, i) => item(i + 1)).join(',')}]`
  }
  const name = (key: Value): string =>
    typeof key === 'string'
      ? key
      : typeof key === 'number'
        ? numberText(key)
        : cannot(typeof key, 'table key must be a number or string')
  return `{${keys.map((key) => `${quoted(name(key))}:${item(key)}`).join(',')}}`
}

export function fromJson(text: string): Input {
  const asBytes = (escapes: string): string =>
    JSON.stringify(Buffer.from(JSON.parse(`"${escapes}"`) as string).toString('latin1')).slice(1, -1)
  try {
    return JSON.parse(
      text.replaceAll(/\\\\|(?:\\u[\da-f]{4})+/gi, asBytes),
      (_, value: Input) => value ?? jsonNull,
    ) as Input
  } catch {
    return raise('Expected value but found invalid token')
  }
}
