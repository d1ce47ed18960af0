import { formatEstimate, formatLevel, formatValue, unitIn } from '../../../analysis/format.ts'
import { list } from '../../../analysis/words.ts'
import type { Figure } from '../search/sequential-test.ts'
import { timeToFill } from '../plan/saturation.ts'
import { type Plan, type SizedPlan, sizesText } from '../plan/plan.ts'
import type { Candidate } from '../plan/sizing.ts'
import type { RetryOutcome } from '../plan/retries.ts'
import { describeHotCopy, sizeText } from '../../../models/framework/systems/capacity/tell-overload.ts'
import { right, table } from '../../../cli/terminal/table.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

const short = (value: number, digits = 2): number => toDigits(value, digits)
const time = (seconds: number): string => formatLevel(seconds < 600 ? short(seconds) : 60 * short(seconds / 60), 's')
const times = (factor: number): string => `${short(factor, 3)}x`
const percent = (share: number): string => formatValue(share, '%')

/**
 * The first part of the report of `meanwhile plan`: which part saturates under a peak load, and which sizes (numbers of
 * servers, copies or slots) meet the objective.
 * @param isPriced whether the user gave prices, which changes the heading of the costs
 */
export function answerText(plan: SizedPlan, isPriced = false): string {
  const { unsupported, doubts, bound = '' } = plan
  const { calibrated, imported } = plan.scenario.study.content
  const alone = (calibrated ?? imported) === undefined ? 'these runs' : 'the model'
  const first =
    unsupported.length === 0 ? [] : [`Undecided. ${unsupported.join('\n')}`, `What follows holds for ${alone} alone.`]
  const others = doubts.slice(unsupported.length).filter((doubt) => doubt !== bound)
  const answers = [...first, bound, ...answer(plan), others.join('\n')]
  return paragraphs([...answers, comparison(plan, isPriced)])
}

/** The rest of the report: how much headroom the sizes leave, and how the current system recovers. */
export function outlookText(plan: Plan, printed: SizedPlan): string {
  const doubts = plan.doubts.filter((doubt) => !printed.doubts.includes(doubt))
  return paragraphs([headroomText(plan), ...doubts, recoveryText(plan), method(plan)])
}

const paragraphs = (texts: readonly string[]): string => texts.filter((text) => text !== '').join('\n\n')

function answer(plan: SizedPlan): string[] {
  const { enough, now, objective, ample, refuses = {}, failsByFaults = false, undecided, unsupported } = plan
  const { text } = objective.expression
  const [best] = enough
  const lines = (...all: string[]): string[] => [all.filter((line) => line !== '').join('\n')]
  if (now.test.verdict === 'meets')
    return [
      `${unsupported.length === 0 ? 'Nothing breaks' : 'The model needs no change'} under ${loadText(plan)}: ${text} holds with the current sizes.`,
    ]
  if (best !== undefined) return lines(bottleneckText(plan), `Enough: ${sizes(best, plan)}.`)
  if (undecided.length > 0 || plan.stoppedAt !== undefined)
    return lines(bottleneckText(plan), `Undecided: no size is shown to meet ${text} under ${loadText(plan)}.`)
  const nowhere = `No size is enough for ${text} under ${loadText(plan)}.`
  // `ample` is the trial with enough capacity to avoid all queueing: if even that fails, no size can help.
  if (!ample!.test.fails) return [nowhere, `${bottleneckText(plan)} No size that was tried helps.`.trim()]
  if (ample!.test.verdict === 'overloaded' && ample!.test.reason !== undefined)
    return [`${nowhere}\nEven with ample capacity: ${ample!.test.reason}`]
  const figures = ample!.test
    .figures()
    .map((one) => `${one.metric} is ${figure(one, objective)}`)
    .join(', ')
  const refusing = Object.entries(refuses).map(([part, share]) => `${part} rejects ${percent(share)} of its calls`)
  const itself = failsByFaults ? 'the objective holds without the faults' : 'that is the service time alone'
  const why = refusing.length === 0 || failsByFaults ? itself : refusing.join(', ')
  return [`${nowhere}\nEven with enough capacity to avoid all queueing, ${figures}: ${why}.`]
}

function bottleneckText({ limits, full, scenario: { load } }: SizedPlan): string {
  const [first] = limits
  // `fullAt` and `load.by` are multiples of the usual load: where a part saturates, and the peak.
  if (first === undefined || first.fullAt >= load.by)
    return full.length === 0 ? '' : `Bottleneck: ${full.join(' and ')}.`
  const { part, comes: arrivalRate, does: capacity, limit, hot } = first
  const why = `${limit ? ` Its limit is ${limit}.` : ''}${hot ? ` ${describeHotCopy(hot)}` : ''}`
  const when = load.ends ? `, ${time(timeToFill(first, load.by))} after the load begins` : ''
  return `${part} saturates first${when}: ${short(arrivalRate * load.by, 4)}/s arrive, and it handles ${short(capacity, 4)}/s.${why}`
}

const usualLoad = ({ scenario: { load, clients } }: SizedPlan): string =>
  clients.every((name) => load.of.includes(name)) ? 'the usual load' : `the usual load of ${list(load.of)}`

function loadText(plan: SizedPlan): string {
  const { by, ends, at, until } = plan.scenario.load
  return `${by === 1 ? '' : `${times(by)} `}${usualLoad(plan)}${ends ? ` for ${time(until - at)}` : ''}`
}

/** A table of the current sizes and the other candidates. */
function comparison({ enough, now, tooFew, undecided, scenario, objective }: SizedPlan, isPriced: boolean): string {
  const others = [...(tooFew === undefined ? [] : [tooFew]), ...undecided.slice(0, 1), ...enough].filter(
    ({ test }) => test !== now.test,
  )
  const rows = [now, ...others].map((tried) => [
    sizesText(tried) || 'current',
    ...tried.test.figures().map((one) => figure(one, objective)),
    String(short(tried.cost, 4)),
    standing(tried),
  ])
  const { warmUp, horizon } = (enough[0] ?? now).test.window
  const under = scenario.scaled.length === 0 ? '' : ` Under the load, ${list(scenario.scaled)}.`
  const columns = [
    '',
    ...now.test.figures().map(({ metric }) => right(metric)),
    right(isPriced ? 'Price' : 'Capacity added'),
    '',
  ]
  return `${table(columns, rows)}\n\nMeasured during the load, from ${formatLevel(short(warmUp, 4), 's')} to ${formatLevel(short(horizon, 4), 's')}.${under}`
}

function headroomText(plan: Plan): string {
  const {
    margin,
    limits,
    enough,
    scenario: { load },
  } = plan
  if (margin === undefined) return ''
  const { holdsAt, failsAt } = margin
  const raised = new Set(Object.keys(enough[0]!.sizes).map((name) => name.replace(/(\.pools)?\.[^.]+$/, '')))
  const next = limits.filter(({ part, fullAt }) => fullAt > load.by && !raised.has(part)).slice(0, 3)
  const upTo =
    failsAt === Infinity
      ? `That holds at ${times(holdsAt)} ${usualLoad(plan)}, and no higher load that was tried is shown to fail.`
      : `That holds up to ${times(holdsAt)} ${usualLoad(plan)}, and fails at ${times(failsAt)}${failsAt > 1.05 * holdsAt ? '; the loads between are undecided' : ''}.`
  if (next.length === 0) return upTo
  return `${upTo} Next to saturate: ${next.map(({ part, fullAt }) => `${part} at ${times(fullAt)}`).join(', ')}.`
}

function recoveryText({ retries, retriesUnder, scenario: { load, study } }: Plan): string {
  if (retries.length === 0) return ''
  const rows = retries.map((outcome) => [settings(outcome, study.model), recovery(outcome)])
  const isWorkedOut = retries.some((outcome) => outcome.isWorkedOut && outcome.recovers < Infinity)
  const basis =
    isWorkedOut && retriesUnder < load.until - load.at
      ? `\n\nExtrapolated from ${time(retriesUnder)} of the load to the full ${time(load.until - load.at)}.`
      : ''
  return `${table(['With the current sizes', 'After the load'], rows)}${basis}`
}

const standing = ({ test: { verdict } }: Candidate): string =>
  ({ meets: 'enough', misses: 'not enough', overloaded: 'not enough: requests pile up' })[verdict as string] ??
  'undecided'

/** The same change in several services is shown once. */
function settings({ set }: RetryOutcome, { parameters }: Plan['scenario']['study']['model']): string {
  const all = Object.entries(set).map(([name, value]) => `${name}=${parameters[name]!.format(value)}`)
  const alike = Map.groupBy(all, (text) => text.replace(/^\w+\.client\./, '*.client.'))
  return [...alike].map(([text, same]) => (same.length > 1 ? text : same[0])).join(' ') || 'current'
}

function recovery({ recovers, isWorkedOut }: RetryOutcome): string {
  if (recovers === Infinity) return isWorkedOut ? 'never recovers' : 'does not recover within the run'
  if (recovers === 0) return 'recovers at once'
  return `recovers in ${isWorkedOut ? 'about ' : ''}${time(recovers)}`
}

const sizes = (tried: Candidate, { scenario }: SizedPlan): string =>
  Object.entries(tried.sizes)
    .map(([name, value]) => `${name}=${sizeText(name, value)} (now ${sizeText(name, scenario.setting.values[name])})`)
    .join(', ')

const figure = (one: Figure, { metrics, thresholds }: Plan['objective']): string =>
  formatEstimate(one, unitIn(metrics, one.metric), thresholds)

function method({ runs, confidence, objective, searched }: Plan): string {
  const among = searched === undefined ? '' : `Searched: ${list(searched)}.\n`
  const tolerance = objective.within.replace(/\s*%/, ' %')
  return `${among}${runs} runs. The verdicts hold with a probability of ${percent(confidence)} and a tolerance of ${tolerance}; ± and () are confidence intervals.`
}
