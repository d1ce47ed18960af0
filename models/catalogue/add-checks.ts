/**
 * Puts the checks of `contract/model/mistakes.ts` into the user's own files in a compiled program. It adds no line, and
 * the program that is stored and hashed stays without them. What `faster-programs.ts` adds goes in with them.
 */
import {
  type AnyNode,
  type CallExpression,
  type CatchClause,
  type Identifier,
  type MemberExpression,
  type ObjectPattern,
  parse,
} from 'acorn'
import { full, fullAncestor } from 'acorn-walk'
import { caught } from '../contract/values/value-problem.ts'
import { type CheckedPlace, Checks } from '../contract/model/mistakes.ts'
import { evidentMistakes, nameOf } from './evident-mistakes.ts'
import { speedUps, withHelpers } from './faster-programs.ts'
import { modellingSlips } from './modelling-slips.ts'

/** Functions that call a callback and ignore its result, unless the program has one of its own by that name. */
const ignoreResults = new Set(['arrivals', 'schedule', 'scheduleAt', 'after', 'every', 'send', 'forEach'])
/** These methods of a node run what their callback returns. */
const timersOfNodes = new Set(['arrivals', 'after', 'every'])
/** What these give has been stored or begun before, and may be dropped on purpose. */
const givesOld = new Set(['pop', 'shift', 'begin', 'enter', '__using'])
const arithmetic = new Set(['+', '-', '*', '/', '%', '**', '<', '<=', '>', '>=', '+=', '-=', '*=', '/='])

/** A text that is put in at an offset, which is at this line (from 1) and column (from 0). */
interface Insertion {
  readonly at: number
  readonly line: number
  readonly column: number
  readonly text: string
  /** Among those at one offset: an outer node opens first, and closes last. */
  readonly order: number
}

/** The `cheap` checks are those of waits that are never run, and of mistakes in the text. The others are of fields and their values. */
export type CheckDepth = 'all' | 'cheap'

const cheap = new Set<CheckedPlace['kind']>(['statement', 'result', 'await', 'spawn', 'evident'])

export interface CheckedProgram {
  /** It needs a global variable of the given name, with `checks` as its value. */
  readonly text: string
  readonly checks: Checks
  /** The column of a position in the text without the checks. */
  columnWithout(line: number, column: number): number
}

/** @param placeAt the file and line of the user at a line (from 1) and column (from 0) of the program */
export function withChecks(
  program: string,
  variable: string,
  placeAt: (line: number, column: number) => string,
  depth: CheckDepth = 'all',
): CheckedProgram {
  const parsed = (text: string): AnyNode =>
    parse(text, { ecmaVersion: 'latest', sourceType: 'module', locations: true })
  const ofOwnFiles = caught(SyntaxError, () => parsed(ownFiles(program)))
  // A text in the program can look like the comment before a file.
  const tree = ofOwnFiles instanceof Error ? parsed(program) : ofOwnFiles
  const { assigned, declared, timed } = namesIn(tree)
  // A field that has no value is read a second time, which a getter or a proxy could notice.
  const getters = new Set(program.match(/(?<=\bget )[\w$]+(?=\()/g))
  const hasNodes = program.includes('"meanwhile:/protocols"')
  // A state machine runs what its last state has returned.
  const runsResults = /\b([\w$]+) = yield\* \1\b(?![.(])/.test(program)
  const hasTimeOuts = program.includes('.within(')
  const hasProxies = /\bProxy\b/.test(program) && !/\b(?:class|var) Proxy\b/.test(program)
  const hasHiddenGetters = hasProxies || /Object\.definePropert(?:y|ies)\(/.test(program)
  const isPlainPath = (node: AnyNode): boolean =>
    node.type === 'MemberExpression'
      ? !node.optional &&
        !(node.computed ? getters.size > 0 : getters.has(nameOf(node))) &&
        isPlainPath(node.object) &&
        isPlainPath(node.property)
      : ['Identifier', 'ThisExpression', 'Literal'].includes(node.type)
  const places: CheckedPlace[] = []
  const insertions: Insertion[] = []
  const surround = ({ start, end, loc }: AnyNode, before = '', behind = ''): void => {
    insertions.unshift({ at: start, ...loc!.start, text: before, order: start - end })
    insertions.push({ at: end, ...loc!.end, text: behind, order: end - start })
  }
  /** @param around gives the texts before and behind the node */
  const check = (node: AnyNode, own: Omit<CheckedPlace, 'place'>, around = seeing): void => {
    if (depth === 'cheap' && !cheap.has(own.kind)) return
    const { start } = node.loc!
    const index = places.push({ ...own, place: () => placeAt(start.line, start.column) }) - 1
    surround(node, ...around(`${variable}.see`, index))
  }
  const checkCalls = (value: AnyNode | null | undefined, kind: CheckedPlace['kind']): void => {
    for (const call of callsGiving(value)) check(call, { kind }, (see, index) => seeing(`${see}Object`, index))
  }
  const textOf = ({ start, end }: AnyNode): string => program.slice(start, end)

  function checkUpdate(node: AnyNode, updated: MemberExpression): void {
    const [field, owner] = [updated, updated.object].map((one) => textOf(one).replaceAll(/\n\s*/g, ''))
    const text = `${field} has no value yet, so this gives NaN. Set it to 0 first.`
    const isMissing = `${field} === void 0 && !ArrayBuffer.isView(${owner})`
    check(node, { kind: 'evident', text }, (see, index) => [`(${isMissing} && ${see}(0, ${index}), `, ')'])
  }

  /** Time-outs may be rare, so they have a place of their own, after that of the other results. */
  function checkTestOfWait(node: Identifier): void {
    check(node, { kind: 'outcome' })
    check(node, { kind: 'within' }, (see, index) => [
      `(typeof ${node.name} === 'symbol' ? ${see}(${node.name}, ${index}) : `,
      ')',
    ])
  }

  function checkVariable(node: Identifier): void {
    check(node, { kind: 'operand', name: node.name }, (see, index) => [
      `(typeof ${node.name} === 'number' ? ${node.name} : ${see}(`,
      `, ${index}))`,
    ])
  }

  function checkPattern({ properties }: ObjectPattern, owner: Identifier): void {
    for (const one of properties)
      if (one.type === 'Property' && !one.computed && one.key.type === 'Identifier' && one.value.type === 'Identifier')
        check(owner, { kind: 'field', name: one.key.name, isAssigned: true }, (see, index) => [
          `${see}(`,
          `, ${index}, ${owner.name})`,
        ])
  }

  /** An index that is drawn may lie just beyond its list. */
  function checkIndex({ object, property }: MemberExpression): void {
    if (property.type !== 'CallExpression' || !isPlainPath(object) || textOf(object).includes('\n')) return
    check(property, { kind: 'index' }, (see, index) => [`${see}Index(`, `, ${index}, ${textOf(object)}?.length)`])
  }

  /** A `catch` that is meant for time-outs also swallows the errors of the program. */
  function checkCatch({ param, body }: CatchClause): void {
    if ((param && param.type !== 'Identifier') || /\bthrow\b/.test(textOf(body))) return
    const name = param?.name ?? `${variable}error`
    check(body, { kind: 'caught' }, (see, index) => [`${param ? '' : `(${name}) `}{ ${see}(${name}, ${index}); `, '}'])
  }

  function checkArguments(call: CallExpression): void {
    const name = nameOf(call)
    if (name === '__using') return checkCalls(call.arguments[1], 'statement')
    if (/^(?:sort|toSorted)$/.test(name) && call.arguments.length === 0 && call.callee.type === 'MemberExpression')
      if (!call.callee.optional && call.callee.object.type !== 'Super') check(call.callee.object, { kind: 'sorted' })
    if (declared.has(name) || (hasNodes && call.callee.type === 'MemberExpression' && timersOfNodes.has(name))) return
    if (name === 'spawn') checkCalls(call.arguments[0], 'spawn')
    for (const given of ignoreResults.has(name) ? call.arguments : []) {
      if (given.type === 'Identifier' || (given.type === 'FunctionExpression' && given.generator))
        check(given, { kind: 'callback' })
      else if (given.type === 'ArrowFunctionExpression') checkCalls(given.body, 'result')
    }
  }

  /** Says why a call is about to fail. */
  function checkMethod(call: CallExpression, method: MemberExpression): void {
    const [field, owner] = [textOf(method), textOf(method.object)]
    if (call.optional || method.computed || field.includes('\n')) return
    check(call, { kind: 'method', name: nameOf(method) }, (see, index) => [
      `(typeof ${field} !== 'function' && ${see}(${field}, ${index}, ${owner}), `,
      ')',
    ])
  }

  function checkField(node: MemberExpression, ancestors: readonly AnyNode[]): void {
    const parent = ancestors.at(-2)!
    const [kind, name, field, owner] = [useOf(node, parent), nameOf(node), textOf(node), textOf(node.object)]
    if (kind === undefined || field.includes('\n')) return
    const unit = unitExpected(node, ancestors, declared)
    if (unit !== undefined) check(node, { kind: unit, name }, (see, index) => [`(${see}(0, ${index}, ${owner}), `, ')'])
    check(node, { kind, name, isAssigned: assigned.has(name) }, (see, index) => {
      const seen = `${see}(${field}, ${index}, ${owner})`
      return kind === 'field' ? ['(', ` ?? ${seen})`] : ['(typeof ', ` === 'number' ? ${field} : ${seen})`]
    })
    for (const word of wordsBeside(node, parent))
      check(word, { kind: 'choice', name }, (see, index) => [`${see}(`, `, ${index}, ${owner})`])
  }

  const isReadable = (node: AnyNode | undefined): node is MemberExpression =>
    node?.type === 'MemberExpression' && !hasHiddenGetters && isPlainPath(node)

  // These come first, so that a check of the same node goes around them.
  const additions = speedUps(tree, program)
  for (const { node, before, behind } of additions) surround(node, before, behind)
  fullAncestor(tree, (node, _, ancestors) => {
    const [parent, scope] = [ancestors.at(-2)!, ancestors.findLast((one) => 'params' in one)]
    const process = scope !== undefined && 'generator' in scope && scope.generator ? scope : undefined
    const updated = updatedBy(node)
    // `++counts[key] || 1` allows for the NaN.
    if (depth === 'all' && isReadable(updated) && parent.type !== 'LogicalExpression') checkUpdate(node, updated)
    if (isReadable(node as AnyNode | undefined)) checkField(node as MemberExpression, ancestors)
    if (node.type === 'MemberExpression' && node.computed && nameOf(node.property) === 'integer') checkIndex(node)
    if (node.type === 'ExpressionStatement') checkCalls(node.expression, 'statement')
    if (node.type === 'ReturnStatement' && process && !runsResults) checkCalls(node.argument, 'statement')
    if (node.type === 'YieldExpression' && !node.delegate) checkCalls(node.argument, 'yield')
    if (node.type === 'CatchClause' && hasNodes) checkCatch(node)
    if (node.type === 'AwaitExpression') check(node.argument, { kind: 'await' })
    if (node.type === 'CallExpression' && isReadable(node.callee)) checkMethod(node, node.callee)
    if (node.type === 'CallExpression') checkArguments(node)
    if (node.type === 'Identifier' && isCompared(parent, ancestors.at(-3))) checkVariable(node)
    if (node.type === 'Identifier' && hasTimeOuts && timed.has(node.name) && isTested(node, parent))
      if (process && !textOf(process).includes('timedOut')) checkTestOfWait(node)
    if (node.type !== 'VariableDeclarator') return
    const { id, init } = node
    if (id.type === 'ObjectPattern' && init?.type === 'Identifier') checkPattern(id, init)
    if (id.type === 'Identifier' && process && init?.type === 'CallExpression' && !isPassedOn(id.name, process))
      checkCalls(init, 'statement')
  })
  for (const { node, ...mistake } of [...evidentMistakes(tree), ...modellingSlips(tree)])
    check(node, { kind: 'evident', ...mistake }, (see, index) =>
      node.type === 'BlockStatement' ? [`{ ${see}(0, ${index}); `, '}'] : [`(${see}(0, ${index}), `, ')'],
    )
  insertions.sort((a, b) => a.at - b.at || a.order - b.order)
  const blanksAt = new Map(additions.flatMap(({ node, blanks }) => (blanks ? [[node.start, blanks]] : [])))
  const pieces = insertions.map(({ at, text }, i) => {
    const from = insertions[i - 1]?.at ?? 0
    const blanks = from < at ? (blanksAt.get(from) ?? 0) : 0
    return ' '.repeat(blanks) + program.slice(from + blanks, at) + text
  })
  return {
    text: withHelpers(pieces.join('') + program.slice(insertions.at(-1)?.at ?? 0)),
    checks: new Checks(places, (type) => RegExp(`\\b(?:class|function|var) ${type}\\d*\\b`).test(program)),
    columnWithout: (line, column) =>
      insertions.reduce(
        (left, one) => (one.line === line && one.column < left ? Math.max(one.column, left - one.text.length) : left),
        column,
      ),
  }
}

const seeing = (see: string, index: number): readonly [string, string] => [`${see}((`, `), ${index})`]

/**
 * The program with spaces in place of the bundler's helpers, packages and data, which may be megabytes. The bundler writes
 * the path of each file in a comment before it.
 */
function ownFiles(program: string): string {
  const blank = (text: string): string => text.replaceAll(/.+/g, (line) => ' '.repeat(line.length))
  const isOwn = (file: string): boolean => /^\/\/ (?!.*(?:node_modules\/|\.(?:json|csv|txt)\n))/.test(file)
  // The first line of a policy opens the function that holds it.
  const [opening = ''] = /^export default .*\n/.exec(program) ?? []
  const files = program.slice(opening.length).split(/^(?=\/\/ \S.*\.\w+$)/m)
  return [opening, ...files.map((file) => (isOwn(file) ? file : blank(file)))]
    .join('')
    .replace(/^export \{[^}]*\};$/m, blank)
}

/** The calls whose result may be the value of an expression. */
function callsGiving(value: AnyNode | null | undefined): AnyNode[] {
  switch (value?.type) {
    case 'CallExpression':
      return givesOld.has(nameOf(value)) || value.callee.type === 'Super' ? [] : [value]
    case 'ChainExpression':
      return callsGiving(value.expression).length > 0 ? [value] : []
    case 'LogicalExpression':
      return callsGiving(value.right)
    case 'ConditionalExpression':
      return [...callsGiving(value.consequent), ...callsGiving(value.alternate)]
    default:
      return []
  }
}

/** Whether a function may wait for a variable, or give it to something that does. Reading its fields or testing it does neither. */
function isPassedOn(name: string, scope: AnyNode): boolean {
  let isFound = false
  fullAncestor(scope, (node, _, ancestors) => {
    if (node.type !== 'Identifier' || node.name !== name) return
    const parent = ancestors.at(-2)!
    const isDeclared = parent.type === 'VariableDeclarator' && parent.id === node
    const isRead =
      parent.type === 'MemberExpression' && !/^(?:next|orElse|timeout|cancel)$/.test(nameOf(parent)) && !parent.computed
    isFound ||= !(isDeclared || isRead || testing.has(parent.type))
  })
  return isFound
}

const testing = new Set(['BinaryExpression', 'UnaryExpression', 'IfStatement', 'WhileStatement'])

/** What `++`, `+=` or the like changes. */
const updatedBy = (node: AnyNode): AnyNode | undefined =>
  node.type === 'UpdateExpression'
    ? node.argument
    : node.type === 'AssignmentExpression' && arithmetic.has(node.operator)
      ? node.left
      : undefined

/** Whether an expression orders two values. The test of a loop is left alone, since it is hot and nearly always right. */
const isCompared = (node: AnyNode, parent: AnyNode | undefined): boolean =>
  node.type === 'BinaryExpression' && /^[<>]=?$/.test(node.operator) && parent?.type !== 'ForStatement'

/** Whether only the truth of a value is asked. */
const isTested = (value: AnyNode, parent: AnyNode): boolean =>
  parent.type === 'UnaryExpression' ? parent.operator === '!' : 'test' in parent && parent.test === value

/** The texts with which a field is compared. */
function wordsBeside(field: AnyNode, parent: AnyNode): AnyNode[] {
  const isComparison = parent.type === 'BinaryExpression' && /^[=!]==?$/.test(parent.operator)
  const others = isComparison
    ? [parent.left, parent.right]
    : parent.type === 'SwitchStatement' && parent.discriminant === field
      ? parent.cases.flatMap(({ test }) => test ?? [])
      : []
  return others.filter((one) => one.type === 'Literal' && typeof one.value === 'string')
}

/** Whether a field must be a rate or a time: as the `rate` of arrivals, as the time of a wait or a draw, or as 1 over these. */
function unitExpected(
  field: MemberExpression,
  ancestors: readonly AnyNode[],
  declared: ReadonlySet<string>,
): 'rate' | 'time' | undefined {
  const parent = ancestors.at(-2)!
  const isInverted =
    parent.type === 'BinaryExpression' &&
    parent.operator === '/' &&
    parent.left.type === 'Literal' &&
    parent.left.value === 1
  const [value, user] = isInverted ? [parent, ancestors.at(-3)!] : [field, parent]
  const isRate = user.type === 'Property' && user.value === value && nameOf(user) === 'rate'
  const isTime =
    user.type === 'CallExpression' &&
    user.arguments[0] === value &&
    takeTimes.has(nameOf(user)) &&
    !declared.has(nameOf(user))
  // Only parameters have a known unit.
  if (!(isRate || isTime) || field.object.type !== 'Identifier') return undefined
  return isRate === isInverted ? 'time' : 'rate'
}

const takeTimes = new Set(['delay', 'schedule', 'within', 'exponential'])

/** Whether an expression is evidently a text, to which anything may be added. */
const isText = (node: AnyNode): boolean =>
  node.type === 'TemplateLiteral' ||
  (node.type === 'Literal' && typeof node.value === 'string') ||
  (node.type === 'BinaryExpression' && (isText(node.left) || isText(node.right)))

/** Undefined where a field is not read, where the program allows for its absence, or where that would throw anyway. */
function useOf(field: MemberExpression, parent: AnyNode): 'operand' | 'term' | 'field' | undefined {
  if (nameOf(field) === '') return undefined
  switch (parent.type) {
    case 'BinaryExpression': {
      const other = parent.left === field ? parent.right : parent.left
      if (arithmetic.has(parent.operator) && !isText(other)) return parent.operator === '+' ? 'term' : 'operand'
      // The bundler writes `undefined` as `void 0`.
      const isAbsence = other.type === 'UnaryExpression' || (other.type === 'Literal' && other.value === null)
      return isAbsence ? undefined : 'field'
    }
    case 'AssignmentExpression':
      if (parent.right !== field) return undefined
      return parent.operator === '+=' ? 'term' : arithmetic.has(parent.operator) ? 'operand' : 'field'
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
  'SwitchStatement',
  'WhileStatement',
  'ConditionalExpression',
  'ReturnStatement',
  'ArrowFunctionExpression',
  'ArrayExpression',
  'Property',
])

/** The fields that the program assigns to, the functions and methods that it declares, and its variables for the result of a wait. */
function namesIn(tree: AnyNode): Record<'assigned' | 'declared' | 'timed', Set<string>> {
  const names = { assigned: new Set<string>(), declared: new Set<string>(), timed: new Set<string>() }
  const add = (set: Set<string>, id: AnyNode | null | undefined): void =>
    void (id?.type === 'Identifier' && set.add(id.name))
  full(tree, (node) => {
    if (node.type === 'AssignmentExpression' && node.left.type === 'MemberExpression')
      names.assigned.add(nameOf(node.left))
    if (node.type === 'FunctionDeclaration' || node.type === 'VariableDeclarator') add(names.declared, node.id)
    if (node.type === 'VariableDeclarator' && node.init?.type === 'YieldExpression') add(names.timed, node.id)
    if (node.type === 'MethodDefinition' || (node.type === 'Property' && 'params' in node.value))
      add(names.declared, node.key)
  })
  return names
}
