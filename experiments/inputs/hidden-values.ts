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
import { sourcesOfCode } from '../../models/framework/parameters/programs.ts'
import { shortHash } from '../../models/framework/values/hash.ts'
import { getOrInsert } from '../../models/framework/values/maps.ts'
import { plainValue } from '../../models/framework/values/numbers.ts'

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
  const withFastHash = `$${name}@${shortHash(assignment, 16)}`
  takeFiles({ [hidden]: text, [withFastHash]: text })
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
  tellOfFile(otherValueText(hidden))
  return found
}

/** For a variable that has another value in the environment than a hidden one. Other runs may need that value. */
export const otherValueText = (hidden: string): string =>
  `${variableOf(hidden)} has another value here than in the study; ${longName(hidden)} sets it for these runs alone.`

/** @param needed such as "DB_PASSWORD in the environment" */
export const missingText = (needed: string): string =>
  `The runs need ${needed}. Results and packs keep no variable or data file of a box. Provide what is missing, and repeat the command.`

/** The value that a hidden one stands for, if that is at hand; any other value as it is. */
export function inTheOpen(value: PlainValue): PlainValue {
  const text = isHidden(value) ? textOfValue(value) : undefined
  return text === undefined ? value : plainValue(text)
}

/**
 * The value of a variable as the code gets it.
 * @throws if it is hidden and not at hand
 */
export function revealed(value: unknown): string {
  if (!isHidden(value)) return String(value)
  const text = textOfValue(value)
  if (text === undefined) throw new Error(missingText(`${variableOf(value)} in the environment`))
  return text
}

/** The fewest characters that are masked in a message. A shorter text is in most messages by chance. */
const shortestMasked = { variable: 4, ofFile: 8 }

const valuesOfFiles = new Map<string, readonly string[]>()

/** What code may quote of a hidden file: its lines, their quoted or assigned values, and their words. */
function valuesOfFile(hidden: string): readonly string[] {
  return getOrInsert(valuesOfFiles, hidden, () => {
    const text = new TextDecoder().decode(Uint8Array.from(atob(textOfValue(hidden) ?? ''), (one) => one.charCodeAt(0)))
    const separators = [/[\r\n]/, /[\r\n"'=,;]|:\s/, /[\s"'=,;:@/|]/]
    const values = separators.flatMap((separator) => text.split(separator)).map((value) => value.trim())
    return [...new Set(values)].filter((value) => value.length >= shortestMasked.ofFile)
  })
}

/** A message of a run, with the name of a variable or a file in place of each hidden value that the code has put into it. */
export function withoutHidden(
  message: string,
  { parameters, program }: { readonly parameters: ParameterValues; readonly program?: string | undefined },
): string {
  const names = new Map<string, string>()
  for (const [source, hidden] of Object.entries({ ...parameters, ...sourcesOfCode(program) })) {
    if (!isHidden(hidden)) continue
    const isFile = source.startsWith('./')
    const texts = isFile ? valuesOfFile(hidden) : [textOfValue(hidden) ?? '']
    for (const text of texts)
      if (text.length >= shortestMasked.variable && message.includes(text))
        names.set(text, isFile ? `(text of ${source})` : `$${variableOf(hidden)}`)
  }
  if (names.size === 0) return message
  // The longest comes first, since one value may be a part of another.
  const texts = [...names.keys()].sort((a, b) => b.length - a.length)
  return message.replaceAll(new RegExp(texts.map(RegExp.escape).join('|'), 'g'), (text) => names.get(text)!)
}

/** Saved parameters, with those values hidden that a design point hides. A value that was a factor is saved in the open. */
export function hiddenAsIn(point: ParameterValues, saved: ParameterValues): ParameterValues {
  const names = Object.keys(point).filter((name) => isHidden(point[name]) && name in saved)
  const asInPoint = (name: string): PlainValue =>
    saved[name] === point[name] ? saved[name]! : hide(variableIn(name)!, inTheOpen(saved[name]!))
  return { ...saved, ...Object.fromEntries(names.map((name) => [name, asInPoint(name)])) }
}
