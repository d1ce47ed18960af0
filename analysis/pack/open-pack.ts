import { existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { strFromU8 } from 'fflate'
import { AnalysisError } from '../errors.ts'
import { fromJson } from '../json.ts'
import { scratchFolder } from '../scratch-folder.ts'
import { checkSums, listedFiles, sha256 } from './checksums.ts'
import { checksumsFile, packFile, packSchema } from './layout.ts'
import { bytesOf, type Files, refuseLeaving, unzipFiles } from './archive.ts'

/**
 * A verified temporary copy of a pack: the archive of a study and its results that `meanwhile pack` makes. `using`
 * removes the copy.
 */
export interface OpenPack extends Disposable {
  /** Folder of its results. */
  readonly results: string
  /** Number of files checked against their checksum. */
  readonly checked: number
  /** Paths in the pack. */
  readonly paths: readonly string[]
}

/** What systems and programs leave in folders and archives that they have opened. */
const litter = /(^|\/)(__MACOSX\/|\._|\.DS_Store$|Thumbs\.db$|desktop\.ini$)/i

/** The folder of an unpacked pack: this one, or the only one in it that is; undefined where there is none. */
export function packFolderIn(folder: string): string | undefined {
  const isPack = (path: string): boolean => existsSync(join(path, packFile))
  if (isPack(folder)) return folder
  const within = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && isPack(join(folder, entry.name)))
    .map(({ name }) => join(folder, name))
  return within.length === 1 ? within[0] : undefined
}

/**
 * Opens a pack: the zip, or the folder that it was unpacked into. What has come to lie beside its files there, such as installed
 * packages and new results, is left alone: a copy is opened, of what was packed.
 * @param zip its bytes, if it is not yet written
 * @throws AnalysisError when it is no pack, broken, or changed since it was packed.
 */
export function openPack(path: string, zip?: Uint8Array): OpenPack {
  const isFolder = zip === undefined && (statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false)
  const files = isFolder ? packedFiles(path) : withoutTopFolder(unzipFiles(zip ?? bytesOf(path), path), path)
  const checked = checkPack(files, path)
  const { path: folder, ...disposal } = scratchFolder('pack')
  for (const [name, bytes] of files) {
    const file = join(folder, name)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, bytes)
  }
  return { results: join(folder, 'results'), checked, paths: [...files.keys()], ...disposal }
}

function withoutTopFolder(files: Files, name: string): Map<string, Uint8Array> {
  const packedFiles = new Map([...files].filter(([path]) => !litter.test(path)))
  const found = [...packedFiles.keys()].find((path) => path === packFile || path.endsWith(`/${packFile}`))
  if (found === undefined)
    throw new AnalysisError(`${name} has no ${packFile}: it is not a pack made by \`meanwhile pack\`.`)
  const top = found.slice(0, found.length - packFile.length)
  return new Map([...packedFiles].map(([path, bytes]) => [path.startsWith(top) ? path.slice(top.length) : path, bytes]))
}

function checkPack(files: Files, name: string): number {
  const checked = checkSums(files, name)
  const { schema } = fromJson(strFromU8(files.get(packFile)!)) as { schema?: unknown }
  if (schema === packSchema) return checked
  throw new AnalysisError(`${name}: ${packFile} has schema ${JSON.stringify(schema)}; expected "${packSchema}".`)
}

/** The files of an unpacked pack that its list of sums names, and the list. */
function packedFiles(folder: string): Map<string, Uint8Array> {
  const sums = join(folder, checksumsFile)
  if (!existsSync(sums)) return new Map()
  const bytes = bytesOf(sums)
  const files = new Map([[checksumsFile, bytes]])
  const listed = listedFiles(bytes)
  refuseLeaving(listed.keys(), folder)
  for (const [path, sum] of listed) {
    const found = existsSync(join(folder, path)) ? join(folder, path) : renamed(join(folder, path), sum)
    if (found !== undefined) files.set(path, asPacked(bytesOf(found), sum))
  }
  return files
}

/** Git may have given a file other line ends. */
function asPacked(bytes: Uint8Array, sum: string): Uint8Array {
  if (sha256(bytes) === sum) return bytes
  const withLineFeeds = Buffer.from(bytes).toString('latin1').replaceAll('\r\n', '\n')
  const restored = [withLineFeeds, withLineFeeds.replaceAll('\n', '\r\n')].map((text) => Buffer.from(text, 'latin1'))
  return restored.find((one) => sha256(one) === sum) ?? bytes
}

/** Some unzip programs change non-ASCII file names. Finds such a file in its folder by its checksum. */
function renamed(path: string, sum: string): string | undefined {
  const folder = dirname(path)
  // oxlint-disable-next-line no-control-regex -- the letters of ASCII are a range
  if (!existsSync(folder) || /^[\x00-\x7f]*$/.test(path.slice(folder.length))) return undefined
  const others = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isFile())
  return others.map(({ name }) => join(folder, name)).find((file) => sha256(bytesOf(file)) === sum)
}
