/** Compares an evaluation of a program with its snapshot. `top-level-state.ts` makes the program report what to compare. */
import { caught } from '../values/value-problem.ts'

/** What an evaluation reports about itself. */
export interface TopLevel {
  /** Set when a function runs that makes something opaque. It matters only during the evaluation. */
  hasOpaque: boolean
  /** Reads its variables; absent if it may have state that they do not show. */
  variables?: () => unknown[]
  /** Each reads the variables that one closure has captured. Present only during the evaluation. */
  captured?: (() => unknown[])[] | undefined
}

/** Objects of these classes show their whole state. */
export const transparent =
  /^(?:Map|Set|(?:(?:Big)?(?:Float|Int|Uint)\d+)?Array|RegExp|Object|Module|String|Number|Boolean)$/

/** A test of whether an evaluation is still as it is now; undefined if that cannot be told. */
export function unchangedTest(top: TopLevel): (() => boolean) | undefined {
  const { hasOpaque, variables, captured = [] } = top
  top.captured = undefined
  if (hasOpaque || variables === undefined) return undefined
  const snapshot = (): unknown[] | undefined => {
    // A captured variable may never have been initialised.
    const roots = caught(ReferenceError, () => [variables, ...captured].flatMap((read) => read()))
    return roots instanceof Error ? undefined : snapshotOf(roots)
  }
  const first = snapshot()
  if (first === undefined) return undefined
  const isSame = (a: unknown, b: unknown): boolean =>
    a instanceof Bytes && b instanceof Bytes ? a.content.equals(b.content) : Object.is(a, b)
  return () => {
    const now = snapshot()
    return now?.length === first.length && now.every((value, i) => isSame(value, first[i]))
  }
}

/** A copy of the content of a typed array. */
class Bytes {
  readonly content: Buffer

  constructor({ buffer, byteOffset, byteLength }: ArrayBufferView) {
    this.content = Buffer.from(new Uint8Array(buffer, byteOffset, byteLength))
  }
}

/** All keys and values that some values lead to; undefined if an object hides its state, as a date or an iterator does. */
function snapshotOf(roots: readonly unknown[]): unknown[] | undefined {
  const values = [...roots]
  const seen = new Set<unknown>()
  // The loop also visits what it adds.
  for (const value of values) {
    if (Object(value) !== value || value instanceof Bytes || seen.has(value)) continue
    seen.add(value)
    const tag = Object.prototype.toString.call(value).slice('[object '.length, -1)
    // Only stateless statements get here with a weak collection, whose keys then belong to a run.
    if (typeof value !== 'function' && !transparent.test(tag.replace('Weak', ''))) return undefined
    if (ArrayBuffer.isView(value)) {
      values.push(new Bytes(value))
      continue
    }
    if (value instanceof Map || value instanceof Set) for (const [key, item] of value.entries()) values.push(key, item)
    // No getter is called. The prototype of a generator function would pass for a generator.
    for (const key of Reflect.ownKeys(value as object))
      if (key !== 'prototype' || !tag.endsWith('GeneratorFunction'))
        values.push(key, Object.getOwnPropertyDescriptor(value, key)!.value)
  }
  return values
}
