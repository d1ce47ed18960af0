/**
 * Full-text search over the bundled studies, in the browser.
 * A word scores by the field in which it matches (`worth`): as a stem, or for less as a prefix. `subject-index.ts`
 * lists terms of the field that the studies' own words would miss or rank wrongly. A query matches as a phrase, or in
 * each of its words for half the score.
 * `models-panel.tsx` is the dialog. It loads `results.tsx`, and with it this file and the catalogue, when it opens.
 * `manual.ts` searches the documentation with the help of `manual-index/`, and is loaded at the first letter that is typed.
 * @module
 */
import { suggest } from '../../../../models/framework/values/suggest.ts'
import { synonymsOf } from '../../../../models/framework/values/synonyms.ts'
import { largest } from '../../../../models/framework/values/extremes.ts'
import type { Entry } from '../catalogue.ts'
import { subjectIndex } from './subject-index.ts'

export interface Found {
  /** The studies that are about what was asked for, the best first. */
  readonly best: readonly Entry[]
  /** The studies that only use or mention it. */
  readonly others: readonly Entry[]
  /** Our name for another product's word, as a sentence; or empty. */
  readonly hint: string
}

/** Words of a question that say nothing about its subject. */
export const filler: ReadonlySet<string> = new Set(
  `a an and are as at be by can did do does during for from get how i if in into is it its make me my not of on or should
  that the there this to use vs want what when where which why with you your`.split(/\s+/),
)

/** A study with less than this share of the best score only mentions the subject. */
const mentionShare = 0.28

/** The studies that match a query as a whole, or in each of its words. */
export function search(entries: readonly Entry[], query: string): Found {
  const given = query.trim()
  if (joined(given) === '') return { best: [], others: [], hint: '' }
  // A hyphen joins, as in `time-out`, unless that finds nothing.
  const asTyped = rank(entries, given.split(/\s+/))
  const ranked = asTyped.length > 0 ? asTyped : rank(entries, wordsOf(given))
  const found = ranked.map(({ entry }) => entry)
  const count = ranked.filter(({ score }) => score >= ranked[0]!.score * mentionShare).length
  return { best: found.slice(0, count), others: found.slice(count), hint: hintFor(given) }
}

function rank(entries: readonly Entry[], words: readonly string[]): { entry: Entry; score: number }[] {
  const whole = scorerFor(words.join(' '))
  const each = words.filter((word) => joined(word) !== '' && !filler.has(joined(word))).map(scorerFor)
  const scoreOf = (entry: Entry): number => {
    let apart = 0
    for (const scorer of each) {
      const score = scorer(entry)
      if (score === 0) return whole(entry)
      // Words that stand apart count for half as much as the phrase.
      apart += score / each.length / 2
    }
    return Math.max(whole(entry), apart)
  }
  return entries
    .map((entry) => ({ entry, score: scoreOf(entry) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
}

function hintFor(given: string): string {
  const typed = [given, ...given.split(/\s+/)].map(joined)
  // Nobody needs to be told that a load balancer is a balancer.
  const ours = synonymsOf(joined(given)).filter((one) => !typed.includes(joined(one)))
  return ours.length === 0 ? '' : `"${given}" is called "${ours.join('" or "')}" here.`
}

/** The term that a mistyped query is closest to, if any. */
export function nearestTerm(entries: readonly Entry[], query: string): string | undefined {
  const terms = Object.keys(subjectIndex).flatMap((group) => group.split(', '))
  const words = entries.flatMap(({ name, title }) => wordsOf(`${name} ${title}`))
  // A short word is close to too much.
  return suggest(
    query.trim().slice(0, 40),
    [...new Set([...terms, ...words])].filter(({ length }) => length > 4),
  )
}

/** In lower case, letters and digits alone: `M/M/1` is `mm1`, and `time-out` is `timeout`. */
const joined = (text: string): string => text.toLowerCase().replaceAll(/[^\p{L}\d]/gu, '')

/** The words of a text or a name, in lower case: `timeToLive` has three. */
export const wordsOf = (text: string): string[] =>
  text
    .replaceAll(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
    .toLowerCase()
    .match(/[\p{L}\d]+/gu) ?? []

/** What the forms of a word share, in British and American spelling: `shard` for `shards` and `sharding`. */
export const stemOf = (word: string): string =>
  word
    .replace(/(?<=.{3})iz/, 'is')
    .replace(/(?<=.{3})ie[sd]$/, 'y')
    .replace(/(?<=.{2}[^s])s$/, '')
    .replace(/(?<=.{3})(?:ing|ed|er|e)$/, '')
    .replace(/(?<=.{2})([glmnpt])\1$/, '$1')

/** What a match is worth, by where it is. Each later place in the subject index is worth one less. */
const worth = {
  index: 120,
  wholeName: 100,
  synonymInPart: 80,
  name: 60,
  title: 50,
  keywordInPart: 45,
  subject: 35,
  question: 25,
  keyword: 20,
  text: 10,
}
/** The start of a word counts for less than the word. */
const startShare = 0.6

/** One place of an entry in which words are looked for. */
interface Field {
  readonly worth: number
  readonly words: readonly string[]
  readonly stems: ReadonlySet<string>
}

/** @param isPhrase whether neighbours belong together, so that `load balancer` is found as one */
function field(value: number, text: string, isPhrase = true): Field {
  const single = wordsOf(text)
  const words = [...new Set([...single, ...text.split(/\s+/).map(joined)])]
  const pairs = isPhrase ? single.slice(1).map((word, i) => single[i]! + word) : []
  return { worth: value, words, stems: new Set([...words, ...pairs].map(stemOf)) }
}

/** Whether it is the study of a kind of part, and so the place to learn about its parameters. */
const isPart = ({ name, keywords }: Entry): boolean => name === `parts/${keywords[0]}`

const known = new WeakMap<Entry, readonly Field[]>()

function fieldsOf(entry: Entry): readonly Field[] {
  if (!known.has(entry)) {
    const keywords = entry.keywords.flatMap((keyword) => [keyword, keyword.split('.').at(-1)!]).join(' ')
    known.set(entry, [
      field(worth.name, `${entry.name} ${entry.name.split('/')[1]}`),
      field(worth.title, entry.title),
      field(worth.subject, entry.subject),
      field(worth.question, `${entry.question} ${entry.topic}`),
      field(isPart(entry) ? worth.keywordInPart : worth.keyword, keywords, false),
      field(worth.text, entry.text, false),
    ])
  }
  return known.get(entry)!
}

const indexed = Object.entries(subjectIndex).flatMap(([terms, names]) =>
  terms.split(', ').map((term) => ({ term: joined(term), names })),
)

/** How well each entry matches one word, or several that are taken as one; 0 if it does not. */
function scorerFor(term: string): (entry: Entry) => number {
  const word = joined(term)
  const stem = stemOf(word)
  const ours = synonymsOf(word)
  const share = (one: string): number =>
    stemOf(one) === stem ? 1 : word.length > 3 && one.startsWith(word) ? startShare : 0
  const taught = indexed.filter((one) => share(one.term) > 0)
  return (entry) => {
    const inFields = fieldsOf(entry).map(({ worth: value, words, stems }) =>
      stems.has(stem) ? value : words.some((one) => one.startsWith(word)) ? value * startShare : 0,
    )
    const inIndex = taught.map(({ term: one, names }) =>
      names.includes(entry.name) ? share(one) * (worth.index - names.indexOf(entry.name)) : 0,
    )
    const isNamed = joined(entry.name) === word || stemOf(joined(entry.name.split('/')[1]!)) === stem
    const hasOurs = ours.some((one) => entry.keywords.some((keyword) => `.${keyword}`.endsWith(`.${one}`)))
    const bySynonym = hasOurs ? (isPart(entry) ? worth.synonymInPart : worth.keyword) : 0
    // The best match decides; the others break ties.
    const further = inFields.reduce((sum, value) => sum + value, 0) / 1000
    return largest([...inFields, ...inIndex, isNamed ? worth.wholeName : 0, bySynonym]) + further
  }
}
