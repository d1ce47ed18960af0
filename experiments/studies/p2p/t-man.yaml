# yaml-language-server: $schema=../study.schema.json
model: p2p/t-man
title: Convergence of T-Man
question: How many links of a ring or torus are missing after each cycle, and how much do random peers in the messages help?
fix:
  nodes: 16384
vary:
  target: [ring, torus]
  random: [0, 10]
  cycles: [1, 2, 3, 4, 5, 6, 8, 10, 15]
opening: { cycles: 6 }
run:
  replications: 5
measure: [missing, growth]
charts:
  - id: missing
    kind: line
    title: Missing links
    x: cycles
    y: missing
    yScale: log
    by: random
    facet: target
    band: ci
