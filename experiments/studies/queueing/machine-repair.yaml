# yaml-language-server: $schema=../study.schema.json
model: queueing/machine-repair
title: How many machines one repairman can serve
question: When do more machines stop adding output, and what is a second or third repairman worth?
fix:
  working: exponential(1s)
  repair: exponential(100ms)
vary:
  repairmen: [1, 2, 3]
  machines: [1, 2, 5, 8, 11, 15, 20, 25, 30, 40]
run:
  warmUp: 20s
  horizon: 320s
  replications: 8
measure: [throughput, meanDownTime, utilisation]
charts:
  - id: throughput
    kind: line
    title: Repairs per second
    x: machines
    y: throughput
    by: repairmen
    band: ci
    overlay: theory
  - id: down-time
    kind: line
    title: Mean downtime
    x: machines
    y: meanDownTime
    by: repairmen
    band: ci
    overlay: theory
