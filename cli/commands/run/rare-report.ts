import { groupBy } from '../../../analysis/group-by.ts'
import { many, percent } from '../../../analysis/methods/words.ts'
import type { StudyDescription } from '../../../analysis/record.ts'
import type { RareAnswer, RareValue } from '../../../experiments/rare/asking/answer.ts'
import type { Request } from '../../../experiments/rare/asking/ask.ts'
import type { Quantity } from '../../../experiments/rare/levels/quantity.ts'
import { shownDuration, shownLevel, shownNumber } from '../../../experiments/rare/levels/shown.ts'
import { formatPoint, right, table } from '../../terminal/table.ts'
import { warn } from '../../terminal/terminal.ts'

const headings: Readonly<Record<Quantity['kind'], string>> = {
  state: 'Current values, which make the best levels:',
  observation: 'Latest observations:',
  count: 'Counts since the start of a path; add one to a current value, or use --within or --before:',
  metric: 'Metrics as measured so far, with --within or --before:',
}

/** What can be a level. */
export function levelList(quantities: readonly Quantity[], asJson: boolean): string {
  const shown = quantities.filter(({ isHidden }) => isHidden !== true)
  if (asJson) return JSON.stringify(shown, ['name', 'kind', 'doc', 'unit'], 2)
  const sections = Object.entries(headings).flatMap(([kind, heading]) => {
    const own = shown.filter((one) => one.kind === kind)
    if (own.length === 0) return []
    const rows = own.map(({ name, doc }) => ['', name, doc])
    const body = kind === 'state' ? table(['', '', ''], rows) : `\n${wrapped(own.map(({ name }) => name))}`
    return [heading + body]
  })
  return [...sections, "A level can also be an expression of these names and of parameters, such as 'a + 2 * b'."].join(
    '\n\n',
  )
}

const width = 110

function wrapped(names: readonly string[]): string {
  const lines = [' ']
  for (const name of names) {
    if (lines.at(-1)!.length + name.length > width) lines.push(' ')
    lines[lines.length - 1] += ` ${name},`
  }
  return lines.join('\n').slice(0, -1)
}

const estimateOf = (value: RareValue | undefined, shown: (value: number) => string): string =>
  value === undefined || value.estimate === 0 ? '-' : shown(value.estimate)

const intervalOf = (value: RareValue | undefined, shown: (value: number) => string): string =>
  value?.low === undefined ? '' : `${shown(value.low)} to ${shown(value.high!)}`

/** The answers and their cost. The question of a single design point has been printed before. */
export function reportAnswers(answers: readonly RareAnswer[], { settings }: Request, study: StudyDescription): string {
  const interval = `${percent(study.confidence)} interval`
  const body = answers.length === 1 ? ofPoint(answers[0]!, interval) : ofStudy(answers, study, interval)
  const total = (of: (answer: RareAnswer) => number | undefined): number =>
    answers.reduce((sum, answer) => sum + (of(answer) ?? 0), 0)
  const [events, plain] = [total((one) => one.events), total((one) => one.plainEvents)]
  const made = `${many(
    total((one) => one.replications),
    'replication',
  )} of ${settings.method} splitting`
  const gain =
    plain > events
      ? `, ${shownNumber(plain / events)} times as many`
      : ': the event is not rare enough for splitting to pay'
  const instead =
    plain === 0 ? '' : ` Plain runs would need ${shownNumber(Math.ceil(plain))} for this precision${gain}.`
  return `${body}\n\n${made}, ${shownNumber(events)} events.${instead}`
}

function ofPoint(answer: RareAnswer, interval: string): string {
  const { probability, perExcursion, meanTimeBetween, excursionRate, framing, unit, levels } = answer
  const row = (name: string, value: RareValue | undefined, shown: (value: number) => string): string[][] =>
    value === undefined ? [] : [[name, estimateOf(value, shown), intervalOf(value, shown)]]
  const isPerExcursion = perExcursion === probability
  const rows = [
    ...row(isPerExcursion ? 'probability per excursion' : 'probability', probability, shownNumber),
    ...row('mean time between events', meanTimeBetween, shownDuration),
    ...row('probability per excursion', isPerExcursion ? undefined : perExcursion, shownNumber),
  ]
  const stages = levels.map((one) => [
    shownLevel(one.level, unit),
    shownNumber(one.conditional),
    shownNumber(one.probability),
  ])
  const from = shownLevel(framing!.excursion?.from ?? 0, unit)
  return [
    table(['', right('estimate'), interval], rows),
    ...(excursionRate === undefined
      ? []
      : [`In the steady state an excursion from ${from} begins every ${shownDuration(1 / excursionRate)} on average.`]),
    table([right('level'), right('from the level before'), right('from the start')], stages),
  ].join('\n\n')
}

function ofStudy(answers: readonly RareAnswer[], { factors }: StudyDescription, interval: string): string {
  const asked = answers.filter(({ question }) => question !== undefined)
  const questions = [...new Set(asked.map(({ question }) => question!))]
  const hasTimes = answers.some(({ meanTimeBetween }) => meanTimeBetween !== undefined)
  const isMixed = questions.length > 1
  const rows = answers.map(({ factors: levels, question, probability, meanTimeBetween }) => [
    ...factors.map(({ name }) => String(levels[name])),
    ...(isMixed ? [question === undefined ? '' : `(${questions.indexOf(question) + 1})`] : []),
    estimateOf(probability, shownNumber),
    intervalOf(probability, shownNumber),
    ...(hasTimes ? [estimateOf(meanTimeBetween, shownDuration), intervalOf(meanTimeBetween, shownDuration)] : []),
  ])
  const columns = [
    ...factors.map(({ name }) => right(name)),
    ...(isMixed ? ['question'] : []),
    right('probability'),
    interval,
    ...(hasTimes ? [right('mean time between'), interval] : []),
  ]
  // What the level is stands behind the question mark, and is said once.
  const numbered = questions.map((one, i) => `(${i + 1}) ${i === 0 ? one : one.slice(0, one.lastIndexOf('?') + 1)}`)
  const advice = hasTimes && isMixed ? ['The probabilities answer different questions: compare the mean times.'] : []
  return [(isMixed ? numbered : questions).join('\n'), table(columns, rows), ...advice].join('\n\n').trimStart()
}

/** Says each warning, and each reason for a missing estimate, once. */
export function warnOfAnswers(answers: readonly RareAnswer[]): void {
  const all = answers.flatMap(({ factors, problem, warnings }) =>
    (problem === undefined ? warnings : [problem]).map((text) => ({ text, factors })),
  )
  for (const [text, same] of groupBy(all, (one) => one.text)) {
    const others = same.length > 1 ? ` and ${many(same.length - 1, 'more design point')}` : ''
    warn(same.length === answers.length ? text : `At ${formatPoint(same[0]!.factors)}${others}: ${text}`)
  }
}
