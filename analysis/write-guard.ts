/**
 * Decides what may be replaced or deleted: what Meanwhile has written (`own-files.ts`), a file that has the new content
 * already, and with `--force` an output that the user has named. Never a file that the command has read, and no file of
 * some results by an option such as `--out`. `atomic-file.ts` asks before every write. Before any run, commands ask what
 * can be told without the new content, with `reserveOutput` and `checkResults`.
 */
import { existsSync, mkdtempSync, realpathSync, rmdirSync, statSync } from 'node:fs'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import { AnalysisError, fileError } from './errors.ts'
import { list } from './words.ts'
import {
  type Entry,
  FileList,
  hashOfFile,
  hashOfText,
  hasIntactSeal,
  holdsPaper,
  holdsResults,
  isFile,
  listName,
} from './own-files.ts'
import { hasSignature, recognisedFiles } from './upgrade/unlisted-results.ts'

/** The tables of a results folder, and last their manifest. */
export const tableNames: readonly string[] = [
  'runs.csv',
  'summary.csv',
  'estimates.csv',
  'levels.csv',
  'theory.csv',
  'formulas.csv',
  'series.csv',
  'distributions.csv',
  'effects.csv',
  'best.csv',
  'manifest.json',
]

/** The names that every results folder keeps for itself. Commands read such files, so none of them may be the user's. */
const reservedNames = [...tableNames, 'allocation.json', 'cost.json', 'journal.ndjson', 'journal.jsonl', 'journal.lock']

/** What `export` and `report` write into a results folder unless they are given another place. */
export const exportNames: readonly string[] = [
  'long.csv',
  'runs.dat',
  'summary.dat',
  'levels.dat',
  'runs.parquet',
  'requests.csv',
  'observations.csv',
  'report.html',
]

/** How many folders below its results folder a file may be, as a page of the exported explorer is. */
const deepest = 4

/** How many files a refusal names. */
const mostNamed = 12

/** The real paths of the files that the present command has read, and of those that its options name for output. */
const inputs = new Set<string>()
const outputs = new Set<string>()
/** The same for the folders that its options name for charts or pages. */
const outputFolders = new Set<string>()
let isForced = false

/** Begins a command, in a process that may have run others. */
export function forgetPaths(): void {
  inputs.clear()
  outputs.clear()
  outputFolders.clear()
  isForced = false
}

/** Lets the present command replace the outputs that the user has named, whoever has written them. */
export function forceOutputs(): void {
  isForced = true
}

/** The path without symbolic links, as far as it exists. */
export function realPath(path: string): string {
  const whole = resolve(path)
  if (existsSync(whole)) return realpathSync.native(whole)
  return whole === dirname(whole) ? whole : join(realPath(dirname(whole)), basename(whole))
}

/** Whether a path is a device or a pipe, which is written directly. */
export function isStream(path: string): boolean {
  if (/^\/dev\/(std(out|err)|fd\/\d+)$/.test(path)) return true
  const found = existsSync(path) ? statSync(path) : undefined
  return found !== undefined && (found.isCharacterDevice() || found.isFIFO() || found.isSocket())
}

/**
 * Notes a file that the command reads.
 * @throws AnalysisError if the command is also to write it
 */
export function noteInput(path: string): void {
  if (isStream(path)) return
  refuseNamedOutput(path)
  inputs.add(realPath(path))
}

/** As `noteInput`, for a file of results: the command may update it, but not by an option that names an output. */
export function refuseNamedOutput(path: string): void {
  if (outputs.has(realPath(path)) && existsSync(path))
    throw new FileClash(
      `${relative('.', path)} is an input, and it is also an output of this command. Choose another name for the output`,
    )
}

export const isInput = (path: string): boolean => inputs.has(realPath(path))

/** A file, and the list that it is entered in. */
export interface ListedFile {
  readonly list: FileList
  readonly name: string
}

const holdsResultsOrPaper = (folder: string): boolean => holdsResults(folder) || holdsPaper(folder)

/** The nearest folder above a file that has a list or results. The previous tables belong to the folder above them. */
function inResults(real: string): ListedFile | undefined {
  for (let folder = dirname(real), depth = 0; depth <= deepest; folder = dirname(folder), depth++)
    if (basename(folder) !== 'previous-tables' && (existsSync(join(folder, listName)) || holdsResultsOrPaper(folder)))
      return { list: listOf(folder), name: relative(folder, real).replaceAll('\\', '/') }
  return undefined
}

/** Where a file is listed. One that the user has named is no part of any results, unless it is their export. */
export function listingOf(path: string): ListedFile {
  const real = realPath(path)
  const found = inResults(real)
  if (found !== undefined && (!outputs.has(real) || exportNames.includes(found.name))) return found
  return { list: new FileList(dirname(real), 'in the cache'), name: basename(real) }
}

/** The list of a folder. One that has none yet starts with the files that are recognised as results. */
export function listOf(folder: string): FileList {
  return new FileList(folder, 'in the folder', () => recognisedFiles(folder))
}

/** Whether a file of a results folder is drawn or exported from its tables. */
export const isDerived = (name: string): boolean => name.startsWith('charts/') || exportNames.includes(name)

/** Identifies the numbers that a folder has now. */
export function hashOfSummary(folder: string): string {
  const path = join(folder, 'summary.csv')
  return isFile(path) ? hashOfFile(path) : hashOfText('')
}

/** What a list says of a file that is being written. */
export function entryOf({ list: { folder }, name }: ListedFile, hash: string): Entry {
  return { name, hash, summary: isDerived(name) ? hashOfSummary(folder) : undefined }
}

/** Whether `--force` applies to a file. */
function isNamedOutput(path: string): boolean {
  const real = realPath(path)
  const isInFolder = [...outputFolders].some((folder) => real.startsWith(folder + sep))
  return !isInput(path) && (outputs.has(real) || (isInFolder && resultsWith(real) === undefined))
}

/** Why a file must not be replaced, as the end of a sentence about it; undefined if it may be. */
function obstacle(path: string, { list: own, name }: ListedFile): string | undefined {
  if (!existsSync(path)) return undefined
  if (isInput(path)) return 'this command reads'
  const found = statSync(path)
  // An empty file has nothing to lose, and the system refuses to replace a folder.
  if (found.size === 0 || !found.isFile()) return undefined
  if ((isForced && isNamedOutput(path)) || own.has(name) || hasIntactSeal(path)) return undefined
  return own.hashesOf(name).length > 0 ? 'has been edited' : 'Meanwhile has not written'
}

/** The refusal to replace a file with other content. */
export class FileClash extends AnalysisError {}

/**
 * @param hash that of the new content, if it is known
 * @throws FileClash if a file is there that must not be replaced
 */
export function refuseToReplace(path: string, hash?: string, listed = listingOf(path)): void {
  const reason = obstacle(path, listed)
  if (reason === undefined) return
  if (isInput(path)) throw new FileClash(`This would replace ${path}, which ${reason}. Choose another name.`)
  if (hashOfFile(path) === hash) return
  const remedy = isNamedOutput(path) ? 'choose another name, or add --force' : 'or choose another name'
  throw new FileClash(`This would replace ${path}, which ${reason}. Move or delete it, ${remedy}.`)
}

/**
 * Checks a file that the user has named for output, before the command does its work. A file of the user's may have
 * the new content already, so it is judged when that is written.
 * @throws AnalysisError if it cannot be written, is an input, or belongs to some results
 */
export function reserveOutput(path: string): void {
  if (isStream(path)) return
  checkWritable(path, dirname(resolve(path)))
  if (existsSync(path) && statSync(path).isDirectory())
    throw new AnalysisError(
      `Cannot write ${path}: there is a folder of that name. Move it away, or choose another name.`,
    )
  const real = realPath(path)
  const results = resultsWith(real)
  if (results !== undefined)
    throw new AnalysisError(`${path} belongs to the results in ${results}. Choose another name.`)
  if (isInput(path)) refuseToReplace(path)
  outputs.add(real)
}

/** A warning for each named output that will be refused after the work, unless it has the new content already. */
export function outputWarnings(): string[] {
  return [...outputs].flatMap((path) => {
    const reason = obstacle(path, listingOf(path))
    if (reason === undefined) return []
    return `${relative('.', path)}, which ${reason}, will be kept: the command fails at its end unless the new content is the same. To replace the file, add --force.`
  })
}

/** As `reserveOutput`, for a folder that is to get charts or pages. */
export function reserveOutputFolder(folder: string): void {
  checkFolder(folder)
  outputFolders.add(realPath(folder))
}

/** The results folder that a file belongs to, as messages name it; undefined for any other file, and for an export. */
function resultsWith(real: string): string | undefined {
  const found = inResults(real)
  return found !== undefined && isPartOfResults(found) ? relative('.', found.list.folder) || '.' : undefined
}

function isPartOfResults({ list: own, name }: ListedFile): boolean {
  if (name === listName) return true
  if (exportNames.includes(name) || !holdsResultsOrPaper(own.folder)) return false
  const isEdited = own.hashesOf(name).length > 0 && existsSync(join(own.folder, name))
  return own.has(name) || isEdited || (holdsResults(own.folder) && reservedNames.includes(name))
}

/**
 * Checks the folder into whose `charts` the results of a study or a paper are to be drawn.
 * @throws AnalysisError if the charts would be among those of other results
 */
export function refuseOtherResults(out: string, results: string): void {
  if (realPath(out) === realPath(results)) return
  const above = inResults(realPath(join(out, 'charts', listName)))
  const isAmongCharts = above !== undefined && isDerived(above.name) && holdsResultsOrPaper(above.list.folder)
  if (isAmongCharts || holdsResultsOrPaper(out))
    throw new AnalysisError(`${out} belongs to other results than those in ${results}. Choose another folder.`)
}

/**
 * Checks the file into which some results are to be exported.
 * @throws AnalysisError if it would count as an export of other results
 */
export function refuseOtherExport(out: string, results: string): void {
  const found = inResults(realPath(out))
  if (found === undefined || !isDerived(found.name)) return
  const { folder } = found.list
  if (holdsResultsOrPaper(folder) && folder !== realPath(results))
    throw new AnalysisError(`${out} belongs to other results than those in ${results}. Choose another name.`)
}

/**
 * Checks a folder that is to get results, before any run.
 * @param names the files that may be written, as paths from the folder
 * @throws AnalysisError if it cannot be written, or has files of these names that must not be replaced
 */
export function checkFolder(folder: string, names: readonly string[] = []): void {
  checkWritable(folder, resolve(folder))
  refuseClashes(folder, names)
}

/**
 * Of the files that a command may write, those that `checkFolder` can judge before any run. Any other file may be from
 * a clone that lacks the list, and have the new content already.
 */
export function listedOrInputFiles(folder: string, names: readonly string[]): string[] {
  const own = listOf(folder)
  return names.filter((name) => own.hashesOf(name).length > 0 || isInput(join(folder, name)))
}

function refuseClashes(folder: string, names: readonly string[]): void {
  const own = listOf(folder)
  const clashes = [...new Set(names)].flatMap((name) => {
    const path = join(folder, name)
    const reason = obstacle(path, { list: own, name })
    // Behind a symbolic link, a file is in another list.
    return reason === undefined || obstacle(path, listingOf(path)) === undefined ? [] : { name, reason }
  })
  if (clashes.length === 0) return
  const { reason } = clashes[0]!
  const paths = clashes.flatMap((one) => (one.reason === reason ? join(folder, one.name) : []))
  const shown =
    paths.length > mostNamed ? [...paths.slice(0, mostNamed - 1), `${paths.length - mostNamed + 1} more files`] : paths
  const them = paths.length === 1 ? 'it' : 'them'
  const remedy = paths.every(isNamedOutput) ? 'choose another folder, or add --force' : 'or choose another folder'
  throw new FileClash(
    `This would replace ${list(shown)}, which ${paths.length === 1 ? reason : reason.replace(/^has/, 'have')}. ` +
      `Move ${them} away, ${remedy}.${isForced ? ' --force replaces no input and no file of results.' : ''}`,
  )
}

/** As `checkFolder`, with the names that all results keep for themselves. */
export function checkResults(folder: string, names: readonly string[] = []): void {
  checkWritable(`the results folder "${folder}"`, resolve(folder))
  if (holdsPaper(folder))
    throw new AnalysisError(`${folder} holds a paper. Rename the study, or choose another folder with --out.`)
  // A clone may have tables without their manifest. They are compared with the new ones when those are written.
  const mayBeEqual = (name: string): boolean =>
    !existsSync(join(folder, 'manifest.json')) && tableNames.includes(name) && hasSignature(name, join(folder, name))
  refuseClashes(folder, [
    ...reservedNames.filter((name) => !mayBeEqual(name)),
    ...listedOrInputFiles(folder, tableNames),
    ...names,
  ])
}

/** Makes a folder keep the list of what is written into it from now on. */
export function claimFolder(folder: string): void {
  try {
    listOf(folder).create()
  } catch (cause) {
    throw fileError(`Cannot write ${folder}`, cause)
  }
}

/** Tries whether files could be written into a folder. Missing folders count as made; nothing is left behind. */
function checkWritable(shown: string, folder: string): void {
  try {
    let nearest = folder
    while (statSync(nearest, { throwIfNoEntry: false }) === undefined && nearest !== dirname(nearest))
      nearest = dirname(nearest)
    rmdirSync(mkdtempSync(join(nearest, '.meanwhile-')))
  } catch (cause) {
    throw fileError(`Cannot write ${shown}`, cause)
  }
}
