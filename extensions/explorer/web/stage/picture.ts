import type { Picture } from '../catalogue.ts'
import type { Setting } from '../setting/setting.ts'
import { clientsOf, observed, type Run } from './run.ts'

/**
 * What a lesson asks to be drawn: curves or bars of certain metrics. Undefined without a lesson, or if the reader has
 * edited the system so that a metric or part that it names is gone.
 */
export function pictureOf({ content, study: { model } }: Setting): Picture | undefined {
  const picture = content.lesson?.picture
  if (picture === undefined) return undefined
  if ('copies' in picture) return `${picture.copies}.copies` in model.parameters ? picture : undefined
  return ('bars' in picture ? picture.bars : picture.overTime).every((name) => name in model.metrics)
    ? picture
    : undefined
}

/**
 * The metrics to draw over time: those of the lesson, otherwise the success rate of the clients if any request fails, else their latency
 * or, with an LLM, the time to first token. Of a batch of agents, the tasks in progress.
 * In place of a curve that is always 0: the lesson's last bar, or the backlog of a queue, whose producers never wait.
 * @param runs the one that is shown, and the baseline's
 * @param isScenario whether they cover a log, a spike or a fault. Latency and throughput are then drawn too.
 */
export function metricsOverTime(picture: Picture | undefined, runs: readonly Run[], isScenario = false): string[] {
  const { model, series } = runs[0]!
  const named = picture && 'overTime' in picture ? picture.overTime.filter((metric) => metric in series) : []
  if (named.length > 0) return named
  const clients = clientsOf(model)
  const failing = clients
    .map((name) => `${name}.success`)
    .filter((metric) => runs.some((run) => observed(run.series[metric] ?? []).some((share) => share < 1)))
  const of = (parts: readonly string[], key: string): string[] =>
    parts.map((name) => `${name}.${key}`).filter((metric) => observed(series[metric] ?? []).length > 0)
  // A batch of agents ends its run early, so that the last interval has no value.
  const batches = of(clients, 'activeTasks').filter((metric) => series[metric]!.at(-1) === null)
  // A hosted LLM is equally fast at every load. The time of agents includes their retries.
  const servers = Object.entries(model.system?.parts ?? {}).flatMap(([name, part]) =>
    part['like'] === 'hosted' ? [] : name,
  )
  const metrics =
    [batches, failing, of(clients, 'meanFirstToken'), of(servers, 'meanFirstToken')].find(({ length }) => length > 0) ??
    clients.map((name) => `${name}.meanLatency`)
  if (metrics.length === 0) return Object.keys(series).slice(0, 1)
  if (isScenario && picture === undefined)
    return [
      ...new Set([metrics[0]!, ...of(clients, 'meanLatency').slice(0, 1), ...of(clients, 'throughput').slice(0, 1)]),
    ]
  const isAboveZero = (metric: string): boolean => runs.some((run) => run.series[metric]?.some(Boolean))
  const bars = picture && 'bars' in picture ? picture.bars.slice(-1) : []
  const other = [...bars, ...(failing.length === 0 ? of(servers, 'queueLength') : [])].find(isAboveZero)
  return other === undefined || metrics.some(isAboveZero) ? metrics.slice(0, 2) : [other]
}

/**
 * The metrics that the reader can choose for the curve. Not the time to recover, which is one number for a whole run.
 */
export const statisticsOf = ({ model, series }: Run): string[] =>
  Object.keys(model.metrics).filter(
    (metric) => metric in series && model.metrics[metric]!.by === undefined && !metric.endsWith('.recovery'),
  )
