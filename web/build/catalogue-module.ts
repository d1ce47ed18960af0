import type { Plugin } from 'vite'
import { makeCatalogue } from './make-catalogue.ts'

const name = 'virtual:catalogue'

/** What the page imports as `virtual:catalogue`: the bundled studies, read when the page is built. */
export function catalogueModule(): Plugin {
  return {
    name: 'catalogue',
    resolveId: (id) => (id === name ? `\0${name}` : undefined),
    load: async (id) => (id === `\0${name}` ? `export default ${JSON.stringify(await makeCatalogue())}` : undefined),
  }
}
