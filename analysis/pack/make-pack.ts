/**
 * A pack is a zip with all that a reviewer needs to check a study: its file, its results and Meanwhile itself.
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
import { commandLine, settingWords } from '../command-line.ts'
import { measuredFile } from '../csv/measured.ts'
import { AnalysisError, fileError } from '../errors.ts'
import { toJson } from '../json.ts'
import { type Manifest, readManifest } from '../manifest.ts'
import { listOf } from '../write-guard.ts'
import { checksumsOf } from './checksums.ts'
import { type FigureCost, packReadme } from './pack-readme.ts'
import { bytesOf, type Files, zipFiles } from './archive.ts'
import { checksumsFile, packFile, packSchema } from './layout.ts'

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

/** What goes into a pack besides the results. */
export interface PackInput {
  /** Folder of the results. */
  readonly results: string
  /** Path of the study file in the pack. */
  readonly study: string
  /** The package of Meanwhile among the files: its path in the pack. */
  readonly program: string
  /** The study and all other files from outside the results folder, by path in the pack. */
  readonly extra: Files
  /** Further rows for the README's table of contents, which describe those files. */
  readonly contents: readonly (readonly [path: string, what: string])[]
  /** Minutes of one core that all runs take. */
  readonly minutes: number
  /** The environment variables that the runs need, and that it leaves out. */
  readonly credentials?: readonly string[]
}

/**
 * A zip with all that a reader needs to check the results of a study: equal content gives equal bytes.
 * @throws AnalysisError when the results are broken or incomplete.
 */
export function makePack(input: PackInput): Uint8Array {
  const { results, study, program, extra, contents, minutes, credentials = [] } = input
  const manifest = readManifest(results)
  // Read for their checks: a pack of broken results helps nobody.
  readSomeRecords(join(results, 'runs.csv'), manifest.study)
  readSummary(join(results, 'summary.csv'))
  const files = new Map<string, Uint8Array>(extra)
  for (const name of required) files.set(`results/${name}`, bytesOf(join(results, name)))
  const own = listOf(results)
  // A file that was edited is taken too, so that the check of the pack finds it.
  const isOwn = (path: string): boolean =>
    own.has(path) || (own.hashesOf(path).length > 0 && existsSync(join(results, path)))
  const more = optional.filter(([name]) => isOwn(name))
  for (const [name] of more) files.set(`results/${name}`, bytesOf(join(results, name)))
  const outdated = outdatedFiles(results)
  const charts = pathsBelow(results, 'charts').filter((path) => isOwn(path) && !outdated.includes(path))
  const inputs = inputsOf(results, '')
  const ofVariants = (manifest.study.variants ?? []).flatMap(({ folder }) => [
    ...required.map((name) => `${folder}/${name}`),
    ...inputsOf(results, `${folder}/`),
  ])
  for (const path of [...charts, ...inputs, ...ofVariants]) files.set(`results/${path}`, bytesOf(join(results, path)))
  const figures = figuresOf(manifest, charts, results)
  const settings = settingWords(manifest.study.set)
  const runWith = settings.length === 0 ? '' : `; run with \`${commandLine(settings)}\``
  const described = [
    [study, `the study: question, model, factors, run length, charts${runWith}`],
    [program, 'Meanwhile itself, as an npm package'],
    ['results/manifest.json', 'how the results were made: command, versions, seeds, design'],
    ['results/runs.csv', 'one row per run'],
    ['results/summary.csv', 'one row per design point and metric, with its confidence interval'],
    ...more.map(([name, what]) => [`results/${name}`, what] as const),
    ['results/charts/', 'the figures'],
    ...(inputs.length > 0
      ? [['results/inputs/', 'input files named by parameters, and any user-defined model'] as const]
      : []),
    ...(ofVariants.length > 0 ? [['results/variants/', 'the tables and inputs of each variant'] as const] : []),
    ...contents,
    [packFile, 'machine-readable description of the pack'],
    [checksumsFile, 'SHA-256 of every file'],
  ] as const
  const allocation = files.has('results/allocation.json') ? ['--allocation', 'results/allocation.json'] : []
  const command = commandLine(['meanwhile', 'sweep', study, ...settings, ...allocation, '--out', 'again'])
  files.set(
    'README.md',
    strToU8(packReadme({ manifest, figures, minutes, command, program, credentials, contents: described })),
  )
  files.set(packFile, strToU8(`${toJson(description(manifest, figures, minutes, command))}\n`))
  files.set(checksumsFile, strToU8(checksumsOf(files)))
  const folder = packName(manifest.study.name)
  return zipFiles(new Map([...files].map(([path, bytes]) => [`${folder}/${path}`, bytes])))
}

/** Name of the pack of a study, without extension: `queueing/mmc` gives `queueing-mmc-pack`. */
export function packName(study: string): string {
  return `${study.replaceAll(/[^A-Za-z0-9.]+/g, '-')}-pack`
}

function description(manifest: Manifest, figures: readonly FigureCost[], minutes: number, command: string): object {
  const { version, node, code, study, design } = manifest
  return {
    schema: packSchema,
    study: study.name,
    model: study.model,
    version,
    node,
    code,
    runs: design.runs,
    minutes,
    figures: figures.map((figure) => ({ ...figure, command, minutes })),
  }
}

/**
 * The input files that the runs in a folder have used. Their folder may hold those of earlier sweeps, and the user's own.
 * @param folder empty, or that of a variant with a slash
 * @throws AnalysisError when one is missing
 */
function inputsOf(results: string, folder: string): string[] {
  const { study, design } = readManifest(join(results, folder))
  if (study.variants !== undefined) return []
  const values = JSON.stringify([study.factors, design]) + strFromU8(bytesOf(join(results, folder, 'runs.csv')))
  const program = `${folder}inputs/${study.model.replace('/', '.')}.model.mjs@`
  const hashes = new Set(values.match(/@[0-9a-f]{16}(?<!\$\w+@\w+)/g))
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

function figuresOf({ study }: Manifest, charts: readonly string[], results: string): FigureCost[] {
  return [...study.charts, ...(study.figures ?? [])].map((chart) => {
    const files = charts.filter((path) => path.startsWith(`charts/${chart.id}.`))
    if (files.length === 0) {
      throw new AnalysisError(
        `${results} has no file of chart "${chart.id}", which its study declares. Draw it with: ${commandLine(['meanwhile', 'chart', results])}`,
      )
    }
    return { id: chart.id, title: chart.title ?? chart.id, files: files.map((path) => `results/${path}`) }
  })
}
