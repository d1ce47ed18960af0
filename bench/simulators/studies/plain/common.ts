/**
 * One program for each main study, written for speed and for that study alone. They share no code with Meanwhile.
 * This file has what they share with each other: random numbers, a heap, a histogram, and the loop over a study.
 * @module
 */
import { type DesignPoint, printReport, type RunMetrics } from '../report.ts'

const state = new Int32Array(4)

function setSeed(seed: number): void {
  state.set([0x9e3779b9, seed, 0x243f6a88, 1])
  for (let i = 0; i < 12; i++) uniform()
}

/** In (0, 1), with 32 bits: a small chaotic generator with a counter (sfc32). */
export function uniform(): number {
  const b = state[1]!
  const c = state[2]!
  const sum = (state[0]! + b + state[3]!++) | 0
  state[0] = b ^ (b >>> 9)
  state[1] = c + (c << 3)
  state[2] = ((c << 21) | (c >>> 11)) + sum
  return ((sum >>> 0) + 0.5) / 4294967296
}

export const exponential = (mean: number): number => -mean * Math.log(uniform())
export const below = (n: number): number => (uniform() * n) | 0

/** A binary heap of integers by time. `times[0]` is Infinity while it is empty. */
export class Heap {
  size = 0
  readonly times: Float64Array
  private readonly items: Int32Array

  constructor(capacity: number) {
    this.times = new Float64Array(capacity + 1).fill(Infinity)
    this.items = new Int32Array(capacity + 1)
  }

  push(time: number, item: number): void {
    const { times, items } = this
    let i = this.size++
    for (let parent; i > 0 && times[(parent = (i - 1) >> 1)]! > time; i = parent) {
      times[i] = times[parent]!
      items[i] = items[parent]!
    }
    times[i] = time
    items[i] = item
  }

  pop(): number {
    const { times, items } = this
    const first = items[0]!
    const size = --this.size
    const time = times[size]!
    const item = items[size]!
    times[size] = Infinity
    if (size === 0) return first
    let i = 0
    for (let child = 1; child < size; i = child, child = 2 * i + 1) {
      if (times[child + 1]! < times[child]!) child++
      if (times[child]! >= time) break
      times[i] = times[child]!
      items[i] = items[child]!
    }
    times[i] = time
    items[i] = item
    return first
  }
}

const double = new Float64Array(1)
const words = new Int32Array(double.buffer)
/** The exponent and the first nine bits of the mantissa of 2^-20. */
const lowest = (1023 - 20) << 9

/** Mean and percentiles of times, with 512 buckets to an octave as in Meanwhile. */
export class Histogram {
  count = 0
  private sum = 0
  private readonly buckets = new Int32Array(40 << 9)

  add(time: number): void {
    this.count++
    this.sum += double[0] = time
    this.buckets[Math.max(0, (words[1]! >> 11) - lowest)]!++
  }

  get mean(): number {
    return this.sum / this.count
  }

  quantile(p: number): number {
    let i = 0
    for (let seen = this.buckets[0]!; seen < p * this.count; seen += this.buckets[i]!) i++
    words.set([0, ((i + lowest) << 11) + 1024])
    return double[0]!
  }
}

/** Runs each combination of the factors, and prints the report. */
export function study<Point extends DesignPoint>(
  factors: { readonly [Name in keyof Point]: readonly Point[Name][] },
  replications: number,
  run: (point: Point) => RunMetrics,
): void {
  let points = [{} as Point]
  for (const [name, levels] of Object.entries<readonly unknown[]>(factors))
    points = points.flatMap((point) => levels.map((level) => ({ ...point, [name]: level })))
  printReport((seed) =>
    points.map((point, i) => ({
      point,
      runs: Array.from({ length: replications }, (_, replication) => {
        setSeed(1e6 * (seed - 1) + 1000 * i + replication)
        return run(point)
      }),
    })),
  )
}
