import { estimateMetric } from '../../../analysis/estimate.ts'
import { boundIn, fewEventsOf } from '../../../analysis/few-events.ts'
import { list, many } from '../../../analysis/methods/words.ts'
import { byFormula } from '../../../experiments/cheapest/forecast.ts'
import type { CheapestQuestion } from '../../../experiments/cheapest/question.ts'
import { mostTried, type Search } from '../../../experiments/cheapest/search.ts'
import type { Trial } from '../../../experiments/cheapest/trial.ts'
import { designText, figuresText, settingsText, whyNot } from './cheapest-words.ts'

/** Designs that cost less than the answer, and of which nothing is known. */
const leftOpen = (search: Search): Trial[] =>
  search.trials.filter(
    (trial) =>
      (trial.verdict === 'undecided' || trial.verdict === 'error') &&
      trial.cost < (search.answer?.cost ?? Infinity) &&
      search.failureAbove(trial) === undefined,
  )

/** Whether a search has an answer, and has ruled out everything cheaper. */
export const isSettled = (search: Search): boolean =>
  search.answer !== undefined && search.stoppedAt === undefined && leftOpen(search).length === 0

/** What the reader of the answers should know. Of several searches, only the first with each kind of doubt is described. */
export function doubtsOf(question: CheapestQuestion, searches: readonly Search[]): string[] {
  return [stopped, undecided, reversed, atLowestLevel, withoutEvents, shortRuns].flatMap((doubt) => {
    const found = searches
      .map((search) => ({ search, texts: doubt(question, search) }))
      .filter(({ texts }) => texts.length > 0)
    if (found.length === 0 || searches.length === 1) return found[0]?.texts ?? []
    const { search, texts } = found[0]!
    const others = found.length === 1 ? '' : ` (and in ${many(found.length - 1, 'other row')})`
    return texts.map((text) => `At ${settingsText(question.study.model, search.space.scenario)}${others}: ${text}`)
  })
}

function stopped(_: CheapestQuestion, { stoppedAt }: Search): string[] {
  if (stoppedAt === undefined) return []
  const limit = `${mostTried.simulated} designs simulated, or ${mostTried.examined} examined`
  return [
    `The search reached its limit (${limit}). Designs that cost ${stoppedAt} or more are not ruled out: narrow the ranges with --vary.`,
  ]
}

function undecided({ study: { model } }: CheapestQuestion, search: Search): string[] {
  const advice = {
    undecided: ' Allow more runs (--at-most), longer ones (--horizon), or a larger --within.',
    error: '',
  }
  return Object.entries(advice).flatMap(([verdict, text]) => {
    const all = leftOpen(search).filter((trial) => trial.verdict === verdict)
    const [first] = all
    if (first === undefined) return []
    const more = all.length === 1 ? '' : `, like ${many(all.length - 1, 'other design')}`
    return `${designText(model, search, first)} is not ruled out${more} (${whyNot(model, search, first)}).${text}`
  })
}

function reversed({ study: { model } }: CheapestQuestion, search: Search): string[] {
  return search.reversals.map(({ larger, smaller }) => {
    const names = search.space.axes
      .filter((_, i) => larger.design[i] !== smaller.design[i])
      .map((axis) => axis.names[0]!)
    const state = (trial: Trial): string =>
      `with ${designText(model, search, trial)}, ${trial.verdict === 'overloaded' ? whyNot(model, search, trial) : figuresText(trial)}`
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

/** A share that is 0 or 1 in every run has an interval of no width, which shows less than it seems to. */
function withoutEvents({ study, objective, confidence }: CheapestQuestion, { answer }: Search): string[] {
  if (answer === undefined) return []
  const { runs, looked, point } = answer
  const expected = byFormula(study.model, point!.parameters, objective)
  return objective.metrics.flatMap((metric) => {
    const found = estimateMetric(metric, runs, confidence)
    const { flags, unseen } = fewEventsOf(metric, runs, found, { confidence, closedForm: undefined })
    const bound = boundIn(flags)
    if (
      bound === undefined ||
      objective.excessOf({ ...looked!.values, [metric.name]: Math.abs(found.estimate - unseen) }) <= 0
    )
      return []
    const value = expected[metric.name]!
    const formula =
      value === found.estimate || Number.isNaN(value) ? '' : ` By formula it is ${Number(value.toPrecision(6))}.`
    return `${metric.name} is ${found.estimate} in all ${runs.length} runs of the answer, which shows only that it is ${bound}.${formula} Longer runs (--horizon) show more, and meanwhile rare estimates very small probabilities.`
  })
}

function shortRuns(_: CheapestQuestion, { answer }: Search): string[] {
  return answer?.runs[0]!.remarks?.find(({ kind }) => kind === 'short')?.text.split('\n') ?? []
}
