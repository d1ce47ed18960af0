import { editDistance } from './edit-distance.ts'
import { SimulationError, shown } from './errors.ts'

/** All keys of a type, those of each member of a union included. */
type KeyOf<T> = T extends unknown ? keyof T & string : never

/** The names of all options of a type: the compiler requires each of them and accepts no others. */
export type OptionNames<T extends object> = Readonly<Record<KeyOf<T>, true>>

/**
 * Rejects unknown options, such as a misspelt one, and anything that is not an options object. Call it before reading
 * the options.
 * @param owner what takes the options, such as `Store`; their `name` is appended
 * @returns the options
 * @throws SimulationError such as `Store "mail" has no option "capcity". Did you mean "capacity"? It takes name, capacity, order.`
 */
export function checkOptions<T extends object>(owner: string, given: T, known: OptionNames<T>): T {
  if (typeof given !== 'object' || given === null) {
    throw new SimulationError(`${owner}: ${shown(given)} is not an options object: expected ${listed(known)}.`)
  }
  // An option that is undefined is not given.
  for (const option in given) if (!(option in known) && given[option] !== undefined) refuse(owner, given, option, known)
  return given
}

function refuse(owner: string, given: { name?: unknown }, option: string, known: object): never {
  const { name } = given
  const whose = typeof name !== 'string' || owner.includes(`"${name}"`) ? owner : `${owner} "${name}"`
  const meant = nearest(option, Object.keys(known))
  const hint = meant === undefined ? '' : ` Did you mean "${meant}"?`
  throw new SimulationError(`${whose} has no option "${option}".${hint} It takes ${listed(known)}.`)
}

const listed = (known: object): string => Object.keys(known).join(', ')

const warned = new Set<string>()

/**
 * Warns on the console of an option that has no effect. It is not an error, because a program may compare runs with and
 * without it. Prints each text once, and at most ten texts: a run may have thousands.
 */
export function warnOfNoEffect(text: string): void {
  if (warned.has(text) || warned.size >= 10) return
  warned.add(text)
  console.warn(text)
}

/**
 * The candidate that a misspelt word most likely meant: the only one that it abbreviates, or else the one with the fewest
 * inserted, deleted, replaced or swapped letters, at most a third of the word's length. Undefined if none is that near.
 */
export function nearest(word: string, candidates: readonly string[]): string | undefined {
  const abbreviated = candidates.filter((candidate) => word.length > 2 && candidate.startsWith(word))
  if (abbreviated.length === 1) return abbreviated[0]
  let best: string | undefined
  let bestDistance = Math.max(1, Math.floor(word.length / 3)) + 1
  for (const candidate of candidates) {
    const distance = editDistance(word, candidate)
    if (distance < bestDistance) {
      best = candidate
      bestDistance = distance
    }
  }
  return best
}
