import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { arch, cpus, platform } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { writeWholeFile } from './atomic-file.ts'
import { designOrder } from './design-order.ts'
import { AnalysisError, fileError } from './errors.ts'
import { fromJson, toJson } from './json.ts'
import type { PlainValue, RunRecord, StudyDescription } from './record.ts'
import { variantsFolder } from './variants.ts'

/** Name and version of the manifest's format. */
const manifestSchema = 'meanwhile/manifest@1'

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
 * @param folder Other than the folder of the declared charts for one that is drawn in another way.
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

/** The same as a list. */
export function pathsOfChart(id: string, folder?: string): string[] {
  const { id: _, ...files } = chartFiles(id, folder)
  return Object.values(files)
}

/** The files that a chart of this kind has. */
export function listedFiles({ id, kind }: StudyDescription['charts'][number]): ChartFiles {
  const { tex, md, ...ofPicture } = chartFiles(id)
  if (kind === 'map') return { ...ofPicture, spec: '' }
  return kind === 'table' ? { ...ofPicture, svg: '', pdf: '', png: '', spec: '', tex, md } : ofPicture
}

/**
 * Commit and dirty flag of the git repository that a folder is part of; nulls where there is none, or no git.
 * @param folder One that is only installed in a project, as in node_modules, is no part of its repository.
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
 * Reads the manifest of a folder, unless it comes with one.
 * @throws AnalysisError as `readManifest` does
 */
export function resultsOf(given: string | Results): Results {
  return typeof given === 'string' ? { folder: given, manifest: readManifest(given) } : given
}

export function hasManifest(resultsDir: string): boolean {
  return existsSync(join(resultsDir, 'manifest.json'))
}

/** Whether a folder has the results of one variant, below those of its study. */
export function isOfVariant(folder: string): boolean {
  return basename(dirname(folder)) === variantsFolder && hasManifest(dirname(dirname(folder)))
}

/**
 * The manifest of a folder of results.
 * @throws AnalysisError when there is none, or when it is broken or of another format.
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
    const said = cause instanceof Error ? cause.message : String(cause)
    throw new AnalysisError(`${path} is not valid JSON: ${said}. Delete the file and run the study again.`, { cause })
  }
  return checked(path, data)
}

function checked(path: string, data: unknown): Manifest {
  const found = isMap(data) ? data['schema'] : undefined
  if (!isMap(data) || found !== manifestSchema) {
    const given = found === undefined ? 'no "schema"' : `schema ${JSON.stringify(found)}`
    throw new AnalysisError(`${path} has ${given}; expected "${manifestSchema}", as written by \`meanwhile run\`.`)
  }
  checkManifest(path, data)
  return data as unknown as Manifest
}

/** What a value has to be, as a noun phrase, and whether it is. */
type Rule = readonly [expected: string, holds: (value: unknown) => boolean]
type Rules = Readonly<Record<string, Rule>>
type Entries = Readonly<Record<string, unknown>>

const text: Rule = ['some text', (value) => typeof value === 'string']
const count: Rule = ['an integer >= 0', (value) => Number.isSafeInteger(value) && (value as number) >= 0]
const time: Rule = ['a number of seconds >= 0', (value) => typeof value === 'number' && value >= 0]
const share: Rule = ['a number between 0 and 1', (value) => typeof value === 'number' && value > 0 && value < 1]
const list: Rule = ['a list', Array.isArray]
const map: Rule = ['a map', isMap]
const levels: Rule = [
  'a list of numbers, strings or booleans',
  (value) => Array.isArray(value) && value.every((level) => ['number', 'string', 'boolean'].includes(typeof level)),
]
const optional = ([expected, holds]: Rule): Rule => [expected, (value) => value === undefined || holds(value)]

const variants: Rule = [
  `a list with the name, the study and the folder under ${variantsFolder}/ of each`,
  (value) =>
    Array.isArray(value) &&
    value.every((one) => isMap(one) && isMap(one['study']) && /^variants\/[a-z0-9-]+$/.test(String(one['folder']))),
]

const quantity: Rules = { name: text, unit: text }
/** The lists of a study, and what each of their entries has. */
const lists: Readonly<Record<string, Rules>> = {
  parameters: quantity,
  factors: { ...quantity, levels },
  metrics: { ...quantity, quantile: optional(share), of: optional(text) },
  charts: { id: text, kind: text },
}
const study: Rules = {
  name: text,
  title: text,
  model: text,
  seed: text,
  confidence: share,
  replications: count,
  warmUp: time,
  horizon: time,
  added: optional(map),
  set: optional(map),
  windows: optional(map),
  variants: optional(variants),
}
const design: Rules = { points: count, runs: count, fixed: optional(map), derived: optional(map) }

/**
 * Validates the fields of a manifest that the commands use.
 * @throws AnalysisError that names the first invalid value
 */
function checkManifest(path: string, manifest: Entries): void {
  check(path, '', manifest, { study: map, design: map, code: map, command: text, version: text, failures: list })
  const described = manifest['study'] as Entries
  check(path, 'study.', described, { ...Object.fromEntries(Object.keys(lists).map((key) => [key, list])), ...study })
  for (const [key, rules] of Object.entries(lists)) {
    for (const [i, entry] of (described[key] as unknown[]).entries()) {
      const place = `study.${key}[${i}]`
      if (!isMap(entry)) throw problem(path, place, entry, 'a map')
      check(path, `${place}.`, entry, rules)
    }
  }
  check(path, 'design.', manifest['design'] as Entries, design)
}

function check(path: string, place: string, values: Entries, rules: Rules): void {
  for (const [key, [expected, holds]] of Object.entries(rules))
    if (!holds(values[key])) throw problem(path, place + key, values[key], expected)
}

function problem(path: string, place: string, value: unknown, expected: string): AnalysisError {
  const found = value === undefined ? `has no "${place}"` : `has "${place}": ${JSON.stringify(value)}`
  return new AnalysisError(`${path} ${found}; expected ${expected}. Delete the file and run the study again.`)
}

function isMap(value: unknown): value is Entries {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
