import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks'
import { largest } from '../../analysis/extremes.ts'
import type { Recording } from '../../experiments/explorer/recording/recording.ts'
import { type Loads, wireKey } from './loads.ts'
import { beside, lengthOf, type Point, pointAt, type Route } from './paths.ts'

/** Pixels between the middle of a wire and each of its lanes. */
export const laneOffset = 6

/** The rate at which dots are closest: the highest of a run, but for a few peaks that would leave all else empty. */
export function busiestOf({ wires }: Recording): number {
  const usual = wires.map(({ calls }) => {
    const used = calls.filter((rate) => rate > 0).toSorted((a, b) => a - b)
    return used[Math.floor(used.length * 0.9)] ?? 0
  })
  return 1.15 * largest([0, ...usual])
}

interface DotsProps {
  readonly routes: readonly Route[]
  readonly loads: Loads
  /** See `busiestOf`. */
  readonly busiest: number
  readonly isMoving: boolean
}

/** Requests and answers on all wires. They bypass Preact, because they move in every frame. */
export function Dots({ routes, loads, busiest, isMoving }: DotsProps) {
  const group = useRef<SVGGElement>(null)
  const lanes = useMemo(
    () =>
      routes
        .filter(({ labels }) => labels !== undefined)
        .map(({ from, to, points }) => ({
          key: wireKey(from, to),
          there: new Lane(beside(points, laneOffset)),
          back: new Lane(beside(points, -laneOffset).toReversed()),
        })),
    [routes],
  )
  const step = (act: (lane: Lane, mix: Mix) => void): void => {
    const paths = ['', '', '']
    for (const { key, there, back } of lanes) {
      const { calls = 0, repeated = 0, answers = 0, failures = 0, late = 0 } = loads.wires.get(key) ?? {}
      act(there, [calls - repeated, repeated, 0])
      act(back, [answers, 0, failures + late])
      there.draw(paths)
      back.draw(paths)
    }
    for (const [i, path] of paths.entries()) group.current?.children[i]!.setAttribute('d', path)
  }
  const move = useRef((_elapsed: number): void => {})
  move.current = (elapsed) => step((lane, mix) => lane.move(mix, busiest, elapsed))
  const moves = isMoving && !matchMedia('(prefers-reduced-motion: reduce)').matches
  useLayoutEffect(() => step((lane, mix) => lane.fill(mix, busiest)), [lanes, moves || loads])
  useEffect(() => {
    if (!moves) return
    let before: number | undefined
    let frame = requestAnimationFrame(function next(now) {
      move.current(Math.min(0.1, (now - (before ?? now)) / 1000))
      before = now
      frame = requestAnimationFrame(next)
    })
    return () => cancelAnimationFrame(frame)
  }, [moves])
  return (
    <g ref={group} class="dots">
      <path class="plain" />
      <path class="repeated" />
      <path class="lost" />
    </g>
  )
}

/** Rates of what moves in a lane, 1/s: first attempts or answers in time, repeated attempts, failures or late answers. */
export type Mix = readonly [plain: number, repeated: number, lost: number]

/** Of all dots, px/s. */
const speed = 70
/** Pixels from one dot to the next on the busiest wire: they just do not touch. */
const closest = 7.5

interface Dot {
  along: number
  readonly look: number
}

/** The dots in one direction of a wire. They all have one speed, so that their density is the load. */
export class Lane {
  private readonly points: readonly Point[]
  private readonly length: number
  private dots: Dot[] = []
  /** How much of the next dot has come. */
  private due = 0
  private picked = 0

  constructor(points: readonly Point[]) {
    this.points = points
    this.length = lengthOf(points)
  }

  /** Spreads dots evenly over the lane. @param busiest the rate at which they are closest, 1/s */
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
