/** The panels of a map below their legend, as SVG in points. */
import { AnalysisError } from '../../errors.ts'
import { largest } from '../../../models/framework/values/extremes.ts'
import type { SummaryRow } from '../../summary.ts'
import type { ChartSpec } from '../chart-spec.ts'
import { textWidth, withAccents } from '../font.ts'
import type { Look } from '../paper-look.ts'
import { compact, edge, escaped, round, withLength } from '../svg.ts'
import { heatColors, ink, mixed } from '../theme.ts'
import { titleLines } from '../wrap.ts'
import { along, type Box, type Curve, curvesOf, distance, meetingOn, placeSites } from './geometry.ts'
import type { Point } from './graph.ts'
import type { Arrangement } from './layout.ts'
import type { MappedNetwork } from './networks.ts'
import { freeLabels, type Label, layerLabels } from './site-labels.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/** One direction of a link. */
export interface LinkDirection {
  readonly from: number
  readonly to: number
  /** Whether it has a bandwidth. */
  readonly isLimited: boolean
  readonly row: SummaryRow | undefined
}

/** The network of one design point. */
export interface MapPanel {
  readonly title: string
  readonly network: MappedNetwork
  /** The directions of each link. */
  readonly ways: readonly (readonly LinkDirection[])[]
  readonly arrangement: Arrangement
}

/** The look of a map, and the utilisation at which its scale ends. */
interface MapLook extends Look {
  readonly top: number
  /** Whether no link has a bandwidth, so that no dashes need set such links apart. */
  readonly isPlain: boolean
}

const panelGap = 8

/**
 * @returns also the names that are drawn, and whether sites were moved apart
 * @throws AnalysisError when its size leaves no room for the panels
 */
export function drawPanels(
  chart: ChartSpec,
  panels: readonly MapPanel[],
  paper: Look,
): { body: string; height: number; names: string[]; areMoved: boolean } {
  const ways = panels.flatMap((panel) => panel.ways.flat())
  const look = {
    ...paper,
    top: scaleTop(largest(ways.map(utilisationOf))),
    isPlain: ways.every((way) => !way.isLimited),
  }
  const { labelSize, font } = look
  const inner = look.width - 2 * edge
  const fitting = Math.max(1, Math.floor(inner / (20 * labelSize)))
  const columns = Math.min(
    panels.length,
    chart.columns ?? Math.ceil(panels.length / Math.ceil(panels.length / fitting)),
  )
  const rows = Math.ceil(panels.length / columns)
  const width = (inner - (columns - 1) * panelGap) / columns
  const key = legend(chart, panels, look)
  const titles = panels.map(({ title }) => (title === '' ? [] : titleLines(title, width, labelSize, font)))
  const above = largest(titles.map(({ length }) => length)) * (labelSize + 1) + (titles.flat().length > 0 ? 4 : 0)
  const height =
    look.height === undefined
      ? largest(panels.map((panel) => ownHeight(panel, width, look)))
      : (look.height - key.height - 2 * edge - (rows - 1) * panelGap) / rows - above
  if (Math.min(width, height) < 4 * labelSize) throw tooSmall(chart)
  const drawn = panels.map((panel, i) => {
    const left = edge + (i % columns) * (width + panelGap)
    const top = edge + key.height + above + Math.floor(i / columns) * (above + height + panelGap)
    const heading = titles[i]!.map((line, k) =>
      ownText(line, [left + width / 2, top - above + (k + 1) * (labelSize + 1)], look, 'middle'),
    )
    const { body, ...rest } = drawPanel(panel, { left, top, width, height }, look)
    return { ...rest, body: [...heading, ...body].join('\n') }
  })
  return {
    body: [key.body, ...drawn.map(({ body }) => body)].join('\n'),
    height: look.height ?? round(2 * edge + key.height + rows * (above + height + panelGap) - panelGap),
    names: drawn.flatMap(({ names }) => names),
    areMoved: drawn.some(({ areMoved }) => areMoved),
  }
}

const tooSmall = ({ id }: ChartSpec): AnalysisError =>
  new AnalysisError(
    `Chart "${id}" has no room for its legend and panels. Give it more width or height, or a smaller fontSize.`,
  )

const utilisationOf = ({ row }: LinkDirection): number => row?.estimate ?? -1

/** The first of 1, 2 and 5 times a power of ten that a utilisation does not exceed by more than rounding. */
function scaleTop(most: number): number {
  if (!(most > 0)) return 1
  const power = most.toExponential().split('e')[1]!
  return [1, 2, 5, 10].map((digit) => Number(`${digit}e${power}`)).find((top) => most <= 1.001 * top)!
}

/** A name is no formula. A dollar sign is as wide as a digit. */
const nameWidth = (name: string, { labelSize, font }: Look): number =>
  textWidth(name.replaceAll('$', '0'), labelSize, font)

/** Without the characters that XML forbids, or that would turn the text around. */
const printable = (name: string): string => name.replaceAll(/\p{C}/gu, '\uFFFD')

/** The room for names around the sites. */
function marginsOf(
  { network, arrangement }: MapPanel,
  width: number,
  look: Look,
): [side: number, top: number, bottom: number] {
  const line = look.labelSize + 4
  const widths = network.names.map((name) => nameWidth(printable(name), look))
  if (arrangement.by !== 'layers') return [Math.min(0.13 * width, largest(widths) + 6), line, line]
  const lowest = widths.filter((_, site) => arrangement.points[site]![1] === 1)
  const each = width / lowest.length
  const widest = largest(lowest)
  const areUpright = widest + 0.4 * look.labelSize > each && each >= look.labelSize && widest < 8 * look.labelSize
  return [Math.max(3, Math.min(0.1 * width, each / 2)), line, areUpright ? widest + 6 : line]
}

function ownHeight(panel: MapPanel, width: number, look: Look): number {
  const [side, top, bottom] = marginsOf(panel, width, look)
  const { aspect, by } = panel.arrangement
  const most = (by === 'layers' ? 17 : Math.min(32, 11 + panel.network.names.length / 2)) * look.labelSize
  return top + Math.max(2 * look.labelSize, Math.min(most, (width - 2 * side) / aspect)) + bottom
}

/** A small network is drawn narrower if all its sites can then be named. */
function drawPanel(panel: MapPanel, box: Box, look: MapLook): ReturnType<typeof drawWithin> {
  const { length } = panel.network.names
  const whole = drawWithin(panel, box, look, 0)
  if (whole.names.length === length || length > 30 || panel.arrangement.by === 'layers') return whole
  const narrower = [0.03, 0.06, 0.09].map((share) => drawWithin(panel, box, look, share * box.width))
  return narrower.find(({ names }) => names.length === length) ?? whole
}

/** @param margin added to the room for names at each side */
function drawWithin(
  panel: MapPanel,
  box: Box,
  look: MapLook,
  margin: number,
): { body: string[]; names: string[]; areMoved: boolean } {
  const { network, ways, arrangement } = panel
  const [usual, top, below] = marginsOf(panel, box.width, look)
  const side = usual + margin
  const bottom = below < box.height / 2 ? below : top
  const inside = {
    left: box.left + side,
    top: box.top + top,
    width: box.width - 2 * side,
    height: box.height - top - bottom,
  }
  const placed = placeSites(arrangement, inside)
  const curves = curvesOf(
    ways.map(([way]) => [way!.from, way!.to]),
    placed,
    box,
  )
  const names = network.names.map(printable)
  const room = {
    ...placed,
    panel: box,
    curves,
    widths: names.map((name) => nameWidth(name, look)),
    fontSize: look.labelSize,
  }
  // Sites with hosts are named first, and among equals those with the most links.
  const ranks = network.hosts.map((hosts): number => ({ all: 2e4, some: 1e4, none: 0 })[hosts])
  for (const { from } of ways.flat()) ranks[from]!++
  const order = [...ranks.keys()].sort((a, b) => ranks[b]! - ranks[a]!)
  const labels = arrangement.by === 'layers' ? layerLabels(room) : freeLabels(room, order)
  // The busiest links lie on top.
  const links = ways
    .map((both, i) => ({
      most: largest(both.map(utilisationOf)),
      svg: link(both, curves[i]!, curves, placed.radius, look),
    }))
    .sort((a, b) => a.most - b.most)
  return {
    body: [
      ...links.map(({ svg }) => svg),
      ...placed.points.map((point, site) => marker(network.hosts[site]!, point, placed.radius)),
      ...labels.map((label) => siteName(names[label.site]!, label, look)),
    ],
    names: labels.map(({ site }) => names[site]!.replaceAll('$', '')),
    areMoved: placed.areMoved,
  }
}

const at = ([x, y]: Point): string => `${round(x)},${round(y)}`
const path = (points: readonly Point[], attributes: string): string =>
  `<path d="M${points.map(at).join('L')}" ${attributes}/>`

/** Colour and width both grow with the share of the scale, so that its order survives in grey. */
const colorOf = (share: number, { theme }: Look): string => mixed(heatColors(theme), 0.25 + 0.75 * share)
const widthOf = (share: number): number => 0.7 + 1.7 * Math.min(1, share)

const grey = '#777777'

/** Why a link has no utilisation. */
type State = 'unlimited' | 'no estimate'

const lineOf = (state: State, { isPlain }: MapLook): string =>
  `fill="none" stroke="${grey}" stroke-width="0.4"${state === 'unlimited' && !isPlain ? ' stroke-dasharray="2,1"' : ''}`
const stateOf = ({ row, isLimited }: LinkDirection): State | undefined =>
  row !== undefined ? undefined : isLimited ? 'no estimate' : 'unlimited'

/** Two arrows that meet in the middle, or one that goes all the way. A link without values that goes both ways is a line. */
function link(
  ways: readonly LinkDirection[],
  curve: Curve,
  all: readonly Curve[],
  radius: number,
  look: MapLook,
): string {
  const length = distance(curve.from, curve.to) || 1
  const part = (from: number, to: number): Point[] => {
    const steps = curve.bend === 0 ? 1 : 8
    return Array.from({ length: steps + 1 }, (_, i) => along(curve, from + ((to - from) * i) / steps))
  }
  const [state, back] = ways.map(stateOf)
  if (state !== undefined && state === back) return path(part(0, 1), lineOf(state, look))
  const meeting = ways.length === 2 ? meetingOn(curve, all) : 1 - (1.2 * radius) / length
  const arrows = ways.map((way, i) => {
    const share = Math.max(0, utilisationOf(way)) / look.top
    const width = widthOf(share)
    const color = way.row === undefined ? grey : colorOf(share, look)
    const reach = i === 0 ? meeting : 1 - meeting
    const head = Math.max(0, Math.min(1.8 + width, 1.8 * radius, 0.8 * (reach * length - radius)))
    const fromOwnEnd = (share: number): number => (i === 0 ? share : 1 - share)
    const base = along(curve, fromOwnEnd(reach - head / length))
    const tip = along(curve, fromOwnEnd(reach))
    const wing = Math.max(width / 2, Math.min(width / 2 + 0.8, 0.6 * head)) / (distance(base, tip) || 1)
    const dx = wing * (tip[1] - base[1])
    const dy = wing * (base[0] - tip[0])
    const state = stateOf(way)
    const stroke =
      state === undefined ? `fill="none" stroke="${color}" stroke-width="${round(width)}"` : lineOf(state, look)
    return (
      path(part(i, fromOwnEnd(reach - (0.9 * head) / length)), stroke) +
      path([[base[0] + dx, base[1] + dy], tip, [base[0] - dx, base[1] - dy]], `fill="${color}"`)
    )
  })
  return arrows.join('')
}

type Hosts = MappedNetwork['hosts'][number]

const hostsWords: Readonly<Record<Hosts, string>> = { all: 'hosts', some: 'hosts in some runs', none: 'no hosts' }

/** A circle that is full, half full or empty. */
function marker(hosts: Hosts, [x, y]: Point, radius: number): string {
  const stroke = `stroke="${ink}" stroke-width="${round(radius / 4)}"`
  const r = round(0.875 * radius)
  // The white rim sets it off against dark links.
  const rim = `<circle cx="${round(x)}" cy="${round(y)}" r="${round(1.2 * radius)}" fill="white"/>`
  const circle = `${rim}<circle cx="${round(x)}" cy="${round(y)}" r="${r}" fill="${hosts === 'all' ? ink : 'white'}" ${stroke}/>`
  return hosts === 'some'
    ? `${circle}<path d="M${at([x, y - r])}A${r},${r} 0 0 0 ${at([x, y + r])}" fill="${ink}"/>`
    : circle
}

function siteName(name: string, { left, top, width, height, isUpright, leader }: Label, look: Look): string {
  const ascent = 0.7 * look.labelSize
  const place = isUpright
    ? `transform="translate(${at([left + ascent, top + height])}) rotate(-90)"`
    : `x="${round(left)}" y="${round(top + ascent)}"`
  const attributes = ` ${place} font-size="${look.labelSize}px" fill="${ink}"`
  const line =
    leader === undefined
      ? ''
      : path([leader.from, leader.to], `stroke="${ink}" stroke-width="0.35" stroke-dasharray="0.5,0.7"`)
  return line + withLength(attributes, withAccents(escaped(name), look.font), isUpright ? height : width)
}

/** A text of the chart's own, which may have formulas. */
function ownText(text: string, [x, y]: Point, { labelSize, font }: Look, anchor = 'start'): string {
  const attributes = `x="${round(x)}" y="${round(y)}" text-anchor="${anchor}" font-size="${labelSize}px" fill="${ink}"`
  return compact(`<text ${attributes}>${escaped(text)}</text>`, font)
}

/** Something in the legend, which is drawn from its left end on a baseline. */
interface Entry {
  readonly width: number
  draw(x: number, y: number): string
}

/** The scale of utilisation and the marks that the panels have, in centred lines. */
function legend(chart: ChartSpec, panels: readonly MapPanel[], look: MapLook): { body: string; height: number } {
  const { labelSize, font } = look
  const space = labelSize / 3
  const rise = 0.27 * labelSize
  const named = (text: string, width: number, mark: Entry['draw']): Entry => ({
    width: width + space + textWidth(text, labelSize, font),
    draw: (x, y) => mark(x, y - rise) + ownText(text, [x + width + space, y], look),
  })
  const states = new Set(panels.flatMap(({ ways }) => ways.flat().map(stateOf)))
  const ofLinks = (['unlimited', 'no estimate'] as const)
    .filter((state) => states.has(state) && !look.isPlain)
    .map((state) =>
      named(state, 11, (x, y) =>
        path(
          [
            [x, y],
            [x + 11, y],
          ],
          lineOf(state, look),
        ),
      ),
    )
  const kinds = new Set(panels.flatMap(({ network }) => network.hosts))
  // A single dot with a word beside it would pass for a site.
  const ofSites = (['all', 'some', 'none'] as const)
    .filter((hosts) => kinds.has(hosts) && (kinds.size > 1 || hosts !== 'all'))
    .map((hosts) => named(hostsWords[hosts], 4.8, (x, y) => marker(hosts, [x + 2.4, y], 2.4)))
  const entries = [...(states.has(undefined) ? [scale(look)] : []), ...ofLinks, ...ofSites]
  const widthOfLine = (line: readonly Entry[]): number =>
    line.reduce((sum, { width }) => sum + width + labelSize, -labelSize)
  const inner = look.width - 2 * edge
  if (entries.some(({ width }) => width > inner)) throw tooSmall(chart)
  const lines: Entry[][] = [[]]
  for (const entry of entries) {
    // The marks of sites stay together.
    const next = entry === ofSites[0] ? ofSites : [entry]
    if (lines.at(-1)!.length > 0 && widthOfLine([...lines.at(-1)!, ...next]) > inner) lines.push([])
    lines.at(-1)!.push(entry)
  }
  let baseline = edge - 0.5 * labelSize
  const body = lines.flatMap((line, i) => {
    // The scale has its numbers above it.
    baseline += (i === 0 && states.has(undefined) ? 2.1 : 1.3) * labelSize
    const left = (look.width - widthOfLine(line)) / 2
    return line.map((entry, k) => entry.draw(left + widthOfLine(line.slice(0, k)) + labelSize, baseline))
  })
  return { body: body.join('\n'), height: entries.length === 0 ? 0 : baseline - edge + labelSize }
}

/** A line that grows in colour and width as the links do. */
function scale(look: MapLook): Entry {
  const { labelSize, font, top } = look
  const title = 'Utilisation (%)'
  const ticks = [0, 0.5, 1].map((share) => ({ share, text: String(toDigits(100 * top * share, 3)) }))
  const widest = largest(ticks.map(({ text }) => textWidth(text, labelSize, font)))
  const start = textWidth(title, labelSize, font) + labelSize / 2
  const length = Math.max(7 * labelSize, 2.4 * widest)
  const steps = 20
  return {
    width: start + length + widest / 2,
    draw(x, baseline) {
      const on = (share: number, up = 0): Point => [x + start + share * length, baseline - 0.27 * labelSize - up]
      // Each piece runs on below the next, so that no seam shows.
      const pieces = Array.from({ length: steps }, (_, i) => {
        const share = (i + 0.5) / steps
        return path([on(i / steps), on(1)], `stroke="${colorOf(share, look)}" stroke-width="${round(widthOf(share))}"`)
      })
      const marks = ticks.map(
        ({ share, text }) =>
          path([on(share, widthOf(share) / 2), on(share, 3)], `stroke="${ink}" stroke-width="0.4"`) +
          ownText(text, on(share, 4), look, 'middle'),
      )
      return [ownText(title, [x, baseline], look), ...pieces, ...marks].join('')
    },
  }
}
