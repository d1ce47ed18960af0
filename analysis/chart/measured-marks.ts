import type { MeasuredPoint } from '../csv/measured.ts'
import { many } from '../methods/words.ts'
import type { PlainValue } from '../record.ts'
import type { ChartData, ChartPanel, MeasuredMark } from './chart-data.ts'
import { Gaps } from './gaps.ts'
import { measuredCaption } from './measured-caption.ts'
import type { Simulated } from './measured-distance.ts'
import { placeMeasurements } from './measured-places.ts'
import type { Selection, StudyColumns } from './study-columns.ts'
import type { ShownUnit } from './units.ts'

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
