import { Graph, layout } from '@dagrejs/dagre'
import { largest } from '../../../../models/framework/values/extremes.ts'
import type { Box } from './boxes.ts'
import type { Point } from './paths.ts'

/** Pixels: a box, the gap between two columns, and the straight end of an arrow, which carries its marks. */
export const narrowBox = 118
export const wideBox = 156
export const boxHeight = 26
const gap = 60
const stub = 27

/** A call from one box of the map to another. */
export interface Arrow {
  readonly from: Box
  readonly to: Box
  /** The retries and balancers that it passes. */
  readonly via: readonly Box[]
  /** Their kinds, and those that a service has built in. */
  readonly marks: readonly string[]
}

const marked = ['retry', 'balancer']

function arrowsOf(boxes: readonly Box[]): Arrow[] {
  const byName = new Map(boxes.map((box) => [box.name, box]))
  const called = new Set(boxes.flatMap(({ calls }) => calls))
  const isMark = ({ name, kind, calls }: Box): boolean =>
    marked.includes(kind) && calls.length === 1 && called.has(name)
  const follow = (from: Box, name: string, via: readonly Box[]): Arrow => {
    const to = byName.get(name)!
    if (isMark(to) && !via.includes(to)) return follow(from, to.calls[0]!, [...via, to])
    const balances = via.some(({ kind }) => kind === 'balancer') || (from.kind === 'service' && to.copies > 1)
    const has = [[from, ...via].some(({ retries }) => retries), balances]
    return { from, to, via, marks: marked.filter((_, i) => has[i] && from.watches.length === 0) }
  }
  return boxes.flatMap((box) => (isMark(box) ? [] : [...box.calls, ...box.watches].map((to) => follow(box, to, []))))
}

/** Places the boxes in columns. An arrow bends only between columns, and crosses one where dagre has left room for it. */
export function mapOf(boxes: readonly Box[], boxWidth: number) {
  const arrows = arrowsOf(boxes).filter(({ from, to }) => from !== to)
  const folded = new Set(arrows.flatMap(({ via, to }) => via.filter((box) => box !== to)))
  const shown = boxes.filter((box) => !folded.has(box) || arrows.some(({ to }) => to === box))
  // A part may be named `constructor`, and dagre keeps its nodes in plain objects.
  const id = ({ name }: Box): string => `:${name}`
  const nodesep = shown.length > 24 ? 3 : 7
  const graph = new Graph().setGraph({ rankdir: 'LR', ranksep: gap, nodesep, edgesep: 6, marginx: 6, marginy: 8 })
  for (const box of shown) graph.setNode(id(box), { width: boxWidth, height: boxHeight })
  for (const { from, to } of arrows) graph.setEdge(id(from), id(to), {})
  layout(graph)
  const middleOf = (box: Box): Point => [graph.node(id(box)).x, graph.node(id(box)).y]
  const routed = arrows.map((arrow) => {
    const [fromX, fromY] = middleOf(arrow.from)
    const [toX, toY] = middleOf(arrow.to)
    const direction = Math.sign(toX - fromX)
    const half = (direction * boxWidth) / 2
    // Arrows with the same marks merge before their box.
    const ports = [...new Set(arrows.filter(({ to }) => to === arrow.to).map(({ marks }) => marks.join()))]
    const end = { x: toX - half, y: toY + boxHeight * ((ports.indexOf(arrow.marks.join()) + 0.5) / ports.length - 0.5) }
    const points: (typeof end)[] = graph.edge(id(arrow.from), id(arrow.to)).points
    let x = fromX + half
    let y = fromY
    let path = `M${x},${y}`
    const bend = (left: number, level: number, right: number): void => {
      path += `C${(x + left) / 2},${y} ${(x + left) / 2},${level} ${left},${level}H${right}`
      x = right
      y = level
    }
    // Every second point is in a column.
    for (let i = 2; i < points.length - 1; i += 2) bend(points[i]!.x - half, points[i]!.y, points[i]!.x + half)
    bend(end.x - direction * (arrow.marks.length > 0 ? stub : 8), end.y, end.x - direction * 5)
    return { ...arrow, path, tip: `translate(${end.x} ${end.y}) scale(${direction} 1)` }
  })
  const levels = graph.edges().flatMap((edge) => graph.edge(edge).points.map(({ y }: { y: number }) => y))
  // The size that dagre reports leaves out arrows that pass above or below all boxes.
  const top = -largest([0, ...levels.map((y) => 4 - y)])
  const height = largest([graph.graph().height, ...levels.map((y) => y + 4)]) - top
  const middles = new Map(shown.map((box) => [box, middleOf(box)]))
  return { boxWidth, middles, arrows: routed, top, height, width: graph.graph().width as number }
}
