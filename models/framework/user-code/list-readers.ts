/**
 * A policy may change or keep the list that it is given, so each call gets a copy. Among hundreds of servers that takes
 * longer than the rest of a job. This file finds the functions that cannot tell a copy from the list, since they only read
 * its items and length. It decides speed alone: a use that it does not know means a copy.
 */
import type { AnyNode, Identifier } from 'acorn'
import { fullAncestor } from 'acorn-walk'
import { nameOf } from './edit-program.ts'

/** These take no callback. */
const lookups = new Set(['at', 'includes', 'indexOf'])
/** These give the list to their callback too, but only as its third or fourth argument. */
const scans = new Set('every filter find findIndex forEach map reduce some'.split(' '))
/** The parents that cannot assign to a child. */
const takeValues =
  /^(?:(?:Array|ArrowFunction|Binary|Call|Conditional|Logical|Member|New)Expression|(?:If|Return)Statement|TemplateLiteral|VariableDeclarator)$/

/**
 * Whether each function only reads its first parameter, by its source as `String` gives it.
 * @param statements those of the user's own files
 * @param program its text, with its packages
 */
export function listReadersIn(statements: readonly AnyNode[], program: string): Map<string, boolean> {
  const found = new Map<string, boolean>()
  // A random stream's `pick` only reads. A program that has this word only in calls has no `pick` of its own.
  const trustsPick = !/\bpick\b/.test(program.replaceAll('.pick(', ''))
  for (const statement of statements)
    fullAncestor(statement, (node, _, ancestors) => {
      const [list] = 'params' in node ? node.params : []
      if (list?.type !== 'Identifier') return
      const parent = ancestors.at(-2)
      const isMethod = parent?.type === 'MethodDefinition' || (parent?.type === 'Property' && parent.method)
      const { start, end } = isMethod ? parent : node
      found.set(program.slice(start, end), onlyReads(node, list, trustsPick))
    })
  return found
}

/** Scopes are ignored, so a variable of the same name must be read-only too. */
function onlyReads(user: AnyNode, list: Identifier, trustsPick: boolean): boolean {
  let isSafe = true
  fullAncestor(user, (node, _, ancestors) => {
    if (node.type !== 'Identifier' || node === list) return
    const parent = ancestors.at(-2)!
    if (node.name === 'arguments' || node.name === 'eval') isSafe = false
    if (node.name === list.name) isSafe &&= isPick(parent) ? trustsPick : isRead(node, parent, ancestors.at(-3))
  })
  return isSafe
}

const isPick = (node: AnyNode): boolean =>
  node.type === 'CallExpression' && node.callee.type === 'MemberExpression' && nameOf(node) === 'pick'

function isRead(list: AnyNode, parent: AnyNode, grandparent: AnyNode | undefined): boolean {
  if (parent.type === 'ForOfStatement') return parent.right === list
  if (parent.type !== 'MemberExpression' || parent.object !== list) return false
  if (grandparent?.type === 'CallExpression' && grandparent.callee === parent)
    return lookups.has(nameOf(parent)) || (scans.has(nameOf(parent)) && seesTwoArguments(grandparent.arguments[0]))
  if (!parent.computed && nameOf(parent) !== 'length') return false
  if (grandparent?.type === 'AssignmentExpression') return grandparent.right === parent
  if (grandparent?.type === 'UnaryExpression') return grandparent.operator !== 'delete'
  return takeValues.test(grandparent?.type ?? '')
}

const seesTwoArguments = (callback: AnyNode | undefined): boolean =>
  callback?.type === 'ArrowFunctionExpression' &&
  callback.params.length <= 2 &&
  callback.params.every(({ type }) => type !== 'RestElement')
