/**
 * Sequence diagrams: a lifeline for each host, time downwards and to scale, and an arrow for each message.
 *
 * `layout.ts` turns a `Sequence` into plain geometry (`types.ts`), and this file draws that as SVG. `time-axis.ts` cuts
 * out a wait that would dwarf the messages, and marks the break with its length. `labels.ts` gives a broadcast one
 * label, and leaves out a label that would overlap another. Line widths and shapes carry all meaning, so colour is
 * optional. `../files/save-sequence.ts` writes the files.
 * @module
 */
import { fontFamily } from '../font.ts'
import { firstWithRoom, type LookKeys, pageSize } from '../paper-look.ts'
import { ink, seriesStyle } from '../theme.ts'
import { cornersOf, crossRadius } from './labels.ts'
import { barShapes, layoutSequence } from './layout.ts'
import type { Label, LegendEntry, PlacedArrow, PlacedBar, Point, Sequence, SequenceLayout } from './types.ts'
import { escaped as escapedForSvg, round } from '../svg.ts'

export { layoutSequence } from './layout.ts'
export { yOfTime } from './time-axis.ts'
export type * from './types.ts'

/** The look of a diagram, with the keys of a chart. */
export interface SequenceOptions extends LookKeys {
  /** Written into the file, not drawn. */
  readonly title?: string | undefined
  /** Written into the file, not drawn. */
  readonly description?: string | undefined
}

/** The colours of a diagram, and its font size. */
interface Pen {
  readonly critical: string
  readonly message: string
  readonly trouble: string
  readonly em: number
}

const grey = '#777777'

/**
 * A sequence diagram as SVG text of exactly its paper width, one unit being one point. Each arrow is a group with its id
 * in `data-message`.
 * @throws AnalysisError when the size leaves no room for the messages.
 */
export function sequenceSvg(sequence: Sequence, options: SequenceOptions = {}): string {
  const [look, layout] = firstWithRoom(options, (one) => layoutSequence(sequence, one))
  const hasPath = layout.arrows.some(({ isCritical }) => isCritical)
  const pen: Pen = {
    critical: seriesStyle({}, 0, look.theme).color,
    message: hasPath ? grey : ink,
    trouble: look.theme === 'print' ? ink : seriesStyle({}, 1, look.theme).color,
    em: look.labelSize,
  }
  const width = layout.width
  const height = round(layout.height)
  const parts = [
    `<svg xmlns="http://www.w3.org/2000/svg" ${pageSize(look, height)} font-family="${fontFamily(look.font)}">`,
    `<title>${escaped(options.title ?? 'Sequence diagram')}</title>`,
    `<desc>${escaped(options.description ?? '')}</desc>`,
    `<rect width="${width}" height="${height}" fill="white"/>`,
    ...frame(layout),
    ...layout.bars.map((one) => bar(one, pen)),
    ...layout.arrows.map((one) => `<g data-message="${one.id}">${arrow(one, pen)}</g>`),
    ...layout.breaks.map(({ label }) => text(label, '#555555')),
    ...layout.labels.map((label) =>
      backed(label, label.kind === 'fate' ? pen.trouble : label.isCritical || !hasPath ? ink : '#555555'),
    ),
    ...layout.legend.map((entry) => sample(entry, pen) + text(entry.label)),
    '</svg>',
  ]
  return `${parts.join('\n')}\n`
}

/** The time axis with its breaks, and the lifelines. */
function frame({ plot, stretches, breaks, ticks, axisTitle, lifelines }: SequenceLayout): string[] {
  const { left, right } = plot
  return [
    ...lifelines.map(({ x, top, label }) => line(vertical(x, top, plot.bottom), '#BBBBBB', 0.6) + text(label)),
    ...breaks.map(({ top, bottom }) => {
      const slashes = [-1.2, 1.2].map((shift) => {
        const y = (top + bottom) / 2 + shift
        return line([point(left - 3, y + 1.5), point(left + 3, y - 1.5)], ink, 0.6)
      })
      return polygon([...vertical(left, top, bottom), ...vertical(right, bottom, top)], '#F0F0F0') + slashes.join('')
    }),
    ...stretches.map(({ top, bottom }) => line(vertical(left, top, bottom), ink, 0.6)),
    ...ticks.map(({ y, label }) => line([point(left - 3, y), point(left + 0.3, y)], ink, 0.6) + text(label)),
    text(axisTitle),
  ]
}

function bar({ kind, x, y, width, height }: PlacedBar, { trouble }: Pen): string {
  if (kind === 'time-out') {
    const ends = [y, y + height].map((end) => line([point(x, end), point(x + width, end)], trouble, 0.8))
    return line(vertical(x + width / 2, y, y + height), trouble, 0.8, ' stroke-dasharray="1.6,1.2"') + ends.join('')
  }
  const box = `x="${round(x)}" y="${round(y)}" width="${round(width)}" height="${round(Math.max(0.1, height))}"`
  return `<rect ${box} fill="${kind === 'work' ? '#999999' : 'white'}" stroke="#444444" stroke-width="0.4"/>`
}

function arrow({ points, end, isCritical }: Omit<PlacedArrow, 'id'>, pen: Pen): string {
  const [color, width] = isCritical ? [pen.critical, 1.2] : [pen.message, 0.5]
  const [before, tip] = points.slice(-2) as [Point, Point]
  if (end !== 'head') return line(points, color, width) + (end === 'cross' ? cross(tip, pen) : '')
  const distance = Math.hypot(tip.x - before.x, tip.y - before.y)
  const length = Math.min(distance, (isCritical ? 0.62 : 0.46) * pen.em)
  const dx = (tip.x - before.x) * (length / distance)
  const dy = (tip.y - before.y) * (length / distance)
  const back = (share: number, side: number): Point =>
    point(tip.x - share * dx + side * dy, tip.y - share * dy - side * dx)
  // The line stops inside the head, which keeps its tip sharp.
  return (
    line([...points.slice(0, -1), back(0.8, 0)], color, width) + polygon([tip, back(1, 0.36), back(1, -0.36)], color)
  )
}

function cross({ x, y }: Point, { trouble, em }: Pen): string {
  const radius = crossRadius * em
  return [radius, -radius]
    .map((dy) => line([point(x - radius, y - dy), point(x + radius, y + dy)], trouble, 1.1))
    .join('')
}

/** What an entry of the legend stands for. */
function sample({ kind, x, y, width }: LegendEntry, pen: Pen): string {
  if (kind === 'dropped') return cross({ x, y }, pen)
  if (kind === 'critical' || kind === 'message') {
    const points = [point(x - width / 2, y), point(x + width / 2, y)]
    return arrow({ points, end: 'head', isCritical: kind === 'critical' }, pen)
  }
  const across = barShapes[kind][1] * pen.em
  return bar({ kind, x: x - across / 2, y: y - 0.45 * pen.em, width: across, height: 0.9 * pen.em }, pen)
}

/** A text with its length, so that a viewer with another font keeps the layout. */
function text({ text: content, x, y, width, size, angle }: Label, color = ink): string {
  const place = `translate(${round(x)},${round(y)})${angle === 0 ? '' : ` rotate(${round(angle)})`}`
  return (
    `<text transform="${place}" x="${round(-width / 2)}" y="${round(0.27 * size)}" font-size="${size}px" fill="${color}" ` +
    `textLength="${round(width)}" lengthAdjust="spacingAndGlyphs">${escaped(content)}</text>`
  )
}

/** A text that hides the lines behind it. */
const backed = (label: Label, color: string): string =>
  polygon(cornersOf({ ...label, size: 0.95 * label.size }, 0.5), 'white') + text(label, color)

const point = (x: number, y: number): Point => ({ x, y })
const vertical = (x: number, top: number, bottom: number): Point[] => [point(x, top), point(x, bottom)]
const path = (points: readonly Point[]): string => `M${points.map(({ x, y }) => `${round(x)},${round(y)}`).join('L')}`
const polygon = (points: readonly Point[], color: string): string => `<path d="${path(points)}Z" fill="${color}"/>`
const line = (points: readonly Point[], color: string, width: number, more = ''): string =>
  `<path d="${path(points)}" fill="none" stroke="${color}" stroke-width="${width}"${more}/>`

const escaped = (content: string): string => escapedForSvg(content.replaceAll(/\p{C}/gu, ' ')).replaceAll('"', '&quot;')
