import type { StudyDescription } from '../../analysis/record.ts'
import { presentation as bittorrent } from '../../models/p2p/bittorrent/presentation.ts'
import { presentation as chord } from '../../models/p2p/chord/presentation.ts'
import { presentation as rpc } from '../../models/rpc/retries/presentation.ts'
import { presentation as servers } from '../../models/servers/organisation/presentation.ts'
import { presentation as pool } from '../../models/threads/thread-pool/presentation.ts'

/** The five main models, which `list` shows first and `describe` in full, each with the metrics that `run` shows first. */
export const mainModels: ReadonlyMap<string, readonly string[]> = new Map<string, readonly string[]>([
  ['threads/thread-pool', pool.mainMetrics],
  ['servers/organisation', servers.mainMetrics],
  ['rpc/retries', rpc.mainMetrics],
  ['p2p/chord', chord.mainMetrics],
  ['p2p/bittorrent', bittorrent.mainMetrics],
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
