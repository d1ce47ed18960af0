import type { CSSProperties } from 'preact'
import { largest } from '../../../../models/framework/values/extremes.ts'
import type { DrawnPart } from '../../../../analysis/record.ts'
import { type Box, isWatcher } from './boxes.ts'
import { columnOf, routesDown } from './column.ts'
import { type Grid, gridOf, inOrder, type Run } from './grid.ts'
import { middleX, middleY, type Point, type Rect, type Route } from './paths.ts'

/**
 * The layout of a system's diagram for a given width. The browser sizes the parts by these styles; `routes` then
 * computes the wires, the lines for calls, from the measured boxes.
 */
export interface Layout {
  /** Classes: `down` or `across`, the latter `tight` and `tightest` where parts and wires have to shrink. */
  readonly look: string
  readonly style: CSSProperties
  /** In the order of reading, each with the columns that its copies take. */
  readonly parts: readonly { readonly box: Box; readonly style: CSSProperties; readonly columns: number }[]
  /** Rows whose middles the wires need. */
  readonly rows: number
  /** Whether some copies write their queue as `+7`. */
  readonly isTerse: boolean
  routes(measured: Measured): Route[]
}

/** Pixels: the width below which parts are stacked vertically, and the left and right padding together. */
const narrow = 640
const padding = 48
/** Pixels for a column with the wire after it: the minimum, and the width below which the look is `tight`. */
const least = 144
const roomy = 200
/** Pixels of a wire at least, of a part with servers, and of one with copies in one column or two. */
const wire = 52
const single = 190
const oneColumn = 200
const twoColumns = 330
/** Pixels of a part with two columns of copies in a longer chain, where each queue is written as `+7`. */
const twoNarrow = 224

/**
 * @param rowsOf how many rows the copies of a part take
 * @param width of the stage, px
 */
export function layoutOf(boxes: readonly Box[], rowsOf: (box: Box) => number, width: number): Layout {
  return width < narrow ? down(boxes, rowsOf, width) : across(boxes, rowsOf, width - padding)
}

function down(boxes: readonly Box[], rowsOf: (box: Box) => number, width: number): Layout {
  const column = columnOf(boxes)
  const { order, above, left, right } = column
  return {
    look: 'down',
    style: { padding: `0 ${right}px 0 ${left}px` },
    parts: (order as Box[]).map((box) => ({
      box,
      style: { marginTop: `${above.get(box.name)}px` },
      columns: rowsOf(box) > 5 && width - left - right >= twoColumns ? 2 : 1,
    })),
    rows: 0,
    isTerse: false,
    routes: ({ parts }) => routesDown(column, parts),
  }
}

function across(boxes: readonly Box[], rowsOf: (box: Box) => number, width: number): Layout {
  const grid = gridOf(boxes, Math.floor((width + wire) / least))
  const isTight = (width + wire) / grid.columns < roomy
  const isTightest = (width + wire) / grid.columns < 165
  const columnsOf = (box: Box): number => (rowsOf(box) > 5 && !isTight ? 2 : 1)
  const widthOf = (box: Box): number => {
    if (rowsOf(box) > 0) return columnsOf(box) === 1 ? oneColumn : grid.columns > 3 ? twoNarrow : twoColumns
    return box.servers > 0 ? single : 0
  }
  const tracks = Array.from({ length: grid.columns }, (_, i) => {
    const widest = largest([0, ...boxes.filter(({ name }) => grid.cells.get(name)!.column === i).map(widthOf)])
    return `minmax(${widest >= twoNarrow ? twoNarrow / 16 : 4.5}rem, ${widest === 0 ? 'max-content' : `${widest / 16}rem`})`
  })
  const order = new Set([...(inOrder(boxes) as Box[]), ...boxes])
  return {
    look: `across${isTight ? ' tight' : ''}${isTightest ? ' tightest' : ''}`,
    style: { gridTemplateColumns: tracks.join(` minmax(${isTight ? wire : 60}px, 1fr) `) },
    parts: Array.from(order, (box) => {
      const { column, row } = grid.cells.get(box.name)!
      return {
        box,
        style: {
          gridArea: `${row + 1} / ${2 * column + 1}`,
          ...(isWatcher(box) && { justifySelf: 'start', maxWidth: '100%' }),
        },
        columns: columnsOf(box),
      }
    }),
    rows: grid.rows,
    isTerse: boxes.some((box) => widthOf(box) === twoNarrow),
    routes: (measured) => routesAcross(grid, boxes, measured),
  }
}

/** A grid as the browser has laid it out. */
interface Measured {
  readonly parts: ReadonlyMap<string, Rect>
  /** The middle of each row. */
  readonly rows: readonly number[]
}

/** Pixels between a part and a wire that passes it, and between a wire's middle and its numbers. */
const clearance = 14

/** The wires of a system that runs from left to right. */
export function routesAcross(grid: Grid, parts: readonly DrawnPart[], measured: Measured): Route[] {
  const watching = parts.flatMap(({ name, watches }) => watches.map((to) => watchRoute(name, to, grid, measured)))
  return [...grid.runs.map((run) => callRoute(run, grid, measured)), ...watching]
}

/** Whether another part in the same column stands between a part and a row. */
function isBlocked({ cells }: Grid, name: string, row: number): boolean {
  const cell = cells.get(name)!
  return [...cells.values()].some((one) => one.column === cell.column && (one.row - cell.row) * (row - one.row) > 0)
}

function callRoute(run: Run, grid: Grid, measured: Measured): Route {
  const y = measured.rows[run.row]!
  const start = endOf(run, 'from', grid, measured)
  const end = endOf(run, 'to', grid, measured)
  const [left, right] = [start.at(-1)![0], end.at(-1)![0]].toSorted((a, b) => a - b) as [number, number]
  const width = Math.max(right - left, 48)
  const box = { left: (left + right - width) / 2, width }
  // Calls keep to the left of their way, which is below it on a wire that runs back.
  const labels = [
    { ...box, y: y - clearance, place: 'above' },
    { ...box, y: y + clearance, place: 'below' },
  ] as const
  const isBack = start.at(-1)![0] > end.at(-1)![0]
  return { ...run, points: [...start, ...end.toReversed()], labels: isBack ? [labels[1], labels[0]] : labels }
}

/** The way from one of its parts to the row of a wire: from the side, the bottom or the top, or around the parts in between. */
function endOf(run: Run, end: 'from' | 'to', grid: Grid, { parts, rows }: Measured): Point[] {
  const name = run[end]
  const rect = parts.get(name)!
  const { row } = grid.cells.get(name)!
  const y = rows[run.row]!
  const [side, outwards] = end === 'from' ? [rect.right, 1] : [rect.left, -1]
  if (row === run.row) return [[side, y]]
  const isDown = run.row > row
  if (isBlocked(grid, name, run.row)) {
    const level = isDown ? rect.bottom - 10 : rect.top + 10
    const x = side + outwards * clearance
    return [
      [side, level],
      [x, level],
      [x, y],
    ]
  }
  // Wires on one edge stand side by side without crossing: the further one goes, the more in the middle it starts.
  const turning = grid.runs.filter((other) => other.row !== row && other.row > row === isDown)
  const byDistance = (key: 'from' | 'to'): Run[] =>
    turning.filter((other) => other[key] === name).toSorted((a, b) => Math.abs(a.row - row) - Math.abs(b.row - row))
  const incoming = byDistance('to')
  const outgoing = byDistance('from').toReversed()
  const index = end === 'to' ? incoming.indexOf(run) : incoming.length + outgoing.indexOf(run)
  const x = rect.left + ((rect.right - rect.left) * (index + 0.5)) / (incoming.length + outgoing.length)
  return [
    [x, isDown ? rect.bottom : rect.top],
    [x, y],
  ]
}

/** Down from a part that watches, and into the top of the watched one. */
function watchRoute(from: string, to: string, grid: Grid, { parts }: Measured): Route {
  const watcher = parts.get(from)!
  const watched = parts.get(to)!
  const fromCell = grid.cells.get(from)!
  const other = grid.cells.get(to)!
  const x = watched.left + Math.min(32, (watched.right - watched.left) / 3)
  const end: Point = [x, watched.top]
  const isOpen = !isBlocked(grid, to, fromCell.row)
  if (isOpen && fromCell.column === other.column) return { from, to, points: [[x, watcher.bottom], end] }
  const isAlone = [...grid.cells.values()].filter(({ row }) => row === fromCell.row).length === 1
  if (isOpen && isAlone) {
    const y = middleY(watcher)
    return { from, to, points: [[x < watcher.left ? watcher.left : watcher.right, y], [x, y], end] }
  }
  const below = watcher.bottom + 8
  const aside = watched.left - 8
  const over = watched.top - 8
  const start: Point[] = [
    [middleX(watcher), watcher.bottom],
    [middleX(watcher), below],
  ]
  const way: Point[] = isOpen
    ? [
        [x + 12, below],
        [x + 12, watched.top],
      ]
    : [[aside, below], [aside, over], [x, over], end]
  return { from, to, points: [...start, ...way] }
}
