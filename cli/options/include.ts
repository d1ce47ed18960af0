/** `--include`: the variables and whole files that the user lets leave this machine. */
import { textOfValue } from '../../models/framework/parameters/data/input-texts.ts'
import { commandLine } from '../../analysis/command-line.ts'
import {
  checkNames,
  divide,
  isUnusedDefault,
  namesOf,
  type PrivateItem,
  privateItemsOf,
  refuseHeld,
  repeatedIn,
} from '../../experiments/run/store/sharing.ts'
import type { ResolvedStudy } from '../../experiments/study/resolved.ts'
import { askAtTerminal } from '../terminal/question.ts'

/**
 * The words after `--include`. Without that option they are asked for at a terminal, and are none elsewhere.
 * @param destination such as "the pack"
 * @throws for a word that names no item
 */
export async function includedNames(
  items: readonly PrivateItem[],
  include: readonly string[] | undefined,
  destination: string,
): Promise<readonly string[]> {
  const names = namesOf(divide(items, []).withheld.filter((item) => !isUnusedDefault(item)))
  const question = [
    `These variables and files may be secret, so they go into ${destination} only if you name them:`,
    ...names.map((name) => `  ${name}`),
    'Names to include, as after --include (Enter for none): ',
  ].join('\n')
  const answer = include === undefined && names.length > 0 ? await askAtTerminal(question) : undefined
  const typed = Array.from(answer?.matchAll(/"([^"]+)"|'([^']+)'|([^\s,]+)/g) ?? [], (found) =>
    found.findLast(Boolean)!,
  )
  const words = include ?? typed
  checkNames(words, items)
  return words
}

/**
 * The private inputs that the jobs of some studies may take to Redis, by the values that stand for them.
 * @throws if something that the user has not named cannot stay behind
 */
export async function sharedWithWorkers(
  studies: readonly ResolvedStudy[],
  include: readonly string[] | undefined,
): Promise<ReadonlySet<string>> {
  const items = studies.flatMap(privateItemsOf)
  const words = await includedNames(items, include, 'Redis')
  const { included, withheld } = divide(items, words)
  const programs = studies.flatMap(({ variants }) => variants).flatMap(({ study }) => study.model.program ?? [])
  const texts = new Map([['the model', programs.map(textOfValue).join('\n')]])
  refuseHeld(
    [...withheld, ...repeatedIn(texts, withheld)],
    (names) => `repeat the command with ${commandLine(['--include', ...words, ...names])}`,
  )
  return new Set(included.flatMap(({ input }) => input?.value ?? []))
}
