/** Shapes as the data of SVG paths. */
import type { Point } from '../stage/scales.ts'
import { roundedLine } from '../system/paths.ts'

export const crossPath = (at: Point): string => `${roundedLine([at])}m-4-4l8 8m0-8l-8 8`

/** The head of an arrow from one point to another. */
export function arrowPath([x0, y0]: Point, [x, y]: Point): string {
  const angle = Math.atan2(y - y0, x - x0)
  const arm = (turn: number): Point => [x - 8 * Math.cos(angle + turn), y - 8 * Math.sin(angle + turn)]
  return roundedLine([arm(-0.4), [x, y], arm(0.4)])
}
