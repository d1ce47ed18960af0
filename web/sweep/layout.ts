import { largest } from '../../analysis/extremes.ts'
import { widthOf } from './axes.ts'
import { type Box, type Course, directLabels, endLabels } from './direct-labels.ts'
import { type Figure, isJoined, type Line, type Sheet } from './figure.ts'
import { type Frame, frameOf, spotsOf } from './frame.ts'

/** One panel at its size. */
export interface LaidOut {
  readonly figure: Figure
  readonly sheet: Sheet
  readonly frame: Frame
  /** Where the label of each line stands; undefined where a legend names them. */
  readonly labels: readonly (Box | undefined)[] | undefined
}

/** Pixels between two panels. */
export const gutter = 20
/** The width from which two panels stand side by side. */
const wide = 520
/** More curves than this leave no room for labels between them. */
const mostLabelled = 8
/** Share of the width that labels behind the curves may take. */
const widestMargin = 0.3

const labelWidth = ({ label, role }: Line): number => widthOf(label) * (role === 'current' ? 1.1 : 1.04)

/** Labels beside the curves, else behind their ends, else none. Published curves under new ones get theirs where there is room. */
function labelled(figure: Figure, sheet: Sheet, width: number): LaidOut {
  const { lines } = sheet
  const frame = frameOf(figure, sheet, width)
  const own = lines.filter(({ role }) => role !== 'earlier')
  const named = own.filter(({ label, dots }) => label !== '' && dots.length > 0)
  const plain = { figure, sheet, frame, labels: named.length === 0 ? [] : undefined }
  if (!isJoined(figure) || named.length > mostLabelled) return plain
  const coursesOf = (some: readonly Line[], at: Frame): Course[] =>
    some.map((line) => ({ spots: spotsOf(figure, at, line.dots), width: labelWidth(line) }))
  const area = { left: frame.left + 2, right: frame.right, top: 0, bottom: frame.bottom - 2 }
  for (const some of own.length < lines.length ? [lines, own] : [own]) {
    const labels = directLabels(coursesOf(some, frame), area)
    if (named.every((line) => labels[lines.indexOf(line)] !== undefined)) return { ...plain, labels }
  }
  const margin = largest(named.map(labelWidth))
  if (margin > widestMargin * width) return plain
  const narrower = frameOf(figure, sheet, width, margin)
  const labels = endLabels(coursesOf(own, narrower), narrower.right + 4)
  const isWhole = labels !== undefined && named.every((line) => labels[lines.indexOf(line)] !== undefined)
  return isWhole ? { figure, sheet, frame: narrower, labels } : plain
}

/** The panels of a figure in a width in pixels: all with labels at their curves, or all without. */
export function laidOut(figure: Figure, width: number): LaidOut[] {
  const each = figure.sheets.length > 1 && width >= wide ? Math.floor((width - gutter) / 2) : width
  const panels = figure.sheets.map((sheet) => labelled(figure, sheet, each))
  if (panels.every(({ labels }) => labels)) return panels
  return figure.sheets.map((sheet) => ({ figure, sheet, frame: frameOf(figure, sheet, each), labels: undefined }))
}
