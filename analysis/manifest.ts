import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { arch, cpus, platform } from 'node:os'
import { basename, dirname, join } from 'node:path'
import * as z from 'zod'
import { writeWholeFile } from './atomic-file.ts'
import { designOrder } from './design-order.ts'
import { AnalysisError, fileError, messageOf } from './errors.ts'
import { fromJson, toJson } from './json.ts'
import type { PlainValue, RunRecord, StudyDescription } from './record.ts'
import { olderSchema, upgradedManifest } from './upgrade/folder.ts'
import { variantsFolder } from './variants.ts'

/** Name and version of the manifest's format. */
const manifestSchema = 'meanwhile/manifest@2'

/** The subfolder of a results folder that holds the tables from before the last change. */
export const previousFolder = 'previous-tables'

/** Which code made the results. */
export interface CodeState {
  /** Commit hash; null outside a git repository. */
  readonly commit: string | null
  /** Whether files differed from that commit; null when that is not known. */
  readonly dirty: boolean | null
  /** Hash of the code that a run of the model depends on. A sweep adds it; `codeState` does not. */
  readonly hash?: string
}

/** On which machine the runs were made. Results do not depend on it. */
export interface HostDescription {
  readonly os: string
  readonly arch: string
  readonly cpu: string
  readonly cores: number
}

/** A run that threw. */
export interface Failure extends Pick<RunRecord, 'id' | 'point' | 'replication' | 'seed' | 'parameters' | 'soFar'> {
  readonly message: string
}

/** Files of a declared chart, relative to the folder of the manifest. */
export interface ChartFiles {
  readonly id: string
  readonly svg: string
  readonly pdf: string
  readonly png: string
  /** The Vega-Lite specification; an empty text for a map. */
  readonly spec: string
  /** Present for a table, whose `svg`, `pdf`, `png` and `spec` are empty texts in a manifest. */
  readonly tex?: string
  readonly md?: string
  /** CSV of exactly what is drawn. */
  readonly data: string
  readonly caption: string
}

/** How the results of a study came about: `manifest.json`. */
export interface Manifest {
  readonly schema: typeof manifestSchema
  /** The command line that made the results. */
  readonly command: string
  /** Version of Meanwhile. */
  readonly version: string
  readonly code: CodeState
  /** Version of Node.js, without a leading `v`. */
  readonly node: string
  readonly host: HostDescription
  /** Time of writing, ISO 8601 in UTC. */
  readonly created: string
  readonly study: StudyDescription
  /** Numbers of design points and runs, and how the runs ended. */
  readonly design: {
    readonly points: number
    readonly replications: number
    readonly runs: number
    readonly finished: number
    readonly failed: number
    /** Value of every parameter that is no factor and is the same at all design points; absent in early manifests. */
    readonly fixed?: Readonly<Record<string, PlainValue>>
    /** The other parameters that are no factors, by design point; absent when there are none. */
    readonly derived?: Readonly<Record<string, Readonly<Record<string, PlainValue>>>>
  }
  readonly failures: readonly Failure[]
  readonly charts: readonly ChartFiles[]
}

/** What `buildManifest` cannot find out by itself, and what a test may want to fix. */
export interface ManifestInput {
  readonly command: string
  readonly version: string
  readonly study: StudyDescription
  /** All runs, failed ones included, in any order. */
  readonly records: readonly RunRecord[]
  /** Default: `codeState` of the current folder. */
  readonly code?: CodeState
  /** Default: now. */
  readonly created?: Date
  /** Default: this machine. */
  readonly host?: HostDescription
}

/** The manifest of a study whose runs are done. */
export function buildManifest(input: ManifestInput): Manifest {
  const { study, records } = input
  const failed = records.filter((run) => run.stop === 'error').toSorted(designOrder(study))
  return {
    schema: manifestSchema,
    command: input.command,
    version: input.version,
    code: input.code ?? codeState(process.cwd()),
    node: process.versions.node,
    host: input.host ?? hostDescription(),
    created: (input.created ?? new Date()).toISOString(),
    study,
    design: {
      points: new Set(records.map((run) => run.point)).size,
      replications: study.replications,
      runs: records.length,
      finished: records.length - failed.length,
      failed: failed.length,
      ...(study.variants === undefined && otherParameters(study, records)),
    },
    failures: failed.map((run) => ({
      id: run.id,
      point: run.point,
      replication: run.replication,
      seed: run.seed,
      parameters: run.parameters,
      message: run.error ?? 'The run failed without a message.',
      ...(run.soFar && { soFar: run.soFar }),
    })),
    charts: study.charts.map(listedFiles),
  }
}

/** The values of the parameters that are not factors, for which `summary.csv` has no columns. */
function otherParameters(
  { factors }: StudyDescription,
  records: readonly RunRecord[],
): Pick<Manifest['design'], 'fixed' | 'derived'> {
  const points = new Map(records.map(({ point, parameters }) => [point, parameters]))
  const [first = {}] = points.values()
  const names = Object.keys(first).filter((name) => !factors.some((factor) => factor.name === name))
  const varying = names.filter((name) => [...points.values()].some((values) => values[name] !== first[name]))
  const pick = (values: Readonly<Record<string, PlainValue>>, picked: readonly string[]): Record<string, PlainValue> =>
    Object.fromEntries(picked.map((name) => [name, values[name]!]))
  const constant = names.filter((name) => !varying.includes(name))
  const fixed = pick(first, constant)
  if (varying.length === 0) return { fixed }
  return { fixed, derived: Object.fromEntries([...points].map(([id, values]) => [id, pick(values, varying)])) }
}

/**
 * Where the files of a chart are, relative to the results folder.
 * @param folder Another folder than `charts`, for a chart that is drawn otherwise than it is declared.
 */
export function chartFiles(id: string, folder = 'charts'): Required<ChartFiles> {
  const file = (extension: string): string => `${folder}/${id}.${extension}`
  return {
    id,
    svg: file('svg'),
    pdf: file('pdf'),
    png: file('png'),
    spec: file('vl.json'),
    tex: file('tex'),
    md: file('md'),
    data: file('csv'),
    caption: file('txt'),
  }
}

/** The paths of `chartFiles`, as a list. */
export function pathsOfChart(id: string, folder?: string): string[] {
  const { id: _, ...files } = chartFiles(id, folder)
  return Object.values(files)
}

/** The files that a chart of this kind has. */
export function listedFiles({ id, kind }: StudyDescription['charts'][number]): ChartFiles {
  const { tex, md, ...pictureFiles } = chartFiles(id)
  if (kind === 'map') return { ...pictureFiles, spec: '' }
  return kind === 'table' ? { ...pictureFiles, svg: '', pdf: '', png: '', spec: '', tex, md } : pictureFiles
}

/**
 * Commit and dirty flag of the git repository that a folder is part of; nulls where there is none, or no git.
 * @param folder A folder that is only installed in a project, as in node_modules, is no part of the project's repository.
 */
export function codeState(folder: string): CodeState {
  // The second revision exists only if the folder is in the commit.
  const commit = git(folder, 'rev-parse', 'HEAD', 'HEAD:./', '--')?.split('\n')[0]
  if (commit === undefined) return { commit: null, dirty: null }
  const changes = git(folder, 'status', '--porcelain')
  return { commit, dirty: changes === null ? null : changes !== '' }
}

function git(folder: string, ...words: string[]): string | null {
  try {
    const text = execFileSync('git', ['--no-optional-locks', ...words], {
      cwd: folder,
      timeout: 10_000,
      stdio: ['ignore', 'pipe', 'ignore'],
    })
    return text.toString('utf8').trim()
  } catch {
    return null
  }
}

function hostDescription(): HostDescription {
  const processors = cpus()
  return { os: platform(), arch: arch(), cpu: processors[0]?.model.trim() ?? 'unknown', cores: processors.length }
}

/**
 * Writes `manifest.json` into a folder of results. Infinite numbers become strings (see `toJson`).
 * @throws AnalysisError when the file cannot be written.
 */
export function writeManifest(resultsDir: string, manifest: Manifest): void {
  writeWholeFile(join(resultsDir, 'manifest.json'), `${toJson(manifest)}\n`)
}

/** A folder of results, and how they came about. */
export interface Results {
  readonly folder: string
  readonly manifest: Manifest
}

/**
 * Reads the manifest of a folder, unless the results already have their manifest.
 * @throws AnalysisError as `readManifest` does
 */
export function resultsOf(results: string | Results): Results {
  return typeof results === 'string' ? { folder: results, manifest: readManifest(results) } : results
}

export function hasManifest(resultsDir: string): boolean {
  return existsSync(join(resultsDir, 'manifest.json'))
}

/** Whether a folder has the results of one variant, below the results of its study. */
export function isOfVariant(folder: string): boolean {
  return basename(dirname(folder)) === variantsFolder && hasManifest(dirname(dirname(folder)))
}

/**
 * The manifest of a folder of results.
 * @throws AnalysisError when the manifest is missing, broken or of another format.
 */
export function readManifest(resultsDir: string): Manifest {
  const path = join(resultsDir, 'manifest.json')
  let text: string
  try {
    text = readFileSync(path, 'utf8')
  } catch (cause) {
    throw fileError(`Cannot read ${path} (is ${resultsDir} a folder of results?)`, cause)
  }
  let data: unknown
  try {
    data = fromJson(text)
  } catch (cause) {
    throw new AnalysisError(
      `${path} is not valid JSON: ${messageOf(cause)}. Delete the file and run the study again.`,
      { cause },
    )
  }
  const manifest = checkedManifest(path, data)
  return manifest.schema === manifestSchema
    ? manifest
    : { ...upgradedManifest(resultsDir, manifest), schema: manifestSchema }
}

function checkedManifest(path: string, data: unknown): Manifest {
  const schema = (data as { schema?: unknown } | null)?.schema
  if (schema !== manifestSchema && schema !== olderSchema) {
    const actual = schema === undefined ? 'no "schema"' : `schema ${JSON.stringify(schema)}`
    throw new AnalysisError(`${path} has ${actual}; expected "${manifestSchema}", as written by \`meanwhile run\`.`)
  }
  const [issue] = usedFields.safeParse(data, { reportInput: true }).error?.issues ?? []
  if (issue === undefined) return data as Manifest
  const place = z.core.toDotPath(issue.path)
  const actual = issue.input === undefined ? `no "${place}"` : `"${place}": ${JSON.stringify(issue.input)}`
  throw new AnalysisError(`${path} has ${actual}; expected ${issue.message}. Delete the file and run the study again.`)
}

// The error of each schema is the noun phrase that follows "expected".
const map = (fields: z.ZodRawShape = {}): z.ZodType => z.object(fields, 'a map')
const list = (entry: z.ZodType): z.ZodType => z.array(entry, 'a list')
const text = z.string('some text')
const count = z.int('an integer >= 0').min(0)
const share = z.number('a number between 0 and 1').gt(0).lt(1)
// Unlike `z.number`, these two allow Infinity.
const time = z.custom((value) => typeof value === 'number' && value >= 0, 'a number of seconds >= 0')
const level = z.custom((value) => /^(number|string|boolean)$/.test(typeof value), 'a number, a string or a boolean')
const variantFolder = z.string(`a folder under ${variantsFolder}/`).regex(/^variants\/[a-z0-9-]+$/)

/** The fields of a manifest that the commands use. */
const usedFields = map({
  command: text,
  version: text,
  code: map(),
  study: map({
    name: text,
    title: text,
    model: text,
    seed: text,
    confidence: share,
    replications: count,
    warmUp: time,
    horizon: time,
    parameters: list(map({ name: text, unit: text })),
    factors: list(map({ name: text, unit: text, levels: list(level) })),
    metrics: list(map({ name: text, unit: text, quantile: share.optional(), of: text.optional() })),
    charts: list(map({ id: text, kind: text })),
    added: map().optional(),
    set: map().optional(),
    windows: map().optional(),
    variants: list(map({ study: map(), folder: variantFolder })).optional(),
  }),
  design: map({ points: count, runs: count, fixed: map().optional(), derived: map().optional() }),
  failures: list(z.unknown()),
})
