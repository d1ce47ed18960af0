# yaml-language-server: $schema=../study.schema.json
model: p2p/peer-sampling
title: In-degree distribution of peer-sampling overlays
question: With views of 30, how are in-degrees distributed under Newscast, under Cyclon and in a random graph?
fix:
  nodes: 3000
  cycles: 50
  sample: 1
  sources: 1
vary:
  protocol: [none, newscast, cyclon]
  countedDegree: { range: 4..60, step: 2 }
run:
  replications: 5
measure: [shareAtDegree]
charts:
  - id: in-degree
    kind: line
    title: Fraction of nodes by in-degree
    x: countedDegree
    y: shareAtDegree
    by: protocol
    band: ci
    overlay: theory
