/**
 * The expression language of studies, as in `clients.p99Latency <= 200ms`.
 *
 * `expression-tokens.ts` is the lexer, and converts quantities to base units. `expression-tree.ts` is the parser. This
 * file compiles the tree to closures, which may call the `expression-functions.ts`. No text is run as JavaScript. Every
 * `ExpressionProblem` has its offset in the text.
 * @module
 */
import { math } from '../../../engine/index.ts'
import type { PlainValue } from '../../../models/framework/parameters/parameter.ts'
import { didYouMean } from '../../../models/framework/values/suggest.ts'
import { functions, numberOf, shown } from './expression-functions.ts'
import { ExpressionProblem } from './expression-tokens.ts'
import { readTree, type Tree } from './expression-tree.ts'

export { ExpressionProblem } from './expression-tokens.ts'

/** Values by name. */
export type Scope = Readonly<Record<string, PlainValue>>

/** What a value can be. */
export type Kind = 'boolean' | 'number' | 'string'

/** The value of a part of an expression in a scope. */
export type Run = (scope: Scope) => PlainValue

/** An arithmetic or logical expression over named values; it can do nothing but compute. */
export interface Expression {
  readonly text: string
  /** The names it uses, each once, in the order of their first use. */
  readonly names: readonly string[]
  /** What its value is whatever its names stand for; undefined where that depends on them. */
  readonly yields: Kind | undefined
  /**
   * Its value.
   * @throws {ExpressionProblem} for operands of the wrong kind, or a result that is not a finite number
   */
  evaluate(scope: Scope): PlainValue
}

const arithmetic: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  '**': math.pow,
}
const order: Readonly<Record<string, (a: number, b: number) => boolean>> = {
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
}

/**
 * Reads an expression: numbers with or without units (`10ms`), texts in quotes, names, `+ - * / % **`, comparisons,
 * `and or not`, `a ? b : c`, parentheses, and functions. Nothing else can be written, and nothing is executed.
 * @param names the names it may use
 * @throws {ExpressionProblem} with the place of the first mistake
 */
export function parseExpression(text: string, names: readonly string[]): Expression {
  const tree = readTree(text, names)
  const run = compile(tree, { names })
  return {
    text,
    names: namesIn(tree),
    yields: kindOf(tree),
    evaluate(scope) {
      const value = run(scope)
      if (typeof value === 'number' && !Number.isFinite(value))
        throw new ExpressionProblem(`"${text}" is ${value}, not a finite number`, 0)
      return value
    },
  }
}

/** The names that a part of an expression uses outside of brackets, each once, in the order of their first use. */
export function namesIn({ kind, token, operands }: Tree): string[] {
  if (kind === 'name') return [token.text]
  return kind === 'selection' ? [] : [...new Set(operands.flatMap(namesIn))]
}

/** What the value of a part is; undefined where that depends on a name of which it is not known. */
export function kindOf(
  { kind, token, operands }: Tree,
  ofName: (name: string) => Kind | undefined = () => undefined,
): Kind | undefined {
  if (kind === 'value') return typeof token.value as Kind
  if (kind === 'name') return ofName(token.text)
  if (kind !== 'sign') return undefined
  if (token.value !== '?') return Object.hasOwn(arithmetic, String(token.value)) ? 'number' : 'boolean'
  const yes = kindOf(operands[1]!, ofName)
  const no = kindOf(operands[2]!, ofName)
  return yes === no ? yes : undefined
}

/** What names stand for. */
export interface Names {
  readonly names: readonly string[]
  /** The names that are numbers in some scopes and texts in others, such as a load that may change in time. */
  readonly mixed?: readonly string[]
  /** Lets the caller compile a node of the tree itself. It is tried first on each node, and gives undefined to pass. */
  readonly read?: ((tree: Tree) => Run | undefined) | undefined
}

/**
 * Turns a part of an expression into a function. Its result may be infinite or NaN.
 * @throws {ExpressionProblem} for an unknown name or function
 */
export function compile(tree: Tree, scope: Names): Run {
  const { kind, token, operands } = tree
  const known = scope.read?.(tree)
  if (known !== undefined) return known
  if (kind === 'value') return () => token.value!
  if (kind === 'name') return named(tree, scope)
  if (kind === 'selection')
    throw new ExpressionProblem(`"${token.text}": only metrics in claims can have a condition in brackets`, token.at)
  const runs = operands.map((operand) => compile(operand, scope))
  if (kind === 'call') return called(tree, runs)
  const isMixed = operands.some((operand) => operand.kind === 'name' && scope.mixed?.includes(operand.token.text))
  return computed(tree, runs, isMixed)
}

function named({ token: { text, at } }: Tree, { names }: Names): Run {
  if (names.includes(text)) return (scope) => scope[text]!
  if (text === 'unlimited') return () => text
  if (Object.hasOwn(functions, text))
    throw new ExpressionProblem(`"${text}" is a function; it is called as ${text}(...)`, at)
  throw new UnknownName(text, names, at)
}

/** A name in an expression that stands for nothing. */
export class UnknownName extends ExpressionProblem {
  readonly given: string
  /** The message without its list of names. */
  readonly brief: string

  constructor(given: string, names: readonly string[], offset: number) {
    const brief = `there is no "${given}".${didYouMean(given, names)}`
    super(`${brief} Names: ${names.join(', ')}`, offset)
    this.given = given
    this.brief = brief
  }
}

function called({ token: { text, at } }: Tree, runs: readonly Run[]): Run {
  const known = Object.hasOwn(functions, text) ? functions[text] : undefined
  if (known === undefined) {
    const names = Object.keys(functions)
    const proposal = didYouMean(text, names)
    throw new ExpressionProblem(`there is no function "${text}".${proposal} Functions: ${names.join(', ')}`, at)
  }
  const [least, most] = known.arity
  if (runs.length < least || runs.length > most) {
    const expected = least === most ? `${least}` : `${least} or more`
    throw new ExpressionProblem(`${text}() has ${runs.length} arguments; expected ${expected}`, at)
  }
  return (scope) => {
    try {
      return known.call(...runs.map((run) => run(scope)))
    } catch (error) {
      if (error instanceof TypeError) throw new ExpressionProblem(`${text}() ${error.message}`, at)
      throw error
    }
  }
}

/** @param isMixed whether an operand may be of another kind than what it is compared with: then they are different */
function computed({ token, operands }: Tree, [first, second, third]: readonly Run[], isMixed: boolean): Run {
  const sign = String(token.value)
  const wrong = (expected: string, given: string): ExpressionProblem =>
    new ExpressionProblem(`"${token.text}" ${expected}, and was given ${given}`, token.at)
  const truth = (value: PlainValue): boolean => {
    if (typeof value === 'boolean') return value
    throw wrong('takes true or false', shown(value))
  }
  const number = (value: PlainValue): number => {
    const found = numberOf(value)
    if (found !== undefined) return found
    throw wrong('takes numbers', shown(value))
  }
  const same = (a: PlainValue, b: PlainValue): boolean => {
    if (numberOf(a) !== undefined && numberOf(b) !== undefined) return numberOf(a) === numberOf(b)
    if (isMixed || typeof a === typeof b) return a === b
    throw wrong('compares values of the same type', `${shown(a)} and ${shown(b)}`)
  }
  if (operands.length === 1) {
    if (sign === '-') return (scope) => -number(first!(scope))
    return sign === '+' ? (scope) => number(first!(scope)) : (scope) => !truth(first!(scope))
  }
  if (sign === '?') return (scope) => (truth(first!(scope)) ? second!(scope) : third!(scope))
  if (sign === '&&') return (scope) => truth(first!(scope)) && truth(second!(scope))
  if (sign === '||') return (scope) => truth(first!(scope)) || truth(second!(scope))
  if (sign.startsWith('==')) return (scope) => same(first!(scope), second!(scope))
  if (sign.startsWith('!=')) return (scope) => !same(first!(scope), second!(scope))
  const compute = arithmetic[sign] ?? order[sign]!
  // What is no number is neither more nor less than one.
  const operand = isMixed && sign in order ? (value: PlainValue) => numberOf(value) ?? NaN : number
  return (scope) => compute(operand(first!(scope)), operand(second!(scope)))
}
