/** The five main models, which `list` shows first and `describe` in full, each with the metrics that `run` shows first. */
export const mainModels: ReadonlyMap<string, readonly string[]> = new Map([
  ['threads/thread-pool', ['throughput', 'meanResponse', 'p99Response', 'rejection', 'coreUtilisation']],
  ['servers/organisation', ['throughput', 'meanResponse', 'p99Response', 'rejection', 'coreUtilisation']],
  ['rpc/retries', ['success', 'goodput', 'meanLatency', 'p99Latency', 'transmissions', 'executions']],
  ['p2p/chord', ['meanHops', 'meanLatency', 'p99Latency', 'failedShare', 'messages']],
  ['p2p/bittorrent', ['meanDownload', 'p95Download', 'makespan', 'lowerBound', 'uploadUse']],
])
