# yaml-language-server: $schema=../study.schema.json
model: p2p/kademlia
title: "Kademlia under churn: cost versus performance"
question: How do lookup latency and failures depend on the bandwidth that a node spends on refreshes, larger buckets and parallel requests?
fix:
  protocol: running
  nodes: 1024
  lifetime: exponential(1h)
  downtime: exponential(1h)
  lookupInterval: 10min
  lookups: 1000000000
  # Median and mean of the round trips between 1024 name servers (King): 156 and 178 ms.
  latency: lognormal(89ms, 0.55)
vary:
  refreshPeriod: [constant(2min), constant(10min), constant(30min), constant(2h)]
  bucketSize: [4, 16]
  parallel: [1, 4]
opening: { refreshPeriod: constant(30min), bucketSize: 4, parallel: 1 }
run:
  warmUp: 1h
  horizon: 3h
  replications: 5
  seed: 1
  confidence: 0.95
accept: { long-warm-up: the routing tables need a lifetime to age }
measure: [bandwidth, maintenanceBandwidth, meanLatency, p50Latency, meanHops, timeouts, failedShare, deadShare]
charts:
  - id: latency
    title: Lookup latency against bandwidth
    kind: line
    x: bandwidth
    y: meanLatency
    by: parallel
    facet: bucketSize
    xScale: log
    overlay: none
    size: acm-wide
  - id: failures
    title: Failed lookups against bandwidth
    kind: line
    x: bandwidth
    y: failedShare
    by: parallel
    facet: bucketSize
    xScale: log
    overlay: none
    size: acm-wide
  - id: dead
    title: Contacts that point to departed nodes
    kind: line
    x: maintenanceBandwidth
    y: deadShare
    by: bucketSize
    where: { parallel: 4 }
    xScale: log
    yScale: log
    overlay: none
    size: acm-column
