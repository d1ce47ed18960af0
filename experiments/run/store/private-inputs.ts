/**
 * The inputs of runs that stay on the user's machine unless the user names them: values under `env`, and whole files.
 * Another machine takes them from its environment: a variable by its name, and a file from the current folder.
 * `sharing.ts` decides which of them leave.
 */
import { readFileSync, statSync } from 'node:fs'
import { textOfFile } from '../../../analysis/text-of-file.ts'
import {
  fileValue,
  pathsOfWholeFiles,
  takeFiles,
  tellOfFile,
  textOfValue,
  valueForm,
} from '../../../models/framework/parameters/data/input-texts.ts'
import type { ParameterValues } from '../../../models/framework/parameters/parameter.ts'
import { sourcesOfCode } from '../../../models/framework/parameters/programs.ts'
import {
  hide,
  hideFile,
  inEnvironment,
  isHidden,
  missingText,
  namesInEnvironment,
  otherValueText,
  variableOf,
} from '../../inputs/hidden-values.ts'

export interface PrivateInput {
  /** What stands for it in the runs. */
  readonly value: string
  /** Of a file, its path from the folder of the study; absent for a variable. */
  readonly path?: string
}

/**
 * The private inputs of some runs, each once.
 * @param runs values of their parameters
 */
export function privateInputsOf(runs: readonly ParameterValues[], program: string | undefined): PrivateInput[] {
  const found = new Map<string, PrivateInput>()
  for (const value of runs.flatMap((run) => Object.values(run))) {
    if (typeof value !== 'string' || found.has(value)) continue
    const path = pathsOfWholeFiles.get(value)
    if (path !== undefined) found.set(value, { value, path })
    else if (isHidden(value)) found.set(value, { value })
  }
  const ofCode = Object.entries(sourcesOfCode(program) ?? {})
    .filter(([, value]) => isHidden(value))
    .map(([source, value]) => (source === value ? { value } : { value, path: source.slice('./'.length) }))
  return [...found.values(), ...ofCode]
}

const isAtHand = ({ value }: PrivateInput): boolean => textOfValue(value) !== undefined

/** Reads what this machine has in the place of an input. The input is then at hand if that is equal to it. */
function readHere({ value, path }: PrivateInput): string | undefined {
  if (path === undefined) {
    const text = inEnvironment(value)
    if (text !== undefined) hide(variableOf(value), text)
    return text
  }
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) return undefined
  if (isHidden(value)) return textOfValue(hideFile(readFileSync(path, 'base64')))
  const text = textOfFile(readFileSync(path), (line, problem) => new Error(`${path}:${line}: ${problem}`))
  return textOfValue(fileValue({ name: valueForm.exec(value)![1]!, text }))
}

/**
 * For new runs: takes the inputs that this machine has, if they are exactly those of the study.
 * @returns the others
 */
export function takeEqualInputs(inputs: readonly PrivateInput[]): PrivateInput[] {
  for (const input of inputs) if (!isAtHand(input)) readHere(input)
  return inputs.filter((input) => !isAtHand(input))
}

/** For runs that are compared with their saved rows: also takes another value, such as the reader's own password. */
export function takeAnyInputs(inputs: readonly PrivateInput[]): void {
  for (const input of takeEqualInputs(inputs)) {
    const text = readHere(input)
    if (text === undefined) continue
    takeFiles({ [input.value]: text })
    const { path, value } = input
    tellOfFile(path === undefined ? otherValueText(value) : `${path} is not the file that the study had.`)
  }
}

/**
 * What a machine needs for some inputs, such as "DB_PASSWORD in the environment, and .env in the current folder".
 * @param among all inputs of the runs, which decide whether a variable needs its long name
 */
export function neededText(inputs: readonly PrivateInput[], among = inputs): string {
  const hidden = [...new Set(among.flatMap(({ value, path }) => (path === undefined ? value : [])))]
  const isNeeded = (i: number): boolean => inputs.some(({ value }) => value === hidden[i])
  const variables = namesInEnvironment(hidden).filter((_, i) => isNeeded(i))
  const paths = [...new Set(inputs.flatMap(({ path }) => path ?? []))]
  return [
    ...(variables.length > 0 ? [`${variables.join(', ')} in the environment`] : []),
    ...(paths.length > 0 ? [`${paths.join(', ')} in the current folder`] : []),
  ].join(', and ')
}

/** @throws if one of the inputs of some runs is not at hand */
export function requireInputs(inputs: readonly PrivateInput[]): void {
  const missing = inputs.filter((input) => !isAtHand(input))
  if (missing.length > 0) throw new Error(missingText(neededText(missing, inputs)))
}
