/** Further from the corner of its panel than any page reaches, in points. */
const far = 5000

type Pair = readonly [x: number, y: number]

/**
 * A drawing whose paths end near the page. Where a limit of an axis cuts off a huge value, a curve runs on for kilometres,
 * and a viewer works out every dash of it. What lies within the page stays as it is.
 */
export function withoutFarPaths(svg: string): string {
  const withBars = svg.replaceAll(
    / d="M([^,"]+),([^h"]+)h([^v"]+)v([^h"]+)h-[^"]+Z"/g,
    (whole, ...groups: string[]) => {
      const [x, y, width, height] = groups.slice(0, 4).map(Number) as [number, number, number, number]
      return height > far ? ` d="M${x},${y}L${x + width},${y}L${x + width},${y + height}L${x},${y + height}Z"` : whole
    },
  )
  return withBars.replaceAll(/ d="M([-\d.,eL+]+)(Z?)"/g, (whole, path: string, close: string) => {
    if (!/(?<![.\d])\d{4}|e\+/.test(path)) return whole
    const points = path.split('L').map((pair) => pair.split(',').map(Number) as unknown as Pair)
    const cut = points.flatMap((from, i) => [from, ...crossings(from, points[i + 1] ?? (close ? points[0]! : from))])
    return ` d="M${cut.map((point) => point.map((value) => Math.max(-far, Math.min(far, value)))).join('L')}${close}"`
  })
}

/** Where a segment crosses the lines at that distance, in its order. */
function crossings(from: Pair, to: Pair): Pair[] {
  return [0, 1]
    .flatMap((axis) => [-far, far].map((bound) => (bound - from[axis]!) / (to[axis]! - from[axis]!)))
    .filter((share) => share > 0 && share < 1)
    .sort((a, b) => a - b)
    .map((share) => [from[0] + share * (to[0] - from[0]), from[1] + share * (to[1] - from[1])])
}
