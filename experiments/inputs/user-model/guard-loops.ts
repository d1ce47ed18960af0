import { SourceMap } from 'node:module'
import { type AnyNode, parse } from 'acorn'
import { full } from 'acorn-walk'
import { stepHook } from './watchdog.ts'

const loops = new Set(['WhileStatement', 'DoWhileStatement', 'ForStatement', 'ForOfStatement'])

/** Whether a function can go on through a promise from here. */
const continues = (node: AnyNode): boolean =>
  node.type === 'AwaitExpression' ||
  (node.type === 'MemberExpression' &&
    node.property.type === 'Identifier' &&
    /^(then|catch|finally)$/.test(node.property.name))

/** A text to put in place of a range of a source. */
export type Edit = readonly [from: number, to: number, text: string]

/** Edits at one place keep their order. */
export function edited(source: string, edits: readonly Edit[]): string {
  const sorted = edits.toSorted(([a, aEnd], [b, bEnd]) => a - b || aEnd - bEnd)
  const pieces = sorted.map(([from, , text], i) => source.slice(sorted[i - 1]?.[1] ?? 0, from) + text)
  return pieces.join('') + source.slice(sorted.at(-1)?.[1] ?? 0)
}

/**
 * Puts a call of `stepHook` wherever code can repeat for ever: in every loop, every function of the user's own files, and every function of a package
 * that waits for a promise. JavaScript has no other way to stop code that never returns and to say where it is. No line is added, so the lines of the
 * source map still hold.
 * @returns what gives the edits for each node of a tree; inner nodes have to come first
 */
export function guards(isOwn: (node: AnyNode) => boolean): (node: AnyNode) => Edit[] {
  const step = `${stepHook}()`
  const insert = (at: number, text: string): Edit => [at, at, text]
  /** Where code continues through a promise, in functions that have not been visited yet. */
  const waits: number[] = []
  return (node) => {
    if (continues(node)) waits.push(node.start)
    const body = 'body' in node ? (node.body as AnyNode) : undefined
    if (body === undefined) return []
    const isFunction = 'params' in node
    const before = waits.length
    if (isFunction) waits.length = waits.findLastIndex((at) => at < node.start) + 1
    if (!(isFunction ? waits.length < before || isOwn(node) : loops.has(node.type))) return []
    if (body.type === 'BlockStatement') {
      // 'use strict' counts only at the start.
      const directive = body.body.findLast((one) => 'directive' in one)
      return [insert(directive?.end ?? body.start + 1, `;${step};`)]
    }
    const [open, close] = isFunction ? [`(${step}, `, ')'] : [`{${step};`, '}']
    return [insert(body.start, open), insert(body.end, close)]
  }
}

/** A module with guards in its loops alone. */
export function withGuardedLoops(text: string): string {
  const guardsOf = guards(() => false)
  const edits: Edit[] = []
  full(parse(text, { ecmaVersion: 'latest', sourceType: 'module' }), (node) =>
    guardsOf(node).forEach((edit) => edits.push(edit)),
  )
  return edited(text, edits)
}

/** What esbuild has made of the ES modules, with guards. */
export function guarded(text: string, map: string): string {
  const sources = new SourceMap(JSON.parse(map))
  const guardsOf = guards(({ loc }) => {
    const entry = sources.findEntry(loc!.start.line - 1, loc!.start.column)
    return (
      'originalSource' in entry &&
      entry.generatedLine === loc!.start.line - 1 &&
      !entry.originalSource.includes('node_modules/')
    )
  })
  const edits: Edit[] = []
  const tree = parse(text, { ecmaVersion: 'latest', sourceType: 'module', locations: true })
  full(tree, (node) => {
    // Spaces keep all else in its column.
    for (const [from, to] of needlessNaming(node)) edits.push([from, to, text.slice(from, to).replaceAll(/./g, ' ')])
    for (const edit of guardsOf(node)) edits.push(edit)
  })
  return edited(text, edits)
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
