import type { MeasuredPoint } from '../csv/measured.ts'
import { list, many, percent } from '../methods/words.ts'
import type { PlainValue, StudyDescription } from '../record.ts'
import { groupBy } from '../group-by.ts'
import type { ChartData, ChartPanel, MeasuredMark } from './chart-data.ts'
import { Gaps } from './gaps.ts'
import { type Difference, type Distance, distanceOf, meanDifference, type Simulated } from './measured-distance.ts'
import { placeMeasurements, some } from './measured-places.ts'
import type { Selection, StudyColumns } from './study-columns.ts'
import type { ShownUnit } from './units.ts'
import type { ChartSpec } from './chart-spec.ts'
import { measuredStyle } from './palette.ts'
import { inSentence, settingText } from './text.ts'

/** Puts measurements into the panels of a chart, and keeps count of those that it has drawn. */
export class MeasuredMarks {
  readonly #columns: StudyColumns
  readonly #points: readonly MeasuredPoint[]
  readonly #xOf: (point: MeasuredPoint) => number | string | undefined
  /** Each point that is drawn, with those of its metrics that are. */
  readonly #drawn = new Map<MeasuredPoint, MeasuredPoint>()

  /** @param xOf The place of a point on the x axis, in its shown unit; undefined where the axis has none. */
  constructor(
    columns: StudyColumns,
    all: readonly MeasuredPoint[],
    xOf: (point: MeasuredPoint) => number | string | undefined,
  ) {
    this.#columns = columns
    this.#points = placeMeasurements(columns.study, columns.chart, all).points
    this.#xOf = xOf
  }

  /** The marks of a panel. A point that does not give the facet is in every panel; one that does not give `by` is of no series. */
  inPanel(series: readonly Selection[], unit: ShownUnit, facet: PlainValue | undefined): Pick<ChartPanel, 'measured'> {
    const columns = this.#columns
    const { chart } = columns
    const gaps = new Gaps(chart)
    const lacks = ({ factors }: MeasuredPoint, name: string | undefined): boolean =>
      name !== undefined && !Object.hasOwn(factors, name)
    const here = this.#points.filter((point) => lacks(point, chart.facet) || columns.isInPanel(point, facet))
    const measured = here.flatMap((point) => {
      const x = this.#xOf(point)
      const isOfNone = lacks(point, chart.by)
      const mine = isOfNone ? series.slice(0, 1) : series.filter((one) => columns.isInSeries(point, one))
      return mine.flatMap(({ metric, label }): MeasuredMark[] => {
        const estimate = point.metrics[metric]
        if (x === undefined || estimate === undefined || gaps.reason(x, estimate.value) !== undefined) return []
        this.#drawn.set(point, { ...point, metrics: { ...this.#drawn.get(point)?.metrics, [metric]: estimate } })
        const y = estimate.value * unit.factor
        const hasInterval = Number.isFinite(estimate.low) && Number.isFinite(estimate.high)
        const [low, high] = hasInterval ? [estimate.low * unit.factor, estimate.high * unit.factor] : [y, y]
        const place = { x, y, low, high, hasInterval, segment: 0, alone: true }
        return [{ ...place, series: isOfNone ? '' : label, label: point.label }]
      })
    })
    return { measured }
  }

  /**
   * The chart with what there is to say of its measurements, once all panels have their marks.
   * @param simulated The values that the measurements are compared with.
   */
  told(data: ChartData, simulated: () => readonly Simulated[]): ChartData {
    const { study, chart } = this.#columns
    const points = this.#points
    const drawn = points.flatMap((point) => this.#drawn.get(point) ?? [])
    const lost = points.length - drawn.length
    const outside = `Chart "${chart.id}" leaves out ${many(lost, 'measurement')} for which its axes, curves or panels have no place.`
    const warnings = [...data.warnings, ...(lost > 0 ? [outside] : [])]
    if (drawn.length === 0) return { ...data, warnings }
    const labels = [...new Set(drawn.map(({ label }) => label))]
    return { ...data, warnings, measured: { labels, caption: measuredCaption(study, chart, drawn, simulated()) } }
  }
}

/** For each label: where its measurements come from, what their error bars are, and how far the simulation is from them. */
function measuredCaption(
  study: StudyDescription,
  chart: ChartSpec,
  drawn: readonly MeasuredPoint[],
  simulated: readonly Simulated[],
): string {
  const sets = [...groupBy(drawn, ({ label }) => label).values()]
  return sets
    .flatMap((points, index) => [
      `${measuredStyle(index).plural} are measurements from ${some(points.map(({ file }) => file))}${errorBars(chart, points)}.`,
      ...distanceSentences(study, distanceOf(study, chart, points, simulated)),
    ])
    .join(' ')
}

function errorBars(chart: ChartSpec, points: readonly MeasuredPoint[]): string {
  const withBars = points.filter(({ metrics }) => Object.values(metrics).some(({ low, high }) => low < high))
  if (chart.band === 'none' || withBars.length === 0) return ''
  const kinds = withBars.map(({ confidence }) =>
    confidence === undefined ? 'error bars of ±2 standard errors' : `${percent(confidence)} confidence intervals`,
  )
  return `, with ${[...new Set(kinds)].join(' or ')}`
}

function distanceSentences(study: StudyDescription, { differences, closest }: Distance): string[] {
  const known = differences.filter(({ relative }) => Number.isFinite(relative))
  const beyond = differences.filter(({ relative }) => Number.isNaN(relative)).length
  const zeros = differences.length - known.length - beyond
  const others = [
    ...(beyond > 0 ? [`${many(beyond, 'value')} where the simulation has none`] : []),
    ...(zeros > 0 ? [`${many(zeros, 'value')} of 0`] : []),
  ]
  const rest = others.length > 0 ? [`Not compared: ${list(others)}.`] : []
  if (known.length === 0) return rest
  const byMetric = [...groupBy(known, ({ metric }) => metric)]
  const sizes = byMetric.map(([metric, its]) => sizeOf(its, byMetric.length > 1 ? ` in ${inSentence(metric)}` : ''))
  const levels = Object.entries(closest).map(([name, level]) => {
    const unit = study.factors.find((factor) => factor.name === name)?.unit ?? ''
    return `${inSentence(name)} = ${settingText(level, unit)}`
  })
  const which = levels.length > 0 ? `The closest simulation, with ${list(levels)},` : 'The simulation'
  const how = known.some(({ isInterpolated }) => isInterpolated) ? ', interpolating between its points' : ''
  return [`${which} differs from them ${list(sizes)}${how}.`, ...rest]
}

/** `by 4.2 % on average (at worst 9.1 % too high)`. @param what such as ` in mean latency` */
function sizeOf(differences: readonly Difference[], what: string): string {
  const { relative } = differences.reduce((a, b) => (Math.abs(b.relative) > Math.abs(a.relative) ? b : a))
  const side = relative < 0 ? 'too low' : 'too high'
  if (rounded(relative) === '0 %') return `by less than 0.1 %${what}`
  if (differences.length === 1) return `by ${rounded(relative)}${what} (${side})`
  return `by ${rounded(meanDifference(differences))} on average${what} (at worst ${rounded(relative)} ${side})`
}

function rounded(share: number): string {
  const size = Math.abs(100 * share)
  return `${Number(size.toFixed(size < 10 ? 1 : 0))} %`
}
