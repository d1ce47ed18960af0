import { list, many } from '../../../analysis/methods/words.ts'
import type { CheapestQuestion } from '../../../experiments/questions/cheapest/read-question.ts'
import { mostTried, type Search } from '../../../experiments/questions/cheapest/search.ts'
import type { Trial } from '../../../experiments/questions/cheapest/trial.ts'
import { doubtsAt } from '../../../experiments/study/doubts.ts'
import { designText, figuresText, settingsText, whyNot } from './cheapest-words.ts'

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

function stopped(_: CheapestQuestion, { stoppedAt, leftOpen }: Search): string[] {
  if (stoppedAt === undefined || leftOpen.length >= mostTried.undecided) return []
  const limit = `${mostTried.simulated} designs simulated, or ${mostTried.examined} examined`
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

function caveats(_: CheapestQuestion, { answer }: Search): string[] {
  return answer?.caveats ?? []
}

/** Why the calibration or the default runs of a study do not support the answer of a search. */
export function whyUnsupported({ study }: CheapestQuestion, search: Search): string[] {
  const { point } = search.answer ?? search.trials.findLast((trial) => trial.point !== undefined) ?? {}
  return point === undefined ? [] : doubtsAt(study, point.parameters)
}
