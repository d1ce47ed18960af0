import { withCapital } from '../../../../analysis/chart/text.ts'
import { largest } from '../../../../models/framework/values/extremes.ts'
import { average } from '../../../../analysis/statistics/moments.ts'
import type { Recovery } from '../../../capacity/explain/recovery.ts'
import { median } from '../../../capacity/explain/timeline.ts'
import { metricLabel, metricText, partLabel } from '../words.ts'
import { counted, perCent, timeText } from '../words/amounts.ts'
import { withSmall } from '../words/labels.ts'
import { disturbanceWords } from './disturbance-words.ts'
import { clientsOf, isSuccess, observed, partOf, recoveryIn, type Run } from './run.ts'

/**
 * A summary of a metric's curve over one run, in words: whether the system recovers, or else how the metric behaves.
 */
export interface Outcome {
  /** `chance`: the replications disagree on recovery. `steady`: there is nothing to say of recovery. */
  readonly kind: Recovery['kind'] | 'chance' | 'steady'
  /** Without a full stop: `Recovered at 50 s`. */
  readonly result: string
  readonly detail?: string
  /** The time that it speaks of, s. */
  readonly time?: number
  /** An entry for the timeline of the run, about something that no symptom covers. */
  readonly line?: readonly [time: number, text: string]
}

/**
 * Whether clients recover, where that is a question; otherwise what the metric does.
 * @param runs the one that is shown, then the other replications
 */
export function outcomeOf(runs: readonly Run[], metric: string): Outcome {
  const run = runs[0]!
  const all = clientsOf(run.model)
  const clients = all.includes(partOf(metric)) ? [partOf(metric)] : all
  const recoveries = runs.map((one) => recoveryIn(one, clients))
  const own = recoveries[0] ? ofRecovery(run, recoveries[0], clients) : courseOf(run, metric)
  const lost = recoveries.filter((one) => one?.kind === 'not recovered').length
  if (lost === 0 || lost === runs.length) return own
  const [count, one, many] = recoveries.includes(undefined)
    ? [lost, 'does not recover', 'do not recover']
    : [runs.length - lost, 'recovers', 'recover']
  const result = `Chance decides. ${count} of ${runs.length} runs ${count === 1 ? one : many}`
  return { ...own, kind: 'chance', result, detail: `This run: ${withSmall(own.result)}` }
}

function ofRecovery(run: Run, recovery: Recovery, clients: readonly string[]): Outcome {
  const { kind } = recovery
  const text = (time: number): string => timeText(time, run.horizon)
  if (kind === 'each time')
    return { kind, result: 'Recovers each time', detail: `The trouble lasts up to ${text(recovery.longest)}` }
  const { window } = recovery
  const disturbance = run.disturbances.find(({ windows }) => windows.includes(window))!
  const cause = disturbance.cause.kind
  const what = cause === 'load' || cause === 'rise' ? 'change of load' : cause === 'rollout' ? cause : 'fault'
  if (kind === 'recovered') {
    const { at } = recovery
    const slow = run.symptoms.find(({ metric, until }) => clients.includes(partOf(metric)) && until > at)
    if (slow !== undefined && slow.from < at) {
      const end = slow.until === Infinity ? 'to the end' : `until ${text(slow.until)}`
      return { kind, result: `Requests succeed again at ${text(at)}`, detail: `Latency stays high ${end}`, time: at }
    }
    const detail =
      at > window.until
        ? `${text(at - window.until)} after the ${what} ended`
        : at === window.until
          ? `as soon as the ${what} ended`
          : `${text(at - window.from)} after the ${what} began`
    return { kind, result: `Recovered at ${text(at)}`, detail, time: at }
  }
  const state = troubleAtEnd(run, clients)
  const isOver = run.disturbances.every(({ windows }) => windows.length === 1 && windows[0]!.until < Infinity)
  const detail = isOver ? `${disturbanceWords(disturbance).ends}, but ${state}.` : `At the end, ${state}.`
  return {
    kind,
    result: `Not recovered within ${text(recovery.within)}`,
    detail,
    ...(isOver && { time: window.until }),
  }
}

/** What is wrong for clients at the end of a run that does not recover: `every request fails`. */
export function troubleAtEnd(run: Run, clients: readonly string[]): string {
  const lasting = run.symptoms.filter(({ metric, until }) => until === Infinity && clients.includes(partOf(metric)))
  const failure = lasting.find(({ metric }) => isSuccess(run.model, metric))
  const symptom = failure ?? lasting[0]!
  const whose = clients.length > 1 ? ` of ${partLabel(partOf(symptom.metric))}` : ''
  const from = Math.max(symptom.from, 0.9 * run.horizon)
  // A symptom also lasts through intervals in which no request ends.
  const what = ofTasks.test(symptom.metric) ? 'task' : 'request'
  if (failure) return failing(successFrom(run, symptom.metric, from) ?? symptom.mean, whose, what)
  const latency = observed(run.series[symptom.metric]!).at(-1)!
  return `the latency${whose} is ${metricText(run.model, symptom.metric, latency, 2)}`
}

function failing(success: number, whose = '', what = 'request'): string {
  if (success === 0 || success === 1) return `${success === 0 ? 'every' : 'no'} ${what}${whose} fails`
  if (success > 0.999) return `fewer than 0.1 % of ${what}s${whose} fail`
  return `about ${perCent(1 - success)} of ${what}s${whose} fail`
}

/** The share of requests that succeed from some time on. An interval counts by its requests, where the throughput tells them. */
function successFrom({ series, step }: Run, metric: string, time: number): number | undefined {
  const throughput = series[metric.replace(/success$/, 'throughput')]
  const all = series[metric]!.flatMap((share, i) =>
    share === null ? [] : { share, i, requests: share > 0 && throughput ? throughput[i]! / share : undefined },
  )
  const known = all.flatMap(({ requests }) => requests ?? [])
  const usual = known.length === 0 ? 1 : average(known)
  const later = all.filter(({ i }) => i >= time / step - 1e-9)
  if (later.length === 0) return undefined
  const weights = later.map(({ requests = usual }) => requests)
  return average(later.map(({ share }, i) => share * weights[i]!)) / average(weights)
}

/**
 * Describes the shape of a metric in one run: constant, zero from some time on, rising, falling, peaking or typical.
 * The thresholds are heuristics. A success rate of clients is described as the share of requests that fail.
 */
export function courseOf(run: Run, metric: string): Outcome {
  const { model, horizon, step } = run
  const values = run.series[metric]!
  const seen = observed(values)
  const steady = (result: string, detail?: string): Outcome => ({ kind: 'steady', result, ...(detail && { detail }) })
  if (seen.length === 0) return steady('No value in this run')
  const ofTasks = taskOutcome(run, metric)
  if (ofTasks !== undefined) return ofTasks
  const zeroFrom = values.findLastIndex((value) => value !== null && value > 0) + 1
  // A short time at 0 may be a pause.
  const endsAtZero = zeroFrom > 0 && observed(values.slice(zeroFrom)).length > 0.2 * values.length
  // Requests in flight are counted at the end of an interval.
  const zeroAt = (zeroFrom + Number(metric.endsWith('.unfinished'))) * step
  const fromThen = `from ${timeText(zeroAt, horizon)} on`
  if (isSuccess(model, metric) && clientsOf(model).includes(partOf(metric))) {
    // A few late successes do not date a collapse.
    if (endsAtZero && median(values.slice(0, zeroFrom)) > 0) return steady(`Every request fails ${fromThen}`)
    // A reserve, such as a minute of a quota, may hide an overload for a long time.
    const begins = step * values.findIndex((share) => share !== null && share < 1)
    const lasts = run.symptoms.some(
      (one) => one.metric === metric && one.until > 0.9 * horizon && one.from < 0.7 * horizon,
    )
    if (lasts && begins > 0.2 * horizon)
      return steady(withCapital(failing(successFrom(run, metric, begins)!)), `from ${timeText(begins, horizon)} on`)
    const success = successFrom(run, metric, 0)!
    const words = failing(success)
    return steady(withCapital(words), success > 0 && success < 1 ? 'over the whole run' : '')
  }
  const text = (value: number): string => metricText(model, metric, value, 2)
  if (seen.every((value) => value === seen[0])) return steady(`${metricText(model, metric, seen[0]!)} throughout`)
  const name = metricLabel(model, metric)
  const peak = largest(seen)
  const typical = median(values)
  const pause = largest(values.slice(0, zeroFrom).map((_, i) => (values[i] ? 0 : zerosFrom(values, i))))
  if (endsAtZero && values.length - zeroFrom > 2 * pause)
    return { ...steady(`${text(0)} ${fromThen}`), line: [zeroAt, `${name}: ${text(0)} from here on`] }
  const quarters = [0, 1, 2, 3].map((i) => median(values.slice((i * values.length) / 4, ((i + 1) * values.length) / 4)))
  const keeps = (goesOn: (next: number, before: number) => boolean): boolean =>
    quarters.slice(1).every((next, i) => goesOn(next, quarters[i]!))
  const atEnd = `about ${text(median(seen.slice(-5)))} at the end`
  const trend = keeps((next, before) => next > 1.15 * before)
    ? 'Rises'
    : keeps((next, before) => next < before / 1.15) && 'Falls'
  if (trend) return { ...steady(`${trend} to ${atEnd}`), line: [horizon, `${name}: ${atEnd}`] }
  // A peak at the very start is that of an empty system.
  if (largest(observed(values.slice(0.05 * values.length))) <= 4 * typical) return steady(`Typically ${text(typical)}`)
  const line = [values.indexOf(peak) * step, `${name}: ${text(peak)}, the peak of the run`] as const
  return {
    ...steady(`Peak of ${text(peak)}`, `Means of ${timeText(step, horizon)}; typically ${text(typical)}`),
    line,
  }
}

/** How many intervals in a row have no value above 0. */
const zerosFrom = (values: Run['series'][string], start: number): number =>
  values.slice(start).findIndex((value) => value !== null && value > 0)

/** An `Outcome` that says nothing of recovery. */
interface TaskOutcome {
  readonly kind: 'steady'
  readonly result: string
  readonly detail: string
  readonly line?: readonly [time: number, text: string]
}

const ofTasks = /\.(activeTasks|unfinishedTasks|failedTasks|taskSuccess)$/

/** What becomes of the tasks of some agents; undefined unless the metric counts them. */
function taskOutcome({ series, step, horizon }: Run, metric: string): TaskOutcome | undefined {
  const [failed, active] = ['failedTasks', 'activeTasks'].map((name) => series[`${partOf(metric)}.${name}`])
  if (!ofTasks.test(metric) || failed === undefined || active === undefined) return undefined
  const count = observed(failed).reduce((sum, tasks) => sum + tasks, 0)
  const result = count === 0 ? 'No task fails' : `${counted(count, 'tasks')} ${count === 1 ? 'fails' : 'fail'}`
  const intervals = active.findLastIndex((tasks) => tasks !== null && tasks > 0) + 1
  if (intervals === active.length) return { kind: 'steady', result, detail: 'over the whole run' }
  const end = intervals * step
  return {
    kind: 'steady',
    result,
    detail: `All have ended by ${timeText(end, horizon)}`,
    line: [end, 'All tasks have ended'],
  }
}
