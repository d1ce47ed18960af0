/**
 * Places sites so that their distances in the plane follow given distances.
 * @source Brandes and Pich, Eigensolver methods for progressive multidimensional scaling of large data, GD 2006, for
 * the first places; Gansner, Koren and North, Graph drawing by stress majorization, GD 2004, for their improvement.
 */
import { largest, smallest } from '../../../models/framework/values/extremes.ts'
import type { Point } from './graph.ts'
import { dot } from '../../statistics/matrix.ts'

const pivots = 50
/** Pairs of sites that all rounds of improvement visit together, which takes about a second. */
const effort = 5e7
const mostRounds = 300

/** @param distancesFrom gives those from one site to all; Infinity where there is no path */
export function byDistances(count: number, distancesFrom: (site: number) => readonly number[]): Point[] {
  if (count < 3) return Array.from({ length: count }, (_, site) => [site, 0])
  const rounds = Math.min(mostRounds, Math.floor(effort / (count * count)))
  const sources = rounds < 10 ? pivots : count
  const given = Array.from({ length: sources }, (_, i) => distancesFrom(Math.floor((i * count) / sources)))
  const longest = largest(given.map((row) => largest(row.filter(Number.isFinite)))) || 1
  // No two sites share a place, and the pieces of a network lie side by side.
  const rows = given.map((row) => row.map((distance) => Math.min(1.2, Math.max(0.01, distance / longest))))
  const points = scaled(rows.filter((_, i) => i % Math.ceil(sources / pivots) === 0))
  if (sources === count) for (let round = 0; round < rounds; round++) improve(points, rows)
  return points
}

function centred(values: readonly number[]): number[] {
  const mean = values.reduce((sum, value) => sum + value) / values.length
  return values.map((value) => value - mean)
}

/** Numbers from -0.5 to 0.5 without a pattern that a network would share. */
const scattered = (i: number, axis: number): number => (((i + 1) * (i + 2 + axis) * 0.618_033_988_75) % 1) - 0.5

/** Classical scaling by the distances from a few sites. The longer axis is x. */
function scaled(rows: readonly (readonly number[])[]): Point[] {
  const squares = rows.map((row) => centred(row.map((distance) => distance * distance)))
  const bySite = squares[0]!.map((_, site) => centred(squares.map((row) => row[site]!)))
  const byPivot = squares.map((_, pivot) => bySite.map((row) => row[pivot]!))
  const product = byPivot.map((a) => byPivot.map((b) => dot(a, b)))
  const axes: number[][] = []
  for (const axis of [0, 1]) {
    let vector = product.map((_, i) => scattered(i, axis))
    for (let round = 0; round < 100; round++) {
      const next = product.map((row) => dot(row, vector))
      const along = axis === 0 ? 0 : dot(next, axes[0]!)
      const rest = next.map((value, i) => value - along * (axes[0]?.[i] ?? 0))
      const length = Math.sqrt(dot(rest, rest))
      vector = rest.map((value) => (length < 1e-12 ? 0 : value / length))
    }
    axes.push(vector)
  }
  const [xs = [], ys = []] = axes.map((axis) => bySite.map((row) => dot(row, axis)))
  // The first site lies in the upper left.
  const size = largest(xs) - smallest(xs) || 1
  const across = xs[0]! > 0 ? -size : size
  const down = ys[0]! > 0 ? -size : size
  return xs.map((x, i) => [x / across + scattered(i, 0) / 1e3, ys[i]! / down + scattered(i, 1) / 1e3])
}

/** Moves each site to where the others would have it, the near ones counting most. */
function improve(points: Point[], distances: readonly (readonly number[])[]): void {
  for (const [site, point] of points.entries()) {
    let x = 0
    let y = 0
    let weights = 0
    for (let i = 0; i < points.length; i++) {
      if (i === site) continue
      const other = points[i]!
      const wanted = distances[site]![i]!
      const dx = point[0] - other[0]
      const dy = point[1] - other[1]
      const stretch = wanted / (Math.sqrt(dx * dx + dy * dy) || 1)
      const weight = 1 / (wanted * wanted)
      x += weight * (other[0] + stretch * dx)
      y += weight * (other[1] + stretch * dy)
      weights += weight
    }
    points[site] = [x / weights, y / weights]
  }
}
