# yaml-language-server: $schema=../study.schema.json
model: clusters/slices
title: Slowdown of a parallel task on shared machines
question: What is the slowdown of a task that is spread over many machines, each shared by a hundred slices?
vary:
  active: [2%, 5%, 10%, 20%]
  machines: [1, 3, 10, 30, 100]
opening: { machines: 30 }
run: { horizon: 2000s, replications: 5 }
measure: [slowest, slowdown]
charts:
  - id: slowest
    kind: line
    title: Slowdown of a task
    x: machines
    xScale: log
    y: slowest
    by: active
    band: ci
    overlay: theory
claims:
  - claim: The slowdown of a task on a hundred machines is more than 1.5 times that on one.
    expect: slowest[machines == 100] > 1.5 * slowest[machines == 1]
    at: active <= 0.1
