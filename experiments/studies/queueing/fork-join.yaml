# yaml-language-server: $schema=../study.schema.json
model: queueing/fork-join
title: The cost of waiting for the slowest task
question: A job ends when its slowest task ends. How much response time does each extra task add, at each load?
fix:
  load: open
vary:
  arrivalRate: [0.1, 0.5, 0.7]
  branches: { log: 1..32, factor: 2 }
opening: { branches: 4 }
run:
  warmUp: 100s
  horizon: 2600s
  replications: 8
measure: [meanResponse, meanTaskTime, meanSyncDelay]
charts:
  - id: response
    kind: line
    title: Time from fork to join
    x: branches
    y: meanResponse
    by: arrivalRate
    xScale: log
    band: ci
    overlay: theory
  - id: sync-delay
    kind: line
    title: Synchronisation delay
    x: branches
    y: meanSyncDelay
    by: arrivalRate
    xScale: log
    band: ci
    overlay: theory
