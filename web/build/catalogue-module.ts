import type { Plugin } from 'vite'
import type { Entry } from '../catalogue.ts'
import { makeOverview } from './make-overview.ts'
import { keywordsOf } from './keywords.ts'
import { type Listed, listedStudies } from './listed-studies.ts'

/** The bundled studies with the words that find them. */
export const makeCatalogue = (): Promise<Entry[]> => Promise.all(listedStudies().map(entryOf))

async function entryOf({ name, topic, title, content }: Listed): Promise<Entry> {
  const { question = '', description, lesson } = content
  const { keywords, titles } = await keywordsOf(name, content)
  const subject = [content.title, ...titles].filter((other) => other !== title).join('. ')
  const prose = [description, lesson?.teaser, lesson?.headline, lesson?.story, lesson?.try, lesson?.answer]
  const words = [...prose, lesson?.source?.text].join(' ').split(/[\s,;()]+/)
  const text = [
    ...new Set(words.filter((word) => /\p{L}/u.test(word) && !word.startsWith('http:') && !word.startsWith('https:'))),
  ].join(' ')
  return { name, title, question, topic, subject, keywords, text }
}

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
