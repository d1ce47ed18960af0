// Full-text search over the sections of the documentation. The pages are fetched and indexed at the first search.
// MiniSearch scores each word of a question by BM25. A section then gains by the share of the question that it covers:
// as a whole, and in its best sentence or table row together with its heading. Rare words count for more.
// The questions that `manual-index/` lists for a section count as its sentences, each alone and all together.

import MiniSearch from 'minisearch'
import { largest } from '../../../../models/framework/values/extremes.ts'
import { type Block, blocksOf, spansOf } from '../docs/markdown.ts'
import { loadPage, pageNames } from '../docs/pages.ts'
import { manualIndex } from './manual-index/index.ts'
import { filler, stemOf, wordsOf } from './search.ts'

interface Section {
  readonly id: number
  readonly page: string
  readonly address: string
  /** The title of its page. */
  readonly title: string
  readonly heading: string
  /** What it answers, in the words of users. */
  readonly questions: readonly string[]
  text: string
  code: string
}

/** A section that was found. In its snippet, every second piece is a word of the query. */
export type Hit = Section & { readonly snippet: readonly string[] }

const stems = new Map<string, string>()
const stem = (word: string): string =>
  stems.get(word) ?? stems.set(word, stemOf(word.replace(/(?<=.{5})(?:ly|ions?)$/, ''))).get(word)!

/** Groups of words that readers use for one another. */
const thesaurus = `chart plot graph figure draw, image picture figure png, panel subplot facet, label title caption,
  colour color, line curve series, axis axes, hide remove omit, range limits bounds, font text, table tabulate,
  parameter factor setting option knob, value level, sweep vary scan, study experiment sweep, point combination,
  configuration design variant alternative scenario, replication repetition repeat trial, metric measure statistic,
  result output, folder directory, export save write store, import read load, skip exclude omit discard ignore drop,
  filter select subset only, resume continue restart, stop abort cancel interrupt, reuse cached saved, rerun repeat,
  slow slowdown regression, speed fast performance, benchmark timing, revision commit branch version, baseline base,
  tolerance margin threshold, noise noisy variance, accurate accuracy precise narrow, check verify validate test,
  latency response delay, throughput goodput, load traffic workload rate, spike burst surge peak, percentile quantile,
  objective slo sla target goal, maximum max highest largest, minimum min smallest fewest, best optimal optimise tune,
  capacity saturation bottleneck, cost price cheapest, crash fail kill down outage, fault failure, reject drop shed,
  machine computer host node, cluster hpc slurm, core cpu processor, parallel core, memory ram,
  policy algorithm strategy, scheduling scheduler discipline, own custom, create write new build,
  change modify edit override, extend subclass, script program library programmatically, see show list view print,
  debug breakpoint, python pandas, several multiple, excel spreadsheet, jupyter notebook,
  paper publication article thesis, average mean, duration length long horizon, slide presentation talk,
  methods methodology, part component, assert claim expect, error mistake, config yaml, burst bursty,
  constant fix, gui ui explorer, log logarithmic, hang stall stuck freeze, overlay add, fit calibrate,
  upgrade update migrate, version release, user client customer, daily diurnal day, deterministic reproducible repeatable`
  .split(',')
  .map((group) => wordsOf(group).map(stem))

/** Words that any question may have. Like numbers, they count for less, even if they are rare in the manual. */
const general = wordsOf(`about add after all another any available before better between change check choose collect
  configure could create define different everything find generate give good has have high implement instead interpret just know
  learn look need new next one only other our out own pick put quickly see set show simulate so some specify take tell than
  then too try two under understand way we will work would write`).map(stem)

/** The sections of the index rank first. Of the others, the API and history rank last. */
function weightOf({ page, questions }: Section): number {
  if (questions.length > 0) return 1
  return /^(?:api\/|decisions\/|CHANGELOG|corrections)/.test(page) ? 0.25 : 0.5
}

/** `where` is a key of studies, charts and faults. A single digit would match most sections. */
const isMeaningful = (word: string): boolean => word === 'where' || !(filler.has(word) || /^\d$/.test(word))

/** Without the endings of `model's` and `don't`, and with `M/M/1` and `I/O` as single words. */
const normalised = (text: string): string => text.replaceAll(/(?<=\p{L})['’]\p{L}+|(?<=\b\w)\/(?=\w\b)/gu, '')

/** `warm-up` and `warmUp` give their two words, and `warmup` as well. */
const termsOf = (text: string): string[] =>
  (normalised(text).match(/[\p{L}\d]+(?:-[\p{L}\d]+)*|±/gu) ?? [])
    .flatMap((token) =>
      /-|.[A-Z]/.test(token) ? [...new Set([wordsOf(token).join(''), ...wordsOf(token)])] : token.toLowerCase(),
    )
    .filter(isMeaningful)
    .map(stem)

const sentencesOf = (text: string): string[] => text.split(/(?<=[.?]) |\n/)

const plain = (markdown: string): string =>
  spansOf(markdown)
    .map(({ kind, text }) => (kind === 'text' || kind === 'code' ? text : plain(text.replace(/^https?:.*/, ''))))
    .join('')

function textOf(block: Block): string {
  if (block.kind === 'list') return block.items.flat().map(textOf).join('\n')
  if (block.kind === 'table') return block.rows.map((cells) => plain(cells.join(' · '))).join('\n')
  return block.kind === 'code' ? block.text : plain(block.text)
}

const sections: Section[] = []
const index = new MiniSearch<Section>({
  fields: ['title', 'heading', 'questions', 'text', 'code'],
  tokenize: termsOf,
  processTerm: (term) => term,
  searchOptions: {
    tokenize: (term) => [term],
    boost: { heading: 2, questions: 4, title: 1.4, code: 0.5 },
    bm25: { k: 1.2, b: 0.5, d: 0.3 },
  },
})

/** The search, once all pages are indexed. A top-level await would make the bundler split the first page into more files. */
export const ready = Promise.all(pageNames.map(loadPage)).then(async (pages) => {
  for (const { name: page, text } of pages.map((one) => one!)) {
    const blocks = blocksOf(page === 'LICENSE' ? `# ${text}` : text)
    const title = textOf(blocks[0]!)
    for (const block of blocks)
      if (block.kind === 'heading') {
        const address = `#docs/${page}?${block.id}`
        const heading = textOf(block)
        const questions = manualIndex.get(address) ?? []
        sections.push({ id: sections.length, page, address, title, heading, questions, text: '', code: '' })
      } else sections.at(-1)![block.kind === 'code' ? 'code' : 'text'] += `${textOf(block)}\n`
  }
  await index.addAllAsync(sections, { chunkSize: 100 })
  return { searchManual }
})

const sum = (values: readonly number[]): number => values.reduce((all, value) => all + value, 0)
const rarityOf = (count: number): number => Math.log(1 + sections.length / (count + 1))

/** The score of each section that has a term, a longer word that starts with it, or a synonym. An unknown term may be mistyped. */
function matchOf(term: string) {
  const own = index.search(term, { prefix: term.length > 3 })
  const synonyms = thesaurus.filter((group) => group.includes(term)).flat()
  const weight = general.includes(term) || /^\d+$/.test(term) ? 0.4 : 1
  const scores = new Map<number, number>()
  const add = (found: typeof own, share: number): void =>
    found.forEach(({ id, score }) => scores.set(id, Math.max(scores.get(id) ?? 0, score * share * weight)))
  add(own.length + synonyms.length > 0 ? own : index.search(term, { fuzzy: 0.2 }), 1)
  // A rare synonym must not outscore the term itself.
  for (const found of synonyms.map((other) => index.search(other)))
    add(found, 0.7 * Math.min(1, rarityOf(own.length) / rarityOf(found.length)))
  const shareIn = (text: string[]) => (text.includes(term) ? 1 : text.some((one) => synonyms.includes(one)) ? 0.7 : 0)
  return { scores, shareIn, weight: weight * Math.min(3, rarityOf((own.length + scores.size) / 2)) }
}

/** The ten sections that best answer a question, and at most three of a page. */
function searchManual(query: string): Hit[] {
  const terms = [...new Set(termsOf(query))]
  const matches = terms.map(matchOf)
  const pairs = terms.slice(1).map((term, i) => ` ${terms[i]} ${term} `)
  const coverage = (share: (match: ReturnType<typeof matchOf>) => number): number =>
    sum(matches.map((match) => match.weight * share(match))) / sum(matches.map(({ weight }) => weight))
  const ranked = sections
    .filter(({ id }) => matches.some(({ scores }) => scores.has(id)))
    .map((section) => {
      const score = sum(matches.map(({ scores }) => scores.get(section.id) ?? 0))
      return { section, score: score * coverage(({ scores }) => Number(scores.has(section.id))) * weightOf(section) }
    })
    .sort((a, b) => b.score - a.score)
    .slice(0, 60)
    .map(({ section, score }) => {
      const context = termsOf(`${section.title} ${section.heading}`)
      const questions = section.questions.map(termsOf)
      const fits = [context, ...questions, questions.flat(), ...sentencesOf(section.text).map(termsOf)].map((words) => {
        const covered = coverage(({ shareIn }) => Math.max(shareIn(words), 0.8 * shareIn(context)))
        const paired = pairs.filter((pair) => ` ${words.join(' ')} `.includes(pair)).length / terms.length
        return covered + paired / 2
      })
      return { section, score: score * (1 + 6 * largest(fits) ** 2) }
    })
    .sort((a, b) => b.score - a.score)
    .map(({ section }) => section)
  return ranked
    .filter(({ page }, i) => ranked.slice(0, i).filter((other) => other.page === page).length < 3)
    .slice(0, 10)
    .map((section) => ({ ...section, snippet: snippetOf(section.text + section.code, terms) }))
}

/** About 200 characters from the sentence that has the most terms. */
function snippetOf(text: string, terms: readonly string[]): string[] {
  const count = (some: string): number => new Set(termsOf(some).filter((term) => terms.includes(term))).size
  const sentences = sentencesOf(text)
  const counts = sentences.map(count)
  const from = sentences.slice(counts.indexOf(largest(counts))).join(' ')
  const pieces = ['']
  for (const word of from.replace(/^(.{200}\S*) .+/, '$1 …').split(/([\p{L}\d-]+)/u))
    if (count(word) > 0) pieces.push(word, '')
    else pieces[pieces.length - 1] += word
  return pieces
}
