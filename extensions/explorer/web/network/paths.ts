/** Shapes as the data of SVG paths. */
import type { Point } from '../stage/scales.ts'

export const linePath = (points: readonly Point[]): string =>
  `M${points.map(([x, y]) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`

export const crossPath = (at: Point): string => `${linePath([at])}m-4-4l8 8m0-8l-8 8`

/** The head of an arrow from one point to another. */
export function arrowPath([x0, y0]: Point, [x, y]: Point): string {
  const angle = Math.atan2(y - y0, x - x0)
  const arm = (turn: number): Point => [x - 8 * Math.cos(angle + turn), y - 8 * Math.sin(angle + turn)]
  return linePath([arm(-0.4), [x, y], arm(0.4)])
}

export const between = ([x0, y0]: Point, [x1, y1]: Point, share = 0.5): Point => [
  x0 + (x1 - x0) * share,
  y0 + (y1 - y0) * share,
]
