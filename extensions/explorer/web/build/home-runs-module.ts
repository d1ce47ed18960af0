import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build } from 'esbuild'
import type { Plugin } from 'vite'
import { toDigits } from '../../../../models/framework/values/numbers.ts'
import { scratchFolder } from '../../../../analysis/scratch-folder.ts'

const name = 'virtual:home-runs'
const stage = join(import.meta.dirname, '..', 'stage')

/** Rounds to five digits: further ones are never shown, and would be most of the module's size. */
const rounded = (_key: string, value: unknown): unknown =>
  typeof value === 'number' && !Number.isInteger(value) ? toDigits(value, 5) : value

/** Packages in CommonJS need `require`. The runs are those of a system, which needs none of the models that Vite finds by a glob. */
const banner = `import { createRequire as requireFrom } from 'node:module'
const require = requireFrom(import.meta.url)
const noModels = () => ({})`

/**
 * Bundles `make-home-runs.ts` and runs it. One bundled file runs several times as fast as Vite's module runner.
 */
async function homeRuns(): Promise<unknown> {
  using scratch = scratchFolder('home-runs')
  const outfile = join(scratch.path, 'home-runs.mjs')
  await build({
    entryPoints: [join(stage, 'make-home-runs.ts')],
    outfile,
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    // Events take their names from their callback functions.
    keepNames: true,
    banner: { js: banner },
    define: { 'import.meta.dirname': JSON.stringify(stage), 'import.meta.glob': 'noModels' },
  })
  return ((await import(pathToFileURL(outfile).href)) as { default: unknown }).default
}

/** What the page imports as `virtual:home-runs`: runs made when the page is built, so that its first picture needs no worker. */
export function homeRunsModule(): Plugin {
  return {
    name: 'home-runs',
    resolveId: (id) => (id === name ? `\0${name}` : undefined),
    async load(id) {
      if (id !== `\0${name}`) return undefined
      return `export default JSON.parse(${JSON.stringify(JSON.stringify(await homeRuns(), rounded))})`
    },
  }
}
