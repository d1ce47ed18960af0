/** The ids and places in the picture of a lookup on a ring. A position is a fraction of the circle, clockwise from the top. */
import type { Point } from './canvas.tsx'

/**
 * Writes positions as ids of some bits, rounded down. Those that would look alike get decimals, so that the order of
 * any two can be read from their ids.
 * @param positions all that are shown
 */
export function idWriter(positions: Iterable<number>, bits: number): (position: number) => string {
  const all = [...new Set(positions)]
  return (position) => {
    const cut = (one: number, decimals: number): number => Math.floor(one * 2 ** bits * 10 ** decimals)
    const isShared = (decimals: number): boolean =>
      all.some((other) => other !== position && cut(other, decimals) === cut(position, decimals))
    let decimals = 0
    while (decimals < 6 && isShared(decimals)) decimals++
    return (cut(position, decimals) / 10 ** decimals).toFixed(decimals)
  }
}

/** The point at a position, with the centre of the ring at the origin. */
export const onCircle = (position: number, radius: number): Point => [
  radius * Math.sin(2 * Math.PI * position),
  -radius * Math.cos(2 * Math.PI * position),
]

/** The size of a label, and the position that it names. */
export interface RingLabel {
  readonly position: number
  readonly width: number
  readonly height: number
}

/** The centre of a label that touches a circle from outside. */
export function labelCentre({ position, width, height }: RingLabel, radius: number): Point {
  const [x, y] = onCircle(position, 1)
  return onCircle(position, radius + (Math.abs(x) * width + Math.abs(y) * height) / 2)
}

/**
 * Moves labels along a circle until no two overlap. They keep their order.
 * @param labels by ascending position
 */
export function spreadLabels<Label extends RingLabel>(labels: readonly Label[], radius: number): Label[] {
  const moved = labels.map((label): Label & { position: number } => ({ ...label }))
  const overlap = (a: RingLabel, b: RingLabel): boolean => {
    const [ax, ay] = labelCentre(a, radius)
    const [bx, by] = labelCentre(b, radius)
    return Math.abs(ax - bx) < (a.width + b.width) / 2 && Math.abs(ay - by) < (a.height + b.height) / 2
  }
  const pixel = 1 / (2 * Math.PI * radius)
  for (let round = 0, isCrowded = moved.length > 1; isCrowded && round < 2000; round++) {
    isCrowded = false
    for (const [i, label] of moved.entries()) {
      const next = moved[(i + 1) % moved.length]!
      const gap = next.position - label.position + (i === moved.length - 1 ? 1 : 0)
      // The first and the last of a cluster are close too, but the way from one to the other leads round the ring.
      if (gap > 0.5 || (gap > 0 && !overlap(label, next))) continue
      label.position -= pixel / 2
      next.position += pixel / 2
      isCrowded = true
    }
  }
  return moved
}

/**
 * How deep each of some arrows bends: at least as it asks, and so that its middle, which bears its number, is free.
 * @param apart the least distance between two middles
 */
export function depthsOf(
  arrows: readonly { from: number; to: number; depth: number }[],
  radius: number,
  apart: number,
): number[] {
  const middles: Point[] = []
  return arrows.map(({ from, to, depth }) => {
    for (; ; depth += 2) {
      const [x, y] = arc(from, to, radius, depth).middle
      if (middles.some(([u, v]) => Math.hypot(x - u, y - v) < apart)) continue
      middles.push([x, y])
      return depth
    }
  })
}

/** An arrow inside the ring: its SVG path, that of its head, and the point halfway. */
export interface Arc {
  readonly line: string
  readonly head: string
  readonly middle: Point
}

/**
 * An arrow between two positions. It bends towards the centre, or a short one would vanish in the ring.
 * @param depth how far its middle is from the straight line
 */
export function arc(from: number, to: number, radius: number, depth: number): Arc {
  const [x0, y0] = onCircle(from, radius)
  const [x1, y1] = onCircle(to, radius)
  const [dx, dy] = onCircle((from + to) / 2 + (Math.abs(from - to) > 0.5 ? 0 : 0.5), depth)
  const middle: Point = [(x0 + x1) / 2 + dx, (y0 + y1) / 2 + dy]
  const bend: Point = [middle[0] + dx, middle[1] + dy]
  const angle = Math.atan2(bend[1] - y1, bend[0] - x1)
  const back = (length: number, turn = 0): Point => [
    x1 + length * Math.cos(angle + turn),
    y1 + length * Math.sin(angle + turn),
  ]
  return {
    line: `M${x0},${y0}Q${bend.join()} ${back(10).join()}`,
    head: `M${back(4).join()}L${back(12, 0.28).join()}L${back(12, -0.28).join()}Z`,
    middle,
  }
}
