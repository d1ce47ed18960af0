import { compile, ExpressionProblem, type Kind, kindOf, type Run } from '../../../study/expression/expression.ts'
import { readTree, type Tree } from '../../../study/expression/expression-tree.ts'
import { meanings, whyUnknown } from './names.ts'
import type { Built, Quantity } from './quantity.ts'
import type { Vocabulary } from './vocabulary.ts'

/** An expression over the state of a run. */
export interface Formula {
  /** With the full name of each quantity. */
  readonly text: string
  readonly quantities: readonly Quantity[]
  /** Present if the expression is nothing but this name. */
  readonly only?: Quantity
  /**
   * @param reader how each quantity is read, if not as it is
   * @returns what computes it in this simulation; a condition is 1 or 0
   */
  bind(built: Built, reader?: (quantity: Quantity) => () => number): () => number
}

/** `web.3.busy` as one name for the parser, with the same length. */
const joinCopies = (text: string): string => text.replaceAll(/(?<=[\p{L}_][\p{L}\p{N}_]*)\.(?=\d)/gu, '$')

/**
 * Reads an expression over quantities and parameters.
 * @param option where it was given, for messages
 * @throws with the place of the first mistake
 */
export function readFormula(
  option: string,
  given: string,
  yields: Exclude<Kind, 'string'>,
  known: Vocabulary,
): Formula {
  try {
    return formulaOf(given, yields, known)
  } catch (problem) {
    if (!(problem instanceof ExpressionProblem)) throw problem
    const place = /^[\w.]*$/.test(given) ? `${given || '""'}: ${problem.message}` : problem.in(given)
    throw new Error(`${option} ${place}.`, { cause: problem })
  }
}

function formulaOf(given: string, yields: Kind, { quantities, values }: Vocabulary): Formula {
  // The name of a monitor may have spaces.
  const [whole, ...others] = /^\p{L}[\p{L}\p{N} .]*$/u.test(given) ? meanings(given.trim(), quantities) : []
  const text = whole !== undefined && others.length === 0 && given.includes(' ') ? whole.name : given
  const tree = readTree(joinCopies(text), [])
  const meant = new Map<Tree, Quantity>()
  for (const leaf of namesOf(tree)) {
    const word = leaf.token.text.replaceAll('$', '.')
    if (Object.hasOwn(values, word) && !quantities.some(({ name }) => name === word)) continue
    const found = meanings(word, quantities)
    if (found.length !== 1) throw new ExpressionProblem(whyUnknown(word, quantities), leaf.token.at)
    meant.set(leaf, found[0]!)
  }
  checkKind(tree, yields, meant.size)
  const compiled = (read: (quantity: Quantity) => Run): Run =>
    compile(tree, {
      names: Object.keys(values),
      read: (leaf) => (meant.has(leaf) ? read(meant.get(leaf)!) : undefined),
    })
  // Shows mistakes such as a parameter that is no number before anything runs.
  compiled(() => () => 1)(values)
  const only = meant.get(tree)
  return {
    text: [...meant]
      .reduceRight(
        (written, [{ token }, { name }]) =>
          written.slice(0, token.at) + name + written.slice(token.at + token.text.length),
        text,
      )
      .trim(),
    quantities: [...new Set(meant.values())],
    ...(only && { only }),
    bind(built, reader = (quantity) => quantity.bind(built)) {
      if (only !== undefined) return reader(only)
      const run = compiled(reader)
      return () => Number(run(values))
    },
  }
}

/** The names in an expression, in the order of the text. */
function namesOf(tree: Tree): Tree[] {
  return tree.kind === 'name' ? [tree] : [...new Set(tree.operands.flatMap(namesOf))]
}

function checkKind(tree: Tree, yields: Kind, quantities: number): void {
  if (quantities === 0)
    throw new ExpressionProblem('it does not change during a run; --list shows the names of what does', 0)
  const kind = kindOf(tree, () => 'number') ?? 'number'
  if (kind === yields) return
  const expected =
    yields === 'number'
      ? "it is not a number; give the quantity and its target apart, as in --level 'queue.length' --to 30"
      : "it is not true or false; expected a condition such as 'queue.length == 0'"
  throw new ExpressionProblem(expected, 0)
}
