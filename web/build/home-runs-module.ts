import { join } from 'node:path'
import { type Plugin, runnerImport } from 'vite'

const name = 'virtual:home-runs'

/** Digits that nobody sees would be most of the module. */
const rounded = (_key: string, value: unknown): unknown =>
  typeof value === 'number' && !Number.isInteger(value) ? Number(value.toPrecision(5)) : value

/** What the page imports as `virtual:home-runs`: runs made when the page is built, so that its first picture needs no worker. */
export function homeRunsModule(): Plugin {
  return {
    name: 'home-runs',
    resolveId: (id) => (id === name ? `\0${name}` : undefined),
    async load(id) {
      if (id !== `\0${name}`) return undefined
      // The simulator has `using`, which Node 20 cannot read: it is compiled as for the page.
      const source = join(import.meta.dirname, '..', 'stage', 'make-home-runs.ts')
      const { module } = await runnerImport<{ default: unknown }>(source, { oxc: { target: 'es2022' } })
      return `export default JSON.parse(${JSON.stringify(JSON.stringify(module.default, rounded))})`
    },
  }
}
