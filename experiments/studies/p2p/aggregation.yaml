# yaml-language-server: $schema=../study.schema.json
model: p2p/aggregation
title: Convergence of gossip averaging
question: How fast does the variance fall with the number of cycles, and how much does partner selection matter?
fix:
  nodes: 10000
  start: uniform
vary:
  pairing: [each calls once, random pairs, matching twice]
  cycles: [1, 2, 5, 10, 15, 20, 30]
opening: { cycles: 5 }
run:
  replications: 10
measure: [variance, convergenceFactor, mean]
charts:
  - id: variance
    kind: line
    title: Remaining variance
    x: cycles
    y: variance
    yScale: log
    by: pairing
    band: ci
  - id: factor
    kind: line
    title: Convergence factor per cycle
    x: cycles
    y: convergenceFactor
    by: pairing
    band: ci
    overlay: theory
