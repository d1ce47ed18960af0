/**
 * Finds what a study uses of its data files, by reading it once more and recording the answers of the reader. The reader
 * also looks at columns that it then ignores, so each such answer is dropped if the study stays the same without it.
 */
import { resolve } from 'node:path'
import type { Settings } from '../../../analysis/command-line.ts'
import { many } from '../../../analysis/words.ts'
import type { FileReader, SitesInput } from '../../../models/framework/parameters/data/input-texts.ts'
import { matchingPaths } from '../../inputs/measurements/files/matching-paths.ts'
import { type ColumnExtract, extractOf, type Extracts, withExtracts } from '../../study/files/extracts.ts'
import { onDisk } from '../../study/files/library.ts'
import { folderOfStudy } from '../../study/files/saved-study.ts'
import type { TextReader } from '../../study/input-reader.ts'
import type { ResolvedStudy } from '../../study/resolved.ts'
import { type OpenedStudy, resolveStudy } from '../../study/resolve.ts'

/** A study, and what it uses of its data files. */
export interface UsedData {
  readonly study: ResolvedStudy
  /** Undefined if it reads no column and no network. */
  readonly extracts: Extracts | undefined
  /** Absolute paths of the files that it uses whole, such as a design. */
  readonly whole: readonly string[]
}

interface Answers extends Extracts {
  /** The paths of whole files, as the study writes them. */
  readonly whole: readonly string[]
}

/** @throws {StudyError} if the study cannot be read */
export async function usedData(opened: OpenedStudy, set: Settings): Promise<UsedData> {
  const folder = folderOfStudy(opened.source.file)
  const disk = onDisk(folder).readText
  const readWith = (readText: TextReader): Promise<ResolvedStudy> =>
    resolveStudy({ ...opened, library: { ...opened.library, readText } }, set)
  const [recorder, recorded] = recording(disk)
  const study = await readWith(recorder)
  const suffices = async (answers: Answers): Promise<boolean> => {
    const text = (path: string): string | undefined => (answers.whole.includes(path) ? disk(path) : undefined)
    const around = (): FileReader => withExtracts(answers, { text, column: () => undefined })
    const again = await readWith(Object.assign(text, { around })).catch(() => undefined)
    return again !== undefined && identityOf(again) === identityOf(study)
  }
  let answers = recorded()
  const hasExtracts = answers.columns.length + Object.keys(answers.sites).length > 0
  if (hasExtracts && !(await suffices(answers)))
    throw new Error(`${opened.source.file} gives other runs from the columns that it reads than from their files.`)
  for (const reduce of reductionsOf(answers)) if (await suffices(reduce(answers))) answers = reduce(answers)
  const { whole, ...extracts } = answers
  const files = whole.flatMap((path) => matchingPaths(path, folder)).map((path) => resolve(folder, path))
  return { study, extracts: hasExtracts ? extracts : undefined, whole: files }
}

const identityOf = (study: ResolvedStudy): string =>
  JSON.stringify(study.variants.map(({ study: { model, points } }) => [model.program, points]))

function recording(disk: TextReader): [TextReader, () => Answers] {
  const columns = new Map<string, ColumnExtract>()
  const sites: Record<string, SitesInput> = {}
  const whole = new Set<string>()
  let isExtracting = false
  const extracting = <T>(read: () => T): T => {
    isExtracting = true
    try {
      return read()
    } finally {
      isExtracting = false
    }
  }
  const text = (path: string): string | undefined => {
    const found = disk(path)
    if (found !== undefined && !isExtracting) whole.add(path)
    return found
  }
  const around = (plain: FileReader, reader = disk.around?.(plain) ?? plain): FileReader => ({
    text: reader.text,
    sites(given, kind) {
      const found = extracting(() => reader.sites?.(given, kind))
      if (found !== undefined) sites[`${kind} ${given}`] = found
      return found
    },
    column(...request) {
      const found = extracting(() => reader.column(...request))
      const key = JSON.stringify(request)
      if (found !== undefined && !columns.has(key)) columns.set(key, extractOf(request, found))
      return found
    },
  })
  const answers = (): Answers => ({
    schema: 'meanwhile/extracts@1',
    columns: [...columns.values()],
    sites,
    whole: [...whole],
  })
  return [Object.assign(text, { parts: disk.parts!, around }), answers]
}

const rowsOf = ({ seconds, texts }: ColumnExtract): number => (seconds ?? texts).length

/** What may be left out, in the order in which it is tried. */
function reductionsOf({ columns, whole }: Answers): ((answers: Answers) => Answers)[] {
  const paths = [...new Set(columns.map(({ path }) => path))]
  const changing =
    (change: (column: ColumnExtract, all: readonly ColumnExtract[], index: number) => ColumnExtract) =>
    (answers: Answers): Answers => ({ ...answers, columns: answers.columns.map((one, i, all) => change(one, all, i)) })
  const withoutCells = (index: number) =>
    changing((one, _, i) => (i === index ? { ...one, name: '', texts: [], lines: [] } : one))
  const withoutOtherNames = (path: string) =>
    changing((one, all) => {
      const isRead = (name: string): boolean => all.some((other) => other.path === path && other.name === name)
      return one.path === path ? { ...one, header: one.header.map((name) => (isRead(name) ? name : '')) } : one
    })
  return [
    ...paths
      .filter((path) => whole.includes(path))
      .map((path) => (answers: Answers) => ({ ...answers, whole: answers.whole.filter((one) => one !== path) })),
    // A column that the study does not name is asked for by its number.
    ...columns.flatMap(({ request }, i) => (/^\["\d+[" ]/.test(request) ? withoutCells(i) : [])),
    ...paths.map(withoutOtherNames),
  ]
}

/** What the extracts have, a phrase for each column and each network. */
export function describeExtracts({ columns, sites }: Extracts): string[] {
  const ofColumns = columns
    .filter((one) => rowsOf(one) > 0)
    .map(
      (one) =>
        `of ${one.path}, ${one.name === '' ? 'one column' : `the column "${one.name}"`} (${many(rowsOf(one), 'row')})`,
    )
  return [...new Set([...ofColumns, ...Object.values(sites).map(({ name }) => `of ${name}, the sites and links`)])]
}
