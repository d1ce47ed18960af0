# yaml-language-server: $schema=../study.schema.json
model: queueing/staffing
title: Large systems need less spare capacity
question: >-
  With spare servers proportional to the square root of the load, how many customers wait in small and in large systems?
vary:
  arrivalRate: [16, 64, 144, 400]
  grade: [0.25, 0.5, 1, 1.5, 2]
opening: { arrivalRate: 64 }
run:
  warmUp: 20s
  horizon: 620s
  replications: 8
measure: [waitProbability, meanWait, utilisation]
# No theory curve: the number of servers is an integer, so the curve would be a staircase.
charts:
  - id: waiting
    kind: line
    title: Probability of waiting
    x: grade
    y: waitProbability
    by: arrivalRate
    band: ci
    overlay: none
  - id: utilisation
    kind: line
    title: Utilisation of the servers
    x: arrivalRate
    y: utilisation
    by: grade
    xScale: log
    band: ci
    overlay: none
