# yaml-language-server: $schema=../study.schema.json
model: queueing/fork-join
title: Efficiency between barriers
question: What fraction of the time between barriers are n processors busy when their task times vary?
fix:
  load: barrier
vary:
  task: ['uniform(0.5s, 1.5s)', 'erlang(4, 1s)', exponential(1s), 'hyperexponential(1s, 2)']
  branches: { log: 1..64, factor: 2 }
opening: { branches: 8 }
run:
  warmUp: 20s
  horizon: 1020s
  replications: 8
measure: [utilisation, meanResponse]
charts:
  - id: efficiency
    kind: line
    title: Efficiency
    x: branches
    y: utilisation
    by: task
    xScale: log
    band: ci
    overlay: theory
