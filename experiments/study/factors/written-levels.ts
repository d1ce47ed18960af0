/** Levels as they are typed in one line: after `--vary`, in the explorer, or as a text under `vary`. */
import { parse } from 'yaml'
import { caught } from '../../../models/framework/values/value-problem.ts'
import { itemsOf, levelOf } from './list-items.ts'

/** How a range begins, also in the forms of other languages, for which the reader of factors has advice. */
const rangeStart = /^(?:log\s+)?[-+]?\.?\d[^\s,()]*?\s*(?:\.\.|…|to\s+[-+.\d])/

/** The form under `vary` in a study file: a range stays a text or becomes a map, and anything else becomes a list. */
export function writtenLevels(typed: string): string | unknown[] | object {
  const [first = '', ...others] = itemsOf(typed)
  if (first.startsWith('[') && first.endsWith(']') && others.length === 0) return writtenLevels(first.slice(1, -1))
  // A list with a range in it gets its own advice, too.
  if (rangeStart.test(first) && !others.some((item) => /^[-+.\d]/.test(item))) return typed.trim()
  const range = /^\{\s*(?:range|log)\s*:/.test(first) ? mapIn(typed) : undefined
  return (
    range ??
    (wordsOfList(typed) ?? itemsOf(typed)).map(
      (item) => (item.startsWith('{') ? mapIn(item) : undefined) ?? levelOf(item),
    )
  )
}

/** A number, a number with a unit, and a name or a path. */
const kindsOfWord = [
  /^-?(?!0\d)[\d.]+(e[-+]?\d+)?$/i,
  /^-?[\d.]+(?!e[-+\d])[a-z%/][\w/]*$/i,
  /^(?:[a-z]|\.+\/)[\w./-]*$/i,
]

/**
 * The levels of a list whose commas PowerShell has turned into spaces; undefined for any other text.
 * It also rewrites `2kB` as 2048 and `5us` as 5, except in the first place, so the words must be of one kind.
 */
function wordsOfList(typed: string): string[] | undefined {
  const words = typed.trim().split(' ')
  const isList = kindsOfWord.some((kind) => words.every((word) => word === 'unlimited' || kind.test(word)))
  return isList ? words : undefined
}

/** The map that a text spells in YAML, such as a mix of classes; undefined if it is none. */
function mapIn(text: string): object | undefined {
  const map: unknown = caught(Error, () => parse(text))
  return map instanceof Object && !(map instanceof Error) ? map : undefined
}
