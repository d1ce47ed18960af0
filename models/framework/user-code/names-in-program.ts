/**
 * What the names in a user's program may stand for. Scopes are ignored, so these are upper bounds. They decide how long a
 * checking run goes on and which warnings are left out, and never that something is a mistake.
 */
import type { AnyNode } from 'acorn'
import { full } from 'acorn-walk'
import { nameOf } from './edit-program.ts'

/** The public methods that make a wait and nothing else. A test holds this list to the declarations. */
export const makeWaits: readonly string[] =
  `acquire allOf anyOf ask call carry compareClocks connect delay deliver execute fallsTo
  fetch force gather get holding join operation prepare put queueFallsTo queueReaches reaches read reply run seize serve transfer
  transferBetween twoPhaseCommit until untilReached where within work write`.split(/\s+/)
/** What these give has been stored before, and may be dropped on purpose. */
const returnStored = new Set(['pop', 'shift'])

/** Whether a node is within `a?.b.c`, where a call around it would end the short circuit. */
export function isInChain(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return node.optional || isInChain(node.object)
  return node.type === 'CallExpression' && (node.optional || isInChain(node.callee))
}

/** Whether a node is a call around which another can stand. */
export const isWholeCall = (node: AnyNode): boolean =>
  node.type === 'ChainExpression'
    ? node.expression.type === 'CallExpression'
    : node.type === 'CallExpression' && node.callee.type !== 'Super' && !isInChain(node)

/** The calls whose result may be the value of an expression. */
export function callsGiving(value: AnyNode | null | undefined): AnyNode[] {
  if (!value) return []
  if (value.type === 'LogicalExpression') return callsGiving(value.right)
  if (value.type === 'ConditionalExpression') return [...callsGiving(value.consequent), ...callsGiving(value.alternate)]
  return isWholeCall(value) && !returnStored.has(nameOf(value)) && nameOf(value) !== '__using' ? [value] : []
}

/** Whether an expression may be a function that gives a wait, or may hold one. */
export function mayBeGenerator(node: AnyNode | null | undefined, givingWaits: ReadonlySet<string>): boolean {
  const some = (...all: readonly (AnyNode | null)[]): boolean => all.some((one) => mayBeGenerator(one, givingWaits))
  if (!node) return false
  if ('generator' in node) {
    const last = node.body.type === 'BlockStatement' ? node.body.body.at(-1) : node.body
    const returned = callsGiving(last?.type === 'ReturnStatement' ? last.argument : last).map(nameOf)
    return node.generator || returned.some((name) => givingWaits.has(name) || makeWaits.includes(name))
  }
  if (node.type === 'ConditionalExpression') return some(node.consequent, node.alternate)
  if (node.type === 'LogicalExpression') return some(node.left, node.right)
  if (node.type === 'ArrayExpression') return node.elements.some((one) => some(one))
  if (node.type === 'ObjectExpression') return node.properties.some((one) => one.type === 'Property' && some(one.value))
  if (node.type === 'CallExpression')
    return nameOf(node) === 'bind' && node.callee.type === 'MemberExpression' && some(node.callee.object)
  return (node.type === 'Identifier' || node.type === 'MemberExpression') && givingWaits.has(nameOf(node))
}

export function hasGenerator(statement: AnyNode): boolean {
  let has = false
  full(statement, (node) => void (has ||= 'generator' in node && node.generator))
  return has
}

interface Names {
  /** The fields that the program assigns to, or writes in an object. */
  readonly assigned: Set<string>
  /** Its functions and methods. */
  readonly functions: Set<string>
  /** The functions that may return a wait, and the variables and fields that may hold such a function. */
  readonly givingWaits: Set<string>
  /** Whether one of these is given to one of its functions, so that any parameter may be one. */
  readonly passesGenerators: boolean
  /** The fields that it reads, and its texts. */
  readonly mentions: Set<string>
  /** The keys that have a `unit`, as metrics do. */
  readonly keys: Map<string, AnyNode>
}

export function namesIn(statements: readonly AnyNode[]): Names {
  const assigned = new Set<string>()
  const functions = new Set<string>()
  const givingWaits = new Set<string>()
  const mentions = new Set<string>()
  const keys = new Map<string, AnyNode>()
  const bindings: [name: string, value: AnyNode][] = []
  const passed: [callee: string, value: AnyNode][] = []
  const bind = (key: AnyNode | null | undefined, value: AnyNode | null | undefined): void => {
    if (!key || !value || nameOf(key) === '') return
    bindings.push([nameOf(key), value])
    if ('generator' in value) functions.add(nameOf(key))
    if (value.type === 'ObjectExpression' && value.properties.map(nameOf).includes('unit')) keys.set(nameOf(key), key)
  }
  for (const statement of statements)
    full(statement, (node) => {
      if (node.type === 'AssignmentExpression') assigned.add(nameOf(node.left))
      if (node.type === 'Property') assigned.add(nameOf(node))
      if (node.type === 'MemberExpression' || node.type === 'Literal') mentions.add(nameOf(node))
      if (node.type === 'ObjectPattern') for (const one of node.properties) mentions.add(nameOf(one))
      if (node.type === 'CallExpression') for (const one of node.arguments) passed.push([nameOf(node), one])
      if (node.type === 'AssignmentExpression') bind(node.left, node.right)
      if (node.type === 'FunctionDeclaration') bind(node.id, node)
      if (node.type === 'VariableDeclarator') bind(node.id, node.init)
      if (node.type === 'MethodDefinition' || node.type === 'PropertyDefinition' || node.type === 'Property')
        bind(node.key, node.value)
    })
  for (let known = -1; givingWaits.size > known;) {
    known = givingWaits.size
    for (const [name, value] of bindings) if (mayBeGenerator(value, givingWaits)) givingWaits.add(name)
  }
  const passesGenerators = passed.some(([callee, value]) => functions.has(callee) && mayBeGenerator(value, givingWaits))
  return { assigned, functions, givingWaits, passesGenerators, mentions, keys }
}
