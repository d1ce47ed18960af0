import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks'
import { largest } from '../../../../models/framework/values/extremes.ts'
import type { Recording } from '../../workers/recording/recording.ts'
import { Lane, type Mix } from './lane.ts'
import { type Loads, wireKey } from './loads.ts'
import { beside, type Route } from './paths.ts'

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

/**
 * The dots that move along the wires of a system's diagram: requests in one lane, answers in the other. Their density
 * shows the rate. They change in every animation frame, so their three SVG paths are set without Preact.
 */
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
