/**
 * Decides what leaves the user's machine, in a pack or in a job for Redis. The study, its source code, the columns that
 * the runs use and the levels of factors always do. The value of a variable, or any other whole file, does only if the
 * user names it. What is compiled into a model cannot stay behind, so then nothing leaves until it is named.
 */
import { existsSync } from 'node:fs'
import { relative, resolve, sep } from 'node:path'
import { list } from '../../../analysis/words.ts'
import { studiesRoot } from '../../../models/framework/package-root.ts'
import { filesOf, textOfValue } from '../../../models/framework/parameters/data/input-texts.ts'
import { didYouMean } from '../../../models/framework/values/suggest.ts'
import { hiddenIn, isHidden, variableIn, variableOf } from '../../inputs/hidden-values.ts'
import { dataFilesIn } from '../../inputs/user-model/compiled-data.ts'
import { folderOfStudy } from '../../study/files/saved-study.ts'
import type { Study } from '../../study/study.ts'
import type { ResolvedStudy } from '../../study/resolved.ts'
import { type PrivateInput, privateInputsOf } from './private-inputs.ts'

/** A variable or a file that leaves only if the user names it. One name may have several entries. */
export interface PrivateItem {
  /** For `--include`: the name of the variable, or the path of the file from the current folder. */
  readonly name: string
  /** Absolute path of a file. */
  readonly file?: string
  /** Present if the runs need it, and can get it apart from the model. */
  readonly input?: PrivateInput
  /** The value of a variable. */
  readonly text?: string | undefined
  /** Present if it cannot stay behind: where it is, such as "compiled into the model". */
  readonly heldIn?: string
}

/** The items that the user has named, and the others. */
export interface Sharing {
  readonly included: readonly PrivateItem[]
  readonly withheld: readonly PrivateItem[]
}

/** Whether an item is only a default under `env`, which no run has. */
export const isUnusedDefault = ({ file, input, heldIn }: PrivateItem): boolean =>
  file === undefined && input === undefined && heldIn === undefined

export const namesOf = (items: readonly PrivateItem[]): string[] => [...new Set(items.map(({ name }) => name))]

/** The item of a file. Its name cannot be taken for a variable or an option. */
export function fileItem(file: string): PrivateItem {
  const path = relative('.', file).replaceAll(sep, '/')
  return { name: /^\w+$|^-/.test(path) ? `./${path}` : path, file }
}

/** The private items of the runs of a study. */
export function privateItemsOf(whole: ResolvedStudy): PrivateItem[] {
  return whole.variants.flatMap(({ study }) => {
    const inputs = privateInputsOf(study.points, study.model.program)
    const ofRuns = inputs.map((input): PrivateItem => {
      if (input.path === undefined) return { ...variableItem(input.value), input }
      return {
        ...fileItem(resolve(folderOfStudy(whole.file), input.path)),
        input,
      }
    })
    const compiled = programsOf(study).flatMap(dataFilesIn)
    const inModel = compiled.map((file) => ({ ...fileItem(file), heldIn: 'compiled into the model' }))
    return [...ofRuns, ...unusedDefaults(study, inputs), ...openVariables(study), ...inModel]
  })
}

const variableItem = (hidden: string): PrivateItem => ({ name: variableOf(hidden), text: textOfValue(hidden) })

/** What stands for the compiled model, and for every other text that goes with the runs, such as their policies. */
function programsOf({ model, points }: Study): string[] {
  const values = new Set(points.flatMap((point) => Object.keys(filesOf(point) ?? {})))
  return [...(model.program === undefined ? [] : [model.program]), ...values]
}

/** Whether a hidden value is also a level of its variable, and so is not private. */
export function isLevel(hidden: string, { description: { factors } }: Study): boolean {
  const ofVariable = factors.filter(({ name }) => variableIn(name) === variableOf(hidden))
  return ofVariable.some(({ levels }) => levels.some((level) => String(level) === textOfValue(hidden)))
}

/** The values under `env` that a factor or a setting replaces in every run. */
function unusedDefaults(study: Study, inputs: readonly PrivateInput[]): PrivateItem[] {
  return hiddenIn(textOfValue(study.model.program ?? '') ?? '')
    .filter((hidden) => inputs.every(({ value }) => value !== hidden) && !isLevel(hidden, study))
    .map(variableItem)
}

/** The variables that an expression reads, and whose values are therefore among the parameters of the runs. */
function openVariables({ points, description, content }: Study): PrivateItem[] {
  const isPublic = (parameter: string): boolean =>
    description.factors.some(({ name }) => name === parameter) || Object.hasOwn(content.derive ?? {}, parameter)
  return Object.entries(points[0] ?? {}).flatMap(([parameter, value]) => {
    const name = variableIn(parameter)
    if (name === undefined || isHidden(value) || isPublic(parameter)) return []
    return { name, text: String(value), heldIn: 'in every run, since the study computes with it' }
  })
}

/** Whether a word after `--include` is the name of a variable, or the path of a file or of a folder above it. */
function isNamedBy(word: string, item: PrivateItem, all: readonly PrivateItem[]): boolean {
  const isVariable = all.some(({ name, file }) => file === undefined && name === word)
  if (item.file === undefined || isVariable) return item.name === word
  return `${item.file}${sep}`.startsWith(`${resolve(word)}${sep}`)
}

/** @throws for a word after `--include` that names none of the items */
export function checkNames(words: readonly string[], items: readonly PrivateItem[]): void {
  const unknown = words.find((word) => !items.some((item) => isNamedBy(word, item, items)))
  if (unknown === undefined) return
  const names = namesOf(items)
  const known = names.length === 0 ? 'The study withholds nothing.' : `It can include: ${names.join(', ')}.`
  throw new Error(
    `--include ${unknown}: no variable or whole file has that name.${didYouMean(unknown, names)} ${known}`,
  )
}

/** The files of a bundled study are Meanwhile's own. */
const isBundled = ({ file }: PrivateItem): boolean => file?.startsWith(studiesRoot) === true && existsSync(file)

/** Divides the items by the words after `--include`. */
export function divide(items: readonly PrivateItem[], words: readonly string[]): Sharing {
  const isIncluded = (item: PrivateItem): boolean =>
    isBundled(item) || words.some((word) => isNamedBy(word, item, items))
  return { included: items.filter(isIncluded), withheld: items.filter((item) => !isIncluded(item)) }
}

/** Whether a value is unlikely to be in a text by chance, as `postgres` or `5000` would be. */
const isDistinctive = (text: string): boolean => text.length >= 6 && !/^([a-z]{0,12}|[\d.]{0,7})$/.test(text)

/**
 * The withheld variables whose values are in what would leave, because the code or the study has them a second time.
 * @param texts by their names in a message
 */
export function repeatedIn(texts: ReadonlyMap<string, string>, withheld: readonly PrivateItem[]): PrivateItem[] {
  return withheld.flatMap(({ text: value = '', ...item }) => {
    const found = isDistinctive(value) ? texts.entries().find(([, text]) => text.includes(value)) : undefined
    return found === undefined ? [] : { ...item, heldIn: `also in ${found[0]}` }
  })
}

/**
 * @param remedy how to name more items
 * @throws if one of the withheld items cannot stay behind
 */
export function refuseHeld(withheld: readonly PrivateItem[], remedy: (names: readonly string[]) => string): void {
  const held = withheld.filter(({ heldIn }) => heldIn !== undefined)
  if (held.length === 0) return
  const facts = new Set(held.map(({ name, file, heldIn }) => `${file ? '' : 'the value of '}${name} is ${heldIn}`))
  throw new Error(
    `Nothing was shared, because ${list([...facts])}. Take any secret out of there; a box can get it from "env". To share what is no secret, ${remedy(namesOf(held))}`,
  )
}
