/** What the methods paragraph and the table of parameters both state of a study. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { inFull } from '../chart/amounts.ts'
import { settingText } from '../chart/text.ts'
import { entryOf, labelOf } from '../chart/wording.ts'
import type { QuantityReader } from '../csv/factor-table.ts'
import { readRecords, readSummary } from '../csv/files/read-tables.ts'
import { numberIn } from '../flags.ts'
import type { Manifest, Results } from '../manifest.ts'
import { type ChartSpec, type RunRecord, type ShownParameter, type StudyDescription, windowOf } from '../record.ts'
import type { SummaryRow } from '../summary.ts'
import { joinedPoint, variantAt } from '../variants.ts'
import { largest, smallest } from '../../models/framework/values/extremes.ts'

/** The results of a study, as far as a paper describes them. */
export interface Summarised {
  readonly manifest: Manifest
  readonly summary: readonly SummaryRow[]
  /** Published results have none. */
  readonly runs?: readonly RunRecord[]
}

/** @param readQuantity for tables that others have made, in units of their own */
export function summarised({ folder, manifest }: Results, readQuantity?: QuantityReader): Summarised {
  const ofRuns = join(folder, 'runs.csv')
  const summary = readSummary(join(folder, 'summary.csv'), { study: manifest.study, readQuantity })
  return { manifest, summary, ...(existsSync(ofRuns) && { runs: readRecords(ofRuns, manifest.study) }) }
}

/** A study without variants, or one variant, as it was run. */
export interface RunDesign {
  /** Present for a variant. */
  readonly variant?: string
  readonly study: StudyDescription
  readonly parameters: readonly ShownParameter[]
  /** The number of runs of each design point, by its id. */
  readonly runs: ReadonlyMap<string, number>
  /** Whether it is known that no run has ended by itself before its horizon. */
  readonly reachesHorizon: boolean
  /** Whether it is known that all runs have ended by themselves, so that their horizon was only a limit. */
  readonly endsItself: boolean
}

export function designsOf({ manifest: { study }, summary, runs: records }: Summarised): RunDesign[] {
  const runsBehind = ({ flags, replications }: SummaryRow): number =>
    replications + (numberIn(flags, 'FAILED') ?? 0) + (numberIn(flags, 'MISSING') ?? 0)
  const simulated = summary.filter(({ method }) => method !== 'theory')
  return (study.variants ?? [undefined]).map((variant) => {
    const rows = simulated.filter(({ factors }) => variantAt(study, factors) === variant)
    const prefix = variant === undefined ? '' : joinedPoint(variant, '')
    const points = [...Map.groupBy(rows, ({ point }) => point.slice(prefix.length))]
    const runs = new Map(points.map(([point, ofPoint]) => [point, largest(ofPoint.map(runsBehind))]))
    const own = variant?.study ?? study
    const parameters = parametersOf(own).map((one) => asInCharts(one, own, study.charts))
    const stops = new Set(records?.filter(({ point }) => point.startsWith(prefix)).map(({ stop }) => stop))
    const someEnd = stops.has('stopped') || stops.has('empty')
    const reachesHorizon = records !== undefined && !someEnd
    // The horizon of a terminating run is part of its scenario.
    const endsItself = someEnd && !stops.has('horizon') && !own.terminating
    return { ...(variant && { variant: variant.name }), study: own, parameters, runs, reachesHorizon, endsItself }
  })
}

/** With the levels of detail that `auto` has chosen. */
function parametersOf(study: StudyDescription): readonly ShownParameter[] {
  const { detail = {} } = study
  const chosen = Object.entries(detail).map(([name, { value }]) => ({
    name,
    label: labelOf(study, name),
    values: [value],
  }))
  const stated = statedIn(study).filter(({ name, values }) => !(name in detail) || values.length > 1)
  return [...stated, ...chosen.filter(({ name }) => stated.every((one) => one.name !== name))]
}

/** A description without its parameters says only what was varied. */
const statedIn = (study: StudyDescription): readonly ShownParameter[] =>
  study.shownParameters ??
  study.factors.map(({ name, unit, levels }) => ({
    name,
    label: labelOf(study, name),
    values: levels.map((level) => settingText(level, unit) + (unit === '1/s' ? '/s' : '')),
  }))

/** A factor and its choices have the names that the charts give them. The unit of a user's own factor is in its axis label. */
function asInCharts(
  parameter: ShownParameter,
  { factors, free = [] }: StudyDescription,
  charts: readonly ChartSpec[],
): ShownParameter {
  const { name } = parameter
  const given = charts.map(({ names }) => entryOf(names, name))
  const isOwn = free.some((one) => one.name === name && ['', '1'].includes(one.unit))
  const axis = isOwn ? charts.find(({ x, xLabel }) => x === name && xLabel)?.xLabel : undefined
  const ofLevels = given.find((one) => typeof one === 'object')
  const levels = factors.find((factor) => factor.name === name)?.levels ?? []
  // The name of an amount or a distribution would hide its value.
  const nameAt = (i: number): string | undefined =>
    /\d/.test(String(levels[i])) ? undefined : entryOf(ofLevels, String(levels[i]))
  return {
    ...parameter,
    label: axis ?? given.find((one) => typeof one === 'string') ?? parameter.label,
    values: parameter.values.map((value, i) => nameAt(i) ?? value),
  }
}

/** `200/s to 600/s` for a factor whose levels are all numbers. */
export function rangeOf({ factors }: StudyDescription, { name, values }: ShownParameter): string | undefined {
  const levels = factors.find((factor) => factor.name === name)?.levels
  if (!levels?.every((level) => typeof level === 'number')) return undefined
  return [smallest(levels), largest(levels)].map((end) => values[levels.indexOf(end)]).join(' to ')
}

/** `5`, or `5 to 20`. */
function spanOf(numbers: readonly number[], unit = ''): string {
  const ends = new Set([smallest(numbers), largest(numbers)].map((end) => inFull(end)))
  return [...ends].join(' to ') + unit
}

/**
 * How many runs a design point has, and when they are measured. A time is absent if it is 0, or endless, in all runs.
 * The length is a bound, `up to 200 s`, if a run may have ended earlier, and absent if all have.
 */
export function runsOf(designs: readonly RunDesign[]): {
  readonly replications: string
  readonly warmUp: string | undefined
  readonly length: string | undefined
  readonly mayEndItself: boolean
} {
  const windows = designs.flatMap(({ study, runs, reachesHorizon, endsItself }) =>
    [...runs].flatMap(([point, length]) =>
      Array.from({ length }, (_, i) => ({ ...windowOf(study, point, i), reachesHorizon, endsItself })),
    ),
  )
  const warmUps = windows.map(({ warmUp }) => warmUp)
  const limited = windows.filter(({ horizon, endsItself }) => horizon < Infinity && !endsItself)
  const lengths = limited.map(({ warmUp, horizon }) => horizon - warmUp)
  const isExact = limited.every(({ reachesHorizon }) => reachesHorizon)
  return {
    replications: spanOf(designs.flatMap(({ runs }) => [...runs.values()])),
    warmUp: largest(warmUps) > 0 ? spanOf(warmUps, ' s') : undefined,
    length: limited.length === 0 ? undefined : isExact ? spanOf(lengths, ' s') : `up to ${inFull(largest(lengths))} s`,
    mayEndItself: limited.length < windows.length,
  }
}
