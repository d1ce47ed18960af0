# yaml-language-server: $schema=../study.schema.json
model: clusters/task-graph
title: Speed-up of a parallel build
question: What speed-up do more machines give for 96 tasks that are independent, in fork-join stages, or in a reduction tree?
vary:
  graph: [independent, fork-join, reduction-tree]
  machines: [1, 2, 4, 8, 16, 32, 64]
derive: { tasks: "graph == 'independent' ? 96 : graph == 'fork-join' ? 24 : 48", stages: 4 }
opening: { graph: fork-join, machines: 16 }
run: { replications: 250 }
measure: [speedUp, idle]
charts:
  - id: speed
    kind: line
    title: Speed-up over one machine
    x: machines
    xScale: log
    y: speedUp
    yScale: log
    by: graph
    band: ci
claims:
  - claim: Fork-join stages gain less from the same machines than independent tasks.
    expect: speedUp[graph == 'fork-join'] < speedUp[graph == 'independent']
    at: machines > 4
