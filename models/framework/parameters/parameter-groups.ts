/** The groups in which `describe` and the explorer show the parameters of the main models, the usual ones first. */
export const parameterGroups: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'threads/thread-pool': {
    'Main parameters': 'threads cores cpu blocking load clients think arrivalRate',
    Classes: 'class byClass',
    'Queue and pool': 'queueLimit discipline admission creation keepAlive sizing sizingInterval',
    Scheduling: 'stages quantum preemptionCost contextSwitch crowding tolerated interference',
  },
  'servers/organisation': {
    'Main parameters': 'organisation arrivalRate cpu blocking cores poolSize',
    Workload: 'load clients think class byClass requestsPerConnection missRatio requestSize replySize',
    Connections: 'backlog listener ports admission synRetries synTimeout brokenAfter reconnectDelay',
    Threads: 'spawn threadLimit sizing sizingInterval stageThreads stageThreshold stageInterval',
  },
  'rpc/retries': {
    'Main parameters': 'semantics arrivalRate requestLoss replyLoss latency timeout attempts executionTime servers',
    Workload: 'load clients think class byClass calls layers replicas',
    Network: 'ackLoss delaySpread bandwidth linkQueue requestSize replySize ackSize',
    Retries:
      'timeoutPolicy timeoutFactor timeoutCap backoff backoffBase backoffFactor backoffCap jitter hedgeAfter hedgeCancel',
    Overload: 'deadline propagateDeadline retryBudget budgetReserve breakerFailures breakerPause',
    Duplicates: 'retention lowWaterMark acknowledging',
    Failures: 'errorShare outageStart outageLength outageServers sliceStart sliceLength',
  },
  'p2p/chord': {
    'Main parameters': 'nodes successors routing style latency lookups arrivalRate protocol',
    Keys: 'keys replicas virtualNodes placement',
    Lookups: 'destination lookupInterval latencyScope fingerChoice fingerCandidates nextHop countedHops',
    Failures: 'failedFraction stabilised timeout attempts deadline atDead',
    Churn: 'churn churnRate lifetime downtime departure join joinPhase',
    Maintenance: 'stabilisePeriod fingerRounds fingersPerRound refresh walkBack headerBytes entryBytes',
  },
  'p2p/bittorrent': {
    'Main parameters': 'distribution fileSize pieces leechers initialSeeds seedUpload upload download',
    'Arrivals and departures': 'arrivals joinWindow arrivalRate oneClub afterDownload departure meanLinger abortRate',
    'Classes of peers':
      'fastShare fastUpload fastDownload slowShare slowUpload slowDownload uplinks uplinkBins freeRiderShare',
    'Piece selection': 'pieceSelection strictPriority randomFirst endGame smartSeed',
    Choking:
      'seedChoking leecherChoking regularSlots optimisticSlots optimisticRounds chokeInterval chokeAt rateCount snubAfter pairwiseCredit',
    Transfers: 'bandwidth exactShares transferUnit blocksPerPiece pipeline roundTrip',
    Neighbours: 'neighbours trackerList minNeighbours maxNeighbours externalPeers',
  },
}

/** The rows of a model's parameters by heading. Those that no group names come last. */
export function inGroups<Row extends readonly string[]>(model: string, rows: readonly Row[]): [string, Row[]][] {
  const groups = Object.entries(parameterGroups[model] ?? {}).map(([heading, names]): [string, Row[]] => [
    heading,
    names.split(' ').flatMap((name) => rows.filter(([key]) => key === name)),
  ])
  const others = rows.filter((row) => groups.every(([, some]) => !some.includes(row)))
  return others.length === 0 ? groups : [...groups, [groups.length === 0 ? 'Parameter' : 'Other parameters', others]]
}
