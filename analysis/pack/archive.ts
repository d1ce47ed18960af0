// Zip archives come from fflate, because those of `node:zlib` are experimental and print a warning.
import { readFileSync } from 'node:fs'
import { unzipSync, type Zippable, zipSync } from 'fflate'
import { AnalysisError, fileError, messageOf } from '../errors.ts'

/** Files by path, with forward slashes. */
export type Files = ReadonlyMap<string, Uint8Array>

/**
 * A zip archive. Equal files give equal bytes: entries are sorted, and carry neither the time nor rights of their files.
 * @param files Relative paths without `..`.
 */
export function zipFiles(files: Files): Uint8Array {
  const entries: Zippable = {}
  for (const [path, bytes] of sorted(files)) entries[path] = path.endsWith('.tgz') ? [bytes, { level: 0 }] : bytes
  // Zip stores local times from 1980 on, so this date gives the same bytes in every time zone. `os` and `attrs` mark
  // each entry as a regular Unix file with mode 644.
  return zipSync(entries, { level: 9, mtime: new Date(1980, 0, 1), os: 3, attrs: 0o100644 << 16 })
}

/**
 * The files of a zip archive.
 * @param name Its path, for messages.
 * @throws AnalysisError when it is broken, or has a path that leads out of it.
 */
export function unzipFiles(bytes: Uint8Array, name: string): Map<string, Uint8Array> {
  let entries: Record<string, Uint8Array>
  try {
    entries = unzipSync(bytes)
  } catch (cause) {
    const problem = `${name} is not a valid zip archive (${messageOf(cause)}).`
    throw new AnalysisError(`${problem} Was it truncated or changed? Fetch it again.`, { cause })
  }
  const files = new Map(Object.entries(entries).filter(([path]) => !path.endsWith('/')))
  refuseLeaving(files.keys(), name)
  return files
}

/** @throws AnalysisError for a path that leads out of the pack of this name */
export function refuseLeaving(paths: Iterable<string>, name: string): void {
  for (const path of paths)
    if (/^([/\\]|[a-z]:)/i.test(path) || path.split(/[/\\]/).includes('..'))
      throw new AnalysisError(`${name} has the path "${path}", which points outside the archive.`)
}

/**
 * The bytes of a file on disk.
 * @throws AnalysisError when it cannot be read
 */
export function bytesOf(path: string): Uint8Array {
  try {
    // A plain array: a Buffer may be a window into a larger one.
    return new Uint8Array(readFileSync(path))
  } catch (cause) {
    throw fileError(`Cannot read ${path}`, cause)
  }
}

/**
 * A compressed tar archive, as npm installs it from a file. Equal files give equal bytes: entries are sorted, and carry neither the time nor
 * the owner of their files.
 * @param files Relative paths; programs among them are those that `isProgram` names
 */
export async function tarGzip(files: Files, isProgram: (path: string) => boolean): Promise<Uint8Array> {
  const [{ packTar }, { gzipSync }] = await Promise.all([import('modern-tar'), import('node:zlib')])
  const entries = sorted(files).map(([name, body]) => ({
    header: { name, size: body.length, mode: isProgram(name) ? 0o755 : 0o644, mtime: new Date(0) },
    body,
  }))
  // The default level takes twice as long, and saves 3 %.
  const bytes = gzipSync(await packTar(entries), { level: 4 })
  // zlib names the operating system in this byte of the header. 255 is "unknown" (RFC 1952).
  bytes[9] = 255
  return bytes
}

const sorted = (files: Files): [string, Uint8Array][] => [...files].sort(([a], [b]) => (a < b ? -1 : 1))
