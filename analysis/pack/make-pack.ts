/**
 * A pack is a zip with all that a reviewer needs to check a study or a paper: its files, its results and Meanwhile itself.
 *
 * This file gathers the content, `pack-readme.ts` writes the instructions, `checksums.ts` the SHA-256 sums, and
 * `archive.ts` the zip. `open-pack.ts` verifies the sums and opens a copy, and `consent.ts` guards the code in
 * it. Equal content gives equal bytes. Repeating the runs is left to `experiments/checks/reproduce/`.
 * @module
 */
import { existsSync, readdirSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import { strFromU8, strToU8 } from 'fflate'
import { outdatedFiles } from '../outdated-files.ts'
import { readSomeRecords, readSummary } from '../csv/files/read-tables.ts'
import { commandLine, type Settings, settingWords } from '../command-line.ts'
import { measuredFile } from '../csv/measured.ts'
import { AnalysisError, fileError } from '../errors.ts'
import { toJson } from '../json.ts'
import { type Manifest, readManifest } from '../manifest.ts'
import type { ChartSpec, FigureSpec, StudyDescription } from '../record.ts'
import { listOf } from '../write-guard.ts'
import { checksumsOf } from './checksums.ts'
import { type Contents, type FigureCost, packReadme } from './pack-readme.ts'
import { bytesOf, type Files, zipFiles } from './archive.ts'
import { checksumsFile, packFile, packSchema, paperFile, paperTexts, studiesFolder } from './layout.ts'

const required = ['manifest.json', 'runs.csv', 'summary.csv']

/** Files of results that some studies have, and what they are. */
const optional: readonly (readonly [name: string, what: string])[] = [
  ['estimates.csv', 'the estimates of the summary in one row per design point'],
  ['theory.csv', 'closed forms between the design points, for smooth curves'],
  ['formulas.csv', 'the values of a system by formula, exact or with their stated error'],
  ['series.csv', 'samples over time of some runs'],
  ['levels.csv', 'the estimates of metrics by a key, with the key as a column'],
  ['distributions.csv', 'histograms of the single observations that the charts show'],
  [measuredFile, 'the measurements of a real system that the charts show'],
  ['network.json', 'the sites and links that the maps show'],
  ['effects.csv', 'estimated effects of the factors'],
  ['best.csv', 'each design point compared with the best'],
  ['allocation.json', 'how many replications each design point got'],
]

/** A study in a pack. */
export interface PackedStudy {
  /** Folder of its results. */
  readonly results: string
  /** Path of its file in the pack. */
  readonly study: string
  /** Minutes of one core that all its runs take. */
  readonly minutes: number
  /** What its paper calls it; absent in the pack of one study. */
  readonly name?: string
  /** What stands for the input files of its runs that the pack leaves out. */
  readonly withheld?: readonly string[]
  /** The settings for its commands; default: those of its manifest. */
  readonly set?: Settings | undefined
}

/** What goes into a pack besides the results. */
export interface PackInput {
  readonly studies: readonly PackedStudy[]
  /** Present in the pack of a paper. `results` is its folder, and `file` its path in the pack. */
  readonly paper?: Pick<StudyDescription, 'name' | 'title' | 'figures'> & {
    readonly results: string
    readonly file: string
  }
  /** The package of Meanwhile among the files: its path in the pack. */
  readonly program: string
  /** The studies and all other files from outside the results folders, by path in the pack. */
  readonly extra: Files
  /** Further rows for the README's table of contents, which describe those files. */
  readonly contents: Contents
  /** What the reader has to provide, if the runs need something that the pack leaves out. */
  readonly needs?: string | undefined
}

/** Where a pack has the results of a study. */
export const placeOf = ({ name }: Pick<PackedStudy, 'name'>, top = 'results'): string =>
  name === undefined ? top : `${top}/${studiesFolder}/${name}`

/**
 * A zip with all that a reader needs to check the results of a study or a paper: equal content gives equal bytes.
 * @throws AnalysisError when the results are broken or incomplete.
 */
export function makePack({ studies, paper, program, extra, contents, needs }: PackInput): Uint8Array {
  const parts = studies.map((study) => studyPart(study, extra))
  const all = paper === undefined ? parts : [paperPart(paper, parts), ...parts]
  const files = new Map([...extra, ...all.flatMap((part) => [...part.files])])
  const figures = all.flatMap((part) => part.figures)
  const manifests = parts.map(({ manifest }) => manifest)
  const { name, title } = paper ?? manifests[0]!.study
  const minutes = minutesOf(parts)
  const described: Contents = [
    ...all.flatMap((part) => part.contents),
    [program, 'Meanwhile itself, as an npm package'],
    ...contents,
    [packFile, 'machine-readable description of the pack'],
    [checksumsFile, 'SHA-256 of every file'],
  ]
  files.set(
    'README.md',
    strToU8(packReadme({ title, manifests, figures, minutes, program, needs, contents: described })),
  )
  const listed = manifests.map(({ study, version, node, code, design: { runs } }) => ({
    study: study.name,
    model: study.model,
    version,
    node,
    code,
    runs,
  }))
  const subject = paper === undefined ? listed[0] : { paper: name, studies: listed }
  files.set(packFile, strToU8(`${toJson({ schema: packSchema, ...subject, minutes, figures })}\n`))
  files.set(checksumsFile, strToU8(checksumsOf(files)))
  return zipFiles(new Map([...files].map(([path, bytes]) => [`${packName(name)}/${path}`, bytes])))
}

/** What a study, or a paper itself, adds to a pack. */
interface Part {
  readonly files: Files
  readonly figures: readonly FigureCost[]
  readonly contents: Contents
}

/** `options` are those with which it was swept. */
type StudyPart = Part & PackedStudy & { readonly manifest: Manifest; readonly options: readonly string[] }

const minutesOf = (studies: readonly PackedStudy[]): number => studies.reduce((sum, { minutes }) => sum + minutes, 0)

const filesOf = (results: string, paths: readonly string[], place: string): Files =>
  new Map(paths.map((path) => [`${place}/${path}`, bytesOf(join(results, path))]))

/** A file that was edited is taken too, so that the check of the pack finds it. */
function ownIn(results: string): (path: string) => boolean {
  const own = listOf(results)
  return (path) => own.has(path) || (own.hashesOf(path).length > 0 && existsSync(join(results, path)))
}

function studyPart(packed: PackedStudy, extra: Files): StudyPart {
  const { results, study, minutes, withheld = [] } = packed
  const place = placeOf(packed)
  const manifest = readManifest(results)
  // Read for their checks: a pack of broken results helps nobody.
  readSomeRecords(join(results, 'runs.csv'), manifest.study)
  readSummary(join(results, 'summary.csv'))
  const isOwn = ownIn(results)
  const more = optional.filter(([name]) => isOwn(name))
  const outdated = outdatedFiles(results)
  const charts = pathsBelow(results, 'charts').filter((path) => isOwn(path) && !outdated.includes(path))
  const inputs = inputsOf(results, '', withheld)
  const ofVariants = (manifest.study.variants ?? []).flatMap(({ folder }) => [
    ...required.map((name) => `${folder}/${name}`),
    ...inputsOf(results, `${folder}/`, withheld),
  ])
  const files = filesOf(
    results,
    [...required, ...more.map(([name]) => name), ...charts, ...inputs, ...ofVariants],
    place,
  )
  const settings = settingWords(packed.set ?? manifest.study.set)
  const runWith = settings.length === 0 ? '' : `; run with \`${commandLine(settings)}\``
  const allocation = `${place}/allocation.json`
  const options = [...settings, ...(files.has(allocation) || extra.has(allocation) ? ['--allocation', allocation] : [])]
  const command = commandLine(['meanwhile', 'sweep', study, ...options, '--out', placeOf(packed, 'again')])
  const declared = [...manifest.study.charts, ...(manifest.study.figures ?? [])]
  const ofResults: Contents = [
    ['manifest.json', 'how the results were made: command, versions, seeds, design'],
    ['runs.csv', 'one row per run'],
    ['summary.csv', 'one row per design point and metric, with its confidence interval'],
    ...more,
    ['charts/', 'the figures'],
    ...(inputs.length > 0 ? [['inputs/', 'input files named by parameters, and any user-defined model'] as const] : []),
    ...(ofVariants.length > 0 ? [['variants/', 'the tables and inputs of each variant'] as const] : []),
  ]
  return {
    ...packed,
    manifest,
    options,
    files,
    figures: figuresOf(declared, charts, results, place).map(({ id, title, files: own }) => ({
      id: packed.name === undefined ? id : `${packed.name}/${id}`,
      title: packed.name === undefined ? title : `${packed.name}: ${title}`,
      files: own,
      command,
      minutes,
    })),
    contents: [
      [study, `the study: question, model, factors, run length, charts${runWith}`],
      ...ofResults.map(([path, what]) => [`${place}/${path}`, what] as const),
    ],
  }
}

function paperPart(
  { results, file, figures = [] }: NonNullable<PackInput['paper']>,
  studies: readonly StudyPart[],
): Part {
  const charts = pathsBelow(results, 'charts').filter(ownIn(results))
  const sweep = (study: string, options: readonly string[]): string =>
    commandLine(['meanwhile', 'sweep', study, ...options])
  const [{ options }] = studies as [StudyPart]
  // One sweep of the paper gives all its studies the same options.
  const command = studies.every(
    (one) => String(one.options) === String(options) && !one.options.includes('--allocation'),
  )
    ? sweep(file, [...options, '--out', 'again'])
    : [...studies.map((one) => sweep(one.study, one.options)), commandLine(['meanwhile', 'chart', file])].join(' && ')
  const drawn = figuresOf(figures, charts, results, 'results')
  const paths = drawn.flatMap((figure) => figure.files.map((path) => path.slice('results/'.length)))
  return {
    files: filesOf(results, [...paths, ...Object.values(paperTexts)], 'results'),
    figures: drawn.map((figure) => ({ ...figure, command, minutes: minutesOf(studies) })),
    contents: [
      [file, 'the paper: its studies and figures'],
      ['results/charts/', 'the figures of the paper'],
      [`results/${paperTexts.methods}`, 'the methods paragraph'],
      [`results/${paperTexts.parameters}`, 'the table of parameters'],
      [`results/${paperFile}`, 'where the results of its studies are'],
    ],
  }
}

/** Name of the pack of a study, without extension: `queueing/mmc` gives `queueing-mmc-pack`. */
export function packName(study: string): string {
  return `${study.replaceAll(/[^A-Za-z0-9.]+/g, '-')}-pack`
}

/**
 * The input files that the runs in a folder have used. Their folder may hold those of earlier sweeps, and the user's own.
 * @param folder empty, or that of a variant with a slash
 * @throws AnalysisError when one is missing
 */
function inputsOf(results: string, folder: string, withheld: readonly string[]): string[] {
  const { study, design } = readManifest(join(results, folder))
  if (study.variants !== undefined) return []
  const values = JSON.stringify([study.factors, design]) + strFromU8(bytesOf(join(results, folder, 'runs.csv')))
  const program = `${folder}inputs/${study.model.replace('/', '.')}.model.mjs@`
  const hashes = new Set(values.match(/@[0-9a-f]{16}(?<!\$\w+@\w+)/g))
  for (const value of withheld) hashes.delete(value.slice(-17))
  const paths = pathsBelow(results, `${folder}inputs`).filter(
    (path) => path.startsWith(program) || hashes.has(path.slice(-17)),
  )
  const missing = [...hashes].find((hash) => !paths.some((path) => path.endsWith(hash)))
  if (missing === undefined) return paths
  throw new AnalysisError(
    `${join(results, folder, 'inputs')} lacks the file that ends in ${missing}. Sweep the study again to restore it.`,
  )
}

function pathsBelow(results: string, folder: string): string[] {
  try {
    return readdirSync(join(results, folder), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => relative(results, join(entry.parentPath, entry.name)).replaceAll(sep, '/'))
      .sort()
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'ENOENT') return []
    throw fileError(`Cannot read ${join(results, folder)}`, cause)
  }
}

function figuresOf(
  declared: readonly (ChartSpec | FigureSpec)[],
  charts: readonly string[],
  results: string,
  place: string,
): Omit<FigureCost, 'command' | 'minutes'>[] {
  return declared.map((chart) => {
    const files = charts.filter((path) => path.startsWith(`charts/${chart.id}.`))
    if (files.length === 0) {
      throw new AnalysisError(
        `${results} has no file of chart "${chart.id}", which its study declares. Draw it with: ${commandLine(['meanwhile', 'chart', results])}`,
      )
    }
    return { id: chart.id, title: chart.title ?? chart.id, files: files.map((path) => `${place}/${path}`) }
  })
}
