import type { Plugin } from 'vite'
import { makeCatalogue } from './make-catalogue.ts'
import { makeOverview } from './make-overview.ts'

/** The overview is in the first load; the catalogue is loaded for the search. */
const modules: Readonly<Record<string, () => unknown>> = {
  'virtual:catalogue': makeCatalogue,
  'virtual:overview': makeOverview,
}

/** What the page imports about the bundled studies, which are read when it is built. */
export function catalogueModule(): Plugin {
  return {
    name: 'catalogue',
    resolveId: (id) => (Object.hasOwn(modules, id) ? `\0${id}` : undefined),
    async load(id) {
      const make = id.startsWith('\0') ? modules[id.slice(1)] : undefined
      return make && `export default ${JSON.stringify(await make())}`
    },
  }
}
