import { type ChartData, nothingDrawn, segmented } from '../../../analysis/chart/chart-data.ts'
import { renderSvg } from '../../../analysis/chart/render.ts'

/** What an overlay cost at one size, in user CPU time. */
export interface Cost {
  readonly nodes: number
  /** Cost per node, s. */
  readonly perNode: number
  /** Cost per event, s. */
  readonly perEvent: number
  /** Largest resident set, bytes. */
  readonly peakBytes: number
}

/** The costs of one overlay, the smallest size first. */
export interface CostLine {
  readonly name: string
  readonly event: string
  readonly costs: readonly Cost[]
}

/** Most that the cost of a node or of an event may grow from the smallest to the largest size. */
export const mostGrowth = 2.5

/** How many times as much a node, and an event, costs at the largest size as at the smallest. */
export function growthOf({ costs }: CostLine): { node: number; event: number } {
  const first = costs[0]!
  const last = costs.at(-1)!
  return { node: last.perNode / first.perNode, event: last.perEvent / first.perEvent }
}

/** The table in Markdown: microseconds a node and nanoseconds an event at each size, and by how much they grow. */
export function growthTable(lines: readonly CostLine[]): string[] {
  const sizes = [...new Set(lines.flatMap(({ costs }) => costs.map(({ nodes }) => nodes)))].sort((a, b) => a - b)
  const cell = (line: CostLine, nodes: number): string => {
    const cost = line.costs.find((each) => each.nodes === nodes)
    return cost === undefined ? '' : `${short(1e6 * cost.perNode)} µs, ${short(1e9 * cost.perEvent)} ns`
  }
  return [
    `| overlay | event | ${sizes.map((nodes) => `10^${Math.round(Math.log10(nodes))}`).join(' | ')} | a node grows | an event grows |`,
    `|---|---|${sizes.map(() => '---|').join('')}---|---|`,
    ...lines.map((line) => {
      const { node, event } = growthOf(line)
      const cells = sizes.map((nodes) => cell(line, nodes)).join(' | ')
      return `| ${line.name} | ${line.event} | ${cells} | ${judged(node)} | ${judged(event)} |`
    }),
  ]
}

function judged(growth: number): string {
  return growth > mostGrowth ? `**${growth.toFixed(2)}**` : growth.toFixed(2)
}

function short(value: number): string {
  return value >= 99.5 ? Math.round(value).toString() : value.toPrecision(2)
}

export interface Panel {
  readonly title: string
  readonly lines: readonly CostLine[]
}

/** Draws what an event costs, over that at the smallest size, by the number of nodes: one panel for each family. */
export function growthChart(panels: readonly Panel[]): Promise<string> {
  const bar = `at most ${mostGrowth}`
  const series = [...panels.flatMap(({ lines }) => lines.map(({ name }) => name)), bar]
  const all = panels.flatMap(({ lines }) => lines.flatMap(({ costs }) => costs.map(({ nodes }) => nodes)))
  const sizes = [...new Set(all)].sort((a, b) => a - b)
  const at = (nodes: number, y: number, name: string) => ({
    x: nodes,
    y,
    low: y,
    high: y,
    hasInterval: false,
    series: name,
  })
  const data: ChartData = {
    panels: panels.map(({ title, lines }) => ({
      ...nothingDrawn,
      title,
      yTitle: 'Relative cost of an event',
      unit: '1',
      group: 0,
      points: [
        ...lines.flatMap(({ name, costs }) =>
          segmented(costs.map(({ nodes, perEvent }) => at(nodes, perEvent / costs[0]!.perEvent, name))),
        ),
        ...segmented(sizes.map((nodes) => at(nodes, mostGrowth, bar))),
      ],
    })),
    series,
    seriesTitle: 'overlay',
    xTitle: 'Nodes',
    xTicks: sizes.map((value) => ({ value, text: sizeText(value) })),
    rows: [],
    warnings: [],
  }
  const chart = { id: 'overlay-growth', kind: 'line', x: 'nodes', y: 'cost', by: 'overlay' } as const
  return renderSvg(
    { ...chart, xScale: 'log', size: 'acm-wide', theme: 'light' },
    data,
    'Cost of an event by the number of nodes',
    `User CPU time of a run over its events, as a multiple of that at the smallest size; it may be ${mostGrowth} at most.`,
  )
}

/** A number of nodes in few letters: 1k, 1M. */
function sizeText(nodes: number): string {
  if (nodes >= 1e6) return `${nodes / 1e6}M`
  return nodes >= 1000 ? `${nodes / 1000}k` : String(nodes)
}
