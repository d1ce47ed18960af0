/** Edits of a compiled program that move no line, so that its source map still holds. */
import { type AnyNode, type Literal, parse, type Program } from 'acorn'
import { ancestor } from 'acorn-walk'

/** Texts to put before and behind a node. */
export interface Edit {
  readonly node: AnyNode
  readonly before?: string
  readonly behind?: string
  /** So many characters at its start become spaces. */
  readonly blanks?: number
}

export interface EditedProgram {
  readonly text: string
  /** In the order of the text. Their positions are those without the edits. */
  readonly insertions: readonly Insertion[]
}

export interface Insertion {
  readonly line: number
  readonly column: number
  readonly length: number
}

export const treeOf = (program: string): Program =>
  parse(program, { ecmaVersion: 'latest', sourceType: 'module', locations: true })

/** The name of a field, of a key, or of the function or method that is called; empty if it is computed. */
export function nameOf(node: AnyNode): string {
  if (node.type === 'CallExpression') return nameOf(node.callee)
  if (node.type === 'ChainExpression') return nameOf(node.expression)
  if (node.type === 'SequenceExpression') return nameOf(node.expressions.at(-1)!)
  if ('computed' in node && node.computed) return ''
  const last = node.type === 'MemberExpression' ? node.property : 'key' in node ? node.key : node
  if (last.type === 'PrivateIdentifier') return `#${last.name}`
  return last.type === 'Identifier' ? last.name : last.type === 'Literal' ? String(last.value) : ''
}

/** @param edits of one node, the later ones go around the earlier ones */
export function edited(program: string, edits: readonly Edit[]): EditedProgram {
  const opening = edits.toReversed().map(({ node: { start, end, loc }, before = '' }) => ({
    at: start,
    ...loc!.start,
    text: before,
    order: start - end,
  }))
  const closing = edits.map(({ node: { start, end, loc }, behind = '' }) => ({
    at: end,
    ...loc!.end,
    text: behind,
    order: -Number.MAX_SAFE_INTEGER + end - start,
  }))
  // At one offset, inner nodes close first, and then outer nodes open first.
  const insertions = [...opening, ...closing].sort((a, b) => a.at - b.at || a.order - b.order)
  const blanksAt = new Map(edits.flatMap(({ node, blanks }) => (blanks ? [[node.start, blanks]] : [])))
  let text = ''
  let from = 0
  let blankUntil = 0
  for (const { at, text: inserted } of [...insertions, { at: program.length, text: '' }]) {
    blankUntil = Math.max(blankUntil, from + (blanksAt.get(from) ?? 0))
    const kept = Math.min(Math.max(from, blankUntil), at)
    text += program.slice(from, kept).replaceAll(/./g, ' ') + program.slice(kept, at) + inserted
    from = at
  }
  return { text, insertions: insertions.map(({ line, column, text: { length } }) => ({ line, column, length })) }
}

/** How a module becomes the body of a function that returns its exports. */
export interface FunctionForm {
  /** Whether it has an `await` at its top level, so that the function is asynchronous. */
  readonly awaits: boolean
  /**
   * A module whose default export is that function.
   * @param resolve gives what is imported in place of a specifier
   * @param parameters of the function
   */
  module(resolve: (specifier: string) => string, edits?: readonly Edit[], parameters?: string): EditedProgram
}

export function asFunction(program: string, tree: Program): FunctionForm {
  const removed: Edit[] = []
  const exported: string[] = []
  for (const node of tree.body.filter(({ type }) => /^(?:Import|Export)/.test(type))) {
    if (node.type === 'ExportDefaultDeclaration') {
      exported.push('default: __meanwhileDefault')
      removed.push({ node, before: 'var __meanwhileDefault =', blanks: 'export default'.length })
    } else removed.push({ node, blanks: node.end - node.start })
    // The bundler lists all other exports at the end.
    for (const one of node.type === 'ExportNamedDeclaration' ? node.specifiers : [])
      exported.push(`${JSON.stringify(nameOf(one.exported))}: ${nameOf(one.local)}`)
  }
  let awaits = false
  const dynamic: Literal[] = []
  const noteAwait = (ancestors: readonly object[]): void => void (awaits ||= !ancestors.some((one) => 'params' in one))
  ancestor(tree, {
    AwaitExpression: (_, __, ancestors) => noteAwait(ancestors),
    ForOfStatement: (node, _, ancestors) => node.await && noteAwait(ancestors),
    ImportExpression: ({ source }) => source.type === 'Literal' && dynamic.push(source),
  })
  // Only the first line of a module can name its interpreter.
  const body = program.startsWith('#!') ? `//${program.slice(2)}` : program
  return {
    awaits,
    module(resolve, edits = [], parameters = '') {
      const resolved = ({ value }: Literal): string => JSON.stringify(resolve(String(value)))
      const imports = tree.body.flatMap((node) =>
        node.type === 'ImportDeclaration'
          ? program.slice(node.start, node.source.start) +
            resolved(node.source) +
            program.slice(node.source.end, node.end)
          : [],
      )
      const replaced = dynamic.map((node) => ({ node, before: resolved(node), blanks: node.end - node.start }))
      const { text, insertions } = edited(body, [...removed, ...replaced, ...edits])
      const opening = `export default ${awaits ? 'async ' : ''}(${parameters}) => {`
      return {
        text: `${opening}${text}\n;return { ${exported.join(', ')} } }\n${imports.join('\n')}\n`,
        insertions: [{ line: 1, column: 0, length: opening.length }, ...insertions],
      }
    },
  }
}
