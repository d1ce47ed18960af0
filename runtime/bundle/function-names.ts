import type { AnyNode } from 'acorn'

/**
 * esbuild keeps the name of each function by a call of `__name`, which takes a microsecond for every closure that is made: most of the time of a library such
 * as p-retry. Only classes and constructors need it, since code tells errors apart by these names.
 * @returns the parts of such a call to blank out where it is not needed, so that the function remains in brackets
 */
export function needlessNaming(node: AnyNode): [from: number, to: number][] {
  if (node.type !== 'CallExpression' || node.callee.type !== 'Identifier' || node.callee.name !== '__name') return []
  const [named, name] = node.arguments
  if (named === undefined || name?.type !== 'Literal' || name.loc!.start.line !== named.loc!.end.line) return []
  const isNeedless =
    named.type === 'Identifier' ? named.name === name.value : 'params' in named && !/^[A-Z]/.test(String(name.value))
  return isNeedless
    ? [
        [node.start, node.callee.end],
        // The function may have brackets of its own, which end after it.
        [name.start - ', '.length, name.end],
      ]
    : []
}

/** A text with spaces in place of some ranges, so that all else stays in its line and column. */
export function blanked(text: string, ranges: readonly (readonly [from: number, to: number])[]): string {
  const sorted = ranges.toSorted(([a], [b]) => a - b)
  const pieces = sorted.map(
    ([from, to], i) => text.slice(sorted[i - 1]?.[1] ?? 0, from) + text.slice(from, to).replaceAll(/./g, ' '),
  )
  return pieces.join('') + text.slice(sorted.at(-1)?.[1] ?? 0)
}
