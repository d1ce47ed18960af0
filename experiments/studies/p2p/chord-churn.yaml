# yaml-language-server: $schema=../study.schema.json
model: p2p/chord
title: "Chord under churn: cost versus performance"
question: How do lookup latency and failures depend on the bandwidth that a node spends on stabilisation and finger refreshes?
network:
  # Median and mean of the round trips between 1024 name servers (King): 156 and 178 ms.
  latency: lognormal(89ms, 0.55)
fix:
  protocol: running
  nodes: 1024
  lifetime: exponential(1h)
  downtime: exponential(1h)
  lookupInterval: 10min
  lookups: 1000000000
  keys: 0
  routing: fingers-and-successors
  destination: owner
  style: recursive
  successors: 8
vary:
  stabilisePeriod: [constant(10s), constant(30s), constant(90s), constant(270s), constant(810s)]
  fingersPerRound: [1, 4, 52]
opening: { stabilisePeriod: constant(90s) }
run:
  warmUp: 1h
  horizon: 3h
  replications: 5
  seed: 1
  confidence: 0.95
accept: { long-warm-up: the routing tables need a lifetime to age }
measure: [bandwidth, maintenanceBandwidth, meanLatency, p50Latency, meanHops, timeouts, failedShare, deadShare, misledShare]
charts:
  - id: latency
    title: Lookup latency against bandwidth
    kind: line
    x: bandwidth
    y: meanLatency
    by: fingersPerRound
    xScale: log
    overlay: none
    size: acm-column
  - id: failures
    title: Failed lookups against bandwidth
    kind: line
    x: bandwidth
    y: failedShare
    by: fingersPerRound
    xScale: log
    overlay: none
    size: acm-column
  - id: dead
    title: Fingers that point to departed nodes
    kind: line
    x: maintenanceBandwidth
    y: deadShare
    by: fingersPerRound
    xScale: log
    yScale: log
    overlay: none
    size: acm-column
