/**
 * Puts the checks of `contract/model/mistakes.ts` into the user's own files in a compiled program. It adds no line, and
 * the program that is stored and hashed stays without them.
 */
import type { SourceMap } from 'node:module'
import { type AnyNode, type CallExpression, type MemberExpression, parse } from 'acorn'
import { full, fullAncestor } from 'acorn-walk'
import { type CheckedPlace, Checks } from '../contract/model/mistakes.ts'

/** Functions that call a callback and ignore its result, unless the program has one of its own by that name. */
const ignoreResults = new Set(['arrivals', 'schedule', 'scheduleAt', 'after', 'every', 'send', 'forEach'])
/** What these give has been stored, and may be dropped on purpose. */
const remove = new Set(['pop', 'shift'])
const arithmetic = new Set(['+', '-', '*', '/', '%', '**', '<', '<=', '>', '>=', '+=', '-=', '*=', '/='])

/** A text that is put in at an offset, which is at this line (from 1) and column (from 0). */
interface Insertion {
  readonly at: number
  readonly line: number
  readonly column: number
  readonly text: string
}

export interface CheckedProgram {
  /** It needs a variable of the given name, with `checks` as its value. */
  readonly text: string
  readonly checks: Checks
  /** The column of a position in the text without the checks. */
  columnWithout(line: number, column: number): number
}

export function withChecks(program: string, map: SourceMap, variable: string): CheckedProgram {
  const tree = parse(program, { ecmaVersion: 'latest', sourceType: 'module', locations: true })
  const { assigned, declared, classes } = namesIn(tree)
  const places: CheckedPlace[] = []
  const insertions: Insertion[] = []
  /** @param around gives the texts before and behind the node */
  const check = (node: AnyNode, own: Omit<CheckedPlace, 'place'>, around = seeing): void => {
    const { start, end } = node.loc!
    const entry = map.findEntry(start.line - 1, start.column)
    const isMapped = 'originalSource' in entry && entry.generatedLine === start.line - 1
    if (!isMapped || entry.originalSource.includes('node_modules/')) return
    const index = places.push({ ...own, place: `${entry.originalSource}:${entry.originalLine + 1}` }) - 1
    const [before, behind] = around(`${variable}.see`, index)
    // Inner nodes come first.
    insertions.unshift({ at: node.start, ...start, text: before })
    insertions.push({ at: node.end, ...end, text: behind })
  }
  fullAncestor(tree, (node, _, ancestors) => {
    const parent = ancestors.at(-2)!
    if (node.type === 'ExpressionStatement' && node.expression.type === 'CallExpression') {
      if (!remove.has(nameOf(node.expression))) check(node.expression, { kind: 'statement' })
    } else if (node.type === 'AwaitExpression') check(node.argument, { kind: 'await' })
    else if (node.type === 'CallExpression' && !declared.has(nameOf(node))) {
      if (nameOf(node) === 'spawn' && node.arguments[0]?.type === 'CallExpression')
        check(node.arguments[0], { kind: 'spawn' })
      for (const given of ignoreResults.has(nameOf(node)) ? node.arguments : []) {
        if (given.type === 'Identifier' || (given.type === 'FunctionExpression' && given.generator))
          check(given, { kind: 'callback' })
        else if (given.type === 'ArrowFunctionExpression' && given.body.type === 'CallExpression')
          if (!remove.has(nameOf(given.body))) check(given.body, { kind: 'result' })
      }
    } else if (node.type === 'MemberExpression' && isPath(node) && !assigned.has(nameOf(node))) {
      const kind = useOf(node, parent)
      const [field, owner] = [node, node.object].map(({ start, end }) => program.slice(start, end))
      if (kind !== undefined && !field!.includes('\n'))
        check(node, { kind, name: nameOf(node) }, (see, index) => ['(', ` ?? ${see}(${field}, ${index}, ${owner}))`])
    }
  })
  insertions.sort((a, b) => a.at - b.at)
  const pieces = insertions.map(({ at, text }, i) => program.slice(insertions[i - 1]?.at ?? 0, at) + text)
  return {
    text: pieces.join('') + program.slice(insertions.at(-1)?.at ?? 0),
    checks: new Checks(places, classes),
    columnWithout: (line, column) =>
      insertions.reduce(
        (left, one) => (one.line === line && one.column < left ? Math.max(one.column, left - one.text.length) : left),
        column,
      ),
  }
}

const seeing = (see: string, index: number): readonly [string, string] => [`${see}((`, `), ${index})`]

/** The name of a field, or of the function or method that is called; empty if it is computed. */
function nameOf(node: CallExpression | MemberExpression): string {
  const named = node.type === 'CallExpression' ? node.callee : node
  const last = named.type === 'MemberExpression' && !named.computed ? named.property : named
  return last.type === 'Identifier' ? last.name : ''
}

/** Whether it is like `a.b.c` or `a[i].c`, and so can be evaluated twice. */
function isPath(node: AnyNode): boolean {
  if (node.type !== 'MemberExpression') return ['Identifier', 'ThisExpression', 'Literal'].includes(node.type)
  return !node.optional && isPath(node.object) && isPath(node.property)
}

/** Undefined where a field is not read, where the program allows for its absence, or where that would throw anyway. */
function useOf(field: MemberExpression, parent: AnyNode): 'operand' | 'field' | undefined {
  if (nameOf(field) === '') return undefined
  switch (parent.type) {
    case 'BinaryExpression': {
      const other = parent.left === field ? parent.right : parent.left
      if (arithmetic.has(parent.operator)) return 'operand'
      const isAbsence = other.type === 'UnaryExpression' || (other.type === 'Literal' && other.value === null)
      return isAbsence ? undefined : 'field'
    }
    case 'AssignmentExpression':
      return parent.right !== field ? undefined : arithmetic.has(parent.operator) ? 'operand' : 'field'
    case 'UnaryExpression':
      return parent.operator === '!' ? 'field' : parent.operator === '-' ? 'operand' : undefined
    case 'LogicalExpression':
      return parent.left === field && parent.operator !== '&&' ? undefined : 'field'
    case 'CallExpression':
    case 'NewExpression':
      return parent.callee === field ? undefined : 'field'
    case 'VariableDeclarator':
      return parent.id.type === 'Identifier' ? 'field' : undefined
    default:
      return reading.has(parent.type) ? 'field' : undefined
  }
}

const reading = new Set([
  'IfStatement',
  'WhileStatement',
  'ConditionalExpression',
  'ReturnStatement',
  'ArrowFunctionExpression',
  'ArrayExpression',
  'Property',
])

/** The fields that the program assigns to, and the functions, methods and classes that it declares. */
function namesIn(tree: AnyNode): Record<'assigned' | 'declared' | 'classes', Set<string>> {
  const names = { assigned: new Set<string>(), declared: new Set<string>(), classes: new Set<string>() }
  const add = (set: Set<string>, id: AnyNode | null | undefined): void =>
    void (id?.type === 'Identifier' && set.add(id.name))
  full(tree, (node) => {
    if (node.type === 'AssignmentExpression' && node.left.type === 'MemberExpression')
      names.assigned.add(nameOf(node.left))
    if (node.type === 'ClassDeclaration' || node.type === 'ClassExpression') add(names.classes, node.id)
    if (node.type === 'VariableDeclarator' && node.init?.type === 'ClassExpression') add(names.classes, node.id)
    if (node.type === 'FunctionDeclaration' || node.type === 'VariableDeclarator') add(names.declared, node.id)
    if (node.type === 'MethodDefinition' || (node.type === 'Property' && 'params' in node.value))
      add(names.declared, node.key)
  })
  return names
}
