import type { Range } from '../../../analysis/judge.ts'
import { math } from '../../../engine/index.ts'
import type { PlainValue } from '../../../models/framework/parameters/parameter.ts'
import { functions, numberOf } from '../../../experiments/study/expression/expression-functions.ts'
import type { Tree } from '../../../experiments/study/expression/expression-tree.ts'
import { compile, namesIn } from '../../../experiments/study/expression/expression.ts'

/** What is known of a name: its value, or a range that holds it. */
export type ValueOrRange = PlainValue | Range

export const unbounded: Range = { low: -Infinity, high: Infinity }

/** The smallest range that holds some numbers; `unbounded` if one is NaN. */
export function hull(values: readonly number[]): Range {
  const low = values.reduce((a, b) => Math.min(a, b))
  return Number.isNaN(low) ? unbounded : { low, high: values.reduce((a, b) => Math.max(a, b)) }
}

/** A single value as a range of width 0; `unbounded` if it is not a number. */
export function asRange(known: ValueOrRange): Range {
  return typeof known === 'object' ? known : hull([numberOf(known) ?? NaN])
}

/** Functions that never fall when an argument rises. */
const rising = new Set(['ceil', 'exp', 'floor', 'ln', 'log2', 'log10', 'max', 'min', 'round', 'sqrt'])

/**
 * Bounds the value of an expression while its names stay within their ranges. The result may be wider than necessary, never narrower.
 * @source Interval arithmetic: Moore, Interval Analysis (1966)
 */
export function rangeOf(tree: Tree, known: (name: string) => ValueOrRange): ValueOrRange {
  const { kind, token, operands } = tree
  if (kind === 'name') return known(token.text)
  const names = namesIn(tree)
  const scope = Object.fromEntries(names.map((name) => [name, known(name)]))
  if (Object.values(scope).every((value) => typeof value !== 'object'))
    return compile(tree, { names })(scope as Record<string, PlainValue>)
  const values = operands.map((operand) => rangeOf(operand, known))
  const ranges = values.map(asRange)
  const [a, b, c] = ranges as [Range, Range, Range]
  const operator = kind === 'call' ? token.text : String(token.value)
  if (rising.has(operator)) {
    const at = (end: keyof Range): number => functions[operator]!.call(...ranges.map((one) => one[end])) as number
    return hull([at('low'), at('high')])
  }
  const corners = (compute: (x: number, y: number) => number): Range =>
    hull([a.low, a.high].flatMap((x) => [compute(x, b.low), compute(x, b.high)]))
  switch (operator) {
    case '+':
      return operands.length === 1 ? a : corners((x, y) => x + y)
    case '-':
      return operands.length === 1 ? hull([-a.low, -a.high]) : corners((x, y) => x - y)
    case '*':
      return corners((x, y) => x * y)
    case '/':
      return b.low <= 0 && b.high >= 0 ? unbounded : corners((x, y) => x / y)
    case '**':
    case 'pow':
      return a.low < 0 ? unbounded : corners(math.pow)
    case '%':
      return a.low < 0 || b.low <= 0 ? unbounded : { low: 0, high: Math.min(a.high, b.high) }
    case 'abs':
      return { low: Math.max(0, a.low, -a.high), high: Math.max(-a.low, a.high) }
    case '?':
      return typeof values[0] === 'boolean' ? values[values[0] ? 1 : 2]! : hull([b.low, b.high, c.low, c.high])
    default:
      return unbounded
  }
}
