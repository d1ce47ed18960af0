export type Point = readonly [x: number, y: number]

/** A box on the page, px from the corner of the drawing. */
export interface Rect {
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
}

/** The place of the rate that labels a wire: a box, and the side of it that the text takes. */
export interface Label {
  readonly left: number
  readonly width: number
  /** The line on which the text stands or from which it hangs, or its middle. */
  readonly y: number
  readonly place: 'above' | 'below' | 'left' | 'right'
}

/** The path of a wire, the line between two parts in a system's diagram, in segments that meet at right angles. */
export interface Route {
  readonly from: string
  readonly to: string
  readonly points: readonly Point[]
  /** For calls and for answers; absent for the wire of a part that only watches. */
  readonly labels?: readonly [Label, Label]
  /** Whether the numbers have to name the caller, because they do not stand between the two. */
  readonly namesCaller?: boolean
}

export const middleX = ({ left, right }: Rect): number => (left + right) / 2
export const middleY = ({ top, bottom }: Rect): number => (top + bottom) / 2

const direction = ([x, y]: Point, [toX, toY]: Point): Point => [Math.sign(toX - x), Math.sign(toY - y)]

/** A parallel path, `by` pixels to the left in the direction of travel; to the right if `by` is negative. */
export function beside(points: readonly Point[], by: number): Point[] {
  return points.map((point, i) => {
    const before = i > 0 ? direction(points[i - 1]!, point) : undefined
    const after = i < points.length - 1 ? direction(point, points[i + 1]!) : undefined
    const along = (axis: 0 | 1): number => before?.[axis] || (after?.[axis] ?? 0)
    return [point[0] + along(1) * by, point[1] - along(0) * by]
  })
}

const distance = ([x, y]: Point, [toX, toY]: Point): number => Math.abs(toX - x) + Math.abs(toY - y)

export const lengthOf = (points: readonly Point[]): number =>
  points.slice(1).reduce((sum, point, i) => sum + distance(points[i]!, point), 0)

/** @param along px from the start */
export function pointAt(points: readonly Point[], along: number): Point {
  let rest = along
  for (let i = 1; i < points.length; i++) {
    const from = points[i - 1]!
    const to = points[i]!
    const [dx, dy] = direction(from, to)
    if (rest <= distance(from, to)) return [from[0] + dx * rest, from[1] + dy * rest]
    rest -= distance(from, to)
  }
  return points.at(-1)!
}

/** As the `d` of an SVG path. */
export const lineThrough = (points: readonly Point[]): string => `M${points.join('L')}`

/** The head of an arrow at the end of a way, as the `d` of an SVG path. */
export function arrowHead(points: readonly Point[]): string {
  const [x, y] = points.at(-1)!
  const [dx, dy] = direction(points.at(-2)!, [x, y])
  return `M${x},${y}l${-7 * dx - 4 * dy},${-7 * dy - 4 * dx}l${8 * dy},${8 * dx}z`
}

/** As `lineThrough`, rounded to a tenth of a pixel. */
export const roundedLine = (points: readonly Point[]): string =>
  `M${points.map(([x, y]) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`

/** The point after a share of the way between two points. */
export const between = ([x0, y0]: Point, [x1, y1]: Point, share = 0.5): Point => [
  x0 + (x1 - x0) * share,
  y0 + (y1 - y0) * share,
]
