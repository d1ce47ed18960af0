import { lengthOf, type Point, pointAt } from './paths.ts'

/** Rates of what moves in a lane, 1/s: first attempts or answers in time, repeated attempts, failures or late answers. */
export type Mix = readonly [plain: number, repeated: number, lost: number]

/** The speed of all dots, px/s. */
const speed = 70
/** Pixels from one dot to the next on the busiest wire: they just do not touch. */
const closest = 7.5

interface Dot {
  /** Pixels from the start of the lane. */
  along: number
  /** Its kind, as an index into `Mix`. */
  readonly look: number
}

/**
 * The animated dots in one direction of a wire, the line for a call in a system's diagram. They all have one speed, so
 * that their density shows the rate.
 */
export class Lane {
  private readonly points: readonly Point[]
  private readonly length: number
  private dots: Dot[] = []
  /** Progress towards the next dot, which is added at 1. */
  private due = 0
  /** From 0 to 1: chooses the kind of the next dot, see `add`. */
  private picked = 0

  constructor(points: readonly Point[]) {
    this.points = points
    this.length = lengthOf(points)
  }

  /**
   * Spreads dots evenly over the lane.
   * @param busiest the rate at which they are closest, 1/s
   */
  fill(mix: Mix, busiest: number): void {
    const gap = gapOf(mix, busiest)
    this.dots = []
    this.picked = this.due = 0
    if (gap === Infinity) return
    // Even the lowest rate gets one dot.
    for (let along = Math.min(gap, this.length) / 2; along < this.length; along += gap) this.add(mix, along)
    this.due = this.dots[0]!.along / gap
  }

  /** @param elapsed s */
  move(mix: Mix, busiest: number, elapsed: number): void {
    const by = speed * elapsed
    for (const dot of this.dots) dot.along += by
    // Dots stand for the present rate, so none stay of a kind that has stopped.
    this.dots = this.dots.filter(({ along, look }) => along < this.length && mix[look]! > 0)
    // Any rate above 0 gets a dot at least every 3 seconds.
    const gap = Math.min(gapOf(mix, busiest), mix.some((rate) => rate > 0) ? 3 * speed : Infinity)
    for (this.due += by / gap; this.due >= 1; this.due--) this.add(mix, Math.min(by, (this.due - 1) * gap))
  }

  /** Adds its dots to the `d` of three SVG paths, one for each look. */
  draw(paths: string[]): void {
    for (const { along, look } of this.dots) {
      const [x, y] = pointAt(this.points, along)
      const radius = look === 2 ? 2.4 : 3
      const arc = `a${radius},${radius} 0 1 0 `
      paths[look] += `M${(x - radius).toFixed(1)},${y.toFixed(1)}${arc}${2 * radius},0${arc}${-2 * radius},0`
    }
  }

  /** Steps by the golden ratio mix the looks evenly in any stretch of the lane. */
  private add(mix: Mix, along: number): void {
    this.picked = (this.picked + 0.618034) % 1
    let rest = this.picked * (mix[0] + mix[1] + mix[2])
    this.dots.push({ along, look: mix.findIndex((rate) => (rest -= rate) < 0) })
  }
}

function gapOf(mix: Mix, busiest: number): number {
  const rate = mix[0] + mix[1] + mix[2]
  return rate > 0 ? closest * Math.max(1, busiest / rate) : Infinity
}
