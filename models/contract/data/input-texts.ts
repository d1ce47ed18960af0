/**
 * The user's files as inputs of a run. A parameter value stands for a file as `name@hash`, so the id of a run depends
 * on the content and not on the folder. This module keeps the texts by that value; `filesOf` and `takeFiles` carry them
 * to a worker.
 * `data-column.ts` reads a column of a table as numbers in a base unit, or as a distribution. The unit may come from
 * the column's name (`column-name.ts`) or from the size of timestamps (`time-scale.ts`). `even-rows.ts` orders rows by
 * their times.
 * Nothing here opens a file or splits CSV: the caller supplies a `FileReader` through `withFiles`.
 * @module
 */
import { shortHash } from '../values/hash.ts'

/** A file as a model gets it. */
export interface InputFile {
  /** Without its folder. */
  readonly name: string
  readonly text: string
}

/** A column of a table as it was found. */
export interface Column {
  readonly cells: readonly { readonly text: string; readonly line: number }[]
  /** As it is written, with its unit; empty where the table names no columns. */
  readonly name: string
  /** The names of all columns, and the line on which they stand. */
  readonly header: readonly string[]
  readonly line: number
  /** Whether these are the arrival times in a log of requests, in ascending order from 0 s. */
  readonly areArrivals?: boolean
  /** What users are told if they give no unit, where the file does not state it but its format does. */
  readonly unitWarning?: string
}

/** Finds what parameters name by the path that was given; undefined when there is no such file. */
export interface FileReader {
  text(path: string): string | undefined
  /**
   * @param name of the column, with or without its unit; without one the table has to have a single column, or be a log of requests
   * @param base what the column is read as; undefined for whatever it holds
   * @param areArrivals whether a log gives its arrival times where no column is named, and not its latencies
   * @param unit of its numbers, as the user says; a log needs it where its format does not fix it
   */
  column(
    path: string,
    name: string | undefined,
    base?: string,
    areArrivals?: boolean,
    unit?: string,
  ): Column | undefined
}

/** Texts by the value that stands for them. What is known here can only be right: the value has the hash of the text. */
const texts = new Map<string, string>()
let read: FileReader = { text: () => undefined, column: () => undefined }

/** Name, `@`, and 16 digits of a hash of the content. */
export const valueForm = /^(.+)@[0-9a-f]{16}$/
/** A value that stands for a file within another text, such as a distribution. */
const valueWithin = /[^\s(),]+@[0-9a-f]{16}/g

/** The plain value that stands for a file: a file of the same name and content has the same, wherever it lies. */
export function fileValue({ name, text }: InputFile): string {
  const value = `${name}@${shortHash(text, 16)}`
  texts.set(value, text)
  return value
}

/** One set of messages for each current listener. */
const listeners = new Set<Set<string>>()

/** Reports what users should know about a file, such as skipped rows. Without a listener nothing is kept. */
export function tellOfFile(sentence: string): void {
  for (const messages of listeners) messages.add(sentence)
}

/** A text from a file as a message shows it: short, and without control characters. */
export function excerpt(text: string): string {
  return (text.length > 80 ? `${text.slice(0, 60)}...` : text).replace(/\p{Cc}/gu, '\uFFFD')
}

/** Collects the messages about files. */
export interface FileListener {
  /** The sentences since this was last called, each once. */
  readonly take: () => readonly string[]
  readonly stop: () => void
}

export function listenToFiles(): FileListener {
  const messages = new Set<string>()
  listeners.add(messages)
  return {
    take() {
      const sentences = [...messages]
      messages.clear()
      return sentences
    },
    stop: () => void listeners.delete(messages),
  }
}

/** Lets parameters that are read meanwhile name files. */
export function withFiles<T>(reader: FileReader, work: () => T): T {
  const before = read
  read = reader
  try {
    return work()
  } finally {
    read = before
  }
}

/** The files that some parameters stand for, by value, to be taken along to where a run is made; undefined without any. */
export function filesOf(parameters: Readonly<Record<string, unknown>>): Readonly<Record<string, string>> | undefined {
  if (texts.size === 0) return undefined
  const found = Object.values(parameters)
    .filter((value) => typeof value === 'string')
    .flatMap((value) => (texts.has(value) ? [value] : (value.match(valueWithin) ?? [])))
    .flatMap((value) => (texts.has(value) ? [[value, texts.get(value)!] as const] : []))
  return found.length === 0 ? undefined : Object.fromEntries(found)
}

/** The text of a file that is being read; undefined when there is no such file. */
export function readText(path: string): string | undefined {
  return read.text(path)
}

/** A column of a file that is being read; undefined when there is no such file. */
export function readColumn(
  path: string,
  name: string | undefined,
  base: string,
  areArrivals = false,
  unit?: string,
): Column | undefined {
  return read.column(path, name, base, areArrivals, unit)
}

/** The text that a value stands for, if it is at hand. */
export function textOfValue(value: string): string | undefined {
  return texts.get(value)
}

/** All files of several runs, each once. */
export function allFiles(runs: Iterable<Readonly<Record<string, string>> | undefined>): Record<string, string> {
  const all: Record<string, string> = {}
  for (const files of runs) Object.assign(all, files)
  return all
}

/** Makes files known that came along with a run. */
export function takeFiles(files: Readonly<Record<string, string>> = {}): void {
  for (const [value, text] of Object.entries(files)) texts.set(value, text)
}
