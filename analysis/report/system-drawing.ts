import { textWidth } from '../chart/font.ts'
import type { DrawnPart } from '../record.ts'
import { type Arrow, type Direction, layOut } from './graph-layout.ts'
import { html } from './html.ts'

/** Sizes in pixels. */
const fontSize = 14
const height = 46
const padding = 12

/** What a part is: `4 × station`. */
export const kindOf = ({ kind, copies }: DrawnPart): string => (copies > 1 ? `${copies} × ${kind}` : kind)

/** Wide enough for the letters of any system, which are wider than those of a paper. */
export const widthOf = (part: DrawnPart): number =>
  Math.ceil(1.25 * Math.max(textWidth(part.name, fontSize), textWidth(kindOf(part), fontSize - 2))) + 2 * padding

/** An arrow for whom each part calls, and for whom it watches or changes. */
export function arrowsOf(parts: readonly DrawnPart[]): Arrow[] {
  return parts.flatMap(({ name: from, calls, watches }) => [
    ...calls.map((to) => ({ from, to, kind: 'calls' })),
    ...watches.map((to) => ({ from, to, kind: 'watches' })),
  ])
}

interface DrawingOptions {
  /** Tells several on a page apart. */
  readonly name?: string
  /** Names alone, close together, so that they can be read where there is little room. */
  readonly isSmall?: boolean
  readonly goes?: Direction
}

/**
 * The parts of a system as boxes with arrows to those that they call, and dashed ones to those that they watch or change, as SVG. Lines
 * and letters have the colour of the text around them.
 */
export function systemDrawing(
  parts: readonly DrawnPart[],
  { name = 'system', isSmall = false, goes = 'right' }: DrawingOptions = {},
): string {
  const arrows = arrowsOf(parts)
  const boxes = parts.map((part) =>
    isSmall
      ? { name: part.name, width: widthOf({ ...part, kind: '', copies: 1 }) - padding / 2, height: 28 }
      : { name: part.name, width: widthOf(part), height },
  )
  const drawn = layOut(boxes, arrows, goes, isSmall ? 18 : undefined)
  const lines = drawn.arrows.map((corners, i) => {
    const dashes = arrows[i]!.kind === 'watches' ? '4 3' : 'none'
    return html`<polyline
      points="${corners.join(' ')}"
      stroke-dasharray="${dashes}"
      marker-end="url(#${name}-arrow)"
    />`
  })
  const frames = boxes.map(({ name, width, height }) => {
    const [x, y] = drawn.boxes.get(name)!
    return html`<rect x="${x - width / 2}" y="${y - height / 2}" width="${width}" height="${height}" rx="6" />`
  })
  const words = parts.map((part) => {
    const [x, y] = drawn.boxes.get(part.name)!
    if (isSmall) return html`<text x="${x}" y="${y + 5}" font-weight="600">${part.name}</text>`
    return html`<text x="${x}" y="${y - 3}" font-weight="600">${part.name}</text>
      <text x="${x}" y="${y + 15}" font-size="${fontSize - 2}">${kindOf(part)}</text>`
  })
  return html`<svg
    xmlns="http://www.w3.org/2000/svg"
    viewBox="0 0 ${drawn.width} ${drawn.height}"
    width="${drawn.width}"
    role="img"
    aria-label="The parts of the system and the calls between them"
    font-family="system-ui, sans-serif"
    font-size="${fontSize}"
    text-anchor="middle"
    fill="currentColor"
  >
    <marker id="${name}-arrow" viewBox="0 0 8 8" refX="8" refY="4" markerWidth="7" markerHeight="7" orient="auto">
      <path d="M0 0L8 4L0 8z" />
    </marker>
    <g fill="none" stroke="currentColor">${lines} ${frames}</g>
    ${words}
  </svg>`.text
}
