# yaml-language-server: $schema=../study.schema.json
model: queueing/mmck
title: Costs and benefits of a queue limit
question: >-
  A queue limit keeps waits short by rejecting customers. How many are rejected at each load, and how short are the
  waits?
fix:
  service: exponential(1s)
  servers: 1
vary:
  queueLimit: [0, 4, 9, 19]
  arrivalRate: [0.4, 0.6, 0.8, 0.9, 1, 1.2, 1.5, 2]
run:
  warmUp: 200s
  horizon: 4200s
  replications: 8
measure: [blocking, meanTimeInSystem, utilisation]
charts:
  - id: blocking
    kind: line
    title: Blocking probability
    x: arrivalRate
    y: blocking
    by: queueLimit
    band: ci
    overlay: theory
  - id: time
    kind: line
    title: Time in system of admitted customers
    x: arrivalRate
    y: meanTimeInSystem
    by: queueLimit
    band: ci
    overlay: theory
