import { fileValue, filesOf, textOfValue } from './data/input-texts.ts'
import type { PlainValue } from './parameter.ts'

// A model from outside the package is the text of one module that needs nothing but Meanwhile: its program. As files that parameters name,
// programs travel with the runs and are kept beside the results. `Model.program` is the value that stands for the text.

const ending = '.model.mjs'
const form = /^([^.@]+)\.([^.@]+)\.model\.mjs@/

/** The name under which a system is compiled with the user's parts. It is no file. */
export const systemEntry = 'system.js'

/** The model whose program a value stands for; undefined for other files. */
export function modelOfProgram(value: string): string | undefined {
  const [, area, name] = form.exec(value) ?? []
  return name === undefined ? undefined : `${area}/${name}`
}

/** The value that stands for the program of a model. */
export function programValue(model: string, text: string): string {
  return fileValue({ name: model.replace('/', '.') + ending, text })
}

const sourcesOfPrograms = new Map<string, Readonly<Record<string, string>> | undefined>()

/**
 * The user's files that the boxes of code in a program are made of, by `./path`: the hash of a file that is compiled in,
 * or the hidden value that stands for a data file. A hidden value of single copies is listed under itself.
 * Undefined if the program has no such box, or is not at hand.
 */
export function sourcesOfCode(program = ''): Readonly<Record<string, string>> | undefined {
  const text = sourcesOfPrograms.has(program) ? undefined : textOfValue(program)
  if (text !== undefined) {
    const listed = /^(?:export const|var) sourcesOfCode = "([^"]*)"/m.exec(text)?.[1]
    sourcesOfPrograms.set(program, listed === undefined ? undefined : Object.fromEntries(new URLSearchParams(listed)))
  }
  return sourcesOfPrograms.get(program)
}

/** What a run takes along: the files that its parameters stand for, and the program of its model with its data files. */
export function filesOfRun(
  parameters: Readonly<Record<string, PlainValue>>,
  program: string | undefined,
): Readonly<Record<string, string>> | undefined {
  return filesOf(program === undefined ? parameters : { ...parameters, ...sourcesOfCode(program), program })
}

/** What `programOfSystem` writes for a system of built-in parts. */
const plain = /^import \{ system \} from "meanwhile:\/parts"\n\nexport default system\((\{\n[^]*\n\}), \[\]\)\n$/

/** The system of a program that only describes built-in parts, as data; undefined for a program with any code. */
export function plainSystemIn(text: string): object | undefined {
  const data = plain.exec(text)?.[1]
  try {
    return data === undefined ? undefined : (JSON.parse(data) as object)
  } catch {
    // A program in a results folder may have been edited.
    return undefined
  }
}
