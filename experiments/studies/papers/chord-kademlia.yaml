# yaml-language-server: $schema=../study.schema.json
title: Chord against Kademlia under churn
question: Which lookup latency does a node get for its bandwidth? Li, Stribling, Morris, Kaashoek and Gil, INFOCOM 2005.
fix: { protocol: running, nodes: 512, lookups: 1000000000, latency: "lognormal(89ms, 0.55)" }
variants:
  Chord:
    model: p2p/chord
    fix: { keys: 0, style: recursive, routing: fingers-and-successors, destination: owner, stabilisePeriod: 20s }
    vary: { successors: [4, 16, 32], fingersPerRound: [1, 4] }
  Kademlia:
    model: p2p/kademlia
    fix: { bucketSize: 8 }
    vary: { refreshPeriod: [4min, 15min, 1h], parallel: [2, 4] }
run: { warmUp: 1h, horizon: 2h, replications: 5 }
measure: [bandwidth, meanLatency, failedShare]
charts:
  - { id: figure, kind: scatter, x: bandwidth, y: meanLatency, by: variant, frontier: true, xScale: log }
