# yaml-language-server: $schema=../study.schema.json
model: p2p/peer-sampling
title: Self-healing of Newscast and Cyclon
question: Half of the nodes crash after cycle 20. How long do they remain in the views of the others?
fix:
  nodes: 10000
  view: 20
  crashAt: 20
  crash: 50%
  sample: 100
  sources: 1
vary:
  protocol: [newscast, cyclon]
  cycles: [21, 23, 25, 27, 30, 35, 40, 45, 50]
opening: { cycles: 25 }
run:
  replications: 5
measure: [deadLinks, inDegreeSd]
charts:
  - id: dead-links
    kind: line
    title: Dead links per view
    x: cycles
    y: deadLinks
    by: protocol
    band: ci
  - id: in-degree
    kind: line
    title: Standard deviation of the in-degree
    x: cycles
    y: inDegreeSd
    by: protocol
    band: ci
