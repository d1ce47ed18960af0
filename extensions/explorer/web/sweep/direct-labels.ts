/** A place in pixels. */
export type Spot = readonly [x: number, y: number]

export interface Box {
  readonly left: number
  readonly top: number
  readonly right: number
  readonly bottom: number
}

/** A curve on the screen, and the width of its label; 0 where it has none. */
export interface Course {
  readonly spots: readonly Spot[]
  readonly width: number
}

const height = 13
/** Pixels between a label and its curve. */
const gap = 6
/** How much further than its own any other curve must be from a label, in pixels. */
const margin = 5

const distance = ({ left, top, right, bottom }: Box, [x, y]: Spot): number =>
  Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom))

const nearest = (box: Box, spots: readonly Spot[]): number =>
  spots.reduce((least, spot) => Math.min(least, distance(box, spot)), Infinity)

const touches = (a: Box, b: Box): boolean =>
  a.left < b.right + gap && b.left < a.right + gap && a.top < b.bottom + 2 && b.top < a.bottom + 2

/** Places along a curve, about 5 pixels apart. */
function along(spots: readonly Spot[]): Spot[] {
  return spots.flatMap(([x, y], i): Spot[] => {
    const [toX, toY] = spots[i + 1] ?? [x, y]
    const steps = Math.max(1, Math.round(Math.hypot(toX - x, toY - y) / 5))
    return Array.from({ length: steps }, (_, step) => [x + ((toX - x) * step) / steps, y + ((toY - y) * step) / steps])
  })
}

function boxesAround([x, y]: Spot, width: number): Box[] {
  const lefts = [x - width - gap, x - width + gap, x - width / 2, x + gap]
  const tops = [y - height - gap, y - height / 2, y + gap]
  return lefts.flatMap((left) => tops.map((top) => ({ left, top, right: left + width, bottom: top + height })))
}

/**
 * Puts each label beside its curve, where no other curve is near enough to be taken for it; of such places the most open,
 * and then the one furthest right. Undefined for a curve that has no such place.
 */
export function directLabels(courses: readonly Course[], area: Box): (Box | undefined)[] {
  const dense = courses.map(({ spots }) => along(spots))
  const taken: Box[] = []
  return courses.map(({ width }, index) => {
    if (width === 0) return undefined
    const own = dense[index]!
    const others = dense.filter((_, other) => other !== index).flat()
    const stride = Math.ceil(own.length / 40)
    let best: { box: Box; merit: number } | undefined
    for (const box of own
      .filter((_, i) => (own.length - 1 - i) % stride === 0)
      .flatMap((spot) => boxesAround(spot, width))) {
      if (box.left < area.left || box.right > area.right || box.top < area.top || box.bottom > area.bottom) continue
      const toOwn = nearest(box, own)
      if (toOwn < gap - 2 || taken.some((other) => touches(box, other))) continue
      const lead = nearest(box, others) - toOwn
      const merit = Math.min(lead, 4 * margin) + box.right / area.right
      if (lead >= margin && merit > (best?.merit ?? 0)) best = { box, merit }
    }
    if (best) taken.push(best.box)
    return best?.box
  })
}

/** Pixels by which a label may stand above or below the end of its curve. */
const mostShift = 7

/**
 * Puts each label behind the end of its curve; undefined unless all curves end at the right edge, far enough apart to tell whose it is.
 * @param right the x at which the labels begin
 */
export function endLabels(courses: readonly Course[], right: number): (Box | undefined)[] | undefined {
  const ends = courses.flatMap(({ spots, width }, index) =>
    spots.length === 0 ? [] : { index, width, end: spots.at(-1)! },
  )
  const inOrder = ends.toSorted((a, b) => a.end[1] - b.end[1])
  const wanted = inOrder.map(({ end }) => end[1])
  if (inOrder.some(({ end: [x, y] }, i) => x < right - 40 || y - (wanted[i - 1] ?? -Infinity) < 4)) return undefined
  const heights = [...wanted]
  for (let round = 0; round < 20; round++) {
    for (let i = 1; i < heights.length; i++) {
      const lack = Math.max(0, height + 1 - (heights[i]! - heights[i - 1]!)) / 2
      heights[i - 1]! -= lack
      heights[i]! += lack
    }
  }
  if (heights.some((y, i) => Math.abs(y - wanted[i]!) > mostShift)) return undefined
  return courses.map(({ width }, index) => {
    const y = heights[inOrder.findIndex((one) => one.index === index)]
    return y === undefined
      ? undefined
      : { left: right, right: right + width, top: y - height / 2, bottom: y + height / 2 }
  })
}
