/** The sites and links of a map on paper. All lengths are in points. */
import { smallest } from '../../../models/framework/values/extremes.ts'
import type { Point } from './graph.ts'
import type { Arrangement } from './layout.ts'

export interface Box {
  readonly left: number
  readonly top: number
  readonly width: number
  readonly height: number
}

/** A parabola from one site to another. Its middle lies `bend` beside the straight line. */
export interface Curve {
  readonly from: Point
  readonly to: Point
  readonly bend: number
}

/** The point at a share of the way along a curve. */
export function along({ from, to, bend }: Curve, share: number): Point {
  const dx = to[0] - from[0]
  const dy = to[1] - from[1]
  const aside = (4 * bend * share * (1 - share)) / (distance(from, to) || 1)
  return [from[0] + share * dx + aside * dy, from[1] + share * dy - aside * dx]
}

export function distance(a: Point, b: Point): number {
  return Math.sqrt((a[0] - b[0]) * (a[0] - b[0]) + (a[1] - b[1]) * (a[1] - b[1]))
}

/** From a point to the nearest point of a box. */
export function gapTo({ left, top, width, height }: Box, [x, y]: Point): number {
  return distance([x, y], [Math.min(left + width, Math.max(left, x)), Math.min(top + height, Math.max(top, y))])
}

/** The sites in a panel. */
export interface Placed {
  readonly points: readonly Point[]
  /** Radius of the marker of a site. */
  readonly radius: number
  /** Whether some sites were moved apart. */
  readonly areMoved: boolean
  /** Set for layers and circles, where straight links are easiest to follow. */
  readonly isRegular?: true
}

/** Centres an arrangement in a box. Only layers are stretched to fill it. */
export function placeSites({ points: shares, aspect, by }: Arrangement, box: Box): Placed {
  const width = by === 'layers' ? box.width : Math.min(box.width, box.height * aspect)
  const height = by === 'layers' ? box.height : width / aspect
  const left = box.left + (box.width - width) / 2
  const top = box.top + (box.height - height) / 2
  const points = shares.map(([x, y]): Point => [left + x * width, top + y * height])
  const radiusFor = (gap: number): number => Math.min(2.4, Math.max(0.7, gap / 4))
  if (by === 'layers' || by === 'circle') {
    const gaps = points.map((point, i) => smallest(points.slice(0, i).map((other) => distance(point, other))))
    return { points, radius: radiusFor(1.5 * smallest(gaps)), areMoved: false, isRegular: true }
  }
  const gap = Math.min(11, 0.4 * Math.sqrt((width * height) / points.length))
  return { points, radius: radiusFor(0.85 * gap), areMoved: moveApart(points, gap, box) }
}

/**
 * Pushes sites apart until their links can be seen.
 * @returns whether any moved
 */
function moveApart(points: Point[], gap: number, { left, top, width, height }: Box): boolean {
  const push = (site: number, dx: number, dy: number): void => {
    const [x, y] = points[site]!
    points[site] = [Math.min(left + width, Math.max(left, x + dx)), Math.min(top + height, Math.max(top, y + dy))]
  }
  for (let round = 0; round < 60; round++) {
    let isClear = true
    for (let i = 0; i < points.length; i++)
      for (let j = 0; j < i; j++) {
        const apart = distance(points[i]!, points[j]!)
        if (apart >= 0.95 * gap) continue
        // Sites in one place have no direction between them, so their numbers choose one.
        const way: Point =
          apart > 0 ? [points[i]![0] - points[j]![0], points[i]![1] - points[j]![1]] : [(i % 5) - 1.5, (j % 3) - 1]
        const share = (gap - apart) / 2 / distance(way, [0, 0])
        push(i, share * way[0], share * way[1])
        push(j, -share * way[0], -share * way[1])
        isClear = false
      }
    if (isClear) return round > 0
  }
  return true
}

/** How far along the straight line of a curve a point is, as a share, and how far beside it. */
function seenFrom({ from, to }: Pick<Curve, 'from' | 'to'>, [x, y]: Point): [share: number, aside: number] {
  const dx = to[0] - from[0]
  const dy = to[1] - from[1]
  const length = distance(from, to) || 1
  return [
    ((x - from[0]) * dx + (y - from[1]) * dy) / (length * length),
    ((x - from[0]) * dy - (y - from[1]) * dx) / length,
  ]
}

/** About how far a point is from a curve that passes it; Infinity beyond its ends. */
function missedBy(bend: number, [share, aside]: [number, number]): number {
  return share > 0 && share < 1 ? Math.abs(aside - 4 * bend * share * (1 - share)) : Infinity
}

/** The first of the choices that cost least. */
function cheapest<T>(choices: readonly T[], costOf: (choice: T) => number): T {
  const costs = choices.map(costOf)
  return choices[costs.indexOf(smallest(costs))]!
}

/** 0, 1, -1, 2, -2 and so on. */
const outwards = (count: number): number[] => Array.from({ length: count }, (_, i) => Math.ceil(i / 2) * (i % 2 || -1))

/** A curve for each pair of sites. It is straight, unless it would then hide a parallel link or seem to end at another site. */
export function curvesOf(
  pairs: readonly (readonly [number, number])[],
  { points, radius, isRegular }: Placed,
  panel: Box,
): Curve[] {
  const taken = new Map<string, number[]>()
  return pairs.map(([a, b]) => {
    const ends = { from: points[Math.min(a, b)]!, to: points[Math.max(a, b)]! }
    const key = String([Math.min(a, b), Math.max(a, b)])
    const used = taken.get(key) ?? taken.set(key, []).get(key)!
    const length = distance(ends.from, ends.to)
    const near = (isRegular ? [] : points)
      .map((point) => seenFrom(ends, point))
      .filter(([, aside], site) => site !== a && site !== b && Math.abs(aside) < 10 * radius)
    const free = outwards(17 + 5 * used.length).filter((steps) => used.every((other) => Math.abs(steps - other) > 2))
    const gentle = free.filter((steps, i) => i === 0 || Math.abs(steps) * radius < length / 5)
    const overlap = (steps: number): number =>
      near.reduce((sum, site) => sum + Math.max(0, 1.6 * radius - missedBy(steps * radius, site)), 0)
    const isCut = (steps: number): boolean =>
      gapTo(panel, along({ ...ends, bend: (steps + Math.sign(steps)) * radius }, 0.5)) > 0
    const steps = cheapest(gentle, (one) => (isCut(one) ? Infinity : overlap(one)))
    used.push(steps)
    return { from: points[a]!, to: points[b]!, bend: (a < b ? steps : -steps) * radius }
  })
}

/** The share of a link at which its two arrows meet: near its middle, but not on another link, where they would look like a site. */
export function meetingOn(curve: Curve, all: readonly Curve[]): number {
  const shares = outwards(13).map((step) => 0.5 + step / 24)
  if (distance(curve.from, curve.to) < 20) return 0.5
  return cheapest(shares, (share) => {
    const point = along(curve, share)
    const gaps = all.map((other) => (other === curve ? 7 : missedBy(other.bend, seenFrom(other, point))))
    return -Math.round(4 * smallest(gaps))
  })
}
