import { cpSync, existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { chartSource } from '../../../analysis/chart/check-chart.ts'
import { chartFiles, type Manifest } from '../../../analysis/manifest.ts'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'

export interface Redrawn {
  readonly id: string
  /** Files that are equal to the byte. */
  readonly equal: readonly string[]
  /** Files that differ or are missing. */
  readonly different: readonly string[]
}

/** Draws the charts of a results folder again, elsewhere, and compares every file. The folder is only read. */
export async function redraw(results: string, manifest: Manifest): Promise<Redrawn[]> {
  // Charts of single runs need their rows, which published results do not have.
  const charts = manifest.study.charts.filter((chart) => existsSync(join(results, chartSource(chart))))
  // Tables that were saved from the explorer have no charts beside them.
  if (charts.length === 0 || !existsSync(join(results, 'charts'))) return []
  const { chartFormats, drawCharts } = await import('../../../analysis/chart/files/draw-charts.ts')
  using scratch = scratchFolder('redraw')
  // All that a chart may be drawn from; what it is compared with stays out.
  for (const name of readdirSync(results)) {
    if (/\.(?:json|csv)$/.test(name)) cpSync(join(results, name), join(scratch.path, name))
  }
  const ids = charts.map(({ id }) => id)
  const there = readdirSync(join(results, 'charts'))
  const formats = chartFormats.filter((format) => there.includes(basename(chartFiles(ids[0]!)[format])))
  await drawCharts({ folder: scratch.path, manifest }, { ids, formats })
  return ids.map((id) => compareFiles(id, ids, join(results, 'charts'), join(scratch.path, 'charts')))
}

function compareFiles(id: string, ids: readonly string[], before: string, after: string): Redrawn {
  const names = existsSync(before) ? readdirSync(before).filter((name) => chartOf(name, ids) === id) : []
  if (names.length === 0) return { id, equal: [], different: [`${id}.* (no saved files)`] }
  const same = (name: string): boolean =>
    existsSync(join(after, name)) && readFileSync(join(before, name)).equals(readFileSync(join(after, name)))
  return { id, equal: names.filter(same), different: names.filter((name) => !same(name)) }
}

/** The files of a chart are its id and an extension; ids may hold dots themselves, so the longest one counts. */
function chartOf(name: string, ids: readonly string[]): string | undefined {
  return ids.filter((id) => name.startsWith(`${id}.`)).sort((a, b) => b.length - a.length)[0]
}
