import { formatEstimate, unitIn, failuresBeside } from '../../../analysis/format.ts'
import { list, many } from '../../../analysis/words.ts'
import type { Cheapest } from '../search/find-cheapest.ts'
import type { CheapestQuestion } from '../search/read-question.ts'
import { searchLimits, type Search } from '../search/search.ts'
import type { Trial } from '../search/evidence.ts'
import { largest } from '../../../models/framework/values/extremes.ts'
import { levelCell, right, table } from '../../../cli/terminal/table.ts'
import { codeWarnings } from '../../../experiments/run/executor/executor.ts'
import { doubtsAt } from '../../../experiments/study/doubts.ts'
import type { Figure } from '../search/sequential-test.ts'
import type { Assignment } from '../../../experiments/study/factors/design.ts'
import { roundedQuantity } from '../../../models/framework/values/quantity.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { unansweredOf } from '../../../analysis/flags.ts'
import { declaredName } from '../../../analysis/levels.ts'
import { mayBeShare } from '../../../analysis/metric-kind.ts'
import { percent, toDigits } from '../../../models/framework/values/numbers.ts'

const costText = (cost: number): string => String(toDigits(cost, 8))

/**
 * The report of `meanwhile best --minimise`: the answers, the cheaper designs next to them, and what was assumed. A
 * design is one level of each searched parameter (an axis), and a trial is the test of a design against the objective.
 * There is one search for each scenario, a combination of the factors that are not searched.
 */
export function cheapestText(question: CheapestQuestion, searches: readonly Search[]): string {
  const [first] = searches as [Search]
  const answers = searches.length === 1 ? oneAnswer(question, first) : answerTable(question, searches)
  return [answers, rejected(question, searches), method(question, searches)].filter((text) => text !== '').join('\n\n')
}

function oneAnswer({ study: { model }, objective }: CheapestQuestion, search: Search): string {
  const { answer, space, trials } = search
  const at = Object.keys(space.scenario).length === 0 ? '' : ` at ${settingsText(model, space.scenario)}`
  if (answer === undefined)
    return `No design ${isDecided(search) ? 'meets' : 'is shown to meet'} ${objective.expression.text}${at}.`
  const ties = trials.filter((trial) => trial !== answer && trial.cost === answer.cost && trial.verdict === 'meets')
  return [
    `${search.isSettled ? 'Cheapest' : 'Cheapest found'}${at}: ${designText(model, search, answer)}, at a cost of ${costText(answer.cost)}. There ${figuresText(answer, forPeople(objective))}.`,
    ...ties.map(
      (tie) => `At the same cost: ${designText(model, search, tie)}, where ${figuresText(tie, forPeople(objective))}.`,
    ),
  ].join('\n')
}

const isDecided = ({ trials, stoppedAt }: Search): boolean =>
  stoppedAt === undefined && trials.every(({ verdict }) => verdict !== 'undecided' && verdict !== 'error')

function answerTable({ study: { model }, objective }: CheapestQuestion, searches: readonly Search[]): string {
  const { scenario, axes } = searches[0]!.space
  const held = Object.keys(scenario)
  const searched = axes.flatMap(({ names }) => names)
  const rows = searches.map(({ space, answer }) => {
    const levels = { ...space.scenario, ...(answer && space.levelsOf(answer.design)) }
    const cells = [...held, ...searched].map((name) =>
      name in levels ? levelCell(model.parameters[name]!, levels[name]!) : '-',
    )
    return answer === undefined
      ? [...cells, 'none']
      : [...cells, costText(answer.cost), ...answer.figures().map(forPeople(objective))]
  })
  const columns = [...held, ...[...searched, 'Cost', ...objective.expression.names].map(right)]
  return `The cheapest design with ${objective.expression.text}, for each ${list(held)}:\n\n${table(columns, rows)}`
}

/** The cheaper neighbours of an answer; without an answer, the design that comes closest. */
function nextTo(search: Search): Trial[] {
  const { answer, evidence, failures, trials } = search
  if (answer !== undefined) return search.neighboursOf(answer)
  const decided = trials.filter(({ verdict }) => verdict !== 'open' && verdict !== 'refused')
  const distance = (trial: Trial): number => Math.min(1e9, evidence.excess(trial)) + loadOf(trial)
  const [closest] = (failures.length > 0 ? failures : decided).toSorted(
    (a, b) => distance(a) - distance(b) || b.cost - a.cost,
  )
  return closest === undefined ? trials.slice(0, 1) : [closest]
}

const loadOf = ({ overload }: Trial): number => largest([0, ...Object.values(overload?.loads ?? {})])

function rejected({ study: { model }, objective }: CheapestQuestion, searches: readonly Search[]): string {
  const held = searches.length === 1 ? [] : Object.keys(searches[0]!.space.scenario)
  const tableOf = (heading: string, some: readonly Search[]): string[] => {
    const rows = some.flatMap((search) =>
      nextTo(search).map((trial) => [
        ...held.map((name) => levelCell(model.parameters[name]!, search.space.scenario[name]!)),
        designText(model, search, trial),
        costText(trial.cost),
        whyNot(model, search, trial, forPeople(objective)),
      ]),
    )
    return rows.length === 0 ? [] : [table([...held, heading, right('Cost'), 'Why not'], rows)]
  }
  return [
    ...tableOf(
      'One step cheaper',
      searches.filter(({ answer }) => answer !== undefined),
    ),
    ...tableOf(
      'Closest',
      searches.filter(({ answer }) => answer === undefined),
    ),
  ].join('\n\n')
}

function method({ study: { model }, confidence, objective }: CheapestQuestion, searches: readonly Search[]): string {
  const { axes } = searches[0]!.space
  const ranges = axes.map((axis, i) => {
    const count = largest(searches.map(({ space }) => space.counts[i]!))
    const [name] = axis.names as [string]
    const level = (at: number): string => levelCell(model.parameters[name]!, axis.at(at)[name]!)
    const levels =
      count > 3 && axis.isSorted
        ? `from ${level(0)} to ${level(count - 1)}`
        : `in {${Array.from({ length: count }, (_, at) => level(at)).join(', ')}}`
    return `${name} ${levels}${axis.isGiven ? '' : ' (default range)'}`
  })
  const ordered = axes.filter((_, i) => searches.some(({ space }) => space.isOrdered[i])).map(({ names }) => names[0]!)
  const guarantee = `The result holds with a probability of ${percent(confidence, 6)} and a tolerance of ${objective.within.replace(/\s*%/, ' %')}.`
  const assumption = `It assumes that spending more on ${ordered.join(' or ')} is never worse; --exhaustive does not.`
  return [`Searched: ${list(ranges)}.`, guarantee, ...(ordered.length === 0 ? [] : [assumption])].join('\n')
}

/** The same for programs. */
export function asJson(question: CheapestQuestion, { searches, total, reused }: Cheapest): object {
  const { study, cost, objective, confidence } = question
  const results = searches.map((search) => {
    const { space, answer, trials } = search
    const described = (trial: Trial): object => ({
      parameters: space.levelsOf(trial.design),
      cost: trial.cost,
      replications: trial.runs.length,
      metrics: Object.fromEntries(trial.figures().map(({ metric, ...figure }) => [metric, figure])),
      ...(trial !== answer && { whyNot: whyNot(study.model, search, trial) }),
    })
    return {
      at: space.scenario,
      cheapest: answer === undefined ? null : described(answer),
      settled: search.isSettled && whyUnsupported(question, search).length === 0,
      rejected: nextTo(search).map(described),
      assumesMonotone: space.axes.flatMap(({ names }, i) => (space.isOrdered[i] ? names : [])),
      designs: space.size,
      simulated: trials.filter(({ runs }) => runs.length > 0).length,
    }
  })
  const asked = { minimise: cost.text, until: objective.expression.text, within: objective.within, confidence }
  const unsupported = new Set(searches.flatMap((search) => whyUnsupported(question, search)))
  const warnings = [...unsupported, ...doubtsOf(question, searches)]
  return { study: study.name, ...asked, results, runs: total, reused, warnings }
}

/** What the reader of the answers should know. Of several searches, only the first with each kind of doubt is described. */
export function doubtsOf(question: CheapestQuestion, searches: readonly Search[]): string[] {
  return [stopped, undecided, reversed, atLowestLevel, caveats].flatMap((doubt) => {
    const found = searches
      .map((search) => ({ search, texts: doubt(question, search) }))
      .filter(({ texts }) => texts.length > 0)
    if (found.length === 0 || searches.length === 1) return found[0]?.texts ?? []
    const { search, texts } = found[0]!
    const others = found.length === 1 ? '' : ` (and in ${many(found.length - 1, 'other row')})`
    return texts.map((text) => `At ${settingsText(question.study.model, search.space.scenario)}${others}: ${text}`)
  })
}

/** Warns that a search reached its size limit. If many designs are left open, `undecided` reports those instead. */
function stopped(_: CheapestQuestion, { stoppedAt, leftOpen }: Search): string[] {
  if (stoppedAt === undefined || leftOpen.length >= searchLimits.undecided) return []
  const limit = `${searchLimits.simulated} designs simulated, or ${searchLimits.examined} examined`
  return [
    `The search reached its limit (${limit}). Designs that cost ${stoppedAt} or more are not ruled out: narrow the ranges with --vary.`,
  ]
}

function undecided({ study: { model } }: CheapestQuestion, search: Search): string[] {
  return ['undecided', 'error'].flatMap((verdict) => {
    const all = search.leftOpen.filter((trial) => trial.verdict === verdict)
    const [first] = all
    if (first === undefined) return []
    const more = all.length === 1 ? '' : `, like ${many(all.length - 1, 'other design')}`
    return `${designText(model, search, first)} is not ruled out${more} (${whyNot(model, search, first)}). ${first.remedy}`.trim()
  })
}

function reversed({ study: { model } }: CheapestQuestion, search: Search): string[] {
  return search.reversals.map(({ larger, smaller }) => {
    const names = search.space.axes
      .filter((_, i) => larger.design[i] !== smaller.design[i])
      .map((axis) => axis.names[0]!)
    const state = (trial: Trial): string =>
      `with ${designText(model, search, trial)}, ${trial.verdict === 'overloaded' ? whyNot(model, search, trial) : figuresText(trial, forScripts(model))}`
    return `Spending more on ${list(names)} can be worse: ${state(smaller)}; ${state(larger)}. So the search tried those levels one by one.`
  })
}

function atLowestLevel({ study: { model } }: CheapestQuestion, { space, answer }: Search): string[] {
  if (answer === undefined) return []
  return space.axes.flatMap((axis, i) => {
    const [name] = axis.names as [string]
    if (!axis.isGiven || answer.design[i] !== 0 || model.parameters[name]!.kind !== 'integer' || axis.count < 2)
      return []
    const [first, second, last] = [0, 1, axis.count - 1].map((level) => axis.at(level)[name])
    if (!(Number(first) > 1 && Number(second) > Number(first)) || space.costOf(answer.design.with(i, 1)) <= answer.cost)
      return []
    return `${name}=${first} is the lowest of the given levels; --vary ${name}=1..${typeof last === 'number' ? last : first} also tries fewer.`
  })
}

function caveats(_: CheapestQuestion, { answer, trials }: Search): string[] {
  return [...(answer?.caveats ?? []), ...codeWarnings(answer?.runs ?? trials.flatMap(({ runs }) => runs))]
}

/** Why the calibration or the default runs of a study do not support the answer of a search. */
export function whyUnsupported({ study }: CheapestQuestion, search: Search): string[] {
  const { point } = search.answer ?? search.trials.findLast((trial) => trial.point !== undefined) ?? {}
  return point === undefined ? [] : doubtsAt(study, point.parameters)
}

/** `web.copies=4 database.servers=3`, as `--set` takes it. */
const settingsText = ({ parameters }: Model, values: Assignment): string =>
  Object.entries(values)
    .map(([name, value]) => `${name}=${parameters[name]!.format(value)}`)
    .join(' ')

const designText = (model: Model, { space }: Search, { design }: Trial): string =>
  settingsText(model, space.levelsOf(design))

/** `115 ± 5 ms`. */
const forPeople =
  ({ metrics, thresholds }: CheapestQuestion['objective']) =>
  (figure: Figure): string =>
    formatEstimate(figure, unitIn(metrics, figure.metric), thresholds)

/** `114.6ms [109.8ms, 119.4ms]`, for sentences that are part of the JSON. */
const forScripts =
  ({ metrics }: Model) =>
  ({ metric, estimate, low, high, unit, flags = [] }: Figure): string => {
    const isShare = mayBeShare({ unit, kind: metrics[declaredName(metric)]?.kind }, [estimate])
    const written = (value: number): string =>
      isShare ? percent(value, estimate > 0.99 ? 5 : 3) : roundedQuantity(value, unit, 4)
    if (!Number.isFinite(estimate)) return Number.isNaN(estimate) ? '-' : 'infinite'
    const interval = low < high ? ` [${written(low)}, ${written(high)}]` : ''
    return written(estimate) + interval + failuresBeside(unansweredOf({ flags }))
  }

/** `clients.p99Latency is 115 ± 5 ms in 10 runs`. */
function figuresText(trial: Trial, written: (figure: Figure) => string): string {
  const figures = trial.figures().map((figure) => `${figure.metric} is ${written(figure)}`)
  return `${figures.join(', ')} in ${many(trial.runs.length, 'run')}`
}

/** Why a design is not the answer, without a full stop. */
function whyNot(model: Model, search: Search, trial: Trial, written = forScripts(model)): string {
  const { verdict, reason = '', overload, runs } = trial
  const sentence = reason.replace(/\.(\s.*)?$/s, '')
  if (verdict === 'refused') return `not allowed: ${sentence}`
  if (verdict === 'error') return `a run failed: ${sentence}`
  if (overload !== undefined && (verdict === 'overloaded' || runs.length === 0)) {
    const [part, load] = Object.entries(overload.loads).reduce((a, b) => (b[1] > a[1] ? b : a))
    return `${part === '' ? '' : `${part} is `}overloaded: the load is ${percent(load, 3)} of the capacity`
  }
  if (verdict === 'overloaded') return `no steady state in ${many(runs.length, 'run')}: ${sentence}`
  if (verdict === 'misses') return figuresText(trial, written)
  if (verdict !== 'open')
    return `${verdict}: ${[figuresText(trial, written), reason].filter((text) => text !== '').join('; ')}`
  const above = search.failureAbove(trial)
  return above === undefined
    ? 'not decided'
    : `even with ${designText(model, search, above)}, ${whyNot(model, search, above, written)}`
}
