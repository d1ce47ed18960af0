import { groupBy } from '../group-by.ts'
import type { ChartData, ColorScale } from './chart-data.ts'
import type { ChartSpec } from './chart-spec.ts'
import { hasDirectLabels } from './direct-labels.ts'
import { doubtLook, doubtMarksIn } from './doubt-marks.ts'
import { fontFamily, textWidth } from './font.ts'
import { heatColor, shortNumber } from './heat-layers.ts'
import { bareLines, drawsTheoryAsLine, hasLine, hasMarker, isFilled } from './layers.ts'
import type { Drawn } from './spec.ts'
import type { Look } from './paper-look.ts'
import {
  fillColor,
  ink,
  measuredLook,
  seriesStyle,
  seriesWidth,
  theoryColor,
  theoryDash,
  theoryWidth,
} from './theme.ts'
import { shorten } from './text.ts'

/** A legend as a Vega specification of its own, drawn above the panels so that it never covers data. */
export interface Legend {
  readonly spec: Readonly<Record<string, unknown>>
  /** In points. */
  readonly height: number
}

interface Entry {
  readonly label: string
  readonly color: string
  readonly dash: readonly number[]
  readonly shape?: string
  /** The mark of a measurement. */
  readonly mark?: Readonly<Record<string, unknown>>
  readonly hollow: boolean
  readonly swatch: boolean
  /** Of a series that is also drawn as bars: the colour of a swatch after its line. */
  readonly barColor?: string
  readonly line: boolean
  readonly x: number
  readonly row: number
}

const keyWidth = 16
const keyGap = 3
const entryGap = 9
/** Below this width every long label has a row of its own; above it two share one. In points. */
const columnWidth = 300

/**
 * The one legend of some charts; nothing when there is only one series, and no closed form, measurement or mark of doubt.
 * @param width Width on paper, in points; the entries are wrapped to it and centred.
 */
export function legend(charts: readonly Drawn[], width: number, look: Look): Legend | undefined {
  const { colors } = charts[0]!.data
  if (colors !== undefined) return colorStrip(colors, width, look)
  const labelled = charts.filter(({ chart }) => chart.labels !== 'none')
  const named = labelled.filter(({ chart, data }) => data.series.length > 1 && !hasDirectLabels(chart, data))
  const titles = [...new Set(named.map(({ data }) => data.seriesTitle).filter(Boolean))]
  // The entries that belong to the title come right after it.
  const inOrder = labelled.toSorted((a, b) => Number(a.data.seriesTitle === '') - Number(b.data.seriesTitle === ''))
  const found = inOrder.flatMap(({ chart, data }) => {
    // Levels of different factors need the names of these.
    const prefix = titles.length > 1 && data.seriesTitle !== '' ? `${data.seriesTitle} = ` : ''
    return entries(chart, data, prefix, width, look).filter(({ label }) => named.length === 0 || label !== 'simulation')
  })
  const unique = Array.from(groupBy(found, ({ label }) => label).values(), merged)
  const all = unique.toSorted((a, b) => Number(isAside(a)) - Number(isAside(b)))
  if (all.length < (labelled.some(({ chart, data }) => hasDirectLabels(chart, data)) ? 1 : 2)) return undefined
  const { labelSize } = look
  const rowHeight = labelSize + 3
  const [title = ''] = titles.length === 1 ? titles : []
  const rows = wrap(title === '' || title.includes(':') ? title : `${title}:`, all, width, look)
  const height = rows.length * rowHeight
  const placed = rows.flatMap((row, index) => centred(row, index, width))
  const y = (row: number): number => row * rowHeight + rowHeight / 2
  const marks = placed.flatMap((entry) => [
    ...keyMarks(entry, y(entry.row), 0.27 * labelSize * labelSize),
    textMark(entry.label, entry.x + keysWidth(entry), y(entry.row), look),
  ])
  return { spec: { width, height, padding: 0, autosize: 'none', background: null, marks }, height }
}

/** Whether one legend serves these charts: two of them show the same series, or none has a series. */
export function shareLegend(charts: readonly Drawn[]): boolean {
  const keys = charts.flatMap(({ data }) => data.series.filter(Boolean).map((label) => `${data.seriesTitle} ${label}`))
  return keys.length === 0 || new Set(keys).size < keys.length
}

type Unplaced = Omit<Entry, 'x' | 'row'>

/** One entry for a series that several charts show. Of its lines, one with a marker shows the most. */
function merged(same: readonly Unplaced[]): Unplaced {
  const line = same.find(({ shape }) => shape !== undefined) ?? same.find(({ swatch }) => !swatch)
  const bar = same.find(({ swatch }) => swatch)
  return line && bar ? { ...line, barColor: bar.color } : (line ?? bar!)
}

/** The width of what stands before the label of an entry, in points. */
const keysWidth = ({ barColor }: Unplaced): number => (barColor === undefined ? 1 : 2) * keyWidth + keyGap

/** Whether an entry stands for no series, and so comes after these. */
const isAside = ({ mark, label }: Unplaced): boolean => mark !== undefined || label === 'theory'

/** Width of the longest label, in points. */
function longestLabel(width: number): number {
  return (width < columnWidth ? width : (width - entryGap) / 2) - keyWidth - keyGap
}

function entries(chart: ChartSpec, data: ChartData, prefix: string, width: number, look: Look): Unplaced[] {
  const swatch = isFilled(chart, data)
  const line = hasLine(chart) && !swatch
  const series = data.series.map((label, index): Unplaced => {
    const { color, shape, dash, hollow } = seriesStyle(data, index, look.theme)
    // A single series is named only to tell it from closed forms and measurements.
    const text = label === '' ? 'simulation' : shorten(prefix + label, longestLabel(width), look.labelSize, look.font)
    const mine = data.panels.flatMap(({ points }) => points.filter((point) => point.series === label))
    const isBare = bareLines.includes(chart.kind) || (mine.length > 0 && !mine.some((point) => hasMarker(chart, point)))
    const marker = swatch || isBare ? {} : { shape }
    const fill = swatch ? fillColor(data.styles?.[index]?.[0] ?? index, look.theme) : color
    return { label: text, color: fill, dash: line ? dash : [], ...marker, hollow, swatch, line }
  })
  const hasTheory = data.panels.some((panel) => panel.theory.length > 0)
  const shown = hasDirectLabels(chart, data) ? [] : series
  const measured = (data.measured?.labels ?? []).map((label, index): Unplaced => {
    const text = shorten(label, longestLabel(width), look.labelSize, look.font)
    const mark = measuredLook(index, look.labelSize)
    const joined = data.panels.map(({ measured = [] }) => measured.filter((one) => one.label === label && !one.alone))
    const isLine = joined.some((marks) => marks.length > new Set(marks.map(({ segment }) => segment)).size)
    return { label: text, color: ink, dash: [], mark, hollow: false, swatch: false, line: isLine }
  })
  const doubts = doubtMarksIn(data).map((label): Unplaced => {
    const mark = doubtLook(label, look.labelSize)
    return { label, color: ink, dash: [], mark, hollow: false, swatch: false, line: false }
  })
  if (!hasTheory) return [...shown, ...measured, ...doubts]
  const dash = drawsTheoryAsLine(chart, data) ? theoryDash : []
  return [
    ...shown,
    { label: 'theory', color: theoryColor, dash, hollow: false, swatch: false, line: true },
    ...measured,
    ...doubts,
  ]
}

/** A row of the legend: entries with their left ends, from 0. */
interface Row {
  readonly entries: (Unplaced & { x: number })[]
  width: number
}

function wrap(title: string, all: readonly Unplaced[], width: number, { labelSize, font }: Look): Row[] {
  const rows: Row[] = [{ entries: [], width: 0 }]
  if (title !== '') {
    const label = shorten(title, longestLabel(width), labelSize, font)
    const name = { label, color: ink, dash: [], hollow: false, swatch: false, line: false, x: -keyWidth - keyGap }
    rows[0] = { entries: [name], width: textWidth(label, labelSize, font) }
  }
  for (const entry of all) {
    const wide = keysWidth(entry) + textWidth(entry.label, labelSize, font)
    let row = rows.at(-1)
    if (row === undefined || (row.width > 0 && row.width + entryGap + wide > width)) {
      row = { entries: [], width: 0 }
      rows.push(row)
    }
    const x = row.width === 0 ? 0 : row.width + entryGap
    row.entries.push({ ...entry, x })
    row.width = x + wide
  }
  return rows
}

function centred(row: Row, index: number, width: number): Entry[] {
  const left = Math.max(0, (width - row.width) / 2)
  return row.entries.map((entry) => ({ ...entry, x: entry.x + left, row: index }))
}

/** A mark whose properties do not change. */
function fixed(type: string, values: Readonly<Record<string, unknown>>): object {
  return { type, encode: { enter: Object.fromEntries(Object.entries(values).map(([key, value]) => [key, { value }])) } }
}

function keyMarks(entry: Entry, y: number, size: number): object[] {
  const middle = entry.x + keyWidth / 2
  const marks: object[] = []
  if (entry.line) {
    const strokeWidth = isAside(entry) && entry.shape === undefined ? theoryWidth : seriesWidth
    const line = { x: entry.x, x2: entry.x + keyWidth, y, stroke: entry.color, strokeWidth, strokeDash: entry.dash }
    marks.push(fixed('rule', line))
  }
  if (entry.shape !== undefined) {
    const paint = entry.hollow
      ? { fill: 'white', stroke: entry.color, strokeWidth: 0.9 }
      : { fill: entry.color, stroke: 'white', strokeWidth: 0.3 }
    marks.push(fixed('symbol', { x: middle, y, size, shape: entry.shape, ...paint }))
  }
  if (entry.mark !== undefined) marks.push(fixed('symbol', { x: middle, y, fill: entry.color, ...entry.mark }))
  const box = { x: middle - 6 + (entry.swatch ? 0 : keyWidth), width: 12, y: y - 3.5, height: 7 }
  const fill = entry.swatch ? entry.color : entry.barColor
  if (fill !== undefined) marks.push(fixed('rect', { ...box, fill, stroke: ink, strokeWidth: 0.4 }))
  return marks
}

function textMark(text: string, x: number, y: number, { labelSize: fontSize, font }: Look): object {
  return fixed('text', { x, y, text, font: fontFamily(font), fontSize, fill: ink, baseline: 'middle', align: 'left' })
}

/** The colours of a heat map from its lowest to its highest value, with what they stand for. */
function colorStrip(scale: ColorScale, width: number, look: Look): Legend | undefined {
  if (!(scale.low <= scale.high)) return undefined
  const size = look.labelSize
  const height = size + 4
  const steps = 48
  const [low, high] = [shortNumber(scale.low), shortNumber(scale.high)]
  const title = shorten(scale.title, width - 150, size, look.font)
  const stripWidth = Math.min(120, width / 3)
  const total = [title, low, high].reduce((sum, text) => sum + textWidth(text, size, look.font) + 5, stripWidth)
  const y = height / 2
  let x = Math.max(0, (width - total) / 2)
  const marks: object[] = [textMark(title, x, y, look)]
  x += textWidth(title, size, look.font) + 8
  marks.push(textMark(low, x, y, look))
  x += textWidth(low, size, look.font) + 3
  for (let step = 0; step < steps; step++) {
    const share = (step + 0.5) / steps
    const value = scale.isLog
      ? scale.low * Math.exp(share * Math.log(scale.high / scale.low))
      : scale.low + share * (scale.high - scale.low)
    // A little overlap hides the seams that some viewers show.
    const box = { x: x + (step * stripWidth) / steps, width: stripWidth / steps + (step === steps - 1 ? 0 : 0.3) }
    marks.push(fixed('rect', { ...box, y: y - 3.5, height: 7, fill: heatColor(scale, look.theme, value) }))
  }
  marks.push(textMark(high, x + stripWidth + 3, y, look))
  return { spec: { width, height, padding: 0, autosize: 'none', background: null, marks }, height }
}
