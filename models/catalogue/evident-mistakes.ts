/** Mistakes that show in the text of a program. `add-checks.ts` reports each when a run reaches its place. */
import type { AnyNode, ObjectExpression } from 'acorn'
import { full, fullAncestor } from 'acorn-walk'
import { didYouMean } from '../contract/values/suggest.ts'

export interface EvidentMistake {
  /** An expression, or the body of a function. */
  readonly node: AnyNode
  readonly text: string
  /** Whether the numbers may be right in spite of it. */
  readonly mayBeRight?: true
}

/** How each statistic gets its values. */
const recordedBy = new Map([
  ['tally', 'record(value)'],
  ['quantiles', 'record(value)'],
  ['counter', 'increment()'],
  ['timeWeighted', 'set(value)'],
])

/** The fields of a statistic that only read it. */
const readings = /^(?:mean|count|rate|sum|min|max|variance|value|integral|quantile)$/

/** What `make` of a part gets beside its parameters. */
const connections = ['name', 'calls', 'together', 'others', 'queues', 'classes', 'byClass', 'connect', 'placement']

/** The name of a field, of a key, or of the function or method that is called; empty if it is computed. */
export function nameOf(node: AnyNode): string {
  if (node.type === 'CallExpression') return nameOf(node.callee)
  if ('computed' in node && node.computed) return ''
  const last = node.type === 'MemberExpression' ? node.property : 'key' in node ? node.key : node
  return last.type === 'Identifier' ? last.name : last.type === 'Literal' ? String(last.value) : ''
}

/** @param declared the names that the program declares */
export function evidentMistakes(tree: AnyNode, declared: ReadonlySet<string>): EvidentMistake[] {
  const found: EvidentMistake[] = []
  fullAncestor(tree, (node, _, ancestors) => {
    const mistakes =
      node.type === 'VariableDeclarator'
        ? unrecorded(node.id, node.init, ancestors.findLast((one) => 'params' in one) ?? tree)
        : node.type === 'CallExpression'
          ? realTimers(node, node.callee, declared)
          : node.type === 'ObjectExpression'
            ? [...unknownOptions(node), ...unrecordedByPolicy(node, tree), ...wrongOutcomes(node.properties)]
            : node.type === 'ClassBody'
              ? wrongOutcomes(node.body)
              : []
    for (const mistake of mistakes) found.push(mistake)
  })
  return found
}

/** A statistic in a variable that is only ever read, or returned as a metric. */
function unrecorded(id: AnyNode | null, init: AnyNode | null | undefined, scope: AnyNode): EvidentMistake[] {
  if (id?.type === 'ArrayPattern' && init?.type === 'ArrayExpression')
    return id.elements.flatMap((one, i) => unrecorded(one, init.elements[i], scope))
  if (id?.type !== 'Identifier' || init?.type !== 'CallExpression' || init.callee.type !== 'MemberExpression') return []
  const call = recordedBy.get(nameOf(init))
  // A level with an initial value may be meant to be constant.
  if (call === undefined || nameOf(init.callee.object) !== 'sim' || init.arguments.length > 1) return []
  const uses: boolean[] = []
  fullAncestor(scope, (node, _, ancestors) => {
    if (node.type !== 'Identifier' || node.name !== id.name || node === id) return
    const [parent, , holder] = ancestors.slice(-4, -1).reverse()
    const isResponse = parent!.type === 'Property' && isReader(holder, ancestors.slice(0, -3), scope)
    uses.push(isResponse || (parent!.type === 'MemberExpression' && readings.test(nameOf(parent!))))
  })
  if (uses.length === 0 || uses.includes(false)) return []
  return [
    { node: init, text: `nothing records "${id.name}", so a metric of it is 0 or empty. Call ${id.name}.${call}.` },
  ]
}

/** Whether an object is the result of the function without parameters that `scope` returns, as `build` does. */
function isReader(holder: AnyNode | undefined, ancestors: readonly AnyNode[], scope: AnyNode): boolean {
  const reader = ancestors.findLast((one) => 'params' in one)
  const isResult = holder === reader || holder?.type === 'ReturnStatement'
  const isReturned = ancestors[ancestors.lastIndexOf(reader!) - 1]?.type === 'ReturnStatement'
  return reader !== scope && isResult && isReturned && (reader as { params: unknown[] }).params.length === 0
}

function realTimers(node: AnyNode, callee: AnyNode, declared: ReadonlySet<string>): EvidentMistake[] {
  const name = callee.type === 'Identifier' ? callee.name : ''
  const text = `${name} waits in real time, so it never runs within a simulation. Use sim.schedule(seconds, action).`
  return /^set(?:Timeout|Interval|Immediate)$/.test(name) && !declared.has(name) ? [{ node, text }] : []
}

const valueAt = ({ properties }: ObjectExpression, key: string): AnyNode | undefined =>
  properties.filter((one) => one.type === 'Property').find((one) => nameOf(one) === key)?.value

/** The keys of an object literal; undefined for anything else, or if some are not known. */
function keysOf(node: AnyNode | undefined): string[] | undefined {
  const keys = node?.type === 'ObjectExpression' ? node.properties.map(nameOf) : ['']
  return keys.includes('') ? undefined : keys
}

/** The names in the pattern of `make` or `build` that are no parameters. */
function unknownOptions(declaration: ObjectExpression): EvidentMistake[] {
  const parameters = keysOf(valueAt(declaration, 'parameters'))
  const make = valueAt(declaration, 'make') ?? valueAt(declaration, 'build')
  if (parameters === undefined || make === undefined || !('params' in make)) return []
  const [, pattern] = make.params
  const known = [...parameters, ...connections, 'faults', 'intensity']
  const names = pattern?.type === 'ObjectPattern' ? pattern.properties.map(nameOf) : []
  return names
    .filter((name) => /^\w+$/.test(name) && !known.includes(name))
    .map((name) => ({
      node: make.body,
      text: `there is no parameter "${name}", so its value is undefined.${didYouMean(name, known) || ' Declare it under parameters.'}`,
    }))
}

/** The metrics of a policy that no call of `record` names. */
function unrecordedByPolicy(declaration: ObjectExpression, tree: AnyNode): EvidentMistake[] {
  const [metrics, start] = [keysOf(valueAt(declaration, 'metrics')), valueAt(declaration, 'start')]
  if (metrics === undefined || start === undefined || !('params' in start)) return []
  const texts = new Set<unknown>()
  let isComputed = false
  full(tree, (node) => {
    if (node.type === 'Literal') texts.add(node.value)
    isComputed ||= node.type === 'CallExpression' && nameOf(node) === 'record' && node.arguments[0]?.type !== 'Literal'
  })
  return metrics
    .filter((name) => !isComputed && !texts.has(name))
    .map((name) => ({
      node: start.body,
      text: `nothing records the metric "${name}". Call record('${name}', value).`,
      mayBeRight: true,
    }))
}

/** The constants that the method `call` of a part returns. */
function wrongOutcomes(members: readonly AnyNode[]): EvidentMistake[] {
  const call = members.find((one) => nameOf(one) === 'call')
  if (call === undefined || !members.some((one) => nameOf(one) === 'seen')) return []
  const found: EvidentMistake[] = []
  fullAncestor(call, (node, _, ancestors) => {
    const isOwn = ancestors.filter((one) => 'params' in one).length === 1
    if (isOwn && node.type === 'ReturnStatement' && node.argument?.type === 'Literal')
      found.push({
        node: node.argument,
        text: `a call of a part returns ${node.argument.raw}. Return undefined for success, or failure(name, 'refused').`,
      })
  })
  return found
}
