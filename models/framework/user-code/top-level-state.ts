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
import { type Edit, nameOf } from './edit-program.ts'
import { transparent } from './top-level-snapshot.ts'

/** The parameter through which an evaluation fills in its `TopLevel`. */
export const topLevelVariable = '__meanwhileTop'

const isFunction = (node: AnyNode | undefined): node is AnyNode & FunctionNode => node !== undefined && 'params' in node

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
