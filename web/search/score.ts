import { largest } from '../../analysis/extremes.ts'
import { synonymsOf } from '../../models/contract/values/synonyms.ts'
import type { Entry } from '../catalogue.ts'
import { subjectIndex } from './subject-index.ts'
import { joined, stemOf, wordsOf } from './words-of.ts'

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
export function scorerFor(term: string): (entry: Entry) => number {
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
