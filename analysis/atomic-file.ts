/** The one writer of all commands. It replaces and deletes only what `write-guard.ts` allows. */
import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { hostname } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { AnalysisError, fileError } from './errors.ts'
import { ContentHash, describesItself, foldersOfSelfDescribing, listName, namesIn } from './own-files.ts'
import { entryOf, isInput, isStream, listingOf, listOf, realPath, refuseToReplace } from './write-guard.ts'

/** Milliseconds that a file may be in the hands of a virus scanner or a backup, which Windows lets nobody replace then. */
const patience = 1000

/** Milliseconds without a write after which the temporary file of another machine counts as abandoned. */
const silence = 3_600_000

const host = hostname()
  .replaceAll(/[^\w-]/g, '_')
  .slice(0, 32)

/**
 * Writes a file so that its name always stands for whole content: the old one or the new one, never a half.
 * Missing folders are made.
 * @throws AnalysisError when the file cannot be written or must not be replaced; nothing of the attempt is left behind.
 */
export function writeWholeFile(path: string, content: string | Uint8Array | Generator<string | Uint8Array>): void {
  using file = new WholeFile(path)
  for (const piece of typeof content === 'string' || ArrayBuffer.isView(content) ? [content] : content)
    file.write(piece)
  file.complete()
}

/** As `writeWholeFile`. Without content, it deletes the file if Meanwhile has written it. */
export function writeOrDelete(path: string, content: string | undefined): void {
  if (content !== undefined) return writeWholeFile(path, content)
  if (!existsSync(path)) return
  const { list, name } = listingOf(path)
  if (list.has(name) && !isInput(path)) rmSync(path)
}

/**
 * Deletes the files that Meanwhile has written into a results folder, and the subfolders that are then empty.
 * @param isChosen by the path from the folder
 * @returns the paths of the deleted files, from the folder
 */
export function deleteResults(folder: string, isChosen: (name: string) => boolean): string[] {
  const deleted: string[] = []
  const list = listOf(folder)
  const unlisted = foldersOfSelfDescribing.flatMap((below) => namesIn(join(folder, below)).map((name) => below + name))
  // A manifest says that the files beside it are complete, so it goes first.
  const manifests = unlisted.filter((name) => name.endsWith('manifest.json'))
  const names = [...new Set([...manifests, ...list.entries.map(({ name }) => name), ...unlisted])]
  for (const name of names.filter((one) => one !== 'journal.lock' && isChosen(one))) {
    if (!list.has(name) || isInput(join(folder, name))) continue
    rmSync(join(folder, name))
    deleted.push(name)
    for (let below = dirname(name); below !== '.'; below = dirname(below)) removeIfEmpty(join(folder, below))
  }
  return deleted
}

/** Deletes all results of a folder, and the folder too unless the user has files in it. */
export function deleteFolder(folder: string): void {
  deleteResults(folder, () => true)
  if (namesIn(folder).join() === listName) rmSync(join(folder, listName))
  removeIfEmpty(folder)
}

function removeIfEmpty(folder: string): void {
  try {
    rmdirSync(folder)
  } catch {
    return
  }
}

/**
 * A file that is written piece by piece under a temporary name. If it is disposed of before `complete`, nothing is left
 * behind. A device or a pipe is written directly. The constructor and the methods throw an AnalysisError.
 */
export class WholeFile {
  readonly #path: string
  /** The file that is replaced. A link to it stays a link. */
  readonly #target: string
  /** Undefined for a device or a pipe. */
  readonly #temporary: string | undefined
  readonly #hash = new ContentHash()
  /** Undefined once it is closed. */
  #descriptor: number | undefined

  constructor(path: string) {
    this.#path = path
    if (isStream(path)) {
      this.#target = path
      this.#descriptor = this.#tried(() => openSync(path, 'a'))
      return
    }
    // An absolute path: below a current folder that was deleted meanwhile, making a relative one never ends.
    this.#target = this.#tried(() => realPath(path))
    const folder = dirname(this.#target)
    // In the same folder, because a rename is atomic only inside one file system.
    this.#temporary = join(folder, `.${basename(this.#target)}.${process.pid}@${host}.part`)
    this.#tried(() => mkdirSync(folder, { recursive: true }))
    discardAbandoned(this.#target)
    this.#descriptor = this.#tried(() => openSync(this.#temporary!, 'w'))
  }

  write(piece: string | Uint8Array): void {
    const bytes = typeof piece === 'string' ? Buffer.from(piece) : piece
    this.#hash.add(bytes)
    this.#tried(() => writeFileSync(this.#descriptor!, bytes))
  }

  /** Gives the file its name. */
  complete(): void {
    const temporary = this.#temporary
    if (temporary === undefined) return
    this.#tried(() => {
      fsyncSync(this.#descriptor!)
      this.#close()
      const listed = listingOf(this.#target)
      const hash = this.#hash.digest()
      refuseToReplace(this.#path, hash, listed)
      const { list, name } = listed
      if (!describesItself(list.folder, name, temporary)) list.add(entryOf(listed, hash))
      rename(temporary, this.#target)
    })
  }

  [Symbol.dispose](): void {
    this.#close()
    if (this.#temporary !== undefined) discard(this.#temporary)
  }

  #close(): void {
    const descriptor = this.#descriptor
    this.#descriptor = undefined
    if (descriptor !== undefined) closeSync(descriptor)
  }

  #tried<T>(action: () => T): T {
    try {
      return action()
    } catch (cause) {
      throw cause instanceof AnalysisError ? cause : fileError(`Cannot write ${this.#path}`, cause)
    }
  }
}

/** Removes the temporary files of a path that killed processes have left. */
function discardAbandoned(path: string): void {
  for (const name of namesIn(dirname(path))) {
    const [, target, pid, writer = host] = /^\.(.+)\.(\d+)(?:@([\w-]*))?\.part$/.exec(name) ?? []
    if (target !== basename(path)) continue
    const file = join(dirname(path), name)
    const lastWrite = statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0
    if (writer === host ? !isRunning(Number(pid)) : lastWrite < Date.now() - silence) discard(file)
  }
}

/** Whether this machine has a process of that number. */
export function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM'
  }
}

function rename(from: string, to: string): void {
  for (const deadline = performance.now() + patience; ; sleep(50)) {
    try {
      renameSync(from, to)
      return
    } catch (error) {
      const { code = '' } = error as NodeJS.ErrnoException
      if (!['EPERM', 'EACCES', 'EBUSY'].includes(code) || performance.now() > deadline) throw error
    }
  }
}

/** Clean-up after a failure must not hide the failure itself. */
function discard(path: string): void {
  try {
    rmSync(path, { force: true })
  } catch {
    return
  }
}

/** Sleeps in this thread, in milliseconds: nothing else happens meanwhile. */
export function sleep(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
}
