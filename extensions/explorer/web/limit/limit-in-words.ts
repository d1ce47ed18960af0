/** Phrases the result of a search for the load limit: how much load the system bears, and which part saturates. */
import { largest, smallest } from '../../../../models/framework/values/extremes.ts'
import { list } from '../../../../analysis/words.ts'
import type { Limit } from '../../../capacity/limit/find-limit.ts'
import { upperBound } from '../../../../experiments/study/calibrated.ts'
import { doubtsAt } from '../../../../experiments/study/doubts.ts'
import { activeFaults } from '../../../../models/framework/systems/parts/faults-of-system.ts'
import { resolvedPoint } from '../../../../models/framework/model/resolve.ts'
import { valueInWords } from '../words.ts'
import { figure, inFull } from '../words/amounts.ts'
import { withInterval } from '../words/estimates.ts'
import { withSmall } from '../words/labels.ts'
import type { LimitAnswer, LimitQuestion } from './breaking-point.ts'
import { endOf } from '../../../capacity/diagnose/causes.ts'
import { clientsOf, wordsBehind } from './load.ts'
import { nothingFull } from '../../../capacity/diagnose/without-overload.ts'
import { isHot } from '../../../capacity/diagnose/reason.ts'
import { diagnose } from '../../../capacity/diagnose/diagnose.ts'
import { capitalPart, partNames, thePart } from './the-part.ts'

/** The utilisation from which the busiest part is named, though no part is saturated. */
const notableUtilisation = 0.5

/** An answer in words: a sentence whose number stands out, and what follows it. */
export interface LimitText {
  readonly before: string
  readonly number: string
  readonly after: string
  /** The limit, if it is decided. */
  readonly value?: number
}

/** Phrases the result of a search for the highest load that meets an objective. A probe is one load that was tried. */
export function limitInWords(answer: LimitAnswer): LimitText {
  const { load, limit } = answer
  const { verdict, mean, halfWidth, probes } = limit
  const subject = subjectOf(answer)
  const verb = verbOf(answer)
  const values = probes.map(({ value }) => value)
  const { preface, isSupported } = prefaceOf(answer)
  const doubt = verdict === 'undecided' ? ` ${whyUndecided(limit)}` : limit.doubts.map((text) => ` ${text}`).join('')
  const sentence = (before: string, value: number, after: string, number = figure(value)): LimitText => ({
    before: preface + before,
    number,
    after: ` ${wordsBehind(load, value)}.${after}${doubt}`,
  })
  if (verdict === 'found') {
    const number = load.kind === 'count' ? inFull(mean) : withInterval(mean, halfWidth)
    const text = sentence(`${subject} ${verb} up to `, mean, givesWay(answer), number)
    return isSupported ? { ...text, value: mean } : text
  }
  const opening = verdict === 'none' ? subject : `Undecided. In these runs ${withSmall(subject)}`
  if (!Number.isNaN(mean)) return sentence(`${opening} ${verb} up to about `, mean, givesWay(answer))
  if (probes[0]!.holds) return sentence(`${opening} ${verb} at every load tried, up to `, largest(values), '')
  return sentence(`${opening} misses the objective at every load tried, down to `, smallest(values), atLowest(answer))
}

/** What precedes the answer: doubts about the study at this load, or else a note that the limit is an upper bound. */
function prefaceOf({ setting: { study }, limit }: LimitAnswer): { preface: string; isSupported: boolean } {
  const probe = limit.probes.find(({ value }) => value === limit.holdsAt) ?? limit.probes[0]!
  const { parameters } = probe.test.point!
  const doubts = doubtsAt(study, parameters)
  const bound = upperBound(study, parameters)?.concat(' ') ?? ''
  if (doubts.length === 0) return { preface: bound, isSupported: true }
  return { preface: `Undecided. ${doubts.join(' ')} In the model alone: `, isSupported: false }
}

/** The first doubt, without the options of the command line. */
const whyUndecided = ({ reason, doubts: [doubt = ''] }: Limit): string =>
  `${reason ?? doubt} More or longer runs may decide it: the command below makes more.`

/**
 * The subject of the answer, such as `With 3 attempts, it`. The subject names the factors that differ from the study
 * as it was written, if there are one or two.
 */
function subjectOf({ setting: { content, study }, load }: LimitQuestion): string {
  const { model, points } = study
  const point = points[0]!
  const factors = Object.keys({ ...content.lesson?.set, ...content.vary })
  const isChanged = (name: string): boolean =>
    name in model.parameters && point[name] !== model.parameters[name]!.default
  const changed = factors.filter((name) => name !== load.parameter && isChanged(name))
  const words = changed.map((name) => valueInWords(model, name, point[name]!))
  return words.length === 0 || words.length > 2 ? 'It' : `With ${list(words)}, it`
}

/** The verb of the answer. `holds` needs an objective about the clients: a failing system may meet other ones. */
function verbOf(question: LimitQuestion): string {
  const { study } = question.setting
  const isOfClients = (name: string): boolean => clientsOf(study).includes(name.split('.')[0]!)
  if (study.model.system === undefined) return 'holds'
  if (!question.objective.until.names.some(isOfClients)) return 'meets the objective'
  return recovers(question) ? 'recovers' : 'holds'
}

/** Whether all faults have ended when the runs begin to measure. */
function recovers({ setting: { study } }: LimitQuestion): boolean {
  const resolved = resolvedPoint(study.model, study.points[0]!)
  const { faults, intensity } = activeFaults(resolved)
  return faults.length > 0 && faults.every((fault) => endOf(fault, intensity) <= study.description.warmUp)
}

/** A sentence on the part that saturates first, diagnosed from the runs just beyond the limit. */
function givesWay({ setting: { study }, objective, limit }: LimitAnswer): string {
  if (study.model.system === undefined) return ''
  const failingRuns = limit.probes.find(({ holds, test }) => !holds && test.runs.length > 0)?.test.runs
  if (failingRuns === undefined) return overloaded(limit)
  const { part, isFull, seen, headline } = diagnose(study.model, failingRuns, objective.test, partNames)
  if (part !== undefined && isFull === true) {
    const bottleneck = isHot(seen, part) ? `The busiest copy of ${thePart(part)}` : capitalPart(part)
    return ` ${bottleneck} gives way first.`
  }
  const busiest = seen.busiestOf([...seen.graph.keys()])
  if (busiest !== undefined && seen.highestUtilisation(busiest) >= notableUtilisation)
    return ` ${capitalPart(busiest)} is the busiest part there.`
  return headline === nothingFull ? ' No part is full there.' : ` No part is full there, but ${inSentence(headline)}`
}

/** Names the most overloaded part, for a load that the traffic equations ruled out without any run. */
function overloaded({ probes }: Limit): string {
  const failing = probes.find(({ holds }) => !holds)
  const loads = Object.entries(failing?.test.overload?.loads ?? {})
  const [highest] = loads.toSorted((a, b) => b[1] - a[1])
  if (highest === undefined) return ''
  const [part] = highest
  return ` ${capitalPart(part)} gives way first.`
}

/** A headline as the rest of a sentence: its first word loses the capital, unless that word is a name. */
const inSentence = (headline: string): string => headline.replace(/^(The|Calls) /, withSmall)

/** Why the lowest load fails too. */
function atLowest({ setting: { study }, objective, limit }: LimitAnswer): string {
  if (study.model.system === undefined) return ''
  const { runs } = limit.probes[0]!.test
  if (runs.length === 0) return overloaded(limit)
  const { headline, isFull } = diagnose(study.model, runs, objective.test, partNames)
  if (isFull === true) return ` Even there, ${inSentence(headline)}`
  return ` ${clientsOf(study).length > 1 ? 'This load' : 'Load'} alone is not the cause: no part is full there.`
}
