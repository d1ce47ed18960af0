import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { Html } from './html.ts'

/** The chart libraries in the order in which they need each other. */
const libraries = [
  { name: 'vega', file: 'build/vega.min.js' },
  { name: 'vega-lite', file: 'build/vega-lite.min.js' },
  { name: 'vega-embed', file: 'build/vega-embed.min.js' },
] as const

/** The chart libraries as script elements, each with its licence, so that a page needs no network. */
export function libraryScripts(): Html[] {
  return libraries.map(({ name, file }) => {
    const folder = packageFolder(name)
    const { version } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as { version: string }
    const licence = readFileSync(join(folder, 'LICENSE'), 'utf8').trim().replaceAll('*/', '* /')
    const code = readFileSync(join(folder, file), 'utf8')
      // A browser with its tools open would ask for it.
      .replaceAll(/\/\/# sourceMappingURL=\S*/g, '')
      .replaceAll(/<\/script/gi, '<\\/script')
    return new Html(`<script>/*! ${name} ${version}\n${licence}\n*/\n${code}\n</script>`)
  })
}

/** Folder of an installed package: the packages do not export their package.json. */
function packageFolder(name: string): string {
  const folders = createRequire(import.meta.url)
    .resolve.paths(name)!
    .map((modules) => join(modules, name))
  const found = folders.find((folder) => existsSync(join(folder, 'package.json')))
  if (found !== undefined) return found
  throw new Error(`The package ${name} has no package.json; install the dependencies again.`)
}
