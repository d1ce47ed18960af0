import { suggest } from '../../models/contract/values/suggest.ts'
import { synonymsOf } from '../../models/contract/values/synonyms.ts'
import type { Entry } from '../catalogue.ts'
import { scorerFor } from './score.ts'
import { subjectIndex } from './subject-index.ts'
import { joined, wordsOf } from './words-of.ts'

export interface Found {
  /** The studies that are about what was asked for, the best first. */
  readonly best: readonly Entry[]
  /** Those that only use or mention it. */
  readonly others: readonly Entry[]
  /** Our name for another product's word, as a sentence; or empty. */
  readonly hint: string
}

/** Words of a question that say nothing about its subject. */
const filler = new Set('a an and are do does for how i if in is my of on or the to vs what when why with'.split(' '))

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
    const scores = each.map((scorer) => scorer(entry))
    // Words that stand apart count for half as much as the phrase.
    const apart = scores.includes(0) ? 0 : scores.reduce((sum, score) => sum + score / scores.length / 2, 0)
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
