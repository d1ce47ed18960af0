# yaml-language-server: $schema=../study.schema.json
model: p2p/peer-sampling
title: Connectivity after massive node removal
question: When many nodes are removed at once, what fraction of the rest is disconnected, compared with a random graph?
fix:
  nodes: 10000
  cycles: 50
  sample: 1
  sources: 1
vary:
  protocol: [none, newscast, cyclon]
  removed: [70%, 80%, 85%, 88%, 90%, 92%, 94%, 95%, 96%, 97%, 98%]
opening: { removed: 95% }
run:
  replications: 5
measure: [outsideLargest, components]
charts:
  - id: outside
    kind: line
    title: Nodes outside the largest component
    x: removed
    y: outsideLargest
    by: protocol
    band: ci
    overlay: theory
