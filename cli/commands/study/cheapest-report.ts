import { list, percent } from '../../../analysis/methods/words.ts'
import type { Cheapest } from '../../../experiments/questions/cheapest/find-cheapest.ts'
import type { CheapestQuestion } from '../../../experiments/questions/cheapest/read-question.ts'
import type { Search } from '../../../experiments/questions/cheapest/search.ts'
import type { Trial } from '../../../experiments/questions/cheapest/trial.ts'
import { largest } from '../../../analysis/extremes.ts'
import { right, table } from '../../terminal/table.ts'
import { doubtsOf, whyUnsupported } from './cheapest-doubts.ts'
import { designText, figuresText, figureText, settingsText, whyNot } from './cheapest-words.ts'

const costText = (cost: number): string => String(Number(cost.toPrecision(8)))

/** The answers, the cheaper designs next to them, and what the search has assumed. */
export function inWords(question: CheapestQuestion, searches: readonly Search[]): string {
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
    `${search.isSettled ? 'Cheapest' : 'Cheapest found'}${at}: ${designText(model, search, answer)}, at a cost of ${costText(answer.cost)}. There ${figuresText(answer)}.`,
    ...ties.map((tie) => `At the same cost: ${designText(model, search, tie)}, where ${figuresText(tie)}.`),
  ].join('\n')
}

const isDecided = ({ trials, stoppedAt }: Search): boolean =>
  stoppedAt === undefined && trials.every(({ verdict }) => verdict !== 'undecided' && verdict !== 'error')

function answerTable({ study: { model }, objective }: CheapestQuestion, searches: readonly Search[]): string {
  const { scenario, axes } = searches[0]!.space
  const [held, searched] = [Object.keys(scenario), axes.flatMap(({ names }) => names)]
  const rows = searches.map(({ space, answer }) => {
    const levels = { ...space.scenario, ...(answer && space.levelsOf(answer.design)) }
    const cells = [...held, ...searched].map((name) =>
      name in levels ? model.parameters[name]!.format(levels[name]!) : '-',
    )
    return answer === undefined
      ? [...cells, 'none']
      : [...cells, costText(answer.cost), ...answer.figures().map(figureText)]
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

function rejected({ study: { model } }: CheapestQuestion, searches: readonly Search[]): string {
  const held = searches.length === 1 ? [] : Object.keys(searches[0]!.space.scenario)
  const tableOf = (heading: string, some: readonly Search[]): string[] => {
    const rows = some.flatMap((search) =>
      nextTo(search).map((trial) => [
        ...held.map((name) => model.parameters[name]!.format(search.space.scenario[name]!)),
        designText(model, search, trial),
        costText(trial.cost),
        whyNot(model, search, trial),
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
    const level = (at: number): string => model.parameters[name]!.format(axis.at(at)[name]!)
    const levels =
      count > 3 && axis.isSorted
        ? `from ${level(0)} to ${level(count - 1)}`
        : `in {${Array.from({ length: count }, (_, at) => level(at)).join(', ')}}`
    return `${name} ${levels}${axis.isGiven ? '' : ' (default range)'}`
  })
  const ordered = axes.filter((_, i) => searches.some(({ space }) => space.isOrdered[i])).map(({ names }) => names[0]!)
  const guarantee = `The result holds with a probability of ${percent(confidence)} and a tolerance of ${objective.within.replace(/\s*%/, ' %')}.`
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
