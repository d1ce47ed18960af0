# yaml-language-server: $schema=../study.schema.json
model: p2p/pastry
title: "Pastry under churn: cost versus performance"
question: How do lookup latency and failures depend on the bandwidth that a node spends on maintaining its leaf set and routing table?
fix:
  protocol: running
  nodes: 1024
  lifetime: exponential(1h)
  downtime: exponential(1h)
  lookupInterval: 10min
  lookups: 1000000000
  # Median and mean of the round trips between 1024 name servers (King): 156 and 178 ms.
  latency: lognormal(89ms, 0.55)
  style: recursive
  leafSet: 8
vary:
  tablePeriod: [constant(1min), constant(5min), constant(20min), constant(2h)]
  leafSetPeriod: [constant(15s), constant(1min), constant(5min), constant(20min)]
opening: { tablePeriod: constant(20min), leafSetPeriod: constant(1min) }
run:
  warmUp: 1h
  horizon: 3h
  replications: 5
  seed: 1
  confidence: 0.95
accept:
  long-warm-up: the routing tables need a lifetime to age
  missed-theory: the closed form is an upper bound, because lookups and table maintenance also detect dead leaf set members
measure: [bandwidth, maintenanceBandwidth, meanLatency, p50Latency, meanHops, timeouts, failedShare, deadShare, deadLeafShare]
charts:
  - id: latency
    title: Lookup latency against bandwidth
    kind: line
    x: bandwidth
    y: meanLatency
    by: leafSetPeriod
    xScale: log
    overlay: none
    size: acm-column
  - id: failures
    title: Failed lookups against bandwidth
    kind: line
    x: bandwidth
    y: failedShare
    by: leafSetPeriod
    xScale: log
    overlay: none
    size: acm-column
  - id: dead
    title: Routing table entries that point to departed nodes
    kind: line
    x: maintenanceBandwidth
    y: deadShare
    by: leafSetPeriod
    xScale: log
    yScale: log
    overlay: none
    size: acm-column
