import { largest, smallest } from '../../analysis/extremes.ts'
import { list } from '../../analysis/methods/words.ts'
import { activeFaults } from '../../models/contract/parts/faults-of-system.ts'
import { resolveParameters } from '../../models/contract/resolve.ts'
import { valueInWords } from '../words.ts'
import { figure, inFull } from '../words/amounts.ts'
import { withInterval } from '../words/estimates.ts'
import { withSmall } from '../words/labels.ts'
import type { Answer, Question } from './breaking-point.ts'
import { clientsOf, wordsBehind } from './load.ts'
import { nothingFull } from './reason-other.ts'
import { isHot } from './reason-types.ts'
import { diagnose } from './reason.ts'
import { capitalPart, thePart } from './the-part.ts'

/** An answer in words: a sentence whose number stands out, and what follows it. */
export interface Told {
  readonly before: string
  readonly number: string
  readonly after: string
  /** The limit, if every run has one. */
  readonly value?: number
}

/** What a search has found, as far as its runs show it. */
export function tellLimit(answer: Answer): Told {
  const { load, limit, trials } = answer
  const found = limit.each.filter((one) => one !== undefined).toSorted((a, b) => a - b)
  const holds = verbOf(answer)
  const it = subjectOf(answer)
  if (found.length === limit.each.length) {
    const isWhole = load.kind === 'count'
    // Of whole numbers the median and the range, as on the command line.
    const value = isWhole ? found[Math.floor(found.length / 2)]! : limit.mean
    const range = isWhole && found[0] !== found.at(-1) ? ` (from ${found[0]} to ${found.at(-1)} in single runs)` : ''
    const number = isWhole ? inFull(value) : withInterval(value, limit.halfWidth)
    return {
      before: `${it} ${holds} up to `,
      number,
      after: ` ${wordsBehind(load, value)}${range}.${givesWay(answer)}`,
      value,
    }
  }
  const values = trials.map(({ value }) => value)
  const told = (before: string, value: number, after: string): Told => ({
    before,
    number: figure(value),
    after: ` ${wordsBehind(load, value)}.${after}`,
  })
  if (trials.every((trial) => trial.holds))
    return told(`${it} ${holds} at every load tried, up to `, largest(values), '')
  if (found.length === 0 && trials.every((trial) => !trial.holds))
    return told(`${it} misses the objective at every load tried, down to `, smallest(values), atLowest(answer))
  const open = limit.each.flatMap((one, replication) =>
    one === undefined ? trials.find(({ record }) => record.replication === replication)! : [],
  )
  const always = open.filter((trial) => trial.holds).length
  const runs = (some: number, what: string): string[] => (some === 0 ? [] : [`in ${some} ${what}`])
  const span = found[0] === found.at(-1) ? figure(found[0] ?? 0) : `${figure(found[0]!)} to ${figure(found.at(-1)!)}`
  const outcomes = [
    ...runs(found.length, `it ${holds} up to ${span} ${load.words}`),
    ...runs(always, `it ${holds} at every load tried`),
    ...runs(open.length - always, 'it misses the objective at every load tried'),
  ]
  return {
    before: '',
    number: 'Chance decides.',
    after: ` Of ${limit.each.length} runs, ${list(outcomes)}.`,
  }
}

/** `With 3 attempts, it`: the factors that differ from the study as it was written, if they are few. */
function subjectOf({ setting: { content, study }, load }: Question): string {
  const { model, points } = study
  const asked = Object.keys({ ...content.lesson?.set, ...content.vary })
  const changed = asked.filter(
    (name) =>
      name !== load.parameter && name in model.parameters && points[0]![name] !== model.parameters[name]!.default,
  )
  const words = changed.map((name) => valueInWords(model, name, points[0]![name]!))
  return words.length === 0 || words.length > 2 ? 'It' : `With ${list(words)}, it`
}

/** An objective that says nothing of the clients may be met by a system that fails. */
function verbOf(question: Question): string {
  const {
    setting: { study },
    objective,
  } = question
  const isOfClients = (name: string): boolean => clientsOf(study).includes(name.split('.')[0]!)
  if (study.model.system === undefined) return 'holds'
  if (!objective.until.names.some(isOfClients)) return 'meets the objective'
  return recovers(question) ? 'recovers' : 'holds'
}

/** Whether all faults have ended when the runs begin to measure. */
function recovers({ setting: { study } }: Question): boolean {
  const { faults, intensity } = activeFaults(resolveParameters(study.model, study.points[0]!).resolved)
  const ends = faults.map((fault) =>
    typeof fault.for === 'number' && !('every' in fault) ? (fault.at ?? 0) + intensity * fault.for : Infinity,
  )
  return ends.length > 0 && ends.every((end) => end <= study.description.warmUp)
}

/** By the runs just beyond the limit, one of each replication. */
function givesWay({ setting: { study }, objective, trials, limit }: Answer): string {
  if (study.model.system === undefined) return ''
  const failing = trials.filter(({ holds }) => !holds).toSorted((a, b) => a.value - b.value)
  const beyond = limit.each.flatMap((_, i) => failing.find(({ record }) => record.replication === i)?.record ?? [])
  const { part, isFull, seen, headline } = diagnose(study.model, beyond, objective)
  if (part !== undefined && isFull === true)
    return ` ${isHot(seen, part) ? `The busiest copy of ${thePart(part)}` : capitalPart(part)} gives way first.`
  const busiest = seen.busiestOf([...seen.graph.keys()])
  if (busiest !== undefined && seen.busiest(busiest) >= 0.5)
    return ` ${capitalPart(busiest)} is the busiest part there.`
  return headline === nothingFull ? ' No part is full there.' : ` No part is full there, but ${inSentence(headline)}`
}

const inSentence = (headline: string): string => headline.replace(/^(The|Calls) /, withSmall)

/** Why the lowest load fails too. */
function atLowest({ setting: { study }, objective, trials }: Answer): string {
  if (study.model.system === undefined) return ''
  const lowest = smallest(trials.map(({ value }) => value))
  const runs = trials.filter(({ value }) => value === lowest).map(({ record }) => record)
  const { headline, isFull } = diagnose(study.model, runs, objective)
  if (isFull === true) return ` Even there, ${inSentence(headline)}`
  return ` ${clientsOf(study).length > 1 ? 'This load' : 'Load'} alone is not the cause: no part is full there.`
}
