# yaml-language-server: $schema=../study.schema.json
model: p2p/peer-sampling
title: "View selection policies: healer, swapper and blind"
question: Half of the nodes crash after cycle 20. How fast do dead links disappear if a full view drops its oldest, just-sent or random entries?
fix:
  nodes: 3000
  protocol: framework-2007
  crashAt: 20
  crash: 50%
  sample: 300
  sources: 1
vary:
  swapper: [0, 15]
  healer: [0, 15]
  cycles: [21, 23, 25, 27, 30, 35, 40, 50]
where: healer + swapper <= 15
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
    by: healer
    facet: swapper
    band: ci
