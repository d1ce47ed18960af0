import { largest } from '../../../../models/framework/values/extremes.ts'
import type { DrawnPart } from '../../../../analysis/record.ts'
import { isWatcher } from './boxes.ts'
import { inOrder } from './grid.ts'
import { middleX, middleY, type Rect, type Route } from './paths.ts'

/** A wire, the line for a call, to a part that is not directly below its caller. It runs in a track at the left. */
interface Detour {
  readonly from: string
  readonly to: string
  /** From 0, next to the parts. Detours that overlap vertically get different tracks. */
  readonly track: number
  /** Which of the detours to its part it is. */
  readonly index: number
}

/** The layout of a system's diagram on a narrow screen: all parts in one column, from top to bottom. */
export interface Column {
  readonly order: readonly DrawnPart[]
  readonly detours: readonly Detour[]
  /** Pixels above each part, for the wires to it and their numbers; and beside all parts, for wires that pass. */
  readonly above: ReadonlyMap<string, number>
  readonly left: number
  readonly right: number
}

/** Pixels for the numbers of a wire between neighbours, for those of a detour, for a track, and for a dashed wire. */
const step = 44
const note = 24
const trackWidth = 24
const dashWidth = 10

/** Orders the parts, gives each detour a track, and works out the space that the wires need. */
export function columnOf(parts: readonly DrawnPart[]): Column {
  const order = [...parts.filter(isWatcher), ...inOrder(parts)]
  const place = (name: string): number => order.findIndex((part) => part.name === name)
  const span = ({ from, to }: Pick<Detour, 'from' | 'to'>): [number, number] =>
    [place(from), place(to) - 0.5].toSorted((a, b) => a - b) as [number, number]
  const calls = order.flatMap(({ name: from, calls: called }) => called.map((to) => ({ from, to })))
  const far = calls.filter(({ from, to }) => place(to) !== place(from) + 1)
  const detours: Detour[] = []
  // Shortest first, so that short detours get the inner tracks.
  for (const call of far.toSorted((a, b) => span(a)[1] - span(a)[0] - (span(b)[1] - span(b)[0]))) {
    const [first, last] = span(call)
    const beside = detours.filter((other) => span(other)[0] <= last + 0.5 && span(other)[1] + 0.5 >= first)
    const track = largest([-1, ...beside.map((other) => other.track)]) + 1
    detours.push({ ...call, track, index: detours.filter(({ to }) => to === call.to).length })
  }
  const above = order.map(({ name }, i): [string, number] => {
    const notes = detours.filter(({ to }) => to === name).length * note
    return [name, notes + (order[i - 1]?.calls.includes(name) ? step : i === 0 ? 0 : 16)]
  })
  return {
    order,
    detours,
    above: new Map(above),
    left: largest([0, ...detours.map(({ track }) => (track + 1) * trackWidth + 4)]),
    right: order.filter(({ watches }) => watches.length > 0).length * dashWidth,
  }
}

/** The wires of a system that runs from top to bottom. */
export function routesDown({ order, detours }: Column, rects: ReadonlyMap<string, Rect>): Route[] {
  const straight = order.slice(1).flatMap(({ name: to }, i): Route[] => {
    const { name: from, calls } = order[i]!
    if (!calls.includes(to)) return []
    const upper = rects.get(from)!
    const lower = rects.get(to)!
    // The numbers of detours take the space above a part, so this wire moves aside and is labelled like them.
    const isShared = detours.some((one) => one.to === to)
    const x = isShared ? upper.right - 18 : middleX(upper)
    // Above the middle, because the badge of a fault rises from the lower part.
    const y = upper.bottom + step / 2 - 3
    const labels = [
      { left: x + 20, width: upper.right - x - 20, y, place: 'right' },
      { left: upper.left, width: x - 20 - upper.left, y, place: 'left' },
    ] as const
    const named = { left: upper.left, width: x - upper.left, y, place: 'right' } as const
    const points = [
      [x, upper.bottom],
      [x, lower.top],
    ] as const
    return [isShared ? { from, to, points, labels: [named, named], namesCaller: true } : { from, to, points, labels }]
  })
  const around = detours.map(({ from, to, track, index }): Route => {
    const caller = rects.get(from)!
    const called = rects.get(to)!
    const x = caller.left - (track + 1) * trackWidth + 6
    const start = caller.bottom - 11
    const end = called.top + 11
    const label = {
      left: called.left,
      width: called.right - called.left,
      y: called.top - (index + 0.5) * note - 2,
      place: 'right',
    } as const
    return {
      from,
      to,
      points: [
        [caller.left, start],
        [x, start],
        [x, end],
        [called.left, end],
      ],
      labels: [label, label],
      namesCaller: true,
    }
  })
  const watchers = order.filter(({ watches }) => watches.length > 0)
  const dashed = watchers.flatMap(({ name: from, watches }, i) =>
    watches.map((to): Route => {
      const watcher = rects.get(from)!
      const watched = rects.get(to)!
      const x = watcher.right + (watchers.length - i) * dashWidth
      const start = middleY(watcher)
      const end = middleY(watched)
      return {
        from,
        to,
        points: [
          [watcher.right, start],
          [x, start],
          [x, end],
          [watched.right, end],
        ],
      }
    }),
  )
  return [...straight, ...around, ...dashed]
}
