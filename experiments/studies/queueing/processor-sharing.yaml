# yaml-language-server: $schema=../study.schema.json
model: queueing/processor-sharing
title: How scheduling disciplines treat short and long jobs
question: Jobs differ widely in size. Which scheduling discipline is fair, and which is fast?
fix:
  work: hyperexponential(1s, 2)
  quantum: 100ms
vary:
  discipline: [processor-sharing, round-robin, fcfs, lcfs-preemptive, shortest-remaining]
  arrivalRate: [0.2, 0.4, 0.6, 0.7, 0.8]
opening: { discipline: fcfs }
run:
  warmUp: 500s
  horizon: 15500s
  replications: 8
measure: [meanTimeInSystem, shortSlowdown, longSlowdown]
charts:
  - id: time
    kind: line
    title: Mean time in system
    x: arrivalRate
    y: meanTimeInSystem
    by: discipline
    band: ci
    overlay: theory
  - id: short
    kind: line
    title: Slowdown of short jobs
    x: arrivalRate
    y: shortSlowdown
    by: discipline
    yScale: log
    band: ci
  - id: long
    kind: line
    title: Slowdown of long jobs
    x: arrivalRate
    y: longSlowdown
    by: discipline
    band: ci
