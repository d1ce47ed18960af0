import type { PartKind } from '../../models/contract/parts/part.ts'
import type { System } from '../../models/contract/parts/description.ts'
import { withFaults } from './faults.ts'
import { readSystem } from './system.ts'
import { inputReader } from './input-reader.ts'
import type { ChartSpec, StudyDescription } from '../../analysis/record.ts'
import type { Model, PlainValue } from '../../models/definition.ts'
import { declaredAdded } from '../../models/contract/added.ts'
import { type FileReader, withFiles } from '../../models/contract/input-texts.ts'
import { didYouMean } from '../../models/contract/suggest.ts'
import { checkCharts } from './charts.ts'
import { drawnParts } from './drawn-parts.ts'
import { slowerPoints } from './default-windows.ts'
import type { StudyDesign } from './design.ts'
import { makePoints } from './points.ts'
import { ClaimProblem, readClaim } from './read-claim.ts'
import { readRun, type StudyRules } from './run.ts'
import type { StudyContent } from './schema.ts'
import { checkShape } from './check-shape.ts'
import type { StudySource } from './text.ts'
import { readValues } from './values.ts'

export type { StudyRules } from './run.ts'

/** What the runs of a study are made and estimated by. */
export interface PlannedStudy {
  readonly model: Model
  readonly description: StudyDescription
  /** Replications, warm-up and limits, complete. */
  readonly rules: StudyRules
  /** Every parameter of the model at each design point, in factor order. */
  readonly points: readonly Readonly<Record<string, PlainValue>>[]
}

/** A study, ready to be planned: everything in its file has been checked against the model. */
export interface Study extends PlannedStudy {
  /** `area/name` for a bundled study, the file name without its extension for any other. */
  readonly name: string
  /** Path of the study file, for messages. */
  readonly file: string
  /** What the study wants to find out, where the file says. */
  readonly question: string | undefined
  /** How the design points came about. */
  readonly design: StudyDesign
  /** The study as it was written, and where each key stands. */
  readonly content: StudyContent
  readonly source: StudySource
}

/** A model, and the hashes of its data files where it has any: see `StudyDescription.data`. */
export interface FoundModel {
  readonly model: Model
  readonly data?: Readonly<Record<string, string>>
}

/** The kinds of parts that there are, and how a system of them becomes a model. */
export interface Systems {
  readonly kinds: ReadonlyMap<string, PartKind>
  find(system: System): Promise<FoundModel>
}

/** Where a study finds what its text only names: on disk, or on a page. */
export interface StudyLibrary {
  /** Names of the models that there are. */
  modelNames(): Promise<readonly string[]>
  /** A model by what the study calls it, which may be the path of its file; undefined when there is none. */
  findModel(given: string): Promise<FoundModel | undefined>
  /**
   * What it takes to make a model of the parts that a study lists; without it there are only models.
   * @param ownParts paths of files with kinds of parts, from the folder of the study; each is a kind by its path and by its name
   */
  systems?(ownParts: readonly string[]): Promise<Systems>
  /** The text of a file by its path from the folder of the study; undefined when there is none. */
  readText(path: string): string | undefined
}

/**
 * Reads a study.
 * @param study.name `area/name` for a bundled study, any other word for another
 * @throws {StudyError} for the first problem, with its place
 */
export async function readStudy(name: string, source: StudySource, library: StudyLibrary): Promise<Study> {
  const content = checkShape(source)
  const inputs = inputReader((path) => library.readText(path))
  const { model, data } =
    content.system === undefined
      ? await findModel(source, content.model!, library)
      : await findSystem(source, name, { ...content, system: content.system }, library, inputs)
  const metrics = readMeasure(source, content, model)
  const { description: run, rules } = readRun(source, content, model, metrics)
  const { points, factors, design, windows } = withFiles(inputs, () => {
    const made = makePoints(source, content, model, run.seed, library)
    checkCharts(source, content.charts ?? [], made.factors, model, metrics, made.design.kind)
    return { ...made, windows: slowerPoints(content, model, made.points) }
  })
  const parameters = Object.entries(model.parameters)
  const added = declaredAdded(model)
  const description: StudyDescription = {
    name,
    title: content.title,
    model: model.name,
    ...(model.system !== undefined && { parts: drawnParts(model.system) }),
    ...(data !== undefined && { data }),
    parameters: parameters.map(([parameter, { unit }]) => ({ name: parameter, unit })),
    ...(added && { added }),
    factors,
    metrics: metrics.map((metric) => ({ name: metric, ...model.metrics[metric]! })),
    ...run,
    ...(windows && { windows }),
    ...(design.kind !== 'full' && { design: design.kind }),
    // The schema and checkCharts have made sure of it; the schema's type has its optional keys as "| undefined".
    charts: (content.charts ?? []) as ChartSpec[],
    ...(content.claims !== undefined && { claims: content.claims }),
    factorDocs: Object.fromEntries(factors.map((factor) => [factor.name, model.parameters[factor.name]!.doc])),
  }
  for (const [index, claim] of (content.claims ?? []).entries()) {
    try {
      readClaim(claim, description)
    } catch (error) {
      if (!(error instanceof ClaimProblem)) throw error
      const { key, problem } = error
      throw source.error(['claims', index, key], `claims[${index}].${key}: ${problem.message}`, 'value', problem.offset)
    }
  }
  readValues(source, ['lesson', 'set'], content.lesson?.set ?? {}, model)
  const question = content.question ?? content.description
  return { name, file: source.file, model, question, description, rules, points, design, content, source }
}

async function findSystem(
  source: StudySource,
  study: string,
  content: {
    readonly title: string
    readonly system: Readonly<Record<string, unknown>>
    readonly faults?: unknown
  },
  library: StudyLibrary,
  inputs: FileReader,
): Promise<FoundModel> {
  const own = ownParts(content.system)
  const systems = await library.systems?.(own).catch((problem: unknown) => {
    const named = Object.entries(content.system).find(([, part]) => (part as { part?: unknown }).part === own[0])
    throw source.error(['system', named![0], 'part'], (problem as Error).message)
  })
  if (systems === undefined) throw source.error(['system'], 'a system can not be read here; expected a model', 'key')
  const { kinds } = systems
  const system = withFiles(inputs, () => readSystem(source, systemName(study), content, kinds))
  return systems.find(withFaults(source, system, content.faults, kinds))
}

/** Parts that a system names by the paths of their files. */
function ownParts(system: Readonly<Record<string, unknown>>): string[] {
  const named = Object.values(system).map((part) => (part as { part?: unknown } | null)?.part)
  return [...new Set(named.filter((part) => typeof part === 'string' && /\.m?[jt]s$/.test(part)))] as string[]
}

/** What the model of a study's system is called, `system/retry-storm`. */
function systemName(study: string): string {
  const word = study
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '')
  return `system/${word || 'study'}`
}

async function findModel(source: StudySource, given: string, library: StudyLibrary): Promise<FoundModel> {
  const found = await library.findModel(given).catch((error: unknown) => {
    throw source.error(['model'], (error as Error).message)
  })
  if (found !== undefined) return found
  const names = await library.modelNames()
  throw source.error(['model'], `there is no model "${given}".${didYouMean(given, names)} Models: ${names.join(', ')}`)
}

function readMeasure(source: StudySource, { measure, run }: StudyContent, model: Model): string[] {
  const names = Object.keys(model.metrics)
  const unknown = measure?.findIndex((name) => !names.includes(name)) ?? -1
  if (unknown >= 0) {
    const name = measure![unknown]!
    throw source.error(
      ['measure', unknown],
      `model "${model.name}" has no metric "${name}".${didYouMean(name, names)} It has: ${names.join(', ')}`,
    )
  }
  if (measure === undefined) return names
  // Without its parts a ratio of totals could not be estimated again from runs.csv; nor a mean without its controls.
  const parts = [...measure.flatMap((name) => model.metrics[name]!.ratio ?? []), ...[run?.control ?? []].flat()]
  return names.filter((name) => measure.includes(name) || parts.includes(name))
}
