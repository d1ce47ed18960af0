import type { CSSProperties } from 'preact'
import { largest } from '../../analysis/extremes.ts'
import { type Box, isWatcher } from './boxes.ts'
import { columnOf, routesDown } from './column.ts'
import { gridOf, inOrder } from './grid.ts'
import type { Route } from './paths.ts'
import { type Measured, routesAcross } from './routes-across.ts'

/** How a system stands in some width. The browser sizes the parts; the wires follow from where they are then. */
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

/** Pixels: the stage below which a system runs downwards, and the stage's padding on both sides. */
const narrow = 640
const padding = 48
/** Pixels that a column takes at least with the wire behind it, and from which on it need not shrink. */
const [least, roomy] = [144, 200]
/** Pixels of a wire at least, of a part with servers, and of one with copies in one column or two. */
const [wire, single, oneColumn, twoColumns] = [52, 190, 200, 330]
/** Pixels of a part with two columns of copies in a longer chain, where each queue is written as `+7`. */
const twoNarrow = 224

/** @param rowsOf how many rows the copies of a part take @param width of the stage, px */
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
