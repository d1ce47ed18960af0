/**
 * What makes a user's program faster when it is imported. No result changes, and the program that is stored and hashed stays as it is.
 * `add-checks.ts` puts these texts in with its own, and moves no line.
 */
import type { AnyNode, CallExpression, Identifier, ObjectExpression } from 'acorn'
import { full, fullAncestor } from 'acorn-walk'
import { onlyRead } from '../contract/policy/start.ts'
import { nameOf } from './evident-mistakes.ts'

/** A text to put before or behind a node. */
export interface Addition {
  readonly node: AnyNode
  readonly before?: string
  readonly behind?: string
  /** So many characters at its start become spaces. */
  readonly blanks?: number
}

/** @param tree of the user's own files in the program */
export function speedUps(tree: AnyNode, program: string): Addition[] {
  const found: (Addition | Addition[])[] = []
  const assigns = clonesSlowly && !/\b(?:class|function|var|let|const) Object\b/.test(program)
  // The program may have a `pick` of its own.
  const trustsPick = !/(?<![.\w$])pick\b|\.pick (?:\?\?|\|\||&&)?=/.test(program)
  const hasUsing = usingHelper.test(program)
  full(tree, (node) => {
    if (node.type === 'ObjectExpression' && assigns) found.push(assignment(node, program))
    if (node.type === 'BlockStatement' && hasUsing)
      found.push(node.body.flatMap((statement, i) => singleResource(node.body[i - 1], statement)))
    const [first] = 'params' in node ? node.params : []
    if (first?.type === 'Identifier' && onlyReads(node, first, trustsPick))
      found.push({ node: first, behind: onlyRead })
  })
  return found.flat()
}

/** Node 20 clones what is spread first, and then takes a microsecond for each key that is added to the clone. */
const clonesSlowly = Number.parseInt(process.versions.v8) < 12

/** Makes two assignments to a new object of `{ ...a, b }`. Mere updates, such as `hops: a.hops + 1`, are fast as they are. */
function assignment(node: ObjectExpression, program: string): Addition[] {
  const [first, ...rest] = node.properties
  if (first?.type !== 'SpreadElement') return []
  const textOf = ({ start, end }: AnyNode): string => program.slice(start, end)
  const own = rest.filter((one) => one.type === 'Property')
  const updates = own.filter(({ key, value }) => textOf(value).includes(`${textOf(first.argument)}.${textOf(key)}`))
  const isSpecial = own.some((one) => one.kind !== 'init' || one.method || nameOf(one) === '__proto__')
  if (isSpecial || updates.length === rest.length) return []
  return [
    { node, before: '(__meanwhileSpread(__meanwhileSpread({}, ', behind: '))', blanks: '{'.length },
    { node: first, behind: ')', blanks: '...'.length },
    { node: rest[0]!, before: '{ ' },
  ]
}

/** Whether a function uses a parameter as a list, and evidently neither changes it nor passes it on. */
function onlyReads(user: AnyNode, list: Identifier, trustsPick: boolean): boolean {
  const uses: boolean[] = []
  fullAncestor(user, (node, _, ancestors) => {
    if (node.type !== 'Identifier' || node === list) return
    const parent = ancestors.at(-2)
    if (node.name === list.name) uses.push(isRead(node, parent, ancestors.at(-3)) || (trustsPick && isPick(parent)))
    else if (node.name === 'arguments' || node.name === 'eval') uses.push(false)
  })
  return uses.length > 0 && !uses.includes(false)
}

const isPick = (node: AnyNode | undefined): boolean =>
  node?.type === 'CallExpression' && node.callee.type === 'MemberExpression' && nameOf(node) === 'pick'

function isRead(list: AnyNode, parent: AnyNode | undefined, grandparent: AnyNode | undefined): boolean {
  if (parent?.type === 'ForOfStatement') return parent.right === list
  if (parent?.type !== 'MemberExpression' || parent.object !== list) return false
  if (grandparent?.type !== 'CallExpression' || grandparent.callee !== parent)
    return (parent.computed || nameOf(parent) === 'length') && isValue(parent, grandparent)
  if (parent.computed) return false
  // The third parameter of a callback would be the list.
  const [test] = grandparent.arguments
  const isPlain = test?.type === 'ArrowFunctionExpression' && test.params.every(({ type }) => type !== 'RestElement')
  return (
    /^(?:at|includes|indexOf)$/.test(nameOf(parent)) || (nameOf(parent) === 'find' && isPlain && test.params.length < 3)
  )
}

/** Whether an expression is evidently not assigned to. Those that are not listed here may be, in a pattern or a loop. */
function isValue(node: AnyNode, parent: AnyNode | undefined): boolean {
  if (parent?.type === 'AssignmentExpression') return parent.right === node
  return takeValues.test(parent?.type ?? '')
}

const takeValues =
  /^(?:(?:Array|ArrowFunction|Binary|Call|Conditional|Logical|Member)Expression|(?:If|Return)Statement|VariableDeclarator)$/

/**
 * For `using`, esbuild writes `var _stack = []; try { … __using(_stack, value) … } catch … finally { __callDispose(_stack, …) }`.
 * Its helpers make two lists and three functions in each pass. If a block has one resource, two variables can hold it and its method.
 */
function singleResource(declaration: AnyNode | undefined, block: AnyNode): Addition[] {
  if (declaration?.type !== 'VariableDeclaration' || block.type !== 'TryStatement') return []
  const { id, init } = declaration.declarations[0]!
  if (id.type !== 'Identifier' || !/^_stack\d*$/.test(id.name) || init?.type !== 'ArrayExpression') return []
  const calls: CallExpression[] = []
  full(block, (node) => {
    if (node.type === 'CallExpression' && node.arguments[0] && nameOf(node.arguments[0]) === id.name) calls.push(node)
  })
  const [using, disposal] = calls
  // A third argument stands for `await using`.
  if (calls.map(nameOf).join() !== '__using,__callDispose' || using!.arguments.length > 2) return []
  const dispose = `${id.name}Dispose`
  return [
    { node: init, before: 'void 0 && ', behind: `, ${dispose} = void 0` },
    { node: using!, before: `(${dispose} = `, behind: `, ${id.name})` },
    { node: using!.callee, behind: 'One' },
    { node: using!.arguments[1]!, before: `${id.name} = (`, behind: ')' },
    { node: disposal!.callee, behind: 'One' },
    { node: disposal!.arguments[0]!, before: `${dispose}, ` },
  ]
}

const usingHelper = /^var __using = /m

/** The helpers for such a block, as one line. They leave errors to those of esbuild. */
const usingHelpers = `
  function __usingOne(_, value) {
    const dispose = typeof value === 'object' ? value?.[Symbol.dispose] : void 0;
    if (typeof dispose === 'function') return dispose;
    const stack = [];
    __using(stack, value);
    return stack[0]?.[1];
  }
  function __callDisposeOne(dispose, value, error, hasError) {
    if (hasError) __callDispose([[void 0, dispose, value]], error, hasError);
    else dispose?.call(value);
  }`.replaceAll(/\n\s*/g, ' ')

/** As a spread into a new object. `Object.assign` would take a key `__proto__` for the prototype. */
const spreadHelper = `
function __meanwhileSpread(to, from) {
  return from == null || Object.hasOwn(from, '__proto__') ? { ...to, ...from } : Object.assign(to, from)
}
`

/** The program with the helpers that those texts call. The lines of its files stay where they are. */
export const withHelpers = (program: string): string =>
  program.replace(usingHelper, (start) => usingHelpers + start) + spreadHelper
