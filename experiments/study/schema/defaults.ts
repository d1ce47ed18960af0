import { asNumber } from '../../../analysis/csv/cell-values.ts'
import { chartProblem } from '../../../analysis/chart/chart-problem.ts'
import type { ChartSpec, StudyDescription } from '../../../analysis/record.ts'
import { hasInlineCode } from '../system/code-box.ts'
import { changedSource, isMap } from '../text/place.ts'
import type { StudyContent } from './schema.ts'
import type { StudySource } from '../text/text.ts'

/** A study that has no title, with its name as one; any other as it is. */
export function withTitle(source: StudySource, name: string): StudySource {
  const { content } = source
  return !isMap(content) || 'title' in content
    ? source
    : changedSource(source, { content: { title: name, ...content } })
}

/** Letters of a default id, at most, before the number that tells it from an equal one. */
const longestId = 80

/** What a chart shows, whatever it looks like: `meanWait-vs-load-by-servers`, `cdf-latency-policy-random`. */
function wordsOf({ kind, x, y, z, by, facet, where = {}, baseline }: ChartSpec): unknown[] {
  const withoutPart = (names: ChartSpec['y']): string[] =>
    [names ?? []].flat().map((name) => name.replace(/^\w+\./, ''))
  const [shown, against] = kind === 'heatmap' ? [z, [x, y ?? []].flat()] : y === undefined ? [x] : [y, x]
  return [
    kind === 'line' ? '' : kind,
    [shown, against && 'vs', withoutPart(against), baseline && 'normalised'],
    [(by ?? facet) && 'by', withoutPart(by), withoutPart(facet)],
    Object.entries(where).map(([name, levels]) => [withoutPart(name), levels]),
  ]
}

/**
 * Gives an id to each chart and figure that has none. It depends on the others only where it is taken: it then gets a number,
 * in the order of the file.
 */
export function withIds(content: StudyContent): StudyContent {
  const { charts, figures } = content
  // Names of files that differ in case only are one file on macOS and Windows.
  const taken = new Set([...(charts ?? []), ...(figures ?? [])].map(({ id }) => id.toLowerCase()))
  const named = <T extends { readonly id: string }>(one: T, words: unknown[]): T => {
    if (one.id !== '') return one
    const text = String(words).replaceAll(/[^A-Za-z0-9]+/g, '-')
    const base = text
      .slice(0, longestId)
      .replace(/^-/, '')
      .replace(text.length > longestId ? /-[^-]*$/ : /-$/, '')
    let id = base
    for (let count = 2; taken.has(id.toLowerCase()); count++) id = `${base}-${count}`
    taken.add(id.toLowerCase())
    return { ...one, id }
  }
  return {
    ...content,
    ...(charts && { charts: charts.map((chart) => named(chart, wordsOf(chart as ChartSpec))) }),
    ...(figures && { figures: figures.map((figure) => named(figure, ['figure', figure.charts])) }),
  }
}

/**
 * Whether a study gets default charts: it has a system and no `charts`, and looks like a quick draft, because it has no
 * title or has inline code.
 */
export function wantsDefaultCharts({ content }: StudySource): boolean {
  if (!isMap(content) || !isMap(content['system']) || 'charts' in content) return false
  return !('title' in content) || Object.values(content['system']).some(hasInlineCode)
}

/** Client metrics by the id of their default chart, the preferred one first. Runs may be too short for percentiles. */
const shown = { success: ['taskSuccess', 'success'], latency: ['meanTaskTime', 'meanLatency'] }

/** Success and latency of the clients against the first factor; the second gives the curves, and the third the panels. */
export function defaultCharts(study: StudyDescription): ChartSpec[] {
  const { parts = [], factors, metrics, design = 'full' } = study
  const [x, by, facet] = factors
  if (x === undefined) return []
  const clients = parts.filter(({ name }) => !parts.some(({ calls }) => calls.includes(name)))
  const isMeasured = (metric: string): boolean => metrics.some(({ name }) => name === metric)
  const charts = Object.entries(shown).map(([id, ofChart]) => ({
    id,
    kind: x.levels.every((level) => typeof asNumber(level) === 'number') ? ('line' as const) : ('bar' as const),
    x: x.name,
    y: clients.flatMap(({ name }) => ofChart.map((metric) => `${name}.${metric}`).find(isMeasured) ?? []),
    ...(by && { by: by.name }),
    ...(facet && { facet: facet.name }),
  }))
  return charts.filter((chart) => chartProblem({ ...study, design }, chart) === undefined)
}
