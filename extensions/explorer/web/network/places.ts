/** Where the sites, hosts and labels of a map go, in CSS pixels. */
import type { HostShown, NetworkMap } from '../../workers/network/types.ts'
import { type Box, textWidth } from '../stage/place.ts'
import type { Point } from '../stage/scales.ts'

export interface Places {
  readonly height: number
  readonly sites: readonly Point[]
  /** Without sites every host has a place. With them, only those that are shown. */
  readonly host: (host: number, shown: readonly HostShown[]) => Point | undefined
  /** Without sites: the hosts of each role that has too many to draw, as a line. */
  readonly arcs: readonly { readonly name: string; readonly points: readonly Point[] }[]
}

/** The room around the sites. */
const margin = { x: 50, y: 46 }
/** The most hosts that a ring has room for. With more, the hosts of a role share an arc. */
const widest = 40

export function placesOf({ roles, sites, aspect, links }: NetworkMap, width: number): Places {
  if (sites.length === 0) return onRing(roles, width)
  const across = Math.min(width - 2 * margin.x, 0.72 * width, 300 * aspect)
  const down = across / aspect
  const height = Math.max(200, down + 2 * margin.y)
  const points = sites.map(({ x, y }): Point => [width / 2 + (x - 0.5) * across, height / 2 + (y - 0.5) * down])
  // The hosts of a site fan out on the side that is away from its links.
  const away = points.map((): [number, number] => [0, 1e-6])
  for (const [a, b] of links.flatMap(([from, to]) => [[from, to] as const, [to, from] as const])) {
    const dx = points[a]![0] - points[b]![0]
    const dy = points[a]![1] - points[b]![1]
    away[a]![0] += dx / (Math.hypot(dx, dy) || 1)
    away[a]![1] += dy / (Math.hypot(dx, dy) || 1)
  }
  const host: Places['host'] = (wanted, shown) => {
    const site = shown.find((one) => one.host === wanted)?.site
    if (site === undefined) return undefined
    const here = shown.filter((one) => one.site === site)
    const radius = Math.min(32, 17 + 2 * here.length)
    const step = Math.min(0.15, 1 / here.length)
    const middle = Math.atan2(away[site]![0], -away[site]![1]) / (2 * Math.PI)
    const place = here.findIndex((one) => one.host === wanted) - (here.length - 1) / 2
    return around(points[site]!, radius, radius, middle + place * step)
  }
  return { height, sites: points, host, arcs: [] }
}

/** @param turn clockwise from the top, from 0 to 1 */
const around = ([x, y]: Point, across: number, down: number, turn: number): Point => [
  x + across * Math.sin(2 * Math.PI * turn),
  y - down * Math.cos(2 * Math.PI * turn),
]

/** The hosts in order on an ellipse, from the left. */
function onRing(roles: NetworkMap['roles'], width: number): Places {
  const hosts = roles.reduce((sum, { count }) => sum + count, 0)
  const lengths = roles.map(({ count }) => (hosts <= widest ? count : Math.min(count, 7)))
  const whole = lengths.reduce((sum, length) => sum + length, 0)
  const height = hosts <= 2 ? 120 : hosts <= 12 ? 230 : 290
  const at = (role: number, share: number): Point => {
    const before = lengths.slice(0, role).reduce((sum, length) => sum + length, 0)
    const turn = (before + share * (lengths[role]! - 1) - (lengths[0]! - 1) / 2) / whole - 0.25
    return around([width / 2, height / 2], Math.min(190, width / 2 - 60), height / 2 - 30, turn)
  }
  const host: Places['host'] = (wanted) => {
    let index = wanted
    const role = roles.findIndex(({ count }) => (index -= count) < 0)
    const { count } = roles[role]!
    return at(role, (index + count) / (count - 1 || 1))
  }
  const arcs = roles.flatMap(({ name, count }, role) =>
    hosts > widest && count > 1 ? { name, points: Array.from({ length: 49 }, (_, i) => at(role, i / 48)) } : [],
  )
  return { height, sites: [], host, arcs }
}

/** A text beside a point. */
export interface Label {
  readonly text: string
  readonly at: Point
  /** It goes to the side that is away from this; by default, from the middle of the map. */
  readonly from?: Point | undefined
  readonly kind?: 'site' | 'high' | undefined
}

const sides = [0, -1, 1].flatMap((dx) => [0, -1, 1].map((dy): Point => [dx, dy])).slice(1)

const overlaps = (a: Box, b: Box): boolean =>
  a.left < b.left + b.width && b.left < a.left + a.width && a.top < b.top + b.height && b.top < a.top + a.height

/**
 * Puts each label on a free side of its point, the outer side first. One that finds none is left out.
 * @param labels the most important first
 * @param marks points that no label may cover
 */
export function placeLabels(
  labels: readonly Label[],
  marks: readonly Point[],
  { width, height }: Pick<Box, 'width' | 'height'>,
): (Label & Box)[] {
  const taken = marks.map(([x, y]): Box => ({ left: x - 7, top: y - 7, width: 14, height: 14 }))
  return labels.flatMap((label) => {
    const [x, y] = label.at
    const size = { width: (12 / 13) * textWidth(label.text), height: 14 }
    const [awayX, awayY] = label.from ?? [width / 2, height / 2]
    const outwards = ([dx, dy]: Point): number => (dx * (x - awayX) + dy * (y - awayY)) / Math.hypot(dx, dy)
    const box = sides
      .toSorted((a, b) => outwards(b) - outwards(a))
      .map(([dx, dy]): Box => {
        const left = x - size.width / 2 + dx * (size.width / 2 + (dy === 0 ? 12 : 7))
        const top = y - 7 + dy * (dx === 0 ? 18 : 15)
        return { left: dx === 0 ? Math.max(0, Math.min(width - size.width, left)) : left, top, ...size }
      })
      .filter((one) => one.left >= 0 && one.left + one.width <= width && one.top >= 0 && one.top + 14 <= height)
      .find((one) => !taken.some((other) => overlaps(one, other)))
    if (box === undefined) return []
    taken.push(box)
    return { ...label, ...box }
  })
}
