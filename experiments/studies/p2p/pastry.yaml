# yaml-language-server: $schema=../study.schema.json
model: p2p/pastry
title: Path length, routing state and stretch in Pastry
question: How does digit size trade path length against table size, and how much latency does proximity neighbour selection save?
fix:
  lookups: 1000
  underlay: transit-stub
vary:
  nodes: [100, 1000, 10000, 100000]
  digitBits: ['1', '2', '4']
  candidates: [1, 16]
opening: { nodes: 1000 }
run:
  horizon: Infinity
  replications: 6
  seed: 1
  confidence: 0.95
measure: [meanHops, p99Hops, meanLatency, stretch, tableEntries]
charts:
  - id: path-length
    title: Path length of a message
    kind: line
    x: nodes
    y: meanHops
    by: digitBits
    where: { candidates: 1 }
    xScale: log
    band: ci
    size: acm-column
  - id: table
    title: Entries per routing table
    kind: line
    x: nodes
    y: tableEntries
    by: digitBits
    where: { candidates: 1 }
    xScale: log
    band: ci
    overlay: theory
    size: acm-column
  - id: stretch
    title: Stretch with random entries and with the nearest of 16
    kind: line
    x: nodes
    y: stretch
    by: candidates
    where: { digitBits: '4' }
    xScale: log
    band: ci
    size: acm-column
