import type { Formula } from '../levels/formula.ts'
import { meanings } from '../levels/names.ts'
import type { Vocabulary } from '../levels/vocabulary.ts'
import type { ReadWords } from './words.ts'

/** @throws when a capacity keeps the level from its target: a pilot would take long to give up */
export function checkReachable({ level: { only }, target }: ReadWords, vocabulary: Vocabulary): void {
  if (only === undefined) return
  const { name, limit, unit, kind } = only
  if (target < 0 && (kind === 'count' || unit === 'jobs' || unit === 'copies'))
    throw new Error(`${name} cannot reach ${target}: it is never below 0.`)
  if (limit === undefined || target <= limit.value) return
  const overflow = unit === 'jobs' ? overflowAdvice(name, vocabulary) : undefined
  throw new Error(`${name} cannot reach ${target}: ${limit.reason}.${overflow === undefined ? '' : ` ${overflow}`}`)
}

/** How to ask for a rejected job. @param name of any quantity of the part or resource */
function overflowAdvice(name: string, { quantities, values }: Vocabulary): string | undefined {
  const owner = name.slice(0, name.lastIndexOf('.'))
  const named = (word: string) => quantities.find((one) => one.name === `${owner}.${word}`)
  const [inside, rejected] = [named('maxInside') ?? named('inside'), named('rejected')]
  if (inside?.limit === undefined || rejected === undefined) return undefined
  const { value } = inside.limit
  const to = values[`${owner}.room`] === value ? `'${owner}.room + 1'` : value + 1
  return `For an overflow, ask for --level '${inside.name} + ${rejected.name}' --to ${to}.`
}

/** Why a level never returns to where it was, in sentences; undefined if it may. */
export function whyNoExcursions({ text, quantities }: Formula, vocabulary: Vocabulary): string | undefined {
  const metric = quantities.find(({ kind }) => kind === 'metric')
  if (metric !== undefined) {
    const stem = metric.name.replace(/(?<=^|\.)(?:mean|p\d+)(?=[A-Z])/, '')
    const current = meanings(stem, vocabulary.quantities).find(({ kind }) => kind !== 'metric' && kind !== 'count')
    const other = current === undefined ? ': see --list' : `, such as ${current.name}`
    return `${metric.name} is a metric, a statistic over time, so it has no excursions. Ask for the probability within a --period, or take a current value as the level${other}.`
  }
  if (quantities.some(({ kind }) => kind !== 'count')) return undefined
  const advice =
    (text.endsWith('.rejected') ? overflowAdvice(text, vocabulary) : undefined) ??
    'Ask for the probability within a --period or --before a condition, or add the current value that leads up to it: see --list.'
  return `${text} only counts up, so it has no excursions. ${advice}`
}
