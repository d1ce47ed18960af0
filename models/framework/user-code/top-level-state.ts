/**
 * Tells whether the next run may reuse an evaluation of a program. That is several times faster than a fresh one, whose
 * classes V8 has to learn again, but no variable at the top of a file may outlast a run.
 *
 * So everything that those variables lead to is compared with a snapshot. A snapshot cannot see global variables, or
 * into *opaque* values, such as most closures and objects with private fields. A program that makes one while it loads is
 * evaluated afresh for each run. An arrow function that is returned or passed on is not opaque: it reports what it captures.
 */
import type { AnyNode, AssignmentProperty, Function as FunctionNode, Pattern, Program } from 'acorn'
import { full, fullAncestor } from 'acorn-walk'
import { caught } from '../values/value-problem.ts'
import { type Edit, nameOf } from './edit-program.ts'

/** The parameter through which an evaluation fills in its `TopLevel`. */
export const topLevelVariable = '__meanwhileTop'

/** What an evaluation reports about itself. */
export interface TopLevel {
  /** Set when a function runs that makes something opaque. It matters only during the evaluation. */
  hasOpaque: boolean
  /** Reads its variables; absent if it may have state that they do not show. */
  variables?: () => unknown[]
  /** Each reads the variables that one closure has captured. Present only during the evaluation. */
  captured?: (() => unknown[])[] | undefined
}

const isFunction = (node: AnyNode | undefined): node is AnyNode & FunctionNode => node !== undefined && 'params' in node

/** Objects of these classes show their whole state. */
const transparent = /^(?:Map|Set|(?:(?:Big)?(?:Float|Int|Uint)\d+)?Array|RegExp|Object|Module|String|Number|Boolean)$/

/** The methods of arrays that keep no function that they are given. */
const iterating = /^(?:map|flatMap|filter|find|some|every|reduce|forEach|from|sort|toSorted)$/

/**
 * The edits that make a program report its top level.
 * @param isStateless whether a statement is known to keep no state that a snapshot would miss
 */
export function reportingTopLevel({ body }: Program, isStateless: (statement: AnyNode) => boolean): Edit[] {
  const statements = body.filter(({ type }) => !/^(?:Import|Export)/.test(type))
  const names = statements.flatMap(declaredBy)
  let hides = statements.length === 0 || body.some(({ type }) => type === 'ExportDefaultDeclaration')
  const ownMethods = new Set<string>()
  for (const statement of statements)
    fullAncestor(statement, (node) => {
      if ('key' in node) ownMethods.add(nameOf(node.key))
      if (node.type === 'AssignmentExpression') ownMethods.add(nameOf(node.left))
    })
  const isIterating = (node?: AnyNode): boolean =>
    node?.type === 'CallExpression' &&
    node.callee.type === 'MemberExpression' &&
    iterating.test(nameOf(node)) &&
    !ownMethods.has(nameOf(node))
  const makers = new Set<FunctionNode>()
  const reports: Edit[] = []
  for (const statement of statements.filter((one) => !isStateless(one))) {
    const bound = new Set<string>()
    full(statement, (node, _, type) => type === 'VariablePattern' && bound.add(nameOf(node)))
    fullAncestor(statement, (node, _, ancestors) => {
      const around = ancestors.slice(0, -1)
      const maker = around.findLast(isFunction)
      const isInField = around.some((one) => one.type === 'PropertyDefinition' && !one.static)
      hides ||= isOutOfSight(node)
      const mayOutlast = makesClosure(node) && !isIterating(around.at(-1))
      const report = maker && mayOutlast ? reportingCaptured(node, around.at(-1)!, bound) : undefined
      if (report !== undefined) reports.push(report)
      else if (maker !== undefined && (makesOpaque(node, names) || mayOutlast)) makers.add(maker)
      if (maker !== undefined || isInField) return
      // The variables of a block or a loop are not among those of the program.
      const isInBlock = !statement.type.endsWith('Declaration')
      hides ||= makesOpaque(node, names) || (isInBlock && (makesClosure(node) || Reflect.get(node, 'kind') === 'var'))
    })
  }
  if (hides) return []
  const mark = `${topLevelVariable}.hasOpaque = true`
  const marks = [...makers].flatMap(({ body: inner }) => {
    if (inner.type !== 'BlockStatement') return { node: inner, before: `(${mark}, `, behind: ')' }
    return { node: inner.body[0] ?? inner, before: inner.body.length > 0 ? `${mark};` : '' }
  })
  const reader = `;${topLevelVariable}.variables = () => [${names.join(', ')}];`
  return [...reports, ...marks, { node: statements.at(-1)!, behind: reader }]
}

/**
 * The edit that makes a closure report its variables; undefined unless it is an unnamed arrow function without `this`.
 * @param bound the variables of its whole statement. Scopes are ignored, so some are not declared where the closure is.
 */
function reportingCaptured(node: AnyNode, parent: AnyNode, bound: ReadonlySet<string>): Edit | undefined {
  const isUnnamed = /^(?:ReturnStatement|CallExpression|ArrowFunctionExpression)$/.test(parent.type)
  if (node.type !== 'ArrowFunctionExpression' || !isUnnamed) return undefined
  const used = new Set<string>()
  full(node, (one) => used.add(one.type === 'Identifier' ? one.name : one.type))
  if (['ThisExpression', 'Super', 'MetaProperty', 'arguments'].some((name) => used.has(name))) return undefined
  const values = [...used].flatMap((name) =>
    bound.has(name) ? `typeof ${name} === 'undefined' ? undefined : ${name}` : [],
  )
  return { node, before: `(${topLevelVariable}.captured?.push(() => [${values.join(', ')}]), `, behind: ')' }
}

/** Whether some syntax reaches state that no variable leads to, whenever it runs. */
function isOutOfSight(node: AnyNode): boolean {
  if (node.type === 'Identifier') return ['globalThis', 'global', 'eval'].includes(node.name)
  if (node.type === 'PropertyDefinition') return node.static && node.key.type === 'PrivateIdentifier'
  return node.type === 'StaticBlock'
}

/**
 * Whether an expression makes an object that may have private fields, a bound value or a prototype with state.
 * @param own the names that the program declares
 */
function makesOpaque(node: AnyNode, own: readonly string[]): boolean {
  if (node.type === 'NewExpression') return !transparent.test(nameOf(node.callee)) || own.includes(nameOf(node.callee))
  return node.type === 'CallExpression' && /^(?:bind|create|construct|setPrototypeOf)$/.test(nameOf(node))
}

const makesClosure = (node: AnyNode): boolean => isFunction(node) || node.type === 'ClassBody'

function declaredBy(statement: AnyNode): string[] {
  if (statement.type === 'FunctionDeclaration' || statement.type === 'ClassDeclaration') return [statement.id!.name]
  return statement.type === 'VariableDeclaration' ? statement.declarations.flatMap(({ id }) => boundBy(id)) : []
}

/** The variables of a pattern such as `{ a, b: [c] }`. */
function boundBy(pattern: Pattern | AssignmentProperty | null): string[] {
  if (pattern?.type === 'Identifier') return [pattern.name]
  if (pattern?.type === 'ObjectPattern') return pattern.properties.flatMap(boundBy)
  if (pattern?.type === 'ArrayPattern') return pattern.elements.flatMap(boundBy)
  if (pattern?.type === 'Property') return boundBy(pattern.value)
  if (pattern?.type === 'RestElement') return boundBy(pattern.argument)
  return pattern?.type === 'AssignmentPattern' ? boundBy(pattern.left) : []
}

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
