import { transform } from 'esbuild'
import { normalizePath, type Plugin } from 'vite'

/** What our charts use of Vega: no maps, forces, trees, clouds of words and the like, which are a quarter of it. */
const used = `
import { transforms } from 'vega-dataflow'
import * as data from 'vega-transforms'
import * as view from 'vega-view-transforms'
import * as encode from 'vega-encode'
Object.assign(transforms, data, view, encode)
export { View } from 'vega-view'
export { parse } from 'vega-parser'
export { resetSVGDefIds, textMetrics } from 'vega-scenegraph'
export { hasOwnProperty, isObject, isString, stringValue } from 'vega-util'
`

/**
 * Cuts Vega down to what the charts need. `extensions/explorer/web/sweep/sweep.browser.test.ts` compares each kind of chart with the one
 * that the command line draws.
 */
export function vegaForCharts(): Plugin {
  return {
    name: 'vega for charts',
    load: { filter: { id: /[\\/]vega[\\/]build[\\/]vega\.module\.js$/ }, handler: () => used },
    transform: {
      // The build keeps the names of functions, which only those of ours need.
      filter: { id: /[\\/]node_modules[\\/](?:vega|d3)-/ },
      handler: async (text) => ({ code: (await transform(text, { format: 'esm', minifyIdentifiers: true })).code }),
    },
  }
}

/** What stands for modules that the page never calls: it finds no file to read, and draws its own tables. */
const instead: Readonly<Record<string, string>> = {
  'study/input-reader': 'export const inputReader = (text) => ({ text, column: () => undefined })',
  'inputs/table/study-table': "export function studyRows() { throw new Error('The explorer reads no files.') }",
  'report/tables': "export function summaryTable() { throw new Error('The explorer writes no report.') }",
}

/** Keeps the readers of files and the report out of what the page loads before its first picture. */
export function withoutFiles(): Plugin {
  const id = new RegExp(`/(?:experiments|analysis)/(${Object.keys(instead).join('|')})\\.ts$`)
  const handler = (path: string): string | undefined => instead[id.exec(normalizePath(path))![1]!]
  return { name: 'without-files', load: { filter: { id }, handler } }
}
