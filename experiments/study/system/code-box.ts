import type { PlainValue } from '../../../models/framework/parameters/parameter.ts'
import type { System } from '../../../models/framework/model/description.ts'
import type { PartKind } from '../../../models/framework/systems/parts/part.ts'
import { codeKeys } from './code-keys.ts'
import { readMap, wrong } from './part-values.ts'
import { choices, isMap, type Place } from '../text/place.ts'

/** Code that is written inside a study. */
export interface InlineCode {
  /** TypeScript or JavaScript. */
  readonly text: string
  /** Line of the study on which it begins, counted from 1. */
  readonly line: number
  /** Spaces in front of its lines there. */
  readonly indent: number
}

/** What a bundle is made of; paths count from the folder of the study. */
export interface CodeSources {
  /** The file of the code; with `inline`, that of the study. */
  readonly code: string
  readonly inline?: InlineCode | undefined
  /** A module whose exports give the responses of parts. */
  readonly respond?: string | undefined
  /** Files and folders that the code reads or loads under names that only a run can tell. */
  readonly files?: readonly string[] | undefined
}

/** The key `sql` of a station, before its files are read. */
export interface SqlOfStudy {
  readonly part: string
  readonly scripts: readonly { readonly path: string; readonly place: Place }[]
  readonly place: Place
}

/** A box of code is a part of a system that runs the user's code. This is its entry in a study, before bundling. */
export interface BoxOfStudy {
  readonly name: string
  readonly run?: string | undefined
  readonly env?: Readonly<Record<string, PlainValue>> | undefined
  readonly hosts?: Readonly<Record<string, string>> | undefined
  readonly respond?: Readonly<Record<string, Readonly<Record<string, unknown>>>> | undefined
  readonly sources: CodeSources
  readonly databases?: Readonly<Record<string, SqlOfStudy>>
  /** Where it is in its study. */
  readonly place: Place
}

/** Collects the boxes of one system. The extension `code` provides it. */
export interface BoxesOfSystem {
  /** @throws if the code or a script cannot be read */
  add(box: BoxOfStudy): Promise<PartKind>
  /** As `programOfSystem`, with these boxes. */
  programOf(system: System, parts: readonly string[]): Promise<string>
}

/** Keys of a box of code that are not parameters. */
export const keysOfCode = Object.keys(codeKeys)

export const isCodeBox = (given: unknown): boolean => isMap(given) && given['code'] !== undefined

const isModule = (value: unknown): value is string => typeof value === 'string' && /\.[mc]?[jt]sx?$/.test(value)

/** Whether the value of `code` is the code itself: it has a line break, or an export. */
export const isInlineCode = (value: unknown): value is string =>
  typeof value === 'string' && /\n|\bexport\s/.test(value) && !/^\S+\.[mc]?[jt]sx?\s*$/.test(value)

export const hasInlineCode = (given: unknown): boolean => isMap(given) && isInlineCode(given['code'])

function readCode(place: Place): Pick<CodeSources, 'code' | 'inline'> {
  const { value, source, path } = place
  if (isInlineCode(value)) {
    const { line = 1, column = 1 } = source.place(path, 'lines') ?? {}
    return { code: source.file.replace(/^.*[\\/]/, ''), inline: { text: value, line, indent: column - 1 } }
  }
  if (isModule(value)) return { code: value }
  throw wrong(
    place,
    'the path of a TypeScript or JavaScript file, such as ./checkout.ts, or "|" with the code below it',
  )
}

/**
 * Reads what a box of code says of its code.
 * @throws {StudyError} at the first problem
 */
export function readCodeBox(place: Place): BoxOfStudy {
  const { part, together, run, env, hosts, respond, files } = place.value as Readonly<Record<string, unknown>>
  if (part !== undefined) throw place.at('part').keyError('a box has either "code" or "part"; remove one of the two')
  if (together !== undefined)
    throw place.at('together').keyError('the code decides which calls are parallel; remove "together"')
  const code = readCode(place.at('code'))
  if (run !== undefined && typeof run !== 'string') throw wrong(place.at('run'), 'the name of an export')
  const called = calledParts(place.at('calls'))
  const checkCalled = (at: Place, name: unknown, points: 'error' | 'keyError'): string => {
    if (called.includes(name as string)) return name as string
    const others = called.length === 0 ? ' Add it to "calls"' : choices(String(name), called, 'It calls:')
    throw at[points](`${place.key} does not call "${String(name)}".${others}`)
  }
  const bodies = (at: Place): Record<string, unknown> => {
    checkCalled(at, at.key, 'keyError')
    return readMap(at, 'a map from requests to bodies, such as { "GET /price/*": { price: 3 } }', ({ value }) => value)
  }
  const table = 'a map by the names of parts, or the path of a module that exports a function for each'
  return {
    name: place.key,
    place,
    sources: { ...code, respond: isModule(respond) ? respond : undefined, files: readFiles(place.at('files'), files) },
    run,
    env: env === undefined ? {} : readMap(place.at('env'), 'a map such as { RETRIES: 3 }', readVariable),
    hosts:
      hosts === undefined
        ? {}
        : readMap(place.at('hosts'), 'a map from hosts to parts, such as { "localhost:6379": cache }', (at) =>
            checkCalled(at, at.value, 'error'),
          ),
    respond: respond === undefined || isModule(respond) ? {} : readMap(place.at('respond'), table, bodies),
  }
}

/** The names under `calls`. Whether they are parts is checked with the other calls. */
function calledParts(place: Place): string[] {
  const calls = [place.value ?? []].flat()
  const long = calls.findIndex(isMap)
  if (long < 0) return calls.map(String)
  const at = Array.isArray(place.value) ? place.at(long) : place
  throw at.error('the code decides how often it calls a part; expected only the name of the part')
}

function readFiles(place: Place, files: unknown): string[] {
  const paths = [files ?? []].flat()
  if (paths.every((path) => typeof path === 'string')) return paths
  throw wrong(place, 'paths of files or folders, such as [config.json, templates]')
}

function readVariable(place: Place): PlainValue {
  const { key, value } = place
  if (!/^[A-Za-z_]\w*$/.test(key))
    throw place.keyError(`"${key}" cannot be the name of an environment variable; expected letters, digits and _`)
  if (typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value)) return value as PlainValue
  throw wrong(place, 'text, a number, true or false')
}
