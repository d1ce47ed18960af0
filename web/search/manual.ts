// Full-text search over the sections of the documentation. The pages are fetched and indexed at the first search.
// MiniSearch scores each word of a question by BM25. A section then gains by the rarity of the words it has,
// and by how many words and pairs of words are in one sentence.

import MiniSearch from 'minisearch'
import { largest } from '../../models/framework/values/extremes.ts'
import { type Block, blocksOf, spansOf } from '../docs/markdown.ts'
import { loadPage, pageNames } from '../docs/pages.ts'
import { filler, stemOf, wordsOf } from './search.ts'

interface Section {
  readonly id: number
  readonly page: string
  readonly address: string
  /** The title of its page. */
  readonly title: string
  readonly heading: string
  text: string
  code: string
}

/** A section that was found. In its snippet, every second piece is a word of the query. */
export type Hit = Section & { readonly snippet: readonly string[] }

/** Words that readers use for one another. */
const thesaurus = [
  'chart plot graph figure',
  'parameter factor',
  'export save write',
  'load read import',
  'crash fail kill',
  'slow speed fast performance',
  'own custom',
  'parallel core',
].map((group) => group.split(' ').map(stemOf))

/** The manual ranks above generated references, evidence, history, and pages for contributors. */
function weightOf(page: string): number {
  if (/^(?:api\/|decisions\/|CHANGELOG|corrections|LICENSE|index)/.test(page)) return 0.25
  if (/^guide\/|^README/.test(page)) return 1.3
  return /^bench\/|^models\/parts|^CONTRIBUTING|^architecture|^accuracy|products$|conformance$|reference$|validation$/.test(
    page,
  )
    ? 0.5
    : 1
}

const stems = new Map<string, string>()
const stem = (word: string): string => stems.get(word) ?? stems.set(word, stemOf(word)).get(word)!
/** `where` is a key of studies, charts and faults. */
const isMeaningful = (word: string): boolean => word.length > 1 && (word === 'where' || !filler.has(word))

/** `warm-up` and `warmUp` give their two words, and `warmup` as well. */
const termsOf = (text: string): string[] =>
  (text.match(/[\p{L}\d]+(?:-[\p{L}\d]+)*/gu) ?? [])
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
  fields: ['title', 'heading', 'text', 'code'],
  tokenize: termsOf,
  processTerm: (term) => term,
  searchOptions: {
    tokenize: (term) => [term],
    boost: { heading: 1, title: 1.4, code: 0.5 },
    bm25: { k: 1.2, b: 0.4, d: 0.3 },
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
        sections.push({ id: sections.length, page, address, title, heading: textOf(block), text: '', code: '' })
      } else sections.at(-1)![block.kind === 'code' ? 'code' : 'text'] += `${textOf(block)}\n`
  }
  await index.addAllAsync(sections, { chunkSize: 100 })
  return { searchManual }
})

/** The score of each section that has a term, a longer word that starts with it, or a synonym. An unknown term may be mistyped. */
function scoresOf(term: string): Map<number, number> {
  const own = index.search(term, { prefix: term.length > 3 })
  const scores = new Map<number, number>()
  const add = (found: typeof own, share: number): void =>
    found.forEach(({ id, score }) => scores.set(id, Math.max(scores.get(id) ?? 0, score * share)))
  add(own.length > 0 ? own : index.search(term, { fuzzy: 0.2 }), 1)
  for (const other of thesaurus.filter((group) => group.includes(term)).flat()) add(index.search(other), 0.7)
  return scores
}

/** The ten sections that best answer a question, and at most two of a page. */
function searchManual(query: string): Hit[] {
  const terms = [...new Set(termsOf(query))]
  const scores = terms.map(scoresOf)
  const parts = [...terms, ...terms.slice(1).map((term, i) => `${terms[i]} ${term}`)].map((part) => ` ${part} `)
  const ranked = sections
    .map((section) => {
      const found = scores.filter((one) => one.has(section.id))
      const sum = found.reduce((all, one) => all + one.get(section.id)!, 0)
      const rarity = found.reduce((all, { size }) => all + Math.log(1 + sections.length / size), 0)
      return { section, score: sum * rarity * weightOf(section.page) }
    })
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .slice(0, 80)
    .map(({ section, score }) => {
      const sentences = [`${section.title} ${section.heading}`, ...sentencesOf(section.text)].map(
        (one) => ` ${termsOf(one).join(' ')} `,
      )
      const together = largest(sentences.map((one) => parts.filter((part) => one.includes(part)).length))
      return { section, score: score * (1 + 3 * (together / parts.length) ** 2) }
    })
    .sort((a, b) => b.score - a.score)
    .map(({ section }) => section)
  return ranked
    .filter(({ page }, i) => ranked.slice(0, i).filter((other) => other.page === page).length < 2)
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
