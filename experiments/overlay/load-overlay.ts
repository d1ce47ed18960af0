import { existsSync } from 'node:fs'
import { basename, dirname, resolve } from 'node:path'
import { placeMeasurements, some } from '../../analysis/chart/measured-places.ts'
import { mostMeasuredLabels } from '../../analysis/chart/palette.ts'
import { savedMeasurements } from '../../analysis/csv/files/saved-measurements.ts'
import type { MeasuredPoint } from '../../analysis/csv/measured.ts'
import { AnalysisError } from '../../analysis/errors.ts'
import { list, many } from '../../analysis/methods/words.ts'
import type { Quantity } from '../../analysis/record.ts'
import { caught } from '../../models/contract/value-problem.ts'
import type { MeasuredEntry, MeasuredInput } from '../study/measured-schema.ts'
import { Place } from '../study/place.ts'
import type { Study } from '../study/study.ts'
import { factorsAt } from './in-design.ts'
import { quantityNamed } from './named-columns.ts'
import { observeFile } from './observe-file.ts'
import { type OverlayTarget, type Setting, valueOf } from './overlay-target.ts'

/** More points than this in one file would cover the curves. */
const mostPoints = 10_000

/** The measurements for the charts of a study. */
export interface Overlay {
  readonly points: readonly MeasuredPoint[]
  /** What was left out or assumed, a sentence each. */
  readonly notes: readonly string[]
}

export interface OverlayOptions {
  /** Where relative paths start. */
  readonly folder: string
  /** Results folders whose `measured.csv` stands in for a file that is gone. */
  readonly saved?: readonly string[] | undefined
  /** Whether charts may follow that the study does not declare, as in a program. */
  readonly isForAnyChart?: boolean | undefined
}

/**
 * Reads the files under `measured` of a study. They are no input of its runs, so only what draws charts reads them.
 * @throws {StudyError} when one cannot be read, or fits no chart
 */
export function overlayOfStudy(study: Study, options: Omit<OverlayOptions, 'folder'> = {}): Overlay {
  const isOverTime =
    options.isForAnyChart === true || study.description.charts.some(({ kind }) => kind === 'timeseries')
  const target = { ...study, windows: isOverTime ? study.rules.series?.intervals : undefined }
  const place = new Place(study.source).at('measured')
  return loadOverlay(target, place, { ...options, folder: dirname(study.file) })
}

/**
 * Reads the measurements that are named at a place, whose shape has been checked.
 * @throws the error of that place when a file cannot be read, or fits no chart
 */
export function loadOverlay(target: OverlayTarget, place: Place, options: OverlayOptions): Overlay {
  const given = place.value as MeasuredInput
  const places = Array.isArray(given) ? given.map((_, i) => place.at(i)) : [place]
  const all = places.flatMap((at) => readEntry(target, at, options))
  const points = all.flatMap((one) => one.points)
  const labels = new Set(points.map(({ label }) => label))
  if (labels.size > mostMeasuredLabels)
    throw place.error(
      `there are ${labels.size} labels; a chart has marks for ${mostMeasuredLabels}. Give several files the same label.`,
    )
  return { points, notes: all.flatMap(({ notes }) => notes) }
}

/** What an entry says of all its files. */
interface Entry {
  readonly label: string
  readonly columns: ReadonlyMap<Quantity, string>
  readonly at: Setting
}

function readEntry(target: OverlayTarget, place: Place, options: OverlayOptions): Overlay[] {
  const { parameters, metrics } = target.description
  const isPath = typeof place.value === 'string'
  const { file, label = '', columns = {}, at = {} } = (isPath ? { file: place.value } : place.value) as MeasuredEntry
  const named = (key: string, name: string, among: readonly Quantity[]): Quantity => {
    const found = caught(RangeError, () => quantityNamed(target, name, among))
    if (found instanceof Error) throw place.at(key, name).keyError(found.message)
    return found
  }
  const values = Object.entries(at).map(([key, value]) => {
    const { name } = named('at', key, parameters)
    return [name, place.at('at', key).checked(() => valueOf(target, name, value))] as const
  })
  const entry: Entry = {
    label: label.replace(/\s+/g, ' ').trim() || 'measured',
    columns: new Map(
      Object.entries(columns).map(([key, name]) => [named('columns', key, [...parameters, ...metrics]), String(name)]),
    ),
    at: Object.fromEntries(values),
  }
  const places = isPath ? [place] : Array.isArray(file) ? file.map((_, i) => place.at('file', i)) : [place.at('file')]
  return places.map((one) => {
    try {
      return readFile(target, one.value as string, entry, options)
    } catch (problem) {
      throw problem instanceof RangeError || problem instanceof AnalysisError ? one.error(problem.message) : problem
    }
  })
}

/** @throws RangeError when the file cannot be read, or fits no chart */
function readFile(target: OverlayTarget, path: string, entry: Entry, options: OverlayOptions): Overlay {
  const { description } = target
  const { label } = entry
  const file = basename(resolve(options.folder, path))
  if (!existsSync(resolve(options.folder, path))) return savedInstead(target, path, { label, file }, options)
  const { observations, names, notes } = observeFile(target, path, options.folder, entry.columns)
  if (observations.length > mostPoints)
    throw new RangeError(
      `${path} has ${observations.length} points; a chart takes ${mostPoints}. Average them, or keep fewer.`,
    )
  const elsewhere: string[] = []
  const points = observations.flatMap(({ setting, ...observation }): MeasuredPoint[] => {
    const factors = factorsAt(target, { ...setting, ...entry.at })
    if (typeof factors === 'string') elsewhere.push(factors)
    return typeof factors === 'string' ? [] : [{ label, file, factors, ...observation }]
  })
  const left = `${many(elsewhere.length, 'measurement')} at settings that the study does not simulate: ${some(elsewhere)}`
  if (points.length === 0 && elsewhere.length > 0)
    throw new RangeError(`${path} has only ${left}. Vary that parameter, or give its value under "at".`)
  const placed = description.charts.map((chart) => ({ id: chart.id, ...placeMeasurements(description, chart, points) }))
  if (!placed.some((one) => one.points.length > 0) && !(placed.length === 0 && options.isForAnyChart === true)) {
    const reasons = placed.flatMap(({ id, notes: its }) => its.map((note) => `\n  Chart "${id}" ${note}.`))
    const remedy = 'Chart one of these, name its columns under "columns", or give the values of factors under "at".'
    const why = placed.length === 0 ? ': the study has none.' : `.${reasons.join('')}`
    throw new RangeError(`${path} fits no chart${why}\nIt has ${list(names)}. ${remedy}`)
  }
  return {
    points: points.filter(({ metrics }) => Object.keys(metrics).length > 0),
    notes: [...notes, ...(elsewhere.length > 0 ? [`Left out ${left}.`] : [])].map((note) => `${path}: ${note}`),
  }
}

/** The points that an earlier sweep has saved of a file, as in a pack, which leaves the original out. */
function savedInstead(
  { description }: OverlayTarget,
  path: string,
  { label, file }: Pick<MeasuredPoint, 'label' | 'file'>,
  { folder, saved = [] }: OverlayOptions,
): Overlay {
  for (const results of saved) {
    const all = caught(AnalysisError, () => savedMeasurements(results, description))
    const points = all instanceof AnalysisError ? [] : all.filter((one) => one.file === file && one.label === label)
    if (points.length > 0) return { points, notes: [`${path} is missing; using its points as saved in ${results}.`] }
  }
  const isMetric = description.metrics.some(({ name }) => name === path)
  const hint = isMetric ? 'Metrics belong under "measure".' : `Paths start at ${resolve(folder)}.`
  throw new RangeError(`there is no file or folder "${path}". ${hint}`)
}
