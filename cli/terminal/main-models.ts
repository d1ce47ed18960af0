import type { StudyDescription } from '../../analysis/record.ts'

/** The five main models, which `list` shows first and `describe` in full, each with the metrics that `run` shows first. */
export const mainModels: ReadonlyMap<string, readonly string[]> = new Map([
  ['threads/thread-pool', ['throughput', 'meanLatency', 'p99Latency', 'rejection', 'coreUtilisation']],
  ['servers/organisation', ['throughput', 'meanLatency', 'p99Latency', 'rejection', 'coreUtilisation']],
  ['rpc/retries', ['success', 'throughput', 'meanLatency', 'p99Latency', 'transmissions', 'executions']],
  ['p2p/chord', ['meanHops', 'meanLatency', 'p99Latency', 'failedShare', 'messages']],
  ['p2p/bittorrent', ['meanDownload', 'p95Download', 'makespan', 'lowerBound', 'uploadUse']],
])

/** A sweep draws at most this many metrics unless it is told which. */
const mostDrawn = 8

/** What the clients of a system or the operations of a protocol see, over all classes. */
const ofRequests = /^[^.]+\.(?:meanLatency|p99Latency|success|throughput)$/

/** The metrics that answer most questions about a study: those of a main model, or else those that a gate judges. */
export function mainMetricsOf({ model, metrics, gated = [] }: StudyDescription): string[] {
  const single = metrics.filter(({ by }) => by === undefined).map(({ name }) => name)
  const choices = [mainModels.get(model) ?? [], gated.filter((name) => ofRequests.test(name)), gated, single].map(
    (names) => names.filter((one) => single.includes(one)),
  )
  return (choices.find((names) => names.length > 0) ?? []).slice(0, mostDrawn)
}
