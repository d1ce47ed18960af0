# yaml-language-server: $schema=../study.schema.json
model: p2p/kademlia
title: Path length, latency and messages of Kademlia lookups
question: How does path length grow with network size, and how much do larger buckets and parallel requests help?
fix:
  lookups: 1000
  latency: exponential(50ms)
vary:
  nodes: [16, 64, 256, 1024, 4096, 16384, 65536]
  bucketSize: [1, 8, 20]
  parallel: [1, 3]
opening: { parallel: 1 }
run:
  horizon: Infinity
  replications: 6
  seed: 1
  confidence: 0.95
measure: [meanHops, p99Hops, meanLatency, p99Latency, messages]
charts:
  - id: path-length
    title: Path length of a lookup
    kind: line
    x: nodes
    y: meanHops
    by: bucketSize
    where: { parallel: 1 }
    xScale: log
    band: ci
    overlay: theory
    size: acm-column
  - id: latency
    title: Latency of a lookup with buckets of 8
    kind: line
    x: nodes
    y: meanLatency
    by: parallel
    where: { bucketSize: 8 }
    xScale: log
    band: ci
    size: acm-column
  - id: messages
    title: Messages per lookup with buckets of 8
    kind: line
    x: nodes
    y: messages
    by: parallel
    where: { bucketSize: 8 }
    xScale: log
    band: ci
    size: acm-column
