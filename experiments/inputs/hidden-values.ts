/**
 * Keeps the values of environment variables, and the data files that code reads, out of what is saved and shared.
 * `$NAME@hash` stands for such a value, as `name@hash` does for a column of data, and its text travels with the run to a
 * thread. Unlike a column, the text is not saved with the results. It comes from the study again, or from the
 * environment of the command. Every value is treated alike, since nothing tells a password from a setting.
 * This imports nothing from Node.
 */
import { scrypt } from '@noble/hashes/scrypt.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { takeFiles, tellOfFile, textOfValue } from '../../models/framework/parameters/data/input-texts.ts'
import type { ParameterValues, PlainValue } from '../../models/framework/parameters/parameter.ts'
import { shortHash } from '../../models/framework/values/hash.ts'
import { getOrInsert } from '../../models/framework/values/maps.ts'

const form = /\$[A-Za-z_]\w*@[0-9a-f]{16}/g

/** What stands for hidden values in a text, each once. */
export const hiddenIn = (text: string): string[] => [...new Set(text.match(form))]

export const isHidden = (value: unknown): value is string => typeof value === 'string' && hiddenIn(value)[0] === value

/** The name of the variable of a hidden value. */
export const variableOf = (hidden: string): string => hidden.slice(1, hidden.indexOf('@'))

/** The variable of a parameter such as `api.env.RETRIES`; undefined for any other parameter. */
export const variableIn = (parameter: string): string | undefined =>
  /^\w+\.(?:only\.\d+\.)?env\.(\w+)$/.exec(parameter)?.[1]

/**
 * The cost of scrypt, which makes guesses at a value slow to test: about 70 ms for a variable, and 10 ms for a file,
 * of which a box may have hundreds.
 */
const costs = { variable: 2 ** 14, file: 2 ** 11 }

const slowHash = (text: string, salt: string, cost: number): string =>
  bytesToHex(scrypt(text, salt, { N: cost, r: 8, p: 1, dkLen: 8 }))

/** The study file that has each hidden value, where this process has read one. */
export const originOfHidden = new Map<string, string>()

const hashes = new Map<string, string>()

/** What stands for the value of a variable. */
export function hide(name: string, value: PlainValue): string {
  if (isHidden(value)) return value
  const text = String(value)
  const assignment = `${name}=${text}`
  const hidden = `$${name}@${getOrInsert(hashes, assignment, () => slowHash(text, name, costs.variable))}`
  // Results of release 2.0 have a fast hash for most values.
  const stored = `$${name}@${shortHash(assignment, 16)}`
  takeFiles({ [hidden]: text, [stored]: text })
  return hidden
}

/** What stands for the content of a file, which is given in base64. */
export function hideFile(content: string): string {
  const digest = shortHash(content, 64)
  const hidden = `$FILE@${getOrInsert(hashes, digest, () => slowHash(digest, 'FILE', costs.file))}`
  takeFiles({ [hidden]: content })
  return hidden
}

/** Values of parameters, with those of variables hidden. */
export const withHiddenVariables = (set: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(
    Object.entries(set).map(([parameter, value]) => {
      const name = variableIn(parameter)
      return [parameter, name === undefined ? value : hide(name, value)]
    }),
  )

/** The name in the environment for one of several values of a variable, which boxes or variants may have. */
const longName = (hidden: string): string => `${variableOf(hidden)}_${hidden.slice(-4).toUpperCase()}`

/** The names in the environment for some hidden values. */
export const namesInEnvironment = (all: readonly string[]): string[] =>
  all.map((one) =>
    (all.some((other) => other !== one && variableOf(other) === variableOf(one)) ? longName : variableOf)(one),
  )

/** Hidden values as the environment of another process, which reads them with `inEnvironment`. */
export const asEnvironment = (all: readonly string[]): Record<string, string> =>
  Object.fromEntries(all.map((hidden) => [longName(hidden), revealed(hidden)]))

/** What the environment of the command has for a hidden value. It may be another value. */
export function inEnvironment(hidden: string): string | undefined {
  const { env = {} } = (globalThis as Partial<typeof globalThis>).process ?? {}
  return env[longName(hidden)] ?? env[variableOf(hidden)]
}

/** A hidden value whose text is not at hand gives way to the value in the environment, which has run ids of its own. */
export function orFromEnvironment(hidden: string): string {
  const text = textOfValue(hidden) === undefined ? inEnvironment(hidden) : undefined
  if (text === undefined) return hidden
  const found = hide(variableOf(hidden), text)
  if (textOfValue(hidden) !== undefined) return hidden
  tellOfFile(otherValueText(variableOf(hidden)))
  return found
}

/** The warning for a variable or a file that stands in for the one of the study, as a reader's own password does. */
export const otherValueText = (name: string): string =>
  `${name} differs here from the one that the study had, so the runs may differ too.`

/** The message for hidden values whose texts are not at hand. */
export const missingText = (hidden: readonly string[]): string =>
  `Missing from the environment: ${namesInEnvironment(hidden).join(', ')}. Results and packs do not keep values under "env". Set the variables, and repeat the command.`

/**
 * The value of a variable as the code gets it.
 * @throws if it is hidden and not at hand
 */
export function revealed(value: unknown): string {
  if (!isHidden(value)) return String(value)
  const text = textOfValue(value)
  if (text === undefined) throw new Error(missingText([value]))
  return text
}

/** A shorter value is in most messages by chance, characters. */
const shortestMasked = 4

/** A message of a run, with the name of a variable in place of each hidden value that the code has put into it. */
export function withoutHidden(message: string, parameters: ParameterValues): string {
  const hidden = Object.values(parameters).filter(isHidden)
  const names = new Map(hidden.map((one) => [textOfValue(one) ?? '', `$${variableOf(one)}`]))
  // The longest comes first, since one value may be a part of another.
  const texts = [...names.keys()].filter((text) => text.length >= shortestMasked).sort((a, b) => b.length - a.length)
  if (texts.length === 0) return message
  return message.replaceAll(new RegExp(texts.map(RegExp.escape).join('|'), 'g'), (text) => names.get(text)!)
}

/** Saved parameters, with those values hidden that a design point hides. A value that was a factor is saved in the open. */
export function hiddenAsIn(point: ParameterValues, saved: ParameterValues): ParameterValues {
  const names = Object.keys(point).filter((name) => isHidden(point[name]) && name in saved)
  const plain = (value: PlainValue): PlainValue => (isHidden(value) ? (textOfValue(value) ?? value) : value)
  const asInPoint = (name: string): PlainValue =>
    saved[name] === point[name] ? saved[name]! : hide(variableIn(name)!, plain(saved[name]!))
  return { ...saved, ...Object.fromEntries(names.map((name) => [name, asInPoint(name)])) }
}
