# yaml-language-server: $schema=../study.schema.json
model: p2p/chord
title: Path length and latency of Chord lookups
question: How do path length and latency grow with the size of the ring, and what do the successor list and recursion save?
opening: { nodes: 16 }
fix:
  keys: 0
  lookups: 1000
  successors: 16
  latency: exponential(50ms)
vary:
  nodes: [16, 64, 256, 1024, 4096, 16384]
  routing: [fingers, fingers-and-successors]
  style: [iterative, recursive]
run:
  horizon: Infinity
  replications: 6
  seed: 1
  confidence: 0.95
measure: [meanHops, p1Hops, p99Hops, meanLatency, p99Latency, messages]
charts:
  - id: path-length
    title: Path length of a lookup
    kind: line
    x: nodes
    y: meanHops
    by: routing
    where: { style: iterative }
    xScale: log
    band: ci
    overlay: theory
    size: acm-column
  - id: percentiles
    title: Mean, 1st and 99th percentile of the path length
    kind: line
    x: nodes
    y: [p1Hops, meanHops, p99Hops]
    where: { style: iterative, routing: fingers }
    xScale: log
    size: acm-column
  - id: latency
    title: Latency of a lookup
    kind: line
    x: nodes
    y: meanLatency
    by: style
    where: { routing: fingers }
    xScale: log
    band: ci
    overlay: theory
    size: acm-column
