# yaml-language-server: $schema=../study.schema.json
title: Chord against Kademlia under churn
question: Which lookup latency does a node get for its bandwidth? Li, Stribling, Morris, Kaashoek and Gil, INFOCOM 2005.
fix: { protocol: running, nodes: 512, lookups: 1000000000, latency: "lognormal(89ms, 0.55)" }
variants:
  Chord:
    model: p2p/chord
    fix: { keys: 0, style: recursive, routing: fingers-and-successors, destination: owner }
    vary: { stabilisePeriod: [20s, 1min, 2min], successors: [8, 32] }
    opening: { successors: 8 }
  Kademlia:
    model: p2p/kademlia
    fix: { bucketSize: 8 }
    vary: { refreshPeriod: [4min, 15min, 1h], parallel: [2, 4] }
    opening: { parallel: 2 }
run: { warmUp: 1h, horizon: 2h, replications: 5 }
measure: [bandwidth, meanLatency]
accept: { long-warm-up: the routing tables need a lifetime to age }
charts:
  - { id: figure, kind: scatter, x: bandwidth, y: meanLatency, by: variant, frontier: true, xScale: log, xLabel: Traffic per node (B/s) }
claims:
  - claim: Frequent refreshes buy latency with bandwidth.
    expect: meanLatency[mean(refreshPeriod) == 4min] < meanLatency[mean(refreshPeriod) == 1h] and bandwidth[mean(refreshPeriod) == 4min] > bandwidth[mean(refreshPeriod) == 1h]
    source: Li et al., INFOCOM 2005
