/** Draws the panels of a chart so that they fill their room, and those of a figure so that they share their edges. */
import { AnalysisError } from '../errors.ts'
import { largest, smallest } from '../../models/framework/values/extremes.ts'
import { sharedTitles } from './axes.ts'
import type { Look } from './paper-look.ts'
import { panelsSpec } from './panel-spec.ts'
import { columnCount, type Drawn, type Figure, panelHeight } from './spec.ts'
import { type Box, centredTitle, type Drawing, drawVega, edge, moved } from './svg.ts'
import { titleLines } from './wrap.ts'

/** The drawn panels of a chart. */
export interface Panels extends Drawing, Figure {
  /** The inside of each panel. */
  readonly frames: readonly Box[]
  readonly isScaledDown?: true
}

/** The least width and height of the inside of a panel, in points. */
const least = { width: 20, height: 24 }

/**
 * The panels at the width of a look, and at its height if it has one. How much of these the axes take is known only
 * after drawing, so the inner size is corrected by what the drawing before missed.
 */
export async function fittedPanels({ chart, data }: Drawn, room: Look): Promise<Panels> {
  const { lowestPanel = least.height, zoom = 1 } = room
  const columns = columnCount(chart, data, room)
  const rows = Math.ceil(data.panels.length / columns)
  const look = { ...room, width: room.width + 2 * edge }
  let width = Math.max(least.width, room.width / columns - 40)
  let height = room.height === undefined ? 0 : Math.max(lowestPanel, room.height / rows - 30)
  let fitting: Panels | undefined
  for (let attempt = 0; ; attempt++) {
    // Later the height stays: an axis title that breaks at one height and not at another would never settle.
    if (attempt < 2 && room.height === undefined) height = panelHeight(data, { width, height, columns, look })
    const drawing = await drawPanels({ chart, data, grid: { width, height, columns, look } })
    const miss = room.width - drawing.width
    const missed = (room.height ?? drawing.height) - drawing.height
    // Vega gives whole points, rounded up.
    if (miss >= 0 && miss < 1 && missed >= 0 && missed < 1) return drawing
    if (miss >= 0 && missed >= 0) fitting = drawing
    const isLate = attempt >= (room.height === undefined ? 5 : 9)
    const isLowest = missed < 0 && height === lowestPanel
    if (fitting !== undefined && (isLate || isLowest)) return fitting
    if (isLowest) {
      const more = Math.ceil(-missed * zoom)
      throw new AnalysisError(`Chart "${chart.id}" needs ${more} pt more height for its panels and axes.`)
    }
    if (attempt === 14 || (miss < 0 && width === least.width && missed >= 0))
      return fitting ?? scaledDown(drawing, room)
    // Labels that turn at one size and not at another never settle either, so in the end the panels only shrink.
    const change = (missing: number): number => (isLate ? Math.min(0, missing - 0.5) : missing - 0.5)
    width = Math.max(least.width, width + change(miss) / columns)
    if (room.height !== undefined) height = Math.max(lowestPanel, height + change(missed) / rows)
  }
}

/** Panels that are too large at their smallest, scaled so that the page cuts nothing off. */
function scaledDown(panels: Panels, room: Look): Panels {
  const { body, width, height } = panels
  const scale = Math.floor(100 * Math.min(room.width / width, (room.height ?? height) / height)) / 100
  const scaled = (box: Box): Box => ({
    x: scale * box.x,
    y: scale * box.y,
    width: scale * box.width,
    height: scale * box.height,
  })
  return {
    ...panels,
    body: `<g transform="scale(${scale})">${body}</g>`,
    width: scale * width,
    height: scale * height,
    frames: panels.frames.map(scaled),
    isScaledDown: true,
  }
}

async function drawPanels(figure: Figure): Promise<Panels> {
  const { chart, data, grid } = figure
  const spec = panelsSpec(chart, data, grid)
  const { compile } = await import('vega-lite')
  // A large chart takes seconds in all. Between its drawings, a command handles ^C and a page its input.
  await new Promise((resolve) => setTimeout(resolve))
  try {
    const { spec: compiled } = compile(spec as unknown as Parameters<typeof compile>[0])
    return withSharedTitles({ chart, data, grid, ...(await drawVega({ ...compiled, padding: 0 }, grid.look.font)) })
  } catch (cause) {
    if (chart.vegaLite === undefined) throw cause
    const { message } = cause as Error
    throw new AnalysisError(`Chart "${chart.id}": Vega-Lite cannot draw it with its vegaLite: ${message}`)
  }
}

/** The box around the insides of all panels. */
export function spanOf({ frames }: Panels): Box {
  const x = smallest(frames.map((frame) => frame.x))
  const y = smallest(frames.map((frame) => frame.y))
  const width = largest(frames.map((frame) => frame.x + frame.width)) - x
  return { x, y, width, height: largest(frames.map((frame) => frame.y + frame.height)) - y }
}

/** Adds the titles that several panels share, each centred on them. */
function withSharedTitles(panels: Panels): Panels {
  const { data, grid } = panels
  const { titleSize, font } = grid.look
  const shared = sharedTitles(panels)
  const span = spanOf(panels)
  const across = shared.x ? titleLines(data.xTitle, span.width, titleSize, font) : []
  const up = shared.y ? titleLines(data.panels[0]!.yTitle, span.height, titleSize, font) : []
  const depthOf = (lines: readonly string[]): number => (lines.length === 0 ? 0 : lines.length * (titleSize + 1) + 3)
  const left = shared.y ? depthOf(up) + 2 : 0
  if (!shared.x && !shared.y) return panels
  const turned = `<g transform="rotate(-90)">${centredTitle(up, grid.look)}</g>`
  const parts = [
    moved(panels.body, left, 0),
    ...(shared.x ? [moved(centredTitle(across, grid.look), left + span.x + span.width / 2, panels.height + 1)] : []),
    ...(shared.y ? [moved(turned, -2, span.y + span.height / 2)] : []),
  ]
  return {
    ...panels,
    body: parts.join('\n'),
    width: left + panels.width,
    height: panels.height + depthOf(across),
    frames: panels.frames.map((frame) => ({ ...frame, x: frame.x + left })),
  }
}

/** The panels of a chart of a figure, with their distances from the left of the figure and from the top of their row. */
export interface PlacedPanels extends Panels {
  readonly left: number
  readonly top: number
}

/** The room of the charts of a figure, in points: the width of all columns with their gaps, and the height of a row. */
export interface FigureRoom {
  readonly width: number
  readonly height: number
  readonly columns: number
  readonly gap: number
}

/** For each chart, how far its axes and labels reach beyond its panels. */
type Margins = Readonly<Record<'left' | 'right' | 'top' | 'bottom', readonly number[]>>

function marginsOf(charts: readonly Panels[]): Margins {
  const spans = charts.map(spanOf)
  return {
    left: spans.map(({ x }) => x),
    right: spans.map(({ x, width }, i) => charts[i]!.width - x - width),
    top: spans.map(({ y }) => y),
    bottom: spans.map(({ y, height }, i) => charts[i]!.height - y - height),
  }
}

/** Each column takes the widest margins of its charts, and each row the highest, in any of some drawings. */
function sharedMargins(drawings: readonly Margins[], columns: number): Margins {
  const shared = (side: keyof Margins, lineOf: (chart: number) => number): number[] =>
    drawings[0]![side].map((_, i) =>
      Math.ceil(largest(drawings.flatMap((one) => one[side].filter((_, k) => lineOf(k) === lineOf(i)))) - 1e-6),
    )
  const column = (chart: number): number => chart % columns
  const row = (chart: number): number => Math.floor(chart / columns)
  return {
    left: shared('left', column),
    right: shared('right', column),
    top: shared('top', row),
    bottom: shared('bottom', row),
  }
}

/**
 * Draws the charts of a figure again with shared margins and equal widths. Another size can change their labels, so this
 * repeats while a margin grows. Charts that have no room for it stay as they were fitted.
 */
export async function alignedPanels(fitted: readonly Panels[], room: FigureRoom): Promise<PlacedPanels[]> {
  const { columns, gap } = room
  const seen = [marginsOf(fitted)]
  let charts = fitted
  for (let attempt = 0; attempt < 5 && !fitted.some(({ isScaledDown }) => isScaledDown); attempt++) {
    const margins = sharedMargins(seen, columns)
    const before = (column: number): number =>
      margins.left.slice(0, column).reduce((sum, left, i) => sum + left + margins.right[i]! + gap, 0)
    const width = Math.floor((room.width + gap - before(columns)) / columns)
    const figures = charts.map((chart, i) =>
      resized(chart, width, Math.floor(room.height - margins.top[i]! - margins.bottom[i]!), margins.left[i]!),
    )
    if (figures.some(({ grid }) => grid.width < least.width || grid.height < least.height)) break
    const drawn: Panels[] = []
    for (const figure of figures) drawn.push(await drawPanels(figure))
    charts = drawn
    seen.push(marginsOf(charts))
    const spans = charts.map(spanOf)
    const hasSettled = JSON.stringify(sharedMargins(seen, columns)) === JSON.stringify(margins)
    if (!hasSettled || spans.some((span) => Math.abs(span.width - width) > 1)) continue
    return charts.map((chart, i) => ({
      ...chart,
      left: before(i % columns) + (i % columns) * width + margins.left[i]! - spans[i]!.x,
      top: margins.top[i]! - spans[i]!.y,
    }))
  }
  // The x axes of a row line up at least if their drawings end at the same height.
  const step = (room.width + gap) / columns
  return fitted.map((chart, i) => ({ ...chart, left: (i % columns) * step, top: room.height - chart.height }))
}

/**
 * A chart whose panels together span a width and a height.
 * @param left The margin of its column. The title of y moves out to it, unless that is far.
 */
function resized(panels: Panels, width: number, height: number, left: number): Figure {
  const { chart, data, grid } = panels
  const span = spanOf(panels)
  const titleShift = Math.floor((grid.titleShift ?? 0) + left - span.x)
  const size = {
    width: grid.width + (width - span.width) / grid.columns,
    height: grid.height + (height - span.height) / Math.ceil(data.panels.length / grid.columns),
    titleShift: grid.columns === 1 && titleShift < 2 * grid.look.labelSize ? titleShift : 0,
  }
  return { chart, data, grid: { ...grid, ...size } }
}
