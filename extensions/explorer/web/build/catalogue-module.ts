/**
 * Vite plugins, which run in Node when the page is built; `../vite.config.ts` lists them.
 * This file makes the overview and the search catalogue from the bundled studies. It loads the models from dist/, so
 * `npm run build` comes first. `study-modules.ts` turns study files and published results into modules,
 * `home-runs-module.ts` simulates the runs of the home page, `link-previews.ts` writes an HTML page for each study, and
 * `stubs.ts` replaces code that the page does not need.
 * @module
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin } from 'vite'
import { parse } from 'yaml'
import { parse as parseCsv } from 'csv-parse/sync'
import type { PartKind } from '../../../../models/framework/systems/parts/part.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import type { Content, Entry, ListedLesson, Overview } from '../catalogue.ts'
import { incidentsTopic, llmTopic, topicOf, topics } from '../topics.ts'

const folder = join(import.meta.dirname, '../../../..', 'experiments', 'studies')

/** The best-known incidents lead their list; the others follow by name. */
const leading = [
  'retry-storm',
  'slow-dependency',
  'autoscaler-misled',
  'cold-cache',
  'failing-server-preferred',
  'retries-in-layers',
  'cache-stampede',
  'hot-shard',
  'one-in-a-hundred',
  'thundering-herd',
  'poison-messages',
  'garbage-collection',
  'late-answers',
].map((name) => `systems/${name}`)

export interface Listed {
  readonly name: string
  readonly topic: string
  /** The name of its lesson, or else its title. */
  readonly title: string
  readonly content: Content
}

const placeIn = (list: readonly string[], one: string): number => (list.includes(one) ? list.indexOf(one) : list.length)

/** The bundled studies in the order in which the page lists them. */
export function listedStudies(): Listed[] {
  const order = Object.keys(topics)
  const first = [...leading, ...Object.values(topics).flat()]
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.yaml'))
    .map((path) => path.replaceAll('\\', '/').slice(0, -'.yaml'.length))
    .sort()
    .map((name) => {
      const content = parse(readFileSync(join(folder, `${name}.yaml`), 'utf8'), { merge: true }) as Content
      return { name, topic: topicOf(name), title: content.lesson?.name ?? content.title, content }
    })
    .sort(
      (a, b) => placeIn(order, a.topic) - placeIn(order, b.topic) || placeIn(first, a.name) - placeIn(first, b.name),
    )
}

/** A module below models/, as built: Node cannot load its source. */
const compiled = (path: string) =>
  import(/* @vite-ignore */ new URL(`../../../../dist/models/${path}.js`, import.meta.url).href)

/** The parameters of a model or a part, and their choices; those of `like` are its presets. */
const declaredBy = ({ parameters }: Pick<Model, 'parameters'>): string[] =>
  Object.entries(parameters).flatMap(([key, { choices }]) => [key, ...choices])

/** The keywords of a study, see `Entry`, and the titles of its model and its part. */
async function keywordsOf(name: string, content: Content): Promise<{ keywords: string[]; titles: string[] }> {
  const kinds: ReadonlyMap<string, PartKind> = (await compiled('parts/index')).partKinds
  if (content.model === undefined) return { keywords: [...new Set(setInSystem(content, kinds))], titles: [] }
  const model: Model = (await compiled(`${content.model}/model`)).default
  // The model of a part also has the parameters of the parts around it.
  const kind = kinds.get(name.replace(/^parts\//, ''))
  const keywords = kind
    ? [kind.name, ...declaredBy(kind).map((key) => `${kind.name}.${key}`)]
    : declaredBy(withoutUnused(model, content, name === content.model))
  return { keywords: [...new Set(keywords)], titles: kind ? [model.title, kind.title] : [model.title] }
}

/**
 * A study is found by the parameters that it sets or varies. The study that has the name of its model is found by the
 * others too, except for the keys of a network, which all protocols have.
 */
function withoutUnused({ parameters }: Model, content: Content, isOfModel: boolean): Pick<Model, 'parameters'> {
  const { network = {}, fix, vary } = content
  const used = [...Object.keys(network).map((key) => `network.${key}`), ...Object.keys({ ...fix, ...vary })]
  const isKept = (key: string): boolean => used.includes(key) || (isOfModel && !key.startsWith('network.'))
  return { parameters: Object.fromEntries(Object.entries(parameters).filter(([key]) => isKept(key))) }
}

/** A system is found by what it sets or varies, not by all that its parts offer. */
function setInSystem({ system = {}, fix, vary, lesson }: Content, kinds: ReadonlyMap<string, PartKind>): string[] {
  const further = Object.entries({ ...fix, ...lesson?.set, ...vary })
  return Object.entries(system).flatMap(([part, given]) => {
    const kind = kinds.get(String(given['part']))
    if (kind === undefined) return []
    const partValues = further
      .filter(([key]) => key.startsWith(`${part}.`))
      .map(([key, value]) => [key.split('.')[1], value])
    const used = new Set<unknown>([...Object.entries(given), ...partValues].flat(2))
    const set = declaredBy(kind).filter((word) => used.has(word))
    return [kind.name, ...set.map((word) => `${kind.name}.${word}`)]
  })
}

const read = (path: string): string => readFileSync(join(import.meta.dirname, '../../../..', path), 'utf8')

/** What the home page and the header say about the bundled studies. */
function makeOverview(): Overview {
  const byTopic = Map.groupBy(listedStudies(), ({ topic }) => topic)
  const lessonsOf = (topic: string): ListedLesson[] =>
    (byTopic.get(topic) ?? []).flatMap(({ name, title, content: { lesson, question = '' } }) =>
      lesson === undefined ? [] : { name, title, teaser: lesson.teaser ?? question },
    )
  const topics = [...byTopic].flatMap(([name, { length }]) => (name === incidentsTopic ? [] : { name, count: length }))
  const { version } = JSON.parse(read('package.json')) as { version: string }
  return {
    version,
    incidents: lessonsOf(incidentsTopic),
    llmLessons: lessonsOf(llmTopic),
    topics,
    wait: publishedWait(),
  }
}

/** With 10 servers at 80 % load, which is where the model starts. */
function publishedWait(): Overview['wait'] {
  const rows = parseCsv<Record<string, string>>(read('results/published/queueing/mmc/summary.csv'), { columns: true })
  const wait = rows.filter(
    (row) => row['metric'] === 'meanWait' && row['servers'] === '10' && row['arrivalRate'] === '8',
  )
  const simulated = wait.find((row) => row['method'] !== 'theory')
  const theory = wait.find((row) => row['method'] === 'theory')
  if (simulated === undefined || theory === undefined)
    throw new Error('The published study queueing/mmc has no mean wait at servers=10, arrivalRate=8 for the home page.')
  const mean = Number(simulated['estimate'])
  return { mean, halfWidth: Number(simulated['ci_high']) - mean, theory: Number(theory['estimate']) }
}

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
