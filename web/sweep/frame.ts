import { largest } from '../../analysis/extremes.ts'
import type { PlainValue } from '../../analysis/record.ts'
import { type Axis, widthOf, xAxis, yAxis } from './axes.ts'
import type { Spot } from './direct-labels.ts'
import type { Dot } from './plot.ts'
import type { Figure, Line, Sheet } from './figure.ts'

/** Where things are in one panel, in pixels from its upper left corner. */
export interface Frame {
  readonly width: number
  readonly height: number
  /** The edges of the area in which values are drawn. */
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
  readonly xAxis: Axis
  readonly yAxis: Axis
  /** Whether the names of categories are too long to stand upright. */
  readonly isSlanted: boolean
  /** Width that a line has in each category. */
  readonly lane: number
  /** @param line has a lane of its own in each category */
  x(value: PlainValue, line?: Line): number
  /** Never outside the area: an interval ends at the axis. */
  y(value: number): number
}

/** Letters of a slanted name, at most. */
export const longestSlanted = 22

/** @param margin pixels at the right that are kept for labels */
export function frameOf(figure: Figure, sheet: Sheet, width: number, margin = 0): Frame {
  const y = yAxis(figure, sheet)
  const inset = Math.ceil(largest(y.ticks.map(({ text }) => widthOf(text)))) + 8
  const right = width - (figure.hasCategories ? 0 : 6) - margin
  const x = xAxis(figure, right - inset)
  const band = (right - inset) / x.ticks.length
  const longest = largest(x.ticks.map(({ text }) => widthOf(text.slice(0, longestSlanted))))
  const isSlanted = figure.hasCategories && x.ticks.some(({ text }) => widthOf(text) > band - 4)
  // A slanted name reaches to the left of its category.
  const reach = isSlanted
    ? largest(x.ticks.map(({ text }, i) => 0.8 * widthOf(text.slice(0, longestSlanted)) - (i + 0.4) * band))
    : 0
  const left = Math.max(inset, Math.ceil(reach))
  const [top, bottom] = [12, figure.sheets.length > 1 ? 162 : 192]
  const lane = Math.min(sheet.lines.length > 1 ? 18 : 56, (0.7 * band) / sheet.lines.length)
  const aside = (line: Line | undefined): number =>
    line && figure.hasCategories ? (sheet.lines.indexOf(line) - (sheet.lines.length - 1) / 2) * lane : 0
  return {
    width,
    height: bottom + 46 + (isSlanted ? Math.ceil(0.64 * longest) : 0),
    left,
    right,
    top,
    bottom,
    xAxis: x,
    yAxis: y,
    isSlanted,
    lane,
    x: (value, line) => left + x.place(value) * (right - left) + aside(line),
    y: (value) => bottom - Math.max(0, Math.min(1, y.place(value))) * (bottom - top),
  }
}

/** The corners of a curve; distributions go in steps. */
export function spotsOf({ chart }: Figure, frame: Frame, dots: readonly Dot[], height = (dot: Dot) => dot.y): Spot[] {
  return dots.flatMap((dot, i): Spot[] => {
    if (dot.y === Infinity) return []
    const end = dot.x2 ?? (chart.kind === 'ecdf' ? dots[i + 1]?.x : undefined)
    return (end === undefined ? [dot.x] : [dot.x, end]).map((x) => [frame.x(x), frame.y(height(dot))])
  })
}
