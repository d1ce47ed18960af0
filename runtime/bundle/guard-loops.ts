import { SourceMap } from 'node:module'
import { type AnyNode, parse } from 'acorn'
import { full } from 'acorn-walk'
import { hooks } from './bundle.ts'

const loops = new Set(['WhileStatement', 'DoWhileStatement', 'ForStatement', 'ForOfStatement'])

/** Whether a function can go on through a promise from here. */
const continues = (node: AnyNode): boolean =>
  node.type === 'AwaitExpression' ||
  (node.type === 'MemberExpression' &&
    node.property.type === 'Identifier' &&
    /^(then|catch|finally)$/.test(node.property.name))

/**
 * Puts a call of `hooks.step` wherever code can repeat for ever: in every loop, every function of the user's own files, and every function of a package
 * that waits for a promise. JavaScript has no other way to stop code that never returns and to say where it is. No line is added, so the lines of the
 * source map still hold.
 */
export function guarded(text: string, map: string): string {
  const sources = new SourceMap(JSON.parse(map))
  const isOwn = ({ loc }: AnyNode): boolean => {
    const entry = sources.findEntry(loc!.start.line - 1, loc!.start.column)
    return (
      'originalSource' in entry &&
      entry.generatedLine === loc!.start.line - 1 &&
      !entry.originalSource.includes('node_modules/')
    )
  }
  const step = `${hooks.step}()`
  const inserts: [at: number, text: string][] = []
  const needless: [from: number, to: number][] = []
  /** Where code continues through a promise, in functions that have not been visited yet. */
  const waits: number[] = []
  full(parse(text, { ecmaVersion: 'latest', sourceType: 'module', locations: true }), (node) => {
    for (const range of needlessNaming(node)) needless.push(range)
    if (continues(node)) waits.push(node.start)
    const body = 'body' in node ? (node.body as AnyNode) : undefined
    if (body === undefined) return
    const isFunction = 'params' in node
    const before = waits.length
    if (isFunction) waits.length = waits.findLastIndex((at) => at < node.start) + 1
    if (!(isFunction ? waits.length < before || isOwn(node) : loops.has(node.type))) return
    if (body.type === 'BlockStatement') inserts.push([body.start + 1, `${step};`])
    else if (isFunction) inserts.push([body.start, `(${step}, `], [body.end, ')'])
    else inserts.push([body.start, `{${step};`], [body.end, '}'])
  })
  // Inner nodes are visited first, and the sort is stable: at one place they also close first.
  inserts.sort(([a], [b]) => a - b)
  const kept = blanked(text, needless)
  const pieces = inserts.map(([at, more], i) => kept.slice(inserts[i - 1]?.[0] ?? 0, at) + more)
  return pieces.join('') + kept.slice(inserts.at(-1)?.[0] ?? 0)
}

/**
 * esbuild keeps the name of each function by a call of `__name`, which takes a microsecond for every closure that is made: most of the time of a library such
 * as p-retry. Only classes and constructors need it, since code tells errors apart by these names.
 * @returns the parts of such a call to blank out where it is not needed, so that the function remains in brackets
 */
function needlessNaming(node: AnyNode): [from: number, to: number][] {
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
function blanked(text: string, ranges: readonly (readonly [from: number, to: number])[]): string {
  const sorted = ranges.toSorted(([a], [b]) => a - b)
  const pieces = sorted.map(
    ([from, to], i) => text.slice(sorted[i - 1]?.[1] ?? 0, from) + text.slice(from, to).replaceAll(/./g, ' '),
  )
  return pieces.join('') + text.slice(sorted.at(-1)?.[1] ?? 0)
}
