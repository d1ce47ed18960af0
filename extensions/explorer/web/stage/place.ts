import { largest, smallest } from '../../../../models/framework/values/extremes.ts'
import type { Point } from './scales.ts'

/** A rectangle, px. */
export interface Box {
  readonly left: number
  readonly top: number
  readonly width: number
  readonly height: number
}

/** About how wide a text of 13 px is. */
export const textWidth = (text: string): number => 6.7 * text.length

/** Lines that a note, a text inside a plot, should not cover. `weight` is the penalty for each covered segment. */
export interface Obstacle {
  readonly stretches: readonly (readonly Point[])[]
  readonly weight: number
  /** Whether a note that covers it still counts as free. */
  readonly isFaint?: boolean
}

/** The outline of a box, with its middle line. */
export const asObstacle = ({ left, top, width, height }: Box): Obstacle => ({
  stretches: [0, height / 2, height].map((down) => [
    [left, top + down],
    [left + width, top + down],
  ]),
  weight: 10,
})

/** The place for a note in a plot that covers least, and of those the nearest to where it is wanted. */
export function placeFor(wanted: Box, plot: Box, obstacles: readonly Obstacle[]): Box & { readonly isFree: boolean } {
  const { width, height } = wanted
  let best = wanted
  let least = Infinity
  const along = (from: number, room: number, near: number, step: number): number[] => {
    const last = Math.max(from, from + room)
    const grid = Array.from({ length: Math.floor((last - from) / step) + 1 }, (_, i) => from + i * step)
    return [Math.min(last, Math.max(from, near)), last, ...grid]
  }
  for (const left of along(plot.left + 6, plot.width - width - 10, wanted.left, 16))
    for (const top of along(plot.top + 10, plot.height - height - 14, wanted.top, 10)) {
      const box = { left, top, width, height }
      const covered = obstacles.reduce((sum, { stretches, weight }) => sum + weight * crossings(box, stretches), 0)
      // A segment of weight 1 costs as much as a sideways shift of 1000 px. Vertical shifts count double.
      const cost = 1000 * covered + Math.abs(left - wanted.left) + 2 * Math.abs(top - wanted.top)
      if (cost < least) [best, least] = [box, cost]
    }
  return { ...best, isFree: obstacles.every(({ stretches, isFaint }) => isFaint || crossings(best, stretches) === 0) }
}

/** How far the name of a curve stands from it, and how far the other curve should stay from that name, px. */
const nameGap = { own: 5, other: 14 }

/**
 * The place for the name of a curve: above or below it, as far right as it stays clear of another curve. The other curve
 * is never covered while the plot has room elsewhere.
 */
export function placeAlong(
  { width, height }: Pick<Box, 'width' | 'height'>,
  plot: Box,
  own: Obstacle['stretches'],
  other: Obstacle['stretches'],
): ReturnType<typeof placeFor> {
  const points = own.flat()
  const boxes = points.toReversed().flatMap(([end]) => {
    const left = Math.max(plot.left + 6, end - width - 8)
    const levels = points
      .filter(([x]) => x === end || Math.abs(x - left - width / 2) <= width / 2 + 8)
      .map(([, y]) => y)
    return [smallest(levels) - height - nameGap.own, largest(levels) + nameGap.own].map((top) => ({
      left,
      top,
      width,
      height,
    }))
  })
  const inside = boxes.filter(({ top }) => top >= plot.top && top + height <= plot.top + plot.height)
  const clearBy = (gap: number): Box | undefined =>
    inside.find((box) => crossings({ ...box, top: box.top - gap, height: height + 2 * gap }, other) === 0)
  const clear = clearBy(nameGap.other) ?? clearBy(0)
  if (clear !== undefined) return { ...clear, isFree: crossings(clear, own) === 0 }
  const obstacles = [
    { stretches: other, weight: 3 },
    { stretches: own, weight: 0.001 },
  ]
  return placeFor(inside[0] ?? boxes[0]!, plot, obstacles)
}

/** Pixels that a note keeps clear around itself. */
const margin = 3

/** How many line segments come near a box, judged by their bounding boxes. Points must run from left to right. */
function crossings({ left, top, width, height }: Box, stretches: Obstacle['stretches']): number {
  let count = 0
  for (const points of stretches)
    for (let i = 1; i < points.length; i++) {
      const from = points[i - 1]!
      const to = points[i]!
      if (to[0] < left - margin || from[0] > left + width + margin) continue
      if (Math.max(from[1], to[1]) > top - margin && Math.min(from[1], to[1]) < top + height + margin) count++
    }
  return count
}
