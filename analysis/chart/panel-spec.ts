import { xEncoding, yEncoding, yRanges } from './axes.ts'
import type { ChartData, ChartPanel } from './chart-data.ts'
import type { ChartSpec } from './chart-spec.ts'
import { layers, seriesEncoding } from './layers.ts'
import type { Look } from './paper-look.ts'
import { columnCount, type PanelGrid, panelHeight, type Spec } from './spec.ts'
import { shorten } from './text.ts'
import { ink, theme } from './theme.ts'

/** The Vega-Lite specification of all panels of a chart, without its legend. */
export function panelsSpec(chart: ChartSpec, data: ChartData, grid: PanelGrid): Spec {
  const figure = { chart, data, grid }
  const x = xEncoding(figure)
  const ranges = yRanges(figure)
  const tooltip = grid.forScreen === true ? tooltips(data) : undefined
  const concat = data.panels.map((panel, index) => {
    const range = ranges.get(panel.group) ?? { low: 0, high: 1 }
    const isFirst = index % grid.columns === 0 || panel.group !== data.panels[index - 1]?.group
    const isLast = index + grid.columns >= data.panels.length
    return {
      width: grid.width,
      height: grid.height,
      layer: [
        ...panelTitle(panel, grid),
        ...layers(figure, panel, range).map((layer) => ({
          ...layer,
          encoding: {
            x: { ...x, axis: { ...x['axis'], ...(isLast ? {} : { title: null }) } },
            ...yEncoding(figure, panel, range, isFirst),
            ...seriesEncoding(figure),
            ...(layer['encoding'] as Spec),
            ...(tooltip === undefined ? {} : { tooltip: tooltip(panel, layer) }),
          },
        })),
      ],
    }
  })
  return {
    config: theme(grid.look),
    concat,
    columns: grid.columns,
    align: 'each',
    bounds: 'full',
    spacing: { row: 8, column: 8 },
  }
}

/** As a mark, because Vega would put a title higher over a panel with tick labels than over one without. */
function panelTitle(panel: ChartPanel, { width, look }: PanelGrid): Spec[] {
  if (panel.title === undefined) return []
  const text = shorten(panel.title, width, look.labelSize)
  const mark = { type: 'text', text, fontSize: look.labelSize, color: ink, align: 'center', baseline: 'bottom' }
  return [{ data: { values: [{}] }, mark, encoding: { x: { value: width / 2 }, y: { value: -4 } } }]
}

/** What the mouse is told of the datum that it is over. */
function tooltips(data: ChartData): (panel: ChartPanel, layer: Spec) => Spec[] | null {
  const names: Record<string, string> = {
    lowWhisker: 'lower whisker',
    lowQuartile: 'lower quartile',
    median: 'median',
    highQuartile: 'upper quartile',
    highWhisker: 'upper whisker',
    low: 'interval from',
    high: 'interval to',
    runs: 'runs',
  }
  return (panel, layer) => {
    const values = (layer['data'] as { values: readonly Readonly<Record<string, unknown>>[] }).values
    const keys = new Set(values.flatMap((value) => Object.keys(value)))
    if (!keys.has('x')) return null
    const titles = {
      ...names,
      label: 'measurement',
      series: data.seriesTitle || 'series',
      x: data.xTitle,
      y: panel.yTitle,
      z: data.colors?.title ?? '',
    }
    return Object.entries(titles).flatMap(([field, title]) => {
      if (!keys.has(field) || title === '' || (field === 'series' && data.series.length < 2)) return []
      const isNumber = values.some((value) => typeof value[field] === 'number')
      return [{ field, title, type: isNumber ? 'quantitative' : 'nominal', ...(isNumber ? { format: '.5~g' } : {}) }]
    })
  }
}

/**
 * A chart as a Vega-Lite specification that stands by itself: with its data, the legend of the library, and what the
 * mouse is told. The text is the same each time.
 * @param caption Written into the specification as its description.
 */
export function screenSpec(chart: ChartSpec, data: ChartData, caption: string, look: Look): Spec {
  const columns = columnCount(data, look.width, look.labelSize)
  const width = Math.round(look.width / columns - 6 * look.labelSize)
  const height = panelHeight(data, { width, height: 0, columns, look })
  const grid = { width, height: Math.round(height), columns, look, forScreen: true }
  return {
    $schema: 'https://vega.github.io/schema/vega-lite/v6.json',
    description: caption,
    padding: 4,
    ...panelsSpec(chart, data, grid),
  }
}
