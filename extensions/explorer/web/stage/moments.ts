import type { Symptom } from '../../../capacity/explain/timeline.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import { metricText, partLabel } from '../words.ts'
import { nameInWords } from '../../../../experiments/study/labels/of-names.ts'
import { timeText } from '../words/amounts.ts'
import { disturbanceWords } from './disturbance-words.ts'
import { type Outcome, troubleAtEnd } from './outcome.ts'
import { clientsOf, isSuccess, partOf, recoveryIn, type Run } from './run.ts'

/** One entry in the timeline of a run: a sentence for each thing that begins or ends at this time. */
export interface Moment {
  /** s */
  readonly time: number
  readonly lines: readonly string[]
  /** Whether something is still wrong after it. */
  readonly isBad: boolean
}

/**
 * The symptom that a model declares for a metric (its sign), as a sentence. It names the part, unless that is the only
 * one to send or to retry requests.
 */
function signText(model: Model, { metric, says: words }: Symptom): string {
  // The command line names a quota by its key.
  const says = words.replace(/\w+PerMinute$/, (key) => `its limit of ${nameInWords(key)}`)
  const part = partLabel(partOf(metric))
  if (says.startsWith('it ')) return part + says.slice(2)
  const isAlone = Object.values(model.signs!).filter((sign) => sign!.says === says).length === 1
  const isGeneral = isAlone && (isSuccess(model, metric) || /\.(meanLatency|tries)$/.test(metric))
  return isGeneral ? says[0]!.toUpperCase() + says.slice(1) : `${part}: ${says}`
}

/** A symptom of more parts than this is listed once. */
const mostParts = 4

/**
 * The timeline of a run: its disturbances (faults and rises in load), its symptoms and its recovery, in order of time.
 * A repeated disturbance, or a symptom that occurs more than twice, is listed once.
 * @param further one more entry, about the curve that is shown
 */
export function momentsOf(run: Run, further?: Outcome['line']): Moment[] {
  const { model, horizon, symptoms, disturbances } = run
  const recovery = recoveryIn(run)
  const clients = clientsOf(model)
  const tell = (symptom: Symptom): [number, string][] => {
    const { metric, from, until, mean } = symptom
    const alike = symptoms.filter((other) => other.metric === metric)
    if (alike.length > 2 && symptom !== alike[0]) return []
    const same = symptoms.filter(({ says }) => says === symptom.says)
    const parts = new Set(same.map((other) => other.metric)).size
    if (parts > mostParts)
      return symptom === same[0]
        ? [[from, `${signText(model, symptom)} (in this run also at ${parts - 1} more parts)`]]
        : []
    const level = metric.endsWith('.meanLatency') ? ` (${metricText(model, metric, mean, 2)})` : ''
    // An end within 3 % of the horizon from the recovery is not mentioned: the recovery has its own entry.
    const endsWithRecovery = recovery?.kind === 'recovered' && Math.abs(recovery.at - until) <= 0.03 * horizon
    const end = until === Infinity || endsWithRecovery ? '' : `, until ${timeText(until, horizon)}`
    return [[from, signText(model, symptom) + (alike.length > 2 ? ', on and off' : level + end)]]
  }
  const lines = disturbances.flatMap((disturbance): [number, string][] => {
    const { begins, ends } = disturbanceWords(disturbance)
    const { from, until } = disturbance.windows[0]!
    return until === Infinity
      ? [[from, begins]]
      : [
          [from, begins],
          [until, ends],
        ]
  })
  for (const line of symptoms.flatMap(tell)) lines.push(line)
  if (further !== undefined) lines.push([...further])
  if (recovery?.kind === 'recovered')
    lines.push([recovery.at, recovery.hasFailed ? 'Requests succeed again' : 'Latency is back to normal'])
  if (recovery?.kind === 'not recovered') lines.push([horizon, `Not recovered: ${troubleAtEnd(run, clients)}`])
  const isBadAt = (time: number): boolean =>
    symptoms.some(({ from, until }) => from <= time && time < until) ||
    disturbances.some(({ windows }) => windows.some(({ from, until }) => from <= time && time < until))
  const byTime = new Map<string, { time: number; lines: string[]; isBad: boolean }>()
  for (const [time, line] of lines.toSorted(([a], [b]) => a - b)) {
    const isRecovery = recovery?.kind === 'recovered' && time === recovery.at
    const text = timeText(time, horizon)
    byTime.set(text, { time, lines: [...(byTime.get(text)?.lines ?? []), line], isBad: !isRecovery && isBadAt(time) })
  }
  return [...byTime.values()]
}

/** A condition on which playing stops, and the times at which it comes to hold, s. */
export interface Stop {
  readonly name: string
  readonly times: readonly number[]
}

/** The conditions that come to hold in a run. */
export function stopsOf(run: Run): Stop[] {
  const { model, symptoms, disturbances } = run
  const recovery = recoveryIn(run)
  const edges = disturbances.flatMap(({ windows }) => windows.flatMap(({ from, until }) => [from, until]))
  const signs = [...new Set(symptoms.map(({ metric }) => metric))].map((metric) => {
    const first = symptoms.find((symptom) => symptom.metric === metric)!
    const text = signText(model, first)
    const { says } = first
    const times = symptoms.flatMap((symptom) => (symptom.metric === metric ? symptom.from : []))
    return { name: text.toLowerCase() === says ? says : text, times }
  })
  return [
    { name: 'a disturbance begins or ends', times: edges },
    ...signs,
    { name: 'it has recovered', times: recovery?.kind === 'recovered' ? [recovery.at] : [] },
  ].filter(({ times }) => times.some((time) => time > 0 && time < Infinity))
}
