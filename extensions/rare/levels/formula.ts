import {
  compile,
  ExpressionProblem,
  type Kind,
  kindOf,
  type Run,
} from '../../../experiments/study/expression/expression.ts'
import { readTree, type Tree } from '../../../experiments/study/expression/expression-tree.ts'
import { suggest } from '../../../models/framework/values/suggest.ts'
import type { Built, Quantity } from './quantity.ts'
import type { Vocabulary } from './vocabulary.ts'

/** An expression over the state of a run. */
export interface Formula {
  /** With the full name of each quantity. */
  readonly text: string
  readonly quantities: readonly Quantity[]
  /** Present if the expression is nothing but this name. */
  readonly only?: Quantity
  /** Whether it is one quantity or a plain sum of quantities, and so has their unit. */
  readonly isSum: boolean
  /**
   * @param reader how each quantity is read, if not as it is
   * @returns what computes it in this simulation; a condition is 1 or 0
   */
  bind(built: Built, reader?: (quantity: Quantity) => () => number): () => number
}

/** `web.3.busy` as one name for the parser, with the same length. */
const joinCopies = (text: string): string => text.replaceAll(/\.(?<=[\p{L}_][\p{L}\p{N}_]*\.)(?=\d)/gu, '$')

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
  const isSum = (part: Tree): boolean => meant.has(part) || (part.token.text === '+' && part.operands.every(isSum))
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
    isSum: isSum(tree),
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

/** What people write for the last word of a name. */
const otherWords: Readonly<Record<string, string>> = {
  waiting: 'queue queued queueLength queue.length queue.size queueSize queueDepth length depth backlog pending',
  inside: 'inSystem customers jobs inFlight occupancy outstanding',
  busy: 'inUse inService active',
  down: 'crashed dead',
  up: 'alive healthy',
  copies: 'replicas instances',
  level: 'length size items',
}

/** What people write for the first word, whatever the model calls its only queue or its only replicated part. */
const anyOwner = /^(?:queue|buffer|system|replicas?|cop(?:y|ies)|machines?|hosts?|nodes?|servers?|instances?)$/

const plain = (name: string): string => name.toLowerCase().replaceAll(/[^\p{L}\p{N}.]/gu, '')

/** The quantities that a word may stand for: one if it is clear. */
export function meanings(word: string, quantities: readonly Quantity[]): readonly Quantity[] {
  const exact = quantities.find(({ name }) => name === word)
  const wanted = plain(word)
  const named = (name: string): Quantity[] => quantities.filter((one) => plain(one.name) === name)
  const readings = readingsOf(wanted)
  const ending = ({ last }: Reading): Quantity[] =>
    quantities.filter(({ name, isHidden }) => isHidden !== true && `.${plain(name)}`.endsWith(`.${last}`))
  const owned = readings.flatMap(({ owner, last }) => (owner === '' ? [] : named(`${owner}.${last}`)))
  // `web.queueLength` is a metric, a mean; as a level it is the length now. `web.queue` has a better name.
  const isReplaced = exact?.kind === 'metric' ? word.endsWith('queueLength') : exact?.isHidden === true
  if (exact !== undefined) return [(isReplaced && owned.find(({ name }) => name.endsWith('.waiting'))) || exact]
  const candidates = [
    named(wanted),
    owned,
    ...readings.map((one) => (one.owner === '' || anyOwner.test(one.owner) ? ending(one) : [])),
  ]
  const found = candidates.find(({ length }) => length > 0) ?? []
  return found === owned ? owned.slice(0, 1) : found
}

interface Reading {
  readonly owner: string
  readonly last: string
}

/** The ways to take a word as an owner and one of our last words, the word's own last. */
function readingsOf(wanted: string): Reading[] {
  const split = (ending: string, last: string): Reading[] =>
    `.${wanted}`.endsWith(`.${ending}`)
      ? [{ owner: wanted.slice(0, Math.max(0, wanted.length - ending.length - 1)), last }]
      : []
  const lastWord = wanted.split('.').at(-1)!
  const others = Object.entries(otherWords).flatMap(([ours, theirs]) =>
    theirs.split(' ').flatMap((their) => split(their.toLowerCase(), ours)),
  )
  return [...split(lastWord, lastWord), ...others]
}

/** Names of a message; `--list` shows all. */
const mostListed = 12

/** Why a word is not the name of one quantity, and what is; without a full stop. */
function whyUnknown(word: string, quantities: readonly Quantity[]): string {
  const several = meanings(word, quantities).map(({ name }) => name)
  if (several.length > 1) return `"${word}" is ambiguous: write one of ${listed(several)}`
  const shown = quantities.filter(({ isHidden }) => isHidden !== true)
  const owner = plain(word).split('.')[0]!
  const ofOwner = shown.filter(({ name }) => plain(name).startsWith(`${owner}.`))
  const states = (ofOwner.length > 0 ? ofOwner : shown).filter(({ kind }) => kind === 'state').map(({ name }) => name)
  const names = shown.map(({ name }) => name)
  const isOwner = !word.includes('.') && ofOwner.length > 0
  const meant = isOwner ? states[0] : (abbreviated(word, names) ?? suggest(word, states) ?? suggest(word, names))
  const needsFault = ofOwner.length > 0 && /\.(?:down|up)$/.test(word)
  const advice = needsFault
    ? ` No fault crashes ${word.split('.')[0]}: add one of kind churn.`
    : meant === undefined
      ? ''
      : ` Did you mean "${meant}"?`
  const choices = states.length > 0 ? states : names
  return `there is no "${word}".${advice} A level can be ${listed(choices)}; --list shows all names`
}

/** `database.inside` for `db.inside`: the name whose first word has the letters of the given one, in order. */
function abbreviated(word: string, names: readonly string[]): string | undefined {
  const [owner = '', ...rest] = plain(word).split('.')
  if (owner === '' || rest.length === 0) return undefined
  const pattern = new RegExp(`^${[...owner].join('[^.]*')}[^.]*[.]${rest.join('[.]')}$`, 'u')
  return names.find((name) => pattern.test(plain(name)))
}

function listed(names: readonly string[]): string {
  const more = names.length - mostListed
  return names.slice(0, mostListed).join(', ') + (more > 0 ? ` and ${more} more` : '')
}
