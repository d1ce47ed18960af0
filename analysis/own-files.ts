/**
 * Which files Meanwhile has written. It may replace or delete no others.
 *
 * A results folder has a list of its files, each with the hash of its content. Files elsewhere, such as that of
 * `--requests`, are in lists in the user's cache folder. A list only grows, so processes can share it and a crash loses
 * no entry. A file that has been edited has another hash, and so is the user's. A report carries its own hash, since it
 * differs from one sweep to the next. Neither the dates of files nor their line ends matter.
 */
import { createHash } from 'node:crypto'
import {
  appendFileSync,
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  statSync,
} from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { cacheFolder } from './cache-record.ts'

export const listName = '.meanwhile-files'

/** The hash of a file's content, piece by piece. It ignores carriage returns, which Git adds on Windows. */
export class ContentHash {
  readonly #hash = createHash('sha256')

  add(bytes: Uint8Array): this {
    let from = 0
    for (let at; (at = bytes.indexOf(13, from)) >= 0; from = at + 1) this.#hash.update(bytes.subarray(from, at))
    this.#hash.update(bytes.subarray(from))
    return this
  }

  digest(): string {
    return this.#hash.digest('hex').slice(0, 16)
  }
}

/** Each chunk overwrites the one before. */
export function* chunksOf(path: string): Generator<Buffer> {
  const descriptor = openSync(path, 'r')
  const bytes = Buffer.allocUnsafe(65_536)
  try {
    for (let size; (size = readSync(descriptor, bytes)) > 0;) yield bytes.subarray(0, size)
  } finally {
    closeSync(descriptor)
  }
}

export function hashOfFile(path: string): string {
  const hash = new ContentHash()
  for (const chunk of chunksOf(path)) hash.add(chunk)
  return hash.digest()
}

export const hashOfText = (text: string | Uint8Array): string => new ContentHash().add(Buffer.from(text)).digest()

export const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile()
export const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory()

/** Whether there is a file at a path, and its first 64 KiB match. */
export function beginsWith(path: string, signature: RegExp): boolean {
  if (!isFile(path)) return false
  const [start = ''] = chunksOf(path)
  // A power cut may leave zero bytes in place of the text.
  return signature.test(String(start).split('\0\0\0\0')[0]!)
}

/** Whether there is a file with this content, whatever its line ends. */
export const hasText = (path: string, text: string | Uint8Array): boolean =>
  isFile(path) && hashOfFile(path) === hashOfText(text)

const seal = /<!-- Meanwhile ([0-9a-f]{16}) -->/

/** An HTML page with the hash of its text at the end of its first line. */
export const sealed = (page: string): string => page.replace('\n', `<!-- Meanwhile ${hashOfText(page)} -->\n`)

/** Whether a file is a sealed page that nobody has edited. */
export function hasIntactSeal(path: string): boolean {
  if (!beginsWith(path, seal)) return false
  const page = readFileSync(path, 'utf8')
  return seal.exec(page)![1] === hashOfText(page.replace(seal, ''))
}

/** A crash may leave the first line of a journal cut off. */
const journalStart =
  /^(\{"journal":(\d|$)|\{\s*"format":\s*\d+\s*\}\r?\n|\{"code":"[0-9a-f]{16}","key":|\{("\w*"?)?$|$)/

/** Files that need no list, since their name and their first bytes identify them. */
const selfDescribing: readonly (readonly [name: RegExp, signature: RegExp])[] = [
  [/^(journal(\.[\w.-]+)?\.ndjson|journal\.jsonl|slurm\/results\..+\.ndjson)$/, journalStart],
  [/^journal\.lock$/, /^(\{"pid":|$)/],
  [/^(previous-tables\/)?manifest\.json$/, /"schema":\s*"meanwhile\/manifest@/],
  [/^paper\.json$/, /"schema":\s*"meanwhile\/paper@/],
  [/^(previous-tables\/)?inputs\/[^/]+@[0-9a-f]{16}$/, /^/],
  [/^slurm\/order\.\w+\.json$/, /^\{"specs":/],
  [/^slurm\/log\/meanwhile-\d+_\d+\.out$/, /^/],
  [/^index\.html$/, /<title>First results<\/title>/],
  [/(^|\/)study\.schema\.json$/, /"title": "A study of this project"/],
]

/** The folders that have such files, from a results folder. */
export const foldersOfSelfDescribing = [
  '',
  'inputs/',
  'previous-tables/',
  'previous-tables/inputs/',
  'slurm/',
  'slurm/log/',
]

/**
 * @param name path from the folder, with forward slashes
 * @param content the file to judge, if it does not have its name yet
 */
export function describesItself(folder: string, name: string, content = join(folder, name)): boolean {
  return selfDescribing.some(([pattern, signature]) => pattern.test(name) && beginsWith(content, signature))
}

export interface Entry {
  /** The path from the folder of the list, with forward slashes. */
  readonly name: string
  readonly hash: string
  /** For a chart or an export: the hash of the `summary.csv` that was beside it when it was written. */
  readonly summary?: string | undefined
}

const lineOf = ({ name, hash, summary }: Entry): string => `${summary ? `${summary}:` : ''}${hash} ${name}\n`

/** The files that Meanwhile has written in or below a folder. */
export class FileList {
  readonly folder: string
  readonly #path: string
  readonly #initial: () => Entry[]
  #entries: Entry[] | undefined

  /**
   * @param folder a real path, if the list is in the cache
   * @param initial the entries of a list that does not exist yet
   */
  constructor(folder: string, place: 'in the folder' | 'in the cache', initial = (): Entry[] => []) {
    const key = hashOfText(folder)
    this.folder = folder
    this.#path = place === 'in the folder' ? join(folder, listName) : join(cacheFolder('written'), key)
    this.#initial = initial
  }

  get entries(): readonly Entry[] {
    return (this.#entries ??= existsSync(this.#path) ? this.#read() : this.#initial())
  }

  /** Whether the file is there, as Meanwhile has written it. */
  has(name: string): boolean {
    const path = join(this.folder, name)
    if (describesItself(this.folder, name)) return true
    return this.hashesOf(name).length > 0 && isFile(path) && this.hashesOf(name).includes(hashOfFile(path))
  }

  hashesOf(name: string): string[] {
    return this.entries.flatMap((entry) => (entry.name === name ? entry.hash : []))
  }

  create(): void {
    if (existsSync(this.#path)) return
    mkdirSync(dirname(resolve(this.#path)), { recursive: true })
    appendFileSync(this.#path, this.entries.map(lineOf).join(''))
  }

  add(entry: Entry): void {
    if (this.entries.map(lineOf).includes(lineOf(entry))) return
    try {
      this.create()
      appendFileSync(this.#path, lineOf(entry))
    } catch (error) {
      // Without a cache, the file is written all the same, and then counts as the user's.
      if (this.#path === join(this.folder, listName)) throw error
    }
    this.#entries = undefined
  }

  #read(): Entry[] {
    const lines = readFileSync(this.#path, 'utf8').matchAll(/(?:([0-9a-f]{16}):)?([0-9a-f]{16}) ([^\r\n]+)/g)
    const all = Array.from(lines, ([, summary, hash, name]) => ({ hash: hash!, name: name!, summary }))
    // The list may come with somebody else's results.
    return all.filter(({ name }) => !name.split(/[\\/]/).includes('..'))
  }
}

/** Whether a folder has a journal or a manifest. */
export function holdsResults(folder: string): boolean {
  const isMark = (name: string): boolean => /^(journal|manifest)\..*json/.test(name) && describesItself(folder, name)
  return namesIn(folder).some(isMark)
}

/** Whether a folder is that of a paper. */
export const holdsPaper = (folder: string): boolean => describesItself(folder, 'paper.json') && !holdsResults(folder)

/** The names in a folder; none if it is not there or cannot be read. */
export function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder)
  } catch {
    return []
  }
}
