/** How tables, charts and the explorer show the model. */
export const presentation = {
  mainMetrics: ['throughput', 'meanLatency', 'p99Latency', 'rejection', 'coreUtilisation'],
  groups: {
    'Main parameters': 'organisation arrivalRate cpu blocking cores poolSize',
    Workload: 'load clients think class byClass requestsPerConnection missRatio requestSize replySize',
    Connections: 'backlog listener ports admission synRetries synTimeout brokenAfter reconnectDelay',
    Threads: 'spawn threadLimit sizing sizingInterval stageThreads stageThreshold stageInterval',
  },
  labels: `organisation: Server architecture`,
} as const
