# yaml-language-server: $schema=../study.schema.json
model: p2p/can
title: Path length and routing state in CAN
question: How do path length and the number of neighbours grow with network size and dimension, and what is the effect of uneven zones?
fix:
  lookups: 1000
vary:
  dimensions: [2, 3, 4, 5]
  placement: [random, even]
  nodes: [256, 1024, 4096, 16384, 65536, 262144]
run:
  horizon: Infinity
  replications: 5
  seed: 1
  confidence: 0.95
measure: [meanHops, p99Hops, neighbours, meanLatency, largestVolume, shareAtVolume]
charts:
  - id: path-length
    title: Path length after random joins
    kind: line
    x: nodes
    y: meanHops
    by: dimensions
    where: { placement: random }
    xScale: log
    yScale: log
    band: ci
    size: acm-column
  - id: equal-zones
    title: Path length on equal zones
    kind: line
    x: nodes
    y: meanHops
    by: dimensions
    where: { placement: even }
    xScale: log
    yScale: log
    band: ci
    overlay: theory
    size: acm-column
  - id: neighbours
    title: Neighbours of a node after random joins
    kind: line
    x: nodes
    y: neighbours
    by: dimensions
    where: { placement: random }
    xScale: log
    band: ci
    overlay: theory
    size: acm-column
